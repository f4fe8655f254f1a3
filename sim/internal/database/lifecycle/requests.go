package lifecycle

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/robfig/cron/v3"
	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// requests is what the annotations of a set ask for. A field is zero if they ask for nothing, or for nonsense.
type requests struct {
	replicas int
	stopped  bool
	storage  resource.Quantity
	primary  string
	schedule cron.Schedule
}

// maxReplicas keeps a slip of the finger from creating millions of pods.
const maxReplicas = 10000

// The annotations in which the operator keeps what must outlast its process.
const (
	resumesWith = lang.AskPrefix + "resumes-with" // of a stopped set: its replicas
	emptying    = lang.AskPrefix + "emptying"     // of a set: the pods that the database was told to leave
	evicted     = lang.AskPrefix + "restart"      // of a pod whose eviction was refused
)

var annotations = []string{lang.AskReplicas, lang.AskStorage, lang.AskPrimary, lang.AskFenced, lang.AskPaused, lang.AskStopped, lang.AskDelete, lang.AskSchedule, lang.AskBackup}

// requests reads the annotations, and reports the first one that it cannot follow.
func (p *pass) requests() (r requests) {
	complaint := ""
	for _, key := range slices.Sorted(maps.Keys(p.set.Annotations)) {
		if !strings.HasPrefix(key, lang.AskPrefix) {
			continue
		}
		value := p.set.Annotations[key]
		if wrong := p.read(key, value, &r); wrong != "" && complaint == "" {
			complaint = "ignores " + words.Printable(key) + "=" + words.Quoted(value) + ": " + wrong
		}
	}
	if complaint != "" {
		p.hold(trace.VerbRefuse, trace.TopicRequest, complaint)
	} else if p.said[trace.TopicRequest] != "" {
		delete(p.said, trace.TopicRequest)
		p.tell(trace.VerbAct, trace.TopicRequest, "understands all annotations of "+p.key.Name+" again", trace.Normal)
	}
	return r
}

// read adds one annotation to the requests, or returns what is wrong with it.
func (p *pass) read(key, value string, r *requests) (wrong string) {
	switch key {
	case lang.AskReplicas:
		n, err := strconv.Atoi(value)
		if err != nil || n < 0 || n > maxReplicas {
			return "write a number from 0 to " + strconv.Itoa(maxReplicas)
		}
		r.replicas, r.stopped = n, r.stopped || n == 0
	case lang.AskStorage:
		size, err := resource.ParseQuantity(value)
		if err != nil || size.Sign() <= 0 {
			return "write a size, such as 20Gi"
		}
		r.storage = size
	case lang.AskStopped:
		r.stopped = r.stopped || value == "true"
		return unlessOneOf(value, "true", "false")
	case lang.AskPaused:
		return unlessOneOf(value, "true", "false", lang.PausedChanges, lang.PausedFailover)
	case lang.AskPrimary:
		if !p.owns(value) || !p.runs.Leads() {
			return "name a pod of a set that has a primary"
		}
		r.primary = value
	case lang.AskFenced:
		if value != "*" && slices.ContainsFunc(lang.FencedPods(p.set.Annotations), func(pod string) bool { return !p.counts(pod) }) {
			return "name pods that " + p.key.Name + " has, separated by commas, or write *"
		}
	case lang.AskSchedule:
		r.schedule, wrong = p.readSchedule(value)
	case lang.AskDelete:
		return unlessOneOf(value, p.key.Name)
	case lang.AskBackup, resumesWith, emptying:
	default:
		if nearest := words.Nearest(key, annotations); nearest != "" {
			return "write " + nearest
		}
		return "write " + words.OneOf(annotations)
	}
	return wrong
}

func unlessOneOf(value string, known ...string) string {
	if slices.Contains(known, value) {
		return ""
	}
	return "write " + words.OneOf(known)
}

// counts reports whether a name is that of a pod which the set has, or may have when it starts again.
func (p *pass) counts(pod string) bool {
	_, ordinal := identity.OfName(pod)
	at, n := ordinal-identity.Start(p.set), identity.Replicas(p.set)
	return p.owns(pod) && at >= 0 && (at < n || n == 0)
}

// owns reports whether a name is that of a pod of the set.
func (p *pass) owns(pod string) bool {
	set, ordinal := identity.OfName(pod)
	return set == p.key.Name && ordinal >= 0
}
