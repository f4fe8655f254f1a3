package rules

import (
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/waits"
	"statefulsim/sim/check/software"
)

// deletes finds commands that delete files, and those that empty databases.
var deletes = lazy.Regexp(`\brm\s+(?:-\S+\s+)*["']?(/[^\s"';&|]*)`)

// deletesData reports whether the pods delete the data on their disks when they end, and with which command.
func (m *Manifests) deletesData(s *Set) (path, command string) {
	for i, c := range s.Spec.Template.Spec.Containers {
		text := beforeStop(&c)
		for _, found := range deletes.FindAllStringSubmatch(text, -1) {
			for _, mount := range c.VolumeMounts {
				if !m.onlyIf(s, &c, strings.TrimSpace(found[0])) && (&subject{s, m}).onDisk(&mount) && strings.HasPrefix(strings.TrimSuffix(found[1], "*")+"/", strings.TrimSuffix(mount.MountPath, "/")+"/") && wholesale(found[1], mount.MountPath) {
					return fmt.Sprintf("%s.containers[%d].lifecycle.preStop", PodSpec, i), strings.TrimSpace(found[0])
				}
			}
		}
	}
	return "", ""
}

// onlyIf reports whether a container's preStop hook runs a command only under a condition, as for pods that go for good.
func (m *Manifests) onlyIf(s *Set, c *corev1.Container, command string) bool {
	around := waits.Surroundings{Namespace: s.Namespace, ConfigMap: m.ConfigMap(s.Namespace)}
	return slices.ContainsFunc(software.Emptyings(m.script(s, c, c.Lifecycle.PreStop.Exec.Command), around.Variables(c)), func(e software.Emptying) bool {
		return !e.Sure && e.Command == command
	})
}

// wholesale reports whether a command deletes a directory of a disk rather than a single file: a lock, or the mark of a process.
func wholesale(deleted, mount string) bool {
	last := path.Base(deleted)
	return path.Clean(deleted) == path.Clean(mount) || strings.HasSuffix(deleted, "*") && !strings.Contains(last, ".") || !strings.ContainsAny(last, ".") && !strings.Contains(strings.ToLower(last), "lock") && !strings.Contains(strings.ToLower(last), "pid")
}

func stopDeletes(s *subject) []Spot {
	at, command := s.Manifests.deletesData(s.Set)
	if at == "" {
		return nil
	}
	found := one(at, fmt.Sprintf("a stopping pod deletes its data: %s", command), "preStop: null    # or without that command")
	return found
}

type leave struct {
	modelled      bool // the model of the software runs it
	command, then string
	returns       bool   // it joins again by itself while most of the others run
	fine          string // when that is meant so, as a sentence
}

// leaving are commands by which a member leaves its cluster, with what comes of it when the pod only restarts.
var leaving = []leave{
	// https://cassandra.apache.org/doc/latest/cassandra/managing/operating/topo_changes.html; apache/cassandra: StorageService.java, "This node was decommissioned and will not rejoin the ring".
	{command: "nodetool decommission", modelled: true, then: "all its data moves to the others first, and the leftovers on its volume keep it from starting again"},
	// hashicorp/consul-k8s: charts/consul/templates/server-config-configmap.yaml, leave_on_terminate and min_quorum; _helpers.tpl, consul.pdb.maxUnavailable.
	{command: "consul leave", then: "the quorum shrinks while it is away, so two simultaneous restarts can take the cluster down", returns: true,
		fine: "HashiCorp's own chart does this too, but with a PodDisruptionBudget of maxUnavailable: 1 and autopilot.min_quorum. Without these, remove the hook."},
	{command: "etcdctl member remove", modelled: true, then: "it is no longer a member when it comes back and has to be added again"}, // https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
	// bitnami/charts: bitnami/etcd/README.md, "Scalability", and "To 11.0.0", which gave the hook up; github.com/bitnami/charts/issues/5443.
	{command: "/etcd/prestop.sh", modelled: true, then: "the image's script removes it (etcdctl member remove) and re-adds it only while most of the others are running, so after a full stop none may come back", returns: true},
	{command: "rabbitmqctl forget_cluster_node", then: "its queues have one replica fewer when it comes back"},
	{command: "rabbitmqctl reset", then: "data that only this node has is lost"}, // rabbitmqctl(8)
}

// stopLeaves finds hooks that take a member out of its cluster whenever its pod ends: for each restart, rollout and drain.
func stopLeaves(s *subject) []Spot {
	at := s.Manifests.leaves(s.Set)
	if at < 0 {
		return nil
	}
	l := &leaving[at]
	in := slices.IndexFunc(s.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return strings.Contains(beforeStop(&c), l.command) })
	found := one(fmt.Sprintf("%s.containers[%d].lifecycle.preStop", PodSpec, in), fmt.Sprintf("whenever a pod stops, it leaves the cluster (%s): %s", strings.TrimPrefix(l.command, "/etcd/"), l.then), "preStop: null    # or without that command")
	if l.fine != "" {
		found[0].Slight, found[0].Why = len(s.covering()) > 0, l.fine
	}
	if strings.HasSuffix(l.command, "prestop.sh") { // the start script asks whether the hook has run
		found[0].YAML = "preStop: null    # with ETCD_DISABLE_PRESTOP=yes in its environment"
		found[0].elsewhere = elsewhere{fmt.Sprintf("%s.containers[%d]", PodSpec, in), "env:\n  - {name: ETCD_DISABLE_PRESTOP, value: \"yes\"}"}
	}
	return found
}

// leaves is the number of the command by which a pod of the set leaves its cluster before it ends; -1 if it stays a member.
func (m *Manifests) leaves(s *Set) int {
	return slices.IndexFunc(leaving, func(l leave) bool {
		return m.Outlives(s) && slices.ContainsFunc(s.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return strings.Contains(beforeStop(&c), l.command) })
	})
}

// beforeStop is the command of a container's preStop hook; "" if it has none that can run.
func beforeStop(c *corev1.Container) string {
	if c.Lifecycle == nil || c.Lifecycle.PreStop == nil || c.Lifecycle.PreStop.Exec == nil || oneWord(c.Lifecycle.PreStop.Exec.Command) {
		return ""
	}
	return strings.Join(c.Lifecycle.PreStop.Exec.Command, " ")
}
