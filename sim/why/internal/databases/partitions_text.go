package databases

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/stuck"
)

// partSources has where each software says which copies a part needs.
var partSources = map[string]string{
	"shards":        "docs/parts.md#your-own-shards",
	"kafka":         "kafka.apache.org/42/operations/eligible-leader-replicas",
	"elasticsearch": "elastic.co/guide/en/elasticsearch/reference/current/docs-replication.html",
	"opensearch":    "elastic.co/guide/en/elasticsearch/reference/current/docs-replication.html",
	"redis-cluster": "redis/redis-doc: docs/reference/cluster-spec.md",
	"cockroachdb":   "cockroachlabs.com/docs/stable/architecture/replication-layer",
	"rabbitmq":      "rabbitmq.com/docs/quorum-queues#availability",
	"nats":          "docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering",
}

// describeParts words a finding: the cause of the worst parts, the rule behind it, and the causes of the others.
func describeParts(s *Snapshot, d *parted, ailments []story.Ailment, f *Finding) {
	worst := &ailments[0]
	f.Rule = strings.TrimSpace(ailment(s, d, worst) + ". " + partRule(d, worst))
	if more := d.Counts[worst.Health] - len(worst.Parts); more > 0 {
		f.Rule += fmt.Sprintf(" %s more %s %s.", words.Thousands(more), words.Plural(more, "is", "are"), worst.Health)
	}
	f.Source = cmp.Or(partSources[d.Runs.Name()], d.Runs.Is().Source, "kubernetes.io/docs/tasks/run-application/configure-pdb/#think-about-how-your-application-reacts-to-disruptions")
	f.Details = []string{"affected: " + worst.Names()}
	if worst.Blocked != "" && worst.Health == story.Offline {
		f.Details = append(f.Details, worst.Blocked)
	}
	for i := 1; i < min(len(ailments), stuck.Few); i++ {
		f.Details = append(f.Details, ailment(s, d, &ailments[i])+" ("+ailments[i].Names()+")")
	}
	if len(ailments) > 1 || d.Counts[story.Degraded] > 0 && worst.Health > story.Degraded {
		f.Details = append(f.Details, "in all, "+d.Summary())
	}
	for _, pod := range worst.Behind {
		if m := stuck.MemberIn(s.Frame, pod); m != nil && len(story.Worries(m)) > 0 {
			f.Details = append(f.Details, pod+": "+strings.Join(story.Worries(m), "; "))
		}
	}
}

// ailment says what some parts cannot do, and why: "10 of 30 partitions have no leader: their only in-sync copy is on kafka-1, which is Pending".
func ailment(s *Snapshot, d *parted, a *story.Ailment) string {
	n := len(a.Parts)
	of := func(one, several string) string { return words.Plural(n, one, several) }
	text := words.Thousands(n) + " of " + d.Count(len(d.Parts)) + " " + [...]string{story.Degraded: of("lacks", "lack") + " copies",
		story.Unwritable: of("takes", "take") + " no writes", story.Offline: of("has", "have") + " no leader"}[a.Health] + ": "
	switch {
	case a.Barred():
		return text + a.Blocked
	case a.Copies == a.Unplaced:
		return text + "no member has a copy"
	case a.Copies-a.Unplaced == 1 && len(a.Away) == 1:
		return text + of("its", "their") + " only copy is on " + a.Away[0] + ", " + absence(s, a.Away[0], 1)
	case a.Last != "":
		return text + of("its", "their") + " only in-sync copy is on " + a.Last + ", " + absence(s, a.Last, 1)
	}
	return text + strings.Join(placesOf(s, a), "; ")
}

// placesOf says where the copies of some parts are.
func placesOf(s *Snapshot, a *story.Ailment) []string {
	are := func(n int) string { return fmt.Sprint(n, words.Plural(n, " is", " are")) }
	facts := []string{fmt.Sprintf("%d of %d %s %s in sync", a.InSync, a.Copies, words.Plural(a.Copies, "copy", "copies"), words.Plural(a.InSync, "is", "are"))}
	if a.Copies == 1 && a.InSync == 0 {
		facts[0] = "no copy is in sync"
	}
	if a.InSync < a.Needs && a.Needs > 1 {
		facts[0] += fmt.Sprintf(" (%d needed)", a.Needs)
	}
	for i, pod := range a.Away {
		alike := slices.DeleteFunc(slices.Clone(a.Away), func(other string) bool { return absence(s, other, 1) != absence(s, pod, 1) })
		if alike[0] == a.Away[i] {
			facts = append(facts, are(len(alike))+" on "+words.And(alike)+", "+absence(s, pod, len(alike)))
		}
	}
	if behind := a.Copies - a.InSync - len(a.Away) - a.Unplaced; behind > 0 {
		facts = append(facts, are(behind)+" behind, on "+strings.Join(a.Behind, words.Plural(len(a.Behind)-behind+1, " and ", " or ")))
	}
	if a.Unplaced > 0 {
		facts = append(facts, are(a.Unplaced)+" on no member")
	}
	return facts
}

// absence says why a member does not run, as a clause about so many like it: "which is Pending".
func absence(s *Snapshot, member string, n int) string {
	namespace, name := trace.SplitName(member)
	pod, there := store.Get[*corev1.Pod](s.View, namespace, name)
	if !there {
		of, ordinal := identity.OfName(name)
		if set, is := store.Get[*appsv1.StatefulSet](s.View, namespace, of); is && !identity.Wants(set, ordinal) {
			return "which a scale-down removed"
		}
		return "which " + words.Plural(n, "does", "do") + " not exist"
	}
	switch q, state := s.SilenceOf(pod.Spec.NodeName), condition.PodStatus(pod); {
	case q != nil && q.Unknown:
		return "whose node " + q.Node + " is not Ready"
	case q != nil && q.Off:
		return "whose node " + q.Node + " is down"
	case state == "Error" || state == "CrashLoopBackOff":
		return words.Plural(n, "whose container keeps", "whose containers keep") + " exiting"
	case state != string(corev1.PodRunning):
		return "which " + words.Plural(n, "is ", "are ") + state
	}
	return words.Plural(n, "whose process does", "whose processes do") + " not run"
}

// partRule returns the rule by which the database judges some parts, or "" if the reason speaks for itself.
func partRule(d *parted, a *story.Ailment) string {
	part, switches := story.PartWord(d.Runs), lang.Settings[lang.Partitions](&d.Runs)
	switch {
	case a.Health == story.Degraded:
		return "They still take writes, but the next loss or restart of a member has fewer copies to fall back on."
	case a.Barred(), a.InSync+len(a.Behind) == 0:
		return ""
	case switches.Acknowledges == lang.AckMajority:
		return "A " + part + " elects a leader and takes writes only with a majority of its own copies, however many other members run."
	case switches.Elects == lang.ByPrimaries:
		return "A replica takes over only with the votes of a majority of the primaries, and only if it was recently connected to its own."
	case a.Health == story.Unwritable:
		return "The leader refuses a write that too few in-sync copies would get."
	case a.InSync == 0:
		return "Only a copy that was in sync may take over, because any other may lack acknowledged writes."
	case d.Runs.Preset == "elasticsearch" || d.Runs.Preset == "opensearch":
		return "A replica does not take over by itself. The master promotes it, and there is one only while a majority of the voting nodes is available."
	case switches.Elects == lang.ByControllers:
		return "An in-sync copy does not take over by itself. The active controller appoints it, and there is one only while a majority of the controllers is available."
	}
	return "An in-sync copy does not take over by itself: it has to be appointed."
}
