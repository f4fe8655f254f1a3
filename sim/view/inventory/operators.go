package inventory

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/limits"
)

// databasesOf returns the databases that simulated operators run.
func databasesOf(s *lang.Scenario) (all []*operated.Database) {
	for _, m := range s.Objects {
		if m.MadeFor != nil && !slices.Contains(all, m.MadeFor) {
			all = append(all, m.MadeFor)
		}
	}
	return all
}

// unreadFields lists the fields without effect in the resources that describe the pods of a database.
func unreadFields(d *operated.Database) (l List) {
	for i, n := range d.Sources {
		paths := d.Unread(n, "spec")
		if paths == nil || i > 0 && n.TextAt("kind") != "KafkaNodePool" {
			continue
		}
		for j := range paths {
			paths[j] = strings.TrimPrefix(paths[j], "spec.")
		}
		l = append(l, Entry{Reason: UnreadFields, Object: ObjectOf(n), Node: n, Detail: strings.Join(paths, ", ")})
	}
	return l
}

// rollbacks lists the rollbacks in one cluster that a real operator may handle worse than the simulated one.
func rollbacks(rec *record.Recording) (l List) {
	for _, d := range databasesOf(rec.Scenario) {
		if d.Rollback == "" {
			continue
		}
		for _, m := range d.Members {
			at := slices.IndexFunc(rec.Frames, func(f record.Frame) bool { return isRolledBack(f.Store, m.Set) })
			if at >= 0 {
				l = append(l, Entry{Reason: OperatorGap, Gap: &limits.Gap{
					Cluster: rec.Scenario.Here, Database: trace.Name(m.Set.Namespace, m.Set.Name),
					Situation: limits.Declared, At: rec.Frames[at].At, What: d.Rollback,
				}})
			}
		}
	}
	return l
}

// isRolledBack reports whether a StatefulSet has returned to an earlier template. The controller then gives the old
// ControllerRevision the next number, so the highest number is no longer on the newest object.
func isRolledBack(view *store.View, set *appsv1.StatefulSet) bool {
	var highest, newest *appsv1.ControllerRevision
	for r := range store.All[*appsv1.ControllerRevision](view) {
		owner := metav1.GetControllerOfNoCopy(r)
		if owner == nil || owner.Name != set.Name || r.Namespace != set.Namespace {
			continue
		}
		if highest == nil || r.Revision > highest.Revision {
			highest = r
		}
		if newest == nil || newest.CreationTimestamp.Before(&r.CreationTimestamp) {
			newest = r
		}
	}
	return highest != nil && highest.CreationTimestamp.Before(&newest.CreationTimestamp)
}

// openSessions lists the databases of one cluster that lost a pod whose shutdown real clients would have delayed.
func openSessions(rec *record.Recording) (l List) {
	for _, d := range databasesOf(rec.Scenario) {
		deletesMember := func(e record.Event) bool {
			if e.Verb != trace.VerbDelete || e.Kind != store.Pod.String() {
				return false
			}
			namespace, pod := trace.SplitName(e.Name)
			set := pod[:max(strings.LastIndex(pod, "-"), 0)]
			return namespace == d.Namespace && d.In(set) != nil
		}
		if d.Lingers > 0 && slices.ContainsFunc(rec.Events, deletesMember) {
			detail := fmt.Sprintf("for up to %d s", d.Lingers)
			l = append(l, Entry{Reason: OpenSessions, Object: ObjectOf(d.Sources[0]), Detail: detail})
		}
	}
	return l
}
