package cmdline

import "strings"

// command describes a command that can be parsed.
type command struct {
	usage string // its synopsis; the first word is the verb
	flags flags
	doc   string // what it does here, if that is not obvious
	parse func(args input) (Command, error)
}

// commands lists all commands that can be parsed, in alphabetical order.
var commands = []command{
	{"annotate KIND NAME… KEY=VALUE… KEY-…", labelFlags, "Sets annotations. `KEY-` removes one.", parseLabel(true)},
	{"api-resources", resourcesFlags, "Lists the simulated kinds, and the custom ones that are served.", parseAPIResources},
	{"apply -f FILE…", fileFlags, "Creates missing objects and merges the file into existing ones. Removes fields that the last applied " +
		"file had and this one does not.", parseApply("apply")},
	{"config current-context", flags{}, "Shows the cluster of the step.", parseConfig},
	{"config get-contexts", flags{}, "Lists the clusters. Every command takes `--context` with one of them.", parseConfig},
	{"cordon NODE…", nodeFlags, "No new pods are scheduled on the nodes.", parseCordon(false)},
	{"create -f FILE…", fileFlags, "Fails if an object already exists.", parseCreate},
	{"create job NAME --from=cronjob/NAME", flags{"from": value, "namespace": value}, "Runs the Job of a CronJob at once.", parseCreate},
	{"delete KIND NAME… or delete -f FILE…", deleteFlags, "Waits until the objects are gone, unless `--wait=false` is given.", parseDelete},
	{"describe KIND [NAME…]", describeFlags, "Pods, nodes, StatefulSets, PVCs, Services, Secrets and " +
		"NetworkPolicies have kubectl's layout. Other kinds list all their fields.", parseDescribe},
	{"drain NODE…", drainFlags, "Cordons the nodes, evicts their pods one node at a time, and waits until they are gone. If a " +
		"disruption budget forbids an eviction, it retries after 5 s.", parseDrain},
	{"evict POD…", evictFlags, "Tries to evict the pods once. kubectl has no such command; it stands for a POST to the pod's " +
		"subresource `eviction`.", parseEvict},
	{"get KIND[,KIND…] [NAME…]", getFlags, "Shows objects; with `-w` it watches them until the step ends.", parseGet},
	{"label KIND NAME… KEY=VALUE… KEY-…", labelFlags, "Sets labels. `KEY-` removes one.", parseLabel(false)},
	{"patch KIND NAME… -p PATCH", patchFlags, "The patch is JSON or YAML. `--subresource=resize` changes the resources of running pods, " +
		"and `--subresource=status` the status of a custom resource.", parsePatch},
	{"replace -f FILE…", fileFlags, "Fails if an object does not exist.", parseApply("replace")},
	{"rollout history KIND NAME", rollouts["history"], "Lists the revisions, or shows the template of one.", parseRollout},
	{"rollout pause deployment NAME", rollouts["pause"], "Fails for a StatefulSet; use a partition to pause its rollout.", parseRollout},
	{"rollout restart KIND NAME", rollouts["restart"], "Replaces all pods of a StatefulSet, a Deployment or a DaemonSet.", parseRollout},
	{"rollout resume deployment NAME", rollouts["resume"], "", parseRollout},
	{"rollout status KIND NAME", rollouts["status"], "Waits until the rollout is complete.", parseRollout},
	{"rollout undo KIND NAME", rollouts["undo"], "Returns to the previous revision, or to the one given.", parseRollout},
	{"scale KIND NAME… --replicas=N", scaleFlags, "For StatefulSets, Deployments, ReplicaSets, and custom resources with a scale subresource.", parseScale},
	{"set image KIND NAME… CONTAINER=IMAGE…", selecting, "For pods and the objects that create them. `*` means every container.", parseSet},
	{"taint node NAME… KEY=VALUE:EFFECT… KEY[:EFFECT]-…", taintFlags, "Sets taints. `KEY-` and `KEY:EFFECT-` remove them.", parseTaint},
	{"uncordon NODE…", nodeFlags, "", parseCordon(true)},
	{"wait KIND NAME… --for=CONDITION…", waitFlags, "Waits for `condition=NAME[=STATUS]`, `delete`, `create` or " +
		"`jsonpath={PATH}[=VALUE]`. The path can have fields, indexes, slices, wildcards and filters with `==`. It must lead to one value.", parseWait},
}

// verbs maps the first word of each command to its parser.
var verbs = func() map[string]func(args input) (Command, error) {
	by := map[string]func(args input) (Command, error){}
	for _, c := range commands {
		verb, _, _ := strings.Cut(c.usage, " ")
		by[verb] = c.parse
	}
	return by
}()

// Known reports whether a word begins a command.
func Known(verb string) bool { return verbs[verb] != nil }

// Usage documents a command.
type Usage struct {
	Line  string
	Flags []string // long names with dashes, sorted
	Doc   string   // what it does, if that is not obvious; may be empty
}

// Usages returns the documentation of all commands.
func Usages() []Usage {
	all := make([]Usage, len(commands))
	for i, c := range commands {
		all[i] = Usage{Line: c.usage, Flags: c.flags.written(), Doc: c.doc}
	}
	return all
}

// written returns the names of the flags with dashes.
func (f flags) written() (names []string) {
	for _, name := range sortedKeys(f) {
		names = append(names, "--"+name)
	}
	return names
}
