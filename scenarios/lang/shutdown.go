package lang

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// gracePeriod is zero, or at least a second (pkg/kubelet/apis/config/validation/validation.go:ValidateKubeletConfiguration).
var gracePeriod = value[time.Duration]{aDuration, func(d *source.Decoder, n *source.Node) time.Duration {
	length := d.Duration(n)
	if length > 0 && length < time.Second {
		d.Wrong(n, "the kubelet does not accept a grace period below 1s", "use 0s for none, or at least 1s")
	}
	return length
}, time.Duration.String}

// byPriority is how long pods have to terminate, by lowest priority: {0: 60s, 1000: 30s}.
var byPriority = value[string]{mappingOf(aDuration), func(d *source.Decoder, n *source.Node) string {
	if n.Kind != source.Mapping {
		d.Wrong(n, "the grace periods are not a mapping", "shutdownGracePeriodByPodPriority: {0: 60s, 2000000000: 20s}")
		return ""
	}
	var periods []PriorityPeriod
	for i, key := range n.Keys {
		priority, err := strconv.ParseInt(key.Name, 10, 32)
		if err != nil {
			d.WrongKey(key, words.Quoted(key.Name)+" is not a priority", "use a whole number, such as 0 or 2000000000")
			continue
		}
		periods = append(periods, PriorityPeriod{int32(priority), gracePeriod.read(d, n.Values[i])})
	}
	slices.SortStableFunc(periods, func(a, b PriorityPeriod) int { return cmp.Compare(a.Priority, b.Priority) })
	var parts []string
	for _, p := range periods {
		parts = append(parts, strconv.Itoa(int(p.Priority))+": "+p.Length.String())
	}
	return strings.Join(parts, ", ")
}, func(text string) string { return "{" + text + "}" }}

// The kubelet's settings for a shutdown. Their defaults apply only together: if a scenario sets one, the others have no default.
var (
	gracePeriodOption = grace("shutdownGracePeriod", "How long pods have to terminate before the node is shut down, as in the kubelet's "+
		"configuration; 30s by default. With 0s, as with kubeadm, they end with the node.",
		func(n *Node) *time.Duration { return &n.ShutdownGracePeriod },
		func(is, usual *Node) bool {
			return is.ShutdownGracePeriodByPodPriority == "" && is.ShutdownGracePeriod != usual.ShutdownGracePeriod
		})
	criticalPodsOption = grace("shutdownGracePeriodCriticalPods", "How much of that is for critical pods, which end last; 10s if no "+
		"setting for shutdowns is given.",
		func(n *Node) *time.Duration { return &n.ShutdownGracePeriodCriticalPods },
		func(is, usual *Node) bool {
			if is.ShutdownGracePeriodByPodPriority != "" || is.ShutdownGracePeriod != usual.ShutdownGracePeriod {
				return is.ShutdownGracePeriodCriticalPods != 0
			}
			return is.ShutdownGracePeriodCriticalPods != usual.ShutdownGracePeriodCriticalPods
		})
	byPriorityOption = optional("shutdownGracePeriodByPodPriority", "Instead of both: how long pods have to terminate, by lowest "+
		"priority, as a mapping.",
		byPriority, func(n *Node) *string { return &n.ShutdownGracePeriodByPodPriority })
)

func grace(name, doc string, field func(*Node) *time.Duration, differs func(is, usual *Node) bool) Option[Node] {
	o := optional(name, doc, gracePeriod, field)
	o.written = func(is, usual *Node) string {
		if !differs(is, usual) {
			return ""
		}
		return field(is).String()
	}
	return o
}

// ForgetShutdown removes the default shutdown settings of a node that sets others.
func (n *Node) ForgetShutdown(given *source.Node) {
	if given.Get("shutdownGracePeriod") != nil || given.Get("shutdownGracePeriodByPodPriority") != nil {
		n.ShutdownGracePeriod, n.ShutdownGracePeriodCriticalPods, n.ShutdownGracePeriodByPodPriority = 0, 0, ""
	}
}

// PriorityPeriod is how long pods have to terminate if they have at least this priority.
type PriorityPeriod struct {
	Priority int32
	Length   time.Duration
}

// criticalPriority is the lowest priority of critical pods (pkg/apis/scheduling/types.go:SystemCriticalPriority).
const criticalPriority = 2_000_000_000

// ShutdownPeriods returns how long the pods of a node have to terminate before it is shut down, lowest priority first. If there are none,
// pods end with the node (pkg/kubelet/nodeshutdown/nodeshutdown_manager.go:newPodManager, migrateConfig).
func (n *Node) ShutdownPeriods() (periods []PriorityPeriod) {
	if n.ShutdownGracePeriodByPodPriority == "" {
		if n.ShutdownGracePeriod == 0 {
			return nil
		}
		return []PriorityPeriod{{0, n.ShutdownGracePeriod - n.ShutdownGracePeriodCriticalPods}, {criticalPriority, n.ShutdownGracePeriodCriticalPods}}
	}
	for part := range strings.SplitSeq(n.ShutdownGracePeriodByPodPriority, ", ") {
		priority, length, _ := strings.Cut(part, ": ")
		p, _ := strconv.ParseInt(priority, 10, 32) // the reader has checked it
		d, _ := time.ParseDuration(length)
		periods = append(periods, PriorityPeriod{int32(p), d})
	}
	return periods
}

// ShutdownProblem returns why the kubelet would reject the grace periods of a node, or "".
func (n *Node) ShutdownProblem() (problem, cure string) {
	switch {
	case n.ShutdownGracePeriodByPodPriority != "" && n.ShutdownGracePeriod+n.ShutdownGracePeriodCriticalPods > 0:
		return "shutdownGracePeriod and shutdownGracePeriodByPodPriority cannot be used together", "remove one"
	case n.ShutdownGracePeriodCriticalPods > n.ShutdownGracePeriod:
		return "shutdownGracePeriodCriticalPods is longer than shutdownGracePeriod, which includes it", "make shutdownGracePeriod longer"
	}
	return "", ""
}
