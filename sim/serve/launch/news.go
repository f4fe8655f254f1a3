package launch

import (
	"fmt"
	"strings"

	"statefulsim/scenarios/words"
	"statefulsim/sim"
	"statefulsim/sim/story"
	"statefulsim/sim/trace"
)

// News calls say with a line for each fault, failover, verdict and violation as it happens. It returns when the world has ended.
func News(live *sim.Live, say func(line string)) {
	news := make(chan struct{}, 1)
	defer live.Notify(news)()
	seen, asked := 0, ""
	for ended := false; ; {
		for _, e := range live.Events(seen) {
			if seen = e.Seq; e.Kind == trace.KindStep && strings.HasPrefix(e.Detail, "request: ") {
				asked = e.Name
			}
			if matters(&e) && (e.Kind != trace.KindStep || e.Name != asked) { // clients know what became of their requests
				say(line(&e))
			}
		}
		if ended {
			return
		}
		select {
		case <-news:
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
	if e.Cluster != "" {
		text = e.Cluster + ": " + text
	}
	return words.Printable(fmt.Sprintf("%9.1f s  %s", e.At.Seconds(), text))
}
