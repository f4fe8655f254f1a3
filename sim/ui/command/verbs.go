package command

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// verb is the first word of a command line, or the first two.
type verb struct {
	Word string
	Doc  string                                              // a one-line description
	key  string                                              // the matching action of the scenario language; "" for a kubectl command
	read func(t *parser, rest []string) (lang.Action, error) // parses a verb that is neither; may be nil
}

// Verbs are all verbs, the most likely first.
var Verbs []verb

func init() {
	Verbs = []verb{
		{Word: "kill", key: "kill", Doc: "kill a pod's process with SIGKILL"},
		{Word: "delete", Doc: "delete an object and wait until it is gone"},
		{Word: "force-delete", Doc: "delete a pod without waiting for its kubelet", read: (*parser).forceDelete},
		{Word: "cut", key: "partition", Doc: "cut the network between two sides, or isolate one"},
		{Word: "crash", key: "crash", Doc: "cut the power to a node or a zone"},
		{Word: "heal", key: "heal", Doc: "end a fault, or all of them"},
		{Word: "scale", Doc: "change a StatefulSet's number of replicas"},
		{Word: "set", Doc: "set a StatefulSet's image, or the partition of its rolling update"},
		{Word: "drain", Doc: "cordon a node and evict its pods"},
		{Word: "evict", key: "evict", Doc: "evict a pod, unless a disruption budget forbids it"},
		{Word: "hang", key: "hang", Doc: "freeze a process"},
		{Word: "degrade", key: "degrade", Doc: "make links slow or lossy"},
		{Word: "hold", key: "hold", Doc: "hold messages back until you heal the fault"},
		{Word: "disk", key: "disk", Doc: "fill, slow down or corrupt a pod's volumes"},
		{Word: "restart", Doc: "restart a leader, a pod, a node, a kubelet, or a whole StatefulSet", read: (*parser).restart},
		{Word: "transfer", key: "transferLeadership", Doc: "make the primary hand over to another pod"},
		{Word: "admin", key: "admin", Doc: "run a database command on a member", read: (*parser).admin},
		{Word: "timers", key: "timers", Doc: "line up raft's election timers, or spread them"},
		{Word: "stop", key: "stop", Doc: "stop a control plane component"},
		{Word: "start", Doc: "start a component that was stopped", read: (*parser).start},
		{Word: "boot", Doc: "power a crashed node on again", read: (*parser).boot},
		{Word: "rollout", Doc: "restart, undo or watch a rollout"},
		{Word: "cordon", Doc: "mark a node unschedulable"},
		{Word: "uncordon", Doc: "mark a node schedulable again"},
		{Word: "reboot", key: "reboot", Doc: "reboot a node, which takes a minute"},
		{Word: "dns", key: "dns", Doc: "make DNS fail or answer wrongly"},
		{Word: "oom-kill", key: "oomKill", Doc: "kill a process as out of memory"},
		{Word: "crash-loop", key: "crashLoop", Doc: "crash a process every time it starts"},
		{Word: "node-pressure-evict", key: "nodePressureEvict", Doc: "make a kubelet evict a pod, ignoring disruption budgets"},
		{Word: "slow", key: "slow", Doc: "slow down a control plane component"},
		{Word: "stale", key: "stale", Doc: "make a control plane component's cache go stale"},
		{Word: "storage", key: "storage", Doc: "make volumes fail to provision, attach, detach or mount"},
		{Word: "lose-storage", key: "loseStorage", Doc: "lose all volumes and snapshots of a CSI driver"},
		{Word: "fail-probe", key: "failProbe", Doc: "make probes fail even if the process is healthy"},
		{Word: "slow-probe", key: "slowProbe", Doc: "delay the answers to probes"},
		{Word: "slow-start", key: "slowStart", Doc: "make processes start slowly"},
		{Word: "fail-pull", key: "failPull", Doc: "make image pulls fail"},
		{Word: "power-off", key: "powerOff", Doc: "shut a node down until you heal the fault"},
		{Word: "delete-machine", key: "deleteMachine", Doc: "delete a node's machine in the cloud"},
		{Word: "reclaim", key: "reclaim", Doc: "reclaim a spot instance after a notice"},
		{Word: "join-node", key: "joinNode", Doc: "add a node to the cluster"},
		{Word: "replace-nodes", key: "replaceNodes", Doc: "replace nodes one by one, as an upgrade does"},
		{Word: "autoscale", key: "autoscale", Doc: "run a cluster autoscaler"},
		{Word: "restart-kubelet", key: "restartKubelet", Doc: "restart only a node's kubelet"},
		{Word: "label", Doc: "add or remove labels"},
		{Word: "taint", Doc: "add or remove node taints"},
		{Word: "patch", Doc: "change fields of an object"},
		{Word: "annotate", Doc: "add or remove annotations"},
		{Word: "get", Doc: "list objects as they are at this instant"},
		{Word: "wait", Doc: "show whether a condition is met at this instant"},
		{Word: "edit", Doc: "change an object in your editor"},
		{Word: "apply", Doc: "create or update the objects in a file: apply -f FILE"},
		{Word: "create", Doc: "create the objects in a file, or a Job from a CronJob"},
		{Word: "replace", Doc: "replace objects by those in a file"},
		{Word: "move-client", key: "moveClient", Doc: "point a client to another cluster"},
		{Word: "demote", key: "demote", Doc: "make a set read-only, so that its copy can take over"},
		{Word: "promote", key: "promote", Doc: "let a set that follows another take writes"},
		{Word: "follow", key: "follow", Doc: "make a set a read-only copy of another"},
		{Word: "cut-over", key: "cutOver", Doc: "let the operator move a database to its copy"},
		{Word: "end-connections", key: "endConnections", Doc: "close the connections of clients to pods"},
		{Word: "copy-claim", key: "copyClaim", Doc: "create a claim and its volume in another cluster"},
		{Word: "people", key: "people", Doc: "add the time that people need to react"},
		{Word: "dropTable", key: "dropTable", Doc: "drop a table by mistake; the replicas drop it too"},
		{Word: "objectStore", key: "objectStore", Doc: "make the object store for backups fail or slow down"},
	}
	Verbs = slices.DeleteFunc(Verbs, func(v verb) bool { return v.key != "" && kindOf(v.key) == nil })
	Verbs = append(Verbs, otherKinds()...)
}

// otherKinds returns verbs for the remaining actions, with the names of the actions.
func otherKinds() (more []verb) {
	for _, kind := range lang.Actions() {
		if !slices.ContainsFunc(Verbs, func(v verb) bool { return v.key == kind.Key }) {
			first, _, _ := strings.Cut(kind.Models, ":")
			more = append(more, verb{Word: kind.Key, key: kind.Key, Doc: first})
		}
	}
	return more
}

// verbOf returns the verb at the start of a line, and the remaining words. The verb may be two words or the name of an action, in any case. If there
// is none, verbOf returns nil.
func verbOf(all []string) (v *verb, rest []string) {
	for n := min(3, len(all)); n > 0; n-- {
		said := squeezed(strings.Join(all[:n], ""))
		for i := range Verbs {
			if said == squeezed(Verbs[i].Word) || said == squeezed(Verbs[i].key) {
				return &Verbs[i], all[n:]
			}
		}
	}
	return nil, nil
}

// squeezed normalizes a word for comparison: lower case, without dashes.
func squeezed(word string) string { return strings.ToLower(strings.ReplaceAll(word, "-", "")) }

// verbWords returns the verbs as they are typed.
func verbWords() []string {
	all := make([]string, len(Verbs))
	for i := range Verbs {
		all[i] = Verbs[i].Word
	}
	return all
}

// described returns the description of a verb, or "".
func described(word string) string {
	if v, _ := verbOf([]string{word}); v != nil {
		return v.Doc
	}
	return ""
}

// forceDelete parses "force-delete mysql-0".
func (t *parser) forceDelete(rest []string) (lang.Action, error) {
	return t.kubectl("delete pod " + strings.Join(rest, " ") + " --grace-period=0 --force")
}

// restart parses "restart leader", or "restart" with a name: pods are killed, nodes reboot, sets are rolled out.
func (t *parser) restart(rest []string) (lang.Action, error) {
	what := strings.Join(rest, " ")
	switch {
	case what == "":
		return nil, mistake("restart needs a target", "restart leader, or the name of a pod, a node or a set")
	case slices.Contains(t.nodes(), what):
		return t.fault("reboot", rest)
	case t.homes.has(setKind, what):
		return t.kubectl("rollout restart statefulset " + what)
	case slices.Contains(t.components(), what):
		return nil, mistake("to restart a component, stop it for a while", "stop "+what+" for 1s")
	}
	if (what == "leader" || what == "primary") && len(t.leading()) > 1 {
		return nil, mistake("several StatefulSets have a leader", words.OneOf(prefixed("restart leader of ", t.leading())))
	}
	return t.fault("kill", rest)
}

// start parses "start kube-scheduler": it heals the step that stopped the component.
func (t *parser) start(rest []string) (lang.Action, error) {
	return t.healWhat("stop: ", strings.Join(rest, " "), "stopped", t.components())
}

// boot parses "boot node-a": it heals the step that cut the node's power.
func (t *parser) boot(rest []string) (lang.Action, error) {
	name := strings.Join(rest, " ")
	heal, err := t.healWhat("crash: node ", name, "crashed by a command", t.nodes())
	if err != nil && t.silentInDump(name) {
		return lang.Heal{Step: name}, nil
	}
	return heal, err
}

// silentInDump reports whether a node was silent in the dump that the run began from. Its outage is named like the node.
func (t *parser) silentInDump(name string) bool {
	if t.scenario.From == nil {
		return false
	}
	for node := range lang.Dumped[*corev1.Node](t.scenario.From) {
		if node.Name == name {
			return !slices.ContainsFunc(node.Status.Conditions, func(c corev1.NodeCondition) bool {
				return c.Type == corev1.NodeReady && c.Status != corev1.ConditionUnknown
			})
		}
	}
	return false
}

// healWhat heals the fault that affects a thing in the given way.
func (t *parser) healWhat(did, name, done string, known []string) (lang.Action, error) {
	if !slices.Contains(known, name) {
		return nil, mistake("nothing is named "+words.Quoted(name), words.DidYouMean(name, known))
	}
	for _, f := range t.scene.Faults {
		if f.Text == did+name {
			return lang.Heal{Step: f.Step}, nil
		}
	}
	return nil, mistake(name+" was not "+done, "heal NAME, with one of "+words.OneOf(t.worthHealing()))
}
