package launch

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// news calls say with a line for each fault, failover, verdict, violation and warning as it happens. It returns when the world has ended.
func news(live *sim.Live, say func(line string)) {
	fresh := make(chan struct{}, 1)
	defer live.Notify(fresh)()
	seen, asked := 0, ""
	for ended := false; ; {
		for _, e := range live.Events(seen) {
			if seen = e.Seq; trace.Has[record.Requested](&e) {
				asked = e.Name
			}
			if matters(&e) && (e.Kind != trace.KindStep || e.Name != asked) { // clients know what became of their requests
				say(line(&e))
			}
			for _, gap := range jobs.Gaps([]sim.Event{e}) {
				say(stamped(&e, "Warning: "+gap.String()))
			}
			if e.Kind == trace.KindTerminal && e.Verb == trace.VerbSkip { // clients may hide the warnings that they get
				say(stamped(&e, e.Detail))
			}
		}
		if ended {
			return
		}
		select {
		case <-fresh:
		case <-live.Done():
			ended = true
		}
	}
}

func matters(e *sim.Event) bool {
	switch e.Kind {
	case trace.KindStep, trace.KindInvariant, trace.KindExpectation, trace.KindPrimary, trace.KindCluster:
		return e.Level == sim.Headline
	}
	return false
}

func line(e *sim.Event) string {
	text := story.Alone(e)
	if e.Kind == trace.KindPrimary && slices.Contains([]string{trace.VerbMiss, trace.VerbPromote, trace.VerbRefuse}, e.Verb) {
		text = e.Actor + " " + text
	}
	return stamped(e, text)
}

// stamped puts the time and the cluster of an event before a text.
func stamped(e *sim.Event, text string) string {
	if e.Cluster != "" {
		text = e.Cluster + ": " + text
	}
	return words.Printable(fmt.Sprintf("%9.1f s  %s", e.At.Seconds(), text))
}

// Summary says how long a session was, and what did not hold in it. held is false if there is such a thing.
func Summary(rec *sim.Recording) (text string, held bool) {
	lines := []string{"The session ended after " + words.Span(rec.Virtual) + " of virtual time."}
	if held = len(rec.Violations) == 0; held {
		lines[0] += " Every invariant held."
	}
	for _, v := range rec.Violations {
		lines = append(lines, words.Printable("BROKEN: invariant "+v.Invariant+": "+v.Message))
	}
	for _, o := range rec.Expectations {
		switch {
		case o.Open: // such as one about alerts, which are worked out after a run
			lines = append(lines, words.Printable("Not judged in a session, only by sim run: "+o.Name))
		case !o.Passed:
			held, lines = false, append(lines, words.Printable(strings.TrimSuffix("FAILED: "+o.Name+": "+o.Message, ": ")))
		}
	}
	return strings.Join(lines, "\n"), held
}
