package command

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// Choice is a menu entry: a command line and its description.
type Choice struct{ Title, Line string }

// Menu lists what can be done with a thing.
func Menu(t inspect.Thing, scene *story.Scene, s *lang.Scenario) []Choice {
	m := &menu{parser: newParser(scene, s)}
	m.namespace, m.name = "default", t.Name
	if namespace, name, has := strings.Cut(t.Name, "/"); has {
		m.namespace, m.name = namespace, name
	}
	if t.Kind != "fault" {
		m.heals()
	}
	if of := offers[t.Kind]; of != nil {
		of(m)
	}
	return m.choices
}

// menu is a menu under construction, for the thing with that name.
type menu struct {
	*parser
	namespace, name string
	choices         []Choice
}

// offers builds the menu for each kind of thing.
var offers = map[string]func(*menu){
	"pod": (*menu).forPod, "node": (*menu).forNode, "zone": (*menu).forZone, "volume": (*menu).forVolume, "statefulset": (*menu).forSet,
	"service": (*menu).forService, "client": (*menu).forClient, "fault": (*menu).forFault, "component": (*menu).forComponent, "cluster": (*menu).forCluster,
}

// called returns the name of the thing in a fault.
func (m *menu) called(kind string) string { return m.homes.called(kind, m.namespace, m.name) }

// can adds an entry. Its line is a format.
func (m *menu) can(title, line string, args ...any) {
	m.choices = append(m.choices, Choice{title, fmt.Sprintf(line, args...)})
}

// kubectlCan adds an entry with a kubectl command in the thing's namespace.
func (m *menu) kubectlCan(title, line string, args ...any) {
	if m.namespace != "default" || slices.ContainsFunc(simpleKinds, func(kind string) bool { return m.homes.shared(kind, m.name) }) {
		line += " -n " + m.namespace
	}
	m.can(title, line, args...)
}

// heals adds entries that end the faults affecting the thing.
func (m *menu) heals() {
	for _, f := range m.scene.Faults {
		if slices.ContainsFunc(namesIn(f.Text), func(word string) bool { return lang.Means(word, m.namespace, m.name) }) {
			m.heal(f.Step)
		}
	}
}

// endings says what it means to heal a fault, by the key of its step.
var endings = map[string]string{
	"crash": "power it on", "powerOff": "power it on", "reboot": "finish its reboot now", "hang": "let its process continue", "crashLoop": "end its crash loop",
	"slowStart": "let it start at normal speed", "failProbe": "make its probe work again", "slowProbe": "make its probe fast again",
	"partition": "restore the network", "hold": "deliver the held messages", "degrade": "make the network healthy again", "dns": "make DNS work again",
	"disk": "repair its disk", "stop": "let it run again", "slow": "let it work at normal speed", "stale": "let its cache catch up",
}

// heal adds the entry that ends a step's fault. Its line names the step, which tells faults of one kind apart.
func (m *menu) heal(step string) {
	title := "end this fault"
	if at := slices.IndexFunc(m.scene.Faults, func(f story.Fault) bool { return f.Step == step }); at >= 0 {
		text := m.scene.Faults[at].Text
		key, _, _ := strings.Cut(text, ":")
		title = cmp.Or(endings[key], "end the fault "+text)
	}
	m.can(title, "heal %s", quotedName(step))
}

// namesIn returns the words of a fault's text.
func namesIn(text string) []string {
	return strings.FieldsFunc(text, func(c rune) bool { return strings.ContainsRune(" ,:{}\"", c) })
}

// quotedName returns a step's name as a single word of a command line. A step in a sequence can have a name with a space, such as "step 2.1".
func quotedName(name string) string {
	if strings.Contains(name, " ") {
		return `"` + name + `"`
	}
	return name
}

// pod returns the pod that the menu is about.
func (m *menu) pod() *story.Pod {
	all := podsOf(m.scene)
	for i := range all {
		if all[i].Name == m.name && all[i].Namespace == m.namespace {
			return &all[i]
		}
	}
	return nil
}

func (m *menu) forPod() {
	pod := m.pod()
	if pod == nil {
		return
	}
	name, runs := m.called(podKind), m.scenario.Runs.In(m.namespace, pod.Set)
	if pod.Node != "" {
		m.can("kill its process", "kill %s", name)
	}
	m.kubectlCan("delete it", "delete pod %s", m.name)
	m.kubectlCan("force delete it", "delete pod %s --grace-period=0 --force", m.name)
	if pod.Node == "" {
		return
	}
	m.can("evict it, if its budget allows", "evict %s", name)
	m.can("cut it off from everything else", "cut %s", name)
	m.can("hang its process", "hang %s", name)
	m.can("put it in a crash loop", "crash-loop %s", name)
	if runs.Leads() && pod.Role == "replica" {
		m.can("make it the primary", "transfer leadership to %s", name)
	}
	for _, command := range m.advised(name) {
		m.can("run what its database advises", "admin %s %s", name, command)
	}
	if runs.Stores() && len(pod.Volumes) > 0 {
		m.disks(name)
	}
	m.can("make its readiness probe fail", "fail-probe %s readiness", name)
	m.can("crash its node "+pod.Node, "crash %s", pod.Node)
}

// disks adds entries for faults of a pod's volumes.
func (m *menu) disks(pod string) {
	m.can("fill its disk", "disk %s full", pod)
	m.can("slow its disk down", "disk %s slow by=200ms", pod)
	m.can("make its disk read-only", "disk %s readOnly", pod)
	m.can("make its disk lie about fsync", "disk %s lyingFsync", pod)
}

func (m *menu) forNode() {
	all := nodesOf(m.scene)
	i := slices.IndexFunc(all, func(n story.Node) bool { return n.Name == m.name })
	if i < 0 {
		return
	}
	node := all[i]
	if node.Down == "" {
		m.can("cut its power", "crash %s", m.name)
		m.can("reboot it", "reboot %s", m.name)
		m.can("cut it off from everything else", "cut %s", m.name)
		m.can("make its links slow and lossy", "degrade %s latency=100ms loss=0.1", m.name)
		m.can("restart its kubelet", "restart-kubelet %s", m.name)
	}
	m.can("drain it", "drain %s --ignore-daemonsets --delete-emptydir-data", m.name)
	if node.Cordoned {
		m.can("uncordon it", "uncordon %s", m.name)
	} else {
		m.can("cordon it", "cordon %s", m.name)
	}
	if slices.ContainsFunc(node.Taints, func(taint string) bool { return strings.HasPrefix(taint, outOfService) }) {
		m.can("remove its out-of-service taint", "taint node %s %s-", m.name, outOfService)
	} else if node.Down != "" {
		m.can("taint it out-of-service to release its pods", "taint node %s %s=nodeshutdown:NoExecute", m.name, outOfService)
	}
}

func (m *menu) forZone() {
	if m.name == "" {
		return
	}
	m.can("cut its power", "crash zone %s", m.name)
	m.can("cut it off from everything else", "cut zone %s", m.name)
	m.can("make its links slow and lossy", "degrade zone %s latency=100ms loss=0.1", m.name)
}

func (m *menu) forVolume() {
	i := slices.IndexFunc(m.scene.Claims, func(v story.Volume) bool { return v.Claim == m.name && v.Namespace == m.namespace })
	if i < 0 {
		return
	}
	claim := m.scene.Claims[i]
	for _, pod := range podsOf(m.scene) {
		if pod.Name == claim.Pod && pod.Namespace == m.namespace && pod.Node != "" && m.scenario.Runs.In(m.namespace, pod.Set).Stores() {
			m.disks(m.homes.called(podKind, m.namespace, pod.Name))
		}
	}
	if size, err := resource.ParseQuantity(claim.Size); err == nil && claim.Phase == "Bound" {
		size.Add(size)
		m.kubectlCan("grow it to "+size.String(), `patch persistentvolumeclaim %s -p '{"spec":{"resources":{"requests":{"storage":"%s"}}}}'`, m.name, size.String())
	}
	if claim.Phase != "" {
		m.kubectlCan("delete the claim", "delete persistentvolumeclaim %s", m.name)
	}
}

func (m *menu) forSet() {
	i := slices.IndexFunc(m.scene.Sets, func(s story.Set) bool { return s.Name == m.name && s.Namespace == m.namespace })
	if i < 0 {
		return
	}
	set := m.scene.Sets[i]
	m.kubectlCan("scale up by one", "scale statefulset %s --replicas=%d", m.name, set.Replicas+1)
	if set.Replicas > 0 {
		m.kubectlCan("scale down by one", "scale statefulset %s --replicas=%d", m.name, set.Replicas-1)
	}
	m.kubectlCan("set another image", "set image statefulset %s %s", m.name, newImage(&set))
	switch {
	case set.Strategy == "OnDelete":
	case set.Partition > 0:
		m.kubectlCan("roll out to all pods", "set partition %s 0", m.name)
	default:
		m.kubectlCan("update only the highest ordinal", "set partition %s %d", m.name, max(set.Replicas-1, 0))
	}
	m.kubectlCan("restart all its pods", "rollout restart statefulset %s", m.name)
	m.kubectlCan("undo its rollout", "rollout undo statefulset %s", m.name)
	name, runs := m.called(setKind), m.scenario.Runs.In(m.namespace, m.name)
	if !runs.Leads() {
		return
	}
	m.sides()
	m.can("kill its primary", "kill the primary of %s", name)
	m.can("cut its primary off", "cut the primary of %s", name)
	if runs.Kind == lang.Raft && kindOf("timers") != nil {
		m.can("line up its election timers", "timers %s together", name)
		m.can("spread its election timers", "timers %s apart", name)
	}
}

func (m *menu) forService() {
	host := m.name
	if m.homes.shared("Service", m.name) {
		host += "." + m.namespace
	}
	m.can("make DNS answer NXDOMAIN for it", "dns nxdomain *%s.*", host)
	m.can("make DNS fail for it", "dns error *%s.*", host)
}

func (m *menu) forClient() {
	m.can("cut it off", "cut client %s", m.name)
	m.can("make its links slow and lossy", "degrade client %s latency=100ms loss=0.1", m.name)
	m.moves()
}

func (m *menu) forFault() { m.heal(m.name) }

func (m *menu) forComponent() {
	if len(m.did("stop: ", []string{m.name})) > 0 {
		m.can("start it", "start %s", m.name)
		return
	}
	m.can("stop it", "stop %s", m.name)
	m.can("slow it down", "slow %s 2s", m.name)
	m.can("make its cache go stale", "stale %s", m.name)
}
