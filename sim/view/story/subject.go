package story

import (
	"slices"
	"time"

	"statefulsim/scenarios/lang"
)

// Subject is an idea that has a picture of its own.
type Subject string

// The subjects, in the order in which views offer them.
const (
	Writes   Subject = "writes"   // where each write is, and which are lost
	Ordering Subject = "ordering" // the order of pods, and the identity that a replaced pod keeps
	Update   Subject = "update"   // a rolling update and its partition
	Election Subject = "election" // terms and votes
	Backups  Subject = "backups"  // backups, and what a restore would lose
)

// Title returns the short name of a subject's picture.
func (s Subject) Title() lang.Text { return subjectTitles[s] }

var subjectTitles = map[Subject]lang.Text{
	Writes:   {"en": "Cluster and writes", "zh": "集群与写入"},
	Ordering: {"en": "Order and identity", "zh": "顺序与身份"},
	Update:   {"en": "Rolling update", "zh": "滚动更新"},
	Election: {"en": "Election", "zh": "选举"},
	Backups:  {"en": "Backups", "zh": "备份"},
}

// Subjects returns the subjects whose pictures have something to show in this run.
func (s *Story) Subjects() []Subject {
	seen, all := s.evidence(), []Subject{Writes}
	if seen.hasSets {
		all = append(all, Ordering)
	}
	// In a sandbox the user may want to set the partition before any update.
	if seen.updates || seen.hasSets && s.isSandbox() {
		all = append(all, Update)
	}
	if seen.votes {
		all = append(all, Election)
	}
	if seen.backsUp {
		all = append(all, Backups)
	}
	return all
}

// Subject returns what the run as a whole is about: the first subject that suits the scenario's topic
// and that happens in the run. It is always one of Subjects.
func (s *Story) Subject() Subject {
	if len(s.Rec.Scenario.Clusters) > 1 {
		return Writes // the only picture that shows all clusters
	}
	seen := s.evidence()
	scenario := s.Rec.Scenario
	about := func(topics ...string) bool { return slices.Contains(topics, scenario.Teaches) }
	hasWriter := slices.ContainsFunc(scenario.Clients, func(c lang.Client) bool { return c.Writes })
	keepsWrites := len(s.Rec.Lost) == 0
	switch {
	case seen.backsUp && about("backups", ""):
		return Backups
	case seen.updates && (about("updates") || about("") && keepsWrites):
		return Update
	case seen.contested && keepsWrites && (about("failover") || about("") && !seen.losesNodes):
		return Election
	case seen.hasSets && about("ordering", "identity and DNS", "first steps"):
		return Ordering
	case seen.hasSets && about("") && !hasWriter && !seen.losesNodes && scenario.Lesson == nil:
		// A lesson's captions point at nodes and zones, unless its topic says otherwise.
		return Ordering
	}
	return Writes
}

// SubjectAt returns the subject to show at an instant. A sandbox has no plot, so that is whatever is going on.
// A scenario keeps its subject, except during an update in a run that the user has changed.
func (s *Story) SubjectAt(at time.Duration) Subject {
	if !s.isSandbox() && !s.Rec.Scenario.OpenEnded() {
		return s.Subject()
	}
	// A picture stays for a while, so that the user sees how the change ended.
	const lingers = 10 * time.Second
	var underWay []Subject
	for back := time.Duration(0); back <= lingers; back += time.Second {
		if frame := s.frameBy(at - back); frame >= 0 {
			underWay = append(underWay, subjectsUnderWay(&s.Rec.Frames[frame])...)
		}
	}
	if !s.isSandbox() && !slices.Contains(underWay, Update) {
		return s.Subject()
	}
	justElected := slices.ContainsFunc(s.Marks, func(m Mark) bool {
		return m.Kind == ElectionMark && at-lingers <= m.At && m.At <= at
	})
	if justElected {
		underWay = append(underWay, Election)
	}
	// An update causes elections and creates pods, so it comes first.
	for _, subject := range []Subject{Update, Election, Ordering, Backups} {
		if slices.Contains(underWay, subject) && slices.Contains(s.Subjects(), subject) {
			return subject
		}
	}
	return Writes
}

// isSandbox reports whether a user, and not an author, decides what the run is about.
func (s *Story) isSandbox() bool {
	scenario := s.Rec.Scenario
	unscripted := len(scenario.Steps) == 0 && len(scenario.Expect) == 0
	return scenario.Teaches == "" && scenario.Lesson == nil && (scenario.OpenEnded() || unscripted)
}
