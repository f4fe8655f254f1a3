package scrape

import (
	"context"
	"time"

	"statefulsim/sim/alerts/series"
	"statefulsim/sim/story"
)

// Interval is how often a target is scraped, unless its ServiceMonitor or PodMonitor says otherwise.
const Interval = 30 * time.Second

// Plan says which scrapes to play. Times count from the start of the run.
type Plan struct {
	Seed uint64 // gives each target its phase

	// All scrapes from Steady-History until Steady see the world as it is at Steady. With History 0, scrapes begin with the run, and see it
	// start.
	Steady, History time.Duration

	Until time.Duration // scrapes after the end of the run see its last state, up to this instant; 0: they end with the run

	Wanted func(metric string) bool // nil: all. Every target has up in any case
}

// Fill writes all scrapes of the story's cluster into db. It fails only if ctx ends.
func Fill(ctx context.Context, db *series.DB, s *story.Story, p Plan) error { return ctx.Err() }

// Feed says what the monitoring of a world has.
type Feed struct {
	Metrics     []string // sorted; a metric can be fed without having a series in this run
	Jobs        []string // the values of the label job, sorted: a rule that selects only other jobs cannot be judged
	Assumptions []string // sentences
}

// Fed returns what Fill feeds for a story.
func Fed(s *story.Story) *Feed { return &Feed{} }

// Has reports whether a metric is fed.
func (f *Feed) Has(metric string) bool { return false }

// WhyNot says why a metric is not fed: "the manifests have no mysqld_exporter". It returns "" for one that is.
func (f *Feed) WhyNot(metric string) string { return "" }

// Gone reports whether the exporter of a metric has dropped or renamed it, so that a rule which needs it never fires. why is a sentence
// without a full stop, and names the successor.
func Gone(metric string) (why string, gone bool) { return "", false }
