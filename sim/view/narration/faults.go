package narration

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// fault words the beginning and the end of a fault. There is no end for one that does not last, or whose end has moments of its own. There is no
// beginning either for one that only prepares.
func (t *teller) fault(e *record.Event, do lang.Action) (begin, end wording) {
	for _, kind := range []func(*record.Event, lang.Action) (wording, wording){t.globalFault, t.processFault, t.machineFault, t.networkFault, t.storageFault, t.clusterFault} {
		if begin, end = kind(e, do); begin != nil {
			return begin, end
		}
	}
	switch do.(type) {
	case lang.Heal, lang.Timers, lang.SlowStart, lang.Autoscale, lang.JoinNode:
		return nil, nil
	}
	return join("A fault begins (", do.String(), ")"), join("The fault ends (", do.String(), ")") // of a kind that has no words yet
}

func (t *teller) processFault(e *record.Event, do lang.Action) (begin, end wording) {
	switch a := do.(type) {
	case lang.Kill:
		return t.hit(e, a.Target, " crashes", " crash"), nil
	case lang.OOMKill:
		return t.hit(e, a.Target, " runs out of memory and is killed", " run out of memory and are killed"), nil
	case lang.Hang:
		return t.hit(e, a.Target, " freezes", " freeze"), join("The frozen process continues")
	case lang.CrashLoop:
		return join("Something now crashes ", t.target(e, a.Target), " at every start"), join("Whatever crashed ", t.target(e, a.Target), " is fixed")
	case lang.FailProbe:
		return join(probe(a.Probe), " of ", t.target(e, a.Target), " starts to fail, although the process is healthy"), join(probe(a.Probe), " works again")
	case lang.SlowProbe:
		return join(probe(a.Probe), " of ", t.target(e, a.Target), " now takes ", span(a.By), " longer"), join(probe(a.Probe), " is fast again")
	case lang.Evict:
		return join("Someone asks Kubernetes to evict ", t.target(e, a.Target)), nil
	case lang.NodePressureEvict:
		return join("The node of ", t.target(e, a.Target), " runs out of ", a.Resource), nil
	case lang.DropTable:
		what := "all tables"
		if a.Table != "" {
			what = "the table " + a.Table
		}
		return join("Someone drops ", what, " on ", t.target(e, a.Target), " by mistake"), nil
	}
	return nil, nil
}

func probe(kind string) string {
	if kind == "" {
		return "Every probe"
	}
	return "The " + kind + " probe"
}

// hit words what happens to the pods whose containers a step has hit.
func (t *teller) hit(e *record.Event, target lang.Target, one, many string) wording {
	var names []string
	for _, effect := range t.Effects(e.Seq) {
		if effect.Kind == trace.KindContainer && effect.At == e.At {
			names = append(names, effect.Pod())
		}
	}
	if len(names) > 0 {
		return join(listOf(t.pods(names, e)), words.Plural(len(names), one, many))
	}
	return join(t.target(e, target), one)
}

func (t *teller) machineFault(e *record.Event, do lang.Action) (begin, end wording) {
	switch a := do.(type) {
	case lang.Crash:
		return t.machines(e, a.Target, " loses power", " lose power"), t.powerRestored(e)
	case lang.Reboot:
		return t.machines(e, a.Target, " reboots", " reboot"), nil
	case lang.PowerOff:
		end = join("The machine is switched on again")
		if names, _ := t.struck(e); len(names) > 1 || len(names) == 0 && severalNodes(a.Target) {
			end = join("The machines are switched on again")
		}
		return t.machines(e, a.Target, " is shut down", " are shut down"), end
	case lang.DeleteMachine:
		return t.machines(e, a.Target, " is deleted for good", " are deleted for good"), nil
	case lang.Reclaim:
		return join("The cloud gives ", span(a.Notice), " of notice that it takes back ", t.target(e, a.Target)), nil
	case lang.RestartKubelet:
		return join("The kubelet restarts on ", t.machines(e, a.Target, "", "")), nil
	case lang.ReplaceNodes:
		if a.Surge+a.Unavailable > 1 {
			return join("An upgrade starts to replace ", t.target(e, a.Target), ", several at a time"), nil
		}
		return join("An upgrade starts to replace ", t.target(e, a.Target), ", one at a time"), nil
	}
	return nil, nil
}

// powerRestored words the end of a power cut. It says where, unless all power cuts of the run hit the same machines or end together.
func (t *teller) powerRestored(e *record.Event) wording {
	targets, ends := map[string]bool{}, []time.Duration{}
	for i := range t.Rec.Steps {
		if cut, is := t.Rec.Scenario.Steps[i].Do.(lang.Crash); is && t.Rec.Steps[i].Began {
			targets[cut.Target.Text], ends = true, append(ends, t.Rec.Steps[i].Until)
		}
	}
	if _, named := t.struck(e); len(named) > 0 && len(targets) > 1 && slices.Max(ends)-slices.Min(ends) > time.Second {
		return join("Power is restored to ", listOf(named))
	}
	return join("Power is restored")
}

// struck returns the nodes that a step has hit: their names, and what a sentence calls them.
func (t *teller) struck(e *record.Event) (names []string, named []wording) {
	for _, effect := range t.Effects(e.Seq) {
		if (effect.Kind == trace.KindMachine || effect.Kind == trace.KindKubelet) && effect.At == e.At && !slices.Contains(names, effect.Name) {
			names, named = append(names, effect.Name), append(named, nodeRef(effect.Name))
		}
	}
	return names, named
}

// severalNodes reports whether the name of a target is a plural.
func severalNodes(target lang.Target) bool {
	return slices.Contains([]lang.TargetKind{lang.TargetEveryNode, lang.TargetNodesOf, lang.TargetNodesWith, lang.TargetUnion}, target.Kind)
}

// machines words what happens to the machines that a step has hit, with the pods on them.
func (t *teller) machines(e *record.Event, target lang.Target, one, many string) wording {
	names, named := t.struck(e)
	switch {
	case target.Kind == lang.TargetEveryNode:
		return join("all nodes", many)
	case len(names) == 0 && severalNodes(target):
		return join(t.target(e, target), many)
	case len(names) == 0 || target.Kind == lang.TargetZone:
		return join(t.target(e, target), one)
	}
	return join(t.holding(e, listOf(named), names...), words.Plural(len(names), one, many))
}

func (t *teller) networkFault(e *record.Event, do lang.Action) (begin, end wording) {
	restored := join("The network is restored")
	switch a := do.(type) {
	case lang.Partition:
		from, to := t.target(e, a.From), t.target(e, a.To)
		if a.Except.Text != "" {
			to = join(to, ", but not from ", t.target(e, a.Except))
		}
		if a.OneWay {
			return join("The network fails in one direction: from ", from, " to ", t.target(e, a.To)), restored
		}
		return join("The network cuts ", from, " off from ", to), restored
	case lang.Hold:
		return join("The network holds back all traffic ", t.between(e, a.From, a.To)), join("The network delivers what it held back")
	case lang.Degrade:
		return join("The network ", t.between(e, a.From, a.To), " ", degraded(a)), restored
	case lang.FailDNS:
		how := map[string]string{"error": "starts to answer with errors", "nxdomain": "starts to deny that names exist", "timeout": "stops answering"}[a.Answer]
		if a.Names != "*" {
			how += " for " + a.Names
		}
		return join("DNS ", how), join("DNS works again")
	}
	return nil, nil
}

func (t *teller) between(e *record.Event, from, to lang.Target) wording {
	if from.Text == to.Text {
		return join("between ", t.target(e, from))
	}
	return join("between ", t.target(e, from), " and ", t.target(e, to))
}

// degraded says how links become worse.
func degraded(a lang.Degrade) wording {
	var does []wording
	add := func(is bool, what ...any) {
		if is {
			does = append(does, join(what...))
		}
	}
	add(a.Latency > 0, "adds ", amount(exact(a.Latency)), " of latency")
	add(a.Jitter > 0, "jitters")
	add(a.Loss > 0, "loses ", amount(fmt.Sprintf("%.3g%%", a.Loss*100)), " of the packets")
	add(a.Duplicate > 0, "duplicates messages")
	add(a.Reorder > 0, "reorders messages")
	add(a.Bandwidth > 0, "loses bandwidth")
	return join("now ", listOf(does))
}

// exact returns a duration that a scenario has set, without rounding it.
func exact(d time.Duration) string {
	if d < 10*time.Second && d%(100*time.Millisecond) != 0 {
		return fmt.Sprintf("%g ms", float64(d)/float64(time.Millisecond))
	}
	return words.Span(d)
}

// diskFaults words what is wrong with one disk and with several, and that it is over.
var diskFaults = map[string][3]string{
	"full":       {"is full", "are full", "The disk has free space again"},
	"readOnly":   {"becomes read-only", "become read-only", "The disk is writable again"},
	"slow":       {"becomes slow", "become slow", "The disk is fast again"},
	"lyingFsync": {"starts to confirm writes that are only in its cache", "start to confirm writes that are only in their caches", "The disk honours fsync again"},
	"corrupt":    {"is corrupted", "are corrupted", ""},
	"lost":       {"loses all its data", "lose all their data", ""},
}

func (t *teller) storageFault(e *record.Event, do lang.Action) (begin, end wording) {
	switch a := do.(type) {
	case lang.Disk:
		says, pods := diskFaults[a.Fault], t.spoilt(e)
		if len(pods) > 1 {
			return join("The disks of ", listOf(t.pods(pods, e)), " ", says[1]), join(says[2])
		}
		whose := t.target(e, a.Target)
		if len(pods) == 1 {
			whose = t.pod(pods[0], e.At)
		}
		return join("The disk of ", whose, " ", says[0]), join(says[2])
	case lang.Storage:
		return join("The storage system ", map[string]string{"fails": "starts to fail", "hangs": "stops answering"}[a.How], " requests to ", a.Operation, " volumes"),
			join("The storage system works again")
	case lang.LoseStorage:
		return join("The storage system loses all its volumes and snapshots"), nil
	case lang.ObjectStore:
		how := map[string]string{"away": "stops answering", "denied": "starts to refuse the credentials", "full": "is full", "slow": "becomes slow"}[a.Fault]
		return join("The object store ", how), join("The object store works again")
	}
	return nil, nil
}

// spoilt returns the pods whose disks a step has hit.
func (t *teller) spoilt(e *record.Event) []string {
	claims := map[string]bool{}
	for _, effect := range t.Effects(e.Seq) {
		if effect.Verb == trace.VerbSpoil {
			claims[t.claimOf(e, effect.Name)] = true
		}
	}
	var names []string
	for pod := range store.All[*corev1.Pod](story.ViewBefore(t.Rec, e)) {
		for i := range pod.Spec.Volumes {
			if c := pod.Spec.Volumes[i].PersistentVolumeClaim; c != nil && claims[trace.Name(pod.Namespace, c.ClaimName)] && identity.SetOf(pod) != "" {
				names = append(names, trace.Name(pod.Namespace, pod.Name))
			}
		}
	}
	return names
}

// claimOf returns the claim that a PersistentVolume belongs to until an event, or "".
func (t *teller) claimOf(e *record.Event, volume string) string {
	if pv, ok := store.Get[*corev1.PersistentVolume](story.ViewBefore(t.Rec, e), "", volume); ok && pv.Spec.ClaimRef != nil {
		return trace.Name(pv.Spec.ClaimRef.Namespace, pv.Spec.ClaimRef.Name)
	}
	return ""
}

func (t *teller) clusterFault(e *record.Event, do lang.Action) (begin, end wording) {
	switch a := do.(type) {
	case lang.FailPull:
		if a.Image == "*" {
			return join("The registry stops serving all images"), join("The registry serves images again")
		}
		return join("The registry stops serving the image ", a.Image), join("The registry serves the image again")
	case lang.Stop:
		return join(component(a.Component), " goes down"), join(component(a.Component), " is back")
	case lang.Slow:
		return join(component(a.Component), " now needs ", span(a.By), " longer for everything"), join(component(a.Component), " is fast again")
	case lang.Stale:
		return join(component(a.Component), " stops seeing changes in the cluster"), join(component(a.Component), " sees changes again")
	}
	return nil, nil
}

func component(name string) string {
	if name == "kube-apiserver" {
		return "The API server"
	}
	if name == lang.Kro {
		return name
	}
	return "The " + strings.ReplaceAll(strings.TrimPrefix(name, "kube-"), "-", " ")
}
