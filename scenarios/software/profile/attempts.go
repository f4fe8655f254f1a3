package profile

import (
	"path"
	"slices"
	"strings"

	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

// attempts looks into starts that fail, too: a script may repair its cluster and then exit, so that the kubelet runs it again.
func (e *evaluation) attempts(lines []string) any {
	later := *e.member.Pod
	later.Restarted = true
	ways := later.Attempts(e.Container.Name)
	for _, line := range lines {
		for _, way := range ways {
			if slices.ContainsFunc(way.Commands, func(c settings.Command) bool { return Is(&c, line) }) {
				return line
			}
		}
	}
	return ""
}

// diesOf lets a command fail in the first two pods and in the last, which scripts often treat as a replica. Any volume may have the files of
// earlier starts then, so a script that looks for them has a way around the command.
func (e *evaluation) diesOf(lines []string) any {
	w := e.Workload
	for _, i := range slices.Compact([]int{0, min(1, max(w.Replicas-1, 0)), max(w.Replicas-1, 0)}) {
		later := w.Pod(i)
		later.Restarted, later.Images, later.Claims = true, e.member.Images, slices.Clone(w.Claims)
		for _, v := range later.Spec.Volumes {
			if v.EmptyDir != nil {
				later.Claims = append(later.Claims, v.Name)
			}
		}
		for _, line := range lines {
			if e.endsWith(*later, line) {
				return line
			}
		}
	}
	return ""
}

// endsWith reports whether a pod can start, but in no way once a command fails. That is not known of one that deletes data first.
func (e *evaluation) endsWith(pod settings.Pod, line string) bool {
	starts := func(w *settings.Way) bool { return w.Status == 0 || w.Cut }
	ways, replies := pod.Attempts(e.Container.Name), map[string]settings.Reply{}
	dir := e.in(e.member, e.config).fact(fact.DataDir.Name()).Value
	ofData := func(word string) bool {
		return word[:min(1, len(word))] != "-" && (!path.IsAbs(word) || Within(word, dir))
	}
	for _, way := range ways {
		for _, c := range way.Commands {
			if c.Program() == "rm" && slices.ContainsFunc(c.Words[1:], ofData) {
				return false
			}
			if Is(&c, line) {
				replies[strings.Join(c.Words, " ")] = settings.Reply{Status: 1}
			}
		}
	}
	pod.Replies = replies
	return len(replies) > 0 && slices.ContainsFunc(ways, starts) && !slices.ContainsFunc(pod.Attempts(e.Container.Name), starts)
}
