package loaded

import (
	"maps"
	"regexp"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
)

// reworded reports whether a write only puts the real scheduler's message into the words of the simulated version.
func reworded(change store.Change) bool {
	was, _ := change.Old.(*corev1.Pod)
	is, _ := change.New.(*corev1.Pod)
	if was == nil || is == nil || was.Status.NominatedNodeName != is.Status.NominatedNodeName {
		return false
	}
	theirs, ours := condition.Pod(&was.Status, corev1.PodScheduled), condition.Pod(&is.Status, corev1.PodScheduled)
	if theirs == nil || ours == nil || theirs.Reason != corev1.PodReasonUnschedulable || ours.Reason != theirs.Reason {
		return false
	}
	return theirs.Message != ours.Message && maps.Equal(reasonsIn(theirs.Message), reasonsIn(ours.Message))
}

// What older schedulers say instead (pkg/scheduler/framework/plugins of 1.30.4 and 1.34.1).
var (
	namedTaint = regexp.MustCompile(`untolerated taint \{[^}]*\}`)
	olderWords = strings.NewReplacer(
		"node(s) had volume node affinity conflict", "node(s) didn't match PersistentVolume's node affinity",
		"node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode",
		"node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod")
)

// reasonsIn returns the number of nodes for each reason in the first sentence of a message; the rest is about preemption. A reason that rules
// out every node has no number.
func reasonsIn(message string) map[string]int {
	message = olderWords.Replace(namedTaint.ReplaceAllString(message, "untolerated taint(s)"))
	sentence, _, _ := strings.Cut(message+" ", ". ")
	available, reasons, _ := strings.Cut(sentence, ": ")
	counts := map[string]int{available: 0}
	for reason := range strings.SplitSeq(reasons, ", ") {
		number, rest, _ := strings.Cut(reason, " ")
		if nodes, err := strconv.Atoi(number); err == nil {
			counts[rest] += nodes
		} else {
			counts[reason] = 0
		}
	}
	return counts
}
