package chaosmesh

import (
	"strconv"

	"statefulsim/scenarios"
)

// side is one side of a network fault.
type side struct {
	pods    []selector
	outside []string // names or addresses that are not pods
	rest    bool     // everything that is not on the other side
}

// apiServer is the DNS name of the API server in pods.
const apiServer = "kubernetes.default.svc"

// sideOf returns the side for a target. If it cannot be exported, it records a gap and known is false.
func (x *export) sideOf(p *placed, t scenarios.Target) (s side, known bool) {
	switch t.Kind {
	case scenarios.TargetRest:
		return side{rest: true}, true
	case scenarios.TargetControlPlane:
		return side{outside: []string{apiServer}}, true
	}
	gaps := len(x.gaps)
	s.pods = x.pods(p, t)
	for _, g := range x.gaps[gaps:] {
		if !g.Partly {
			return s, false
		}
	}
	if onlyMachines(t) {
		x.partly(p, "only pods are affected, not processes on the host network such as the kubelet", "add a firewall rule on the machine")
	}
	return s, true
}

// onlyMachines reports whether a target consists of machines.
func onlyMachines(t scenarios.Target) bool {
	switch t.Kind {
	case scenarios.TargetNode, scenarios.TargetNodeOf, scenarios.TargetNodesOf, scenarios.TargetNodesWith, scenarios.TargetEveryNode,
		scenarios.TargetZone, scenarios.TargetZoneOf:
		return true
	}
	for _, of := range t.Among {
		if onlyMachines(of) {
			return true
		}
	}
	return false
}

// links returns the experiments between two sides, one for each pair of selectors. The direction is "to" or "both", seen from the first side.
func (x *export) links(p *placed, a, b side, direction string, what object) (all []experiment) {
	if len(a.pods) == 0 {
		a, b = b, a
		if direction == "to" {
			direction = "from"
		}
	}
	if len(a.pods) == 0 {
		x.gap(p, "neither side consists of pods", "add a firewall rule between the machines")
		return nil
	}
	for _, source := range a.pods {
		spec := append(append(object{}, what...), source.fields()...)
		if b.rest || len(b.outside) > 0 {
			all = append(all, experiment{kind: "NetworkChaos", spec: x.outward(p, spec, direction, b)})
			continue
		}
		for _, target := range b.pods {
			both := append(append(object{}, spec...), field{"direction", direction}, field{"target", target.fields()})
			all = append(all, experiment{kind: "NetworkChaos", spec: both})
		}
	}
	return all
}

// outward completes the spec of an experiment whose other side does not consist of pods. Source: NetworkChaosSpec.Validate. A partition
// without a target drops every packet in the pod's network namespace (controllers/chaosimpl/networkchaos/partition/impl.go:SetDrop).
func (x *export) outward(p *placed, spec object, direction string, to side) object {
	partition := spec[0].value == "partition"
	if !partition && direction != "to" {
		x.partly(p, "netem affects only packets that pods send to targets other than pods, not packets that they receive", "")
		direction = "to"
	}
	if partition && to.rest {
		x.partly(p, "without a target it also cuts off localhost and the kubelet's probes, so a liveness probe makes the kubelet kill "+
			"the container; the simulation keeps both",
			"replace everything else by named targets, or remove the liveness probe for that time")
	}
	if len(to.outside) > 0 {
		x.partly(p, "of the control plane, only the connection to the API server is affected", "")
	}
	return append(spec, field{"direction", direction}, field{"externalTargets", texts(to.outside...)})
}

func (x *export) partition(p *placed, a scenarios.Partition) []experiment {
	from, known := x.sideOf(p, a.From)
	to, also := x.sideOf(p, a.To)
	if !known || !also {
		return nil
	}
	if a.Except.Kind != "" {
		from, to = x.except(p, from, to, a.Except)
	}
	direction := "both"
	if a.OneWay {
		direction = "to"
	}
	return x.links(p, from, to, direction, object{{"action", "partition"}})
}

// except removes pods from both sides.
func (x *export) except(p *placed, from, to side, t scenarios.Target) (side, side) {
	names := podNames(t)
	if t.Kind == scenarios.TargetPod {
		names = []string{t.Name}
	}
	if len(names) == 0 || len(from.pods) == 0 || len(to.pods) == 0 {
		x.partly(p, quotedTarget(t)+" is cut off too", "use pods on both sides and in except")
		return from, to
	}
	for _, s := range []*side{&from, &to} {
		var left []selector
		for _, pods := range s.pods {
			if rest, there := pods.without(names); there {
				left = append(left, rest)
			}
		}
		s.pods = left
	}
	return from, to
}

func (x *export) degrade(p *placed, a scenarios.Degrade) []experiment {
	from, known := x.sideOf(p, a.From)
	to, also := x.sideOf(p, a.To)
	if !known || !also {
		return nil
	}
	what := object{{"action", "netem"}}
	if a.Latency > 0 || a.Jitter > 0 || a.Reorder > 0 {
		what = append(what, field{"delay", x.delay(p, a)})
	}
	if a.Loss > 0 {
		what = append(what, field{"loss", object{{"loss", percent(a.Loss)}, {"correlation", "0"}}})
	}
	if a.Duplicate > 0 {
		what = append(what, field{"duplicate", object{{"duplicate", percent(a.Duplicate)}, {"correlation", "0"}}})
	}
	if a.Bandwidth > 0 {
		what = append(what, field{"rate", object{{"rate", strconv.FormatInt(a.Bandwidth, 10) + "bps"}}})
	}
	return x.links(p, from, to, "both", what)
}

// delay returns latency and jitter. In a scenario jitter is only added, while netem varies the latency in both directions. The result has the
// same mean.
func (x *export) delay(p *placed, a scenarios.Degrade) object {
	delay := object{{"latency", length(a.Latency + a.Jitter/2)}, {"jitter", length(a.Jitter / 2)}, {"correlation", "0"}}
	if a.Reorder > 0 {
		if a.Latency == 0 {
			x.partly(p, "packets can only overtake delayed ones, and there is no latency", "give the step a latency")
		}
		delay = append(delay, field{"reorder", object{{"reorder", percent(a.Reorder)}, {"correlation", "0"}, {"gap", 1}}})
	}
	return delay
}

// percent returns a probability in Chaos Mesh's format: 0 to 100, as a text.
func percent(probability float64) string { return strconv.FormatFloat(probability*100, 'f', -1, 64) }
