package limits

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// scriptedRestart finds a member that starts again when the outcome depends on its start script, and that script does what the model does not.
func (d *database) scriptedRestart() *meeting {
	type start struct {
		pod, revision           string
		empty, alone, inSandbox bool
	}
	read := map[start]bool{} // a crash loop starts the same script again and again
	return d.first(func(l *life) string {
		if !l.Again || len(d.pods) < 2 || !d.hasFormed(l.From) {
			return ""
		}
		others := record.Only(d.runningAt(l.From), func(o *life) bool { return o.Pod != l.Pod })
		how := d.hardship(l, others)
		key := start{l.Pod, d.revisionOf(l), l.Empty, len(others) == 0, l.sharesSandbox()}
		if how == "" || read[key] {
			return ""
		}
		read[key] = true
		if s := d.scriptOf(l); s != nil {
			if runs := s.unplayed(key.alone); runs != "" {
				return " starts again " + how + ", and " + runs
			}
		}
		return ""
	})
}

// selfCall finds a member that has to be added again, and whose start script asks for that at its own server, which is not running yet.
func (d *database) selfCall() *meeting {
	if vocabularyOf(d.runs).Asks == "" {
		return nil
	}
	return d.firstRestart(func(s *script) string {
		if !s.life.Empty && !s.hasLeft() {
			return ""
		}
		for _, command := range s.beforeServer() {
			if is(&command, s.Changes...) && s.asksOnlyItself(&command) {
				return " starts again, and its start script sends " + nameOf(&command) + " only to " + s.pod.Name + " itself"
			}
		}
		return ""
	})
}

// firstRestart returns the first start after the database has formed of whose script what says something.
func (d *database) firstRestart(what func(*script) string) *meeting {
	type start struct {
		pod, revision  string
		empty, deleted bool
	}
	read := map[start]bool{}
	return d.first(func(l *life) string {
		if !l.Again {
			return ""
		}
		key := start{l.Pod, d.revisionOf(l), l.Empty, l.wasDeleted()}
		if read[key] || !d.hasFormed(l.From) {
			return ""
		}
		read[key] = true
		if s := d.scriptOf(l); s != nil {
			return what(s)
		}
		return ""
	})
}

// hardship returns what a member lacks when it starts again beside some others, or "". One that is replaced in a rolling update, while all
// others run, lacks nothing: scripts are written for that.
func (d *database) hardship(l *life, others []*life) string {
	size := d.sizeAt(l.From)
	complete, leaderless := len(others) >= size-1, d.hasOnePrimary() && !d.isLed(l.From, others)
	switch {
	case size < 2, complete && l.before != nil && d.revisionOf(l.before) != d.revisionOf(l):
		return ""
	case len(others) == 0:
		return "while all other members are down"
	case l.Emptied:
		return "without its data"
	case 2*len(others) <= size && (d.runs.Is().Family == lang.Quorum || !complete && !d.hasOnePrimary()):
		return "without a quorum of the others"
	case leaderless:
		return "while there is no primary"
	}
	return ""
}

func (d *database) hasOnePrimary() bool { return d.runs.Is().Leads && !d.runs.Is().Divides }

// isLed reports whether one of some members is the primary at an instant.
func (d *database) isLed(at time.Duration, members []*life) bool {
	return slices.ContainsFunc(d.rec.Primaries, func(p record.Primary) bool {
		return p.From <= at && at <= p.Until && slices.ContainsFunc(members, func(l *life) bool { return l.Pod == p.Pod })
	})
}

// hasFormed reports whether the first start of the database is over at an instant. Members may exit a few times until then.
func (d *database) hasFormed(at time.Duration) bool {
	if d.hasOnePrimary() {
		return slices.ContainsFunc(d.rec.Primaries, func(p record.Primary) bool { return p.Set == d.name && p.From < at })
	}
	return slices.ContainsFunc(d.lives, func(l *life) bool { return l.From < at && 2*len(d.runningAt(l.From)) > d.sizeAt(l.From) })
}

// sets returns the names of those of the database.
func (d *database) sets() (names []string) {
	for _, pod := range d.pods {
		if !slices.Contains(names, pod[0].Set) {
			names = append(names, pod[0].Set)
		}
	}
	return names
}

// sizeAt returns how many members the database should have at an instant.
func (d *database) sizeAt(at time.Duration) (size int) {
	for _, set := range d.sets() {
		size += d.replicasAt(set, at)
	}
	return size
}

// revisionOf returns that of the pod in which a member has run.
func (d *database) revisionOf(l *life) string {
	namespace, name := trace.SplitName(l.Pod)
	if pod, there := store.Get[*corev1.Pod](d.viewAt(l.From), namespace, name); there {
		return pod.Labels[appsv1.StatefulSetRevisionLabel]
	}
	return ""
}

// keepsPod reports whether a member runs in the same pod as the one before it, and so has the same emptyDirs.
func (d *database) keepsPod(l *life) bool {
	namespace, name := trace.SplitName(l.Pod)
	pod, there := store.Get[*corev1.Pod](d.viewAt(l.From), namespace, name)
	last, was := store.Get[*corev1.Pod](d.viewAt(l.before.From), namespace, name)
	return there && was && pod.UID == last.UID
}

// wasDeleted reports whether the last pod of the member has run its preStop hooks.
func (l *life) wasDeleted() bool { return l.before != nil && !l.before.Dark && !l.sharesSandbox() }

// sharesSandbox reports whether only the member's container has restarted, so that no other one of its pod runs its script again.
func (l *life) sharesSandbox() bool { return l.before != nil && !l.before.Dark && l.before.IP == l.IP }
