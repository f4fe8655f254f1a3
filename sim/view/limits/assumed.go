package limits

import (
	"cmp"
	"path"
	"slices"
	"time"

	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/record"
)

// Assumption is something outside a model on which the return of a member rests. Unlike a Gap it usually holds, so the run stays decided.
type Assumption struct {
	Cluster string // "" in a run with only one
	At      time.Duration
	Pod     string
	What    string // is assumed, as a clause
}

// String returns the assumption as a sentence.
func (a Assumption) String() string { return "Assumed: " + a.What + "." }

// Assumptions returns the first of each database, unless a gap already casts doubt on how its members start.
func Assumptions(rec *record.Recording) (all []Assumption) {
	rec = cmp.Or(rec.All, rec)
	if len(rec.Lives) == 0 {
		return nil
	}
	for _, cluster := range rec.Scenario.ClusterNames() {
		for _, d := range databasesOf(rec.Of(cluster)) {
			if m := d.assumedStart(); m != nil && d.scriptedRestart() == nil && d.selfCall() == nil {
				in := d.lives[0].Cluster
				all = append(all, Assumption{in, m.at, m.pods[0], record.InCluster(m.what, in)})
			}
		}
	}
	return all
}

func (d *database) assumedStart() *meeting {
	return d.firstRestart(func(s *script) string {
		if starter := s.starter(); starter != "" {
			return " gets its server started by " + starter + ", which sim does not run"
		}
		asks, leaves := s.played(), s.playedStop()
		switch {
		case asks == "":
			return ""
		case leaves != "":
			return " gets through its preStop hook (" + leaves + ") and its start script (" + asks + "), which sim does not run"
		}
		return " gets through its start script (" + asks + "), which sim does not run"
	})
}

// starter returns what has to start the server if the container does not, or "". A script that cannot be read is taken to start it.
func (s *script) starter() (name string) {
	c := s.pod.Container(s.server)
	for _, variable := range s.Held {
		if s.pod.Env(c).Value(variable) == "true" {
			return "an operator (" + variable + "=true)"
		}
	}
	if len(c.Command) == 0 || s.Servers == nil || s.read != nil && (s.read.Config().Named || s.read.Config().Entrypoint) {
		return ""
	}
	for _, way := range s.pod.Attempts(c.Name) {
		for _, command := range way.Commands {
			switch {
			case command.Container != c.Name:
			case way.Cut || s.serves(command) || path.Ext(command.Words[0]) == ".sh":
				return ""
			case command.Program() == "sleep" || command.Program() == "tail":
				name = cmp.Or(name, "somebody else")
			case !command.Builtin:
				name = `"` + command.Program() + `"`
			}
		}
	}
	return name
}

// played returns the name of a command with which the start script deals with other members, and which the model takes over, or "". A change
// says more than a question.
func (s *script) played() (name string) {
	plays := s.Plays
	if s.hasLeft() {
		plays = slices.Concat(plays, s.PlaysEmpty)
	}
	for _, command := range s.beforeServer() {
		if is(&command, s.Tools...) && is(&command, plays...) {
			if is(&command, s.Changes...) {
				return nameOf(&command)
			}
			name = cmp.Or(name, nameOf(&command))
		}
	}
	return name
}

// playedStop returns the name of the change that the model has taken over from a preStop hook of the last pod, or "".
func (s *script) playedStop() string {
	for _, c := range s.pod.Spec.Containers {
		if !s.life.wasDeleted() || c.Lifecycle == nil || c.Lifecycle.PreStop == nil || c.Lifecycle.PreStop.Exec == nil {
			continue
		}
		for _, way := range s.pod.Runs(c.Name, c.Lifecycle.PreStop.Exec.Command) {
			if at := slices.IndexFunc(way.Commands, func(c settings.Command) bool { return is(&c, s.PlaysStop...) }); at >= 0 {
				return nameOf(&way.Commands[at])
			}
		}
	}
	return ""
}
