package alerts

import (
	"flag"
	"testing"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/scrape"
	"statefulsim/sim/alerts/series"
	"statefulsim/sim/view/story"
)

var all = flag.Bool("library", false, "run every scenario of the library")

func TestRecordedRuns(t *testing.T) {
	const file = "testdata/cluster.yaml"
	names := []string{"backup-silently-dead", "crash-loop-back-off", "dead-node-terminating-forever", "isolated-primary-keeps-writing"}
	if *all {
		names = nil
		for _, s := range scenarios.All() {
			names = append(names, s.Name)
		}
	}
	var n tally
	for _, name := range names {
		variants, err := scenarios.Find(name)
		if err != nil {
			t.Fatal(err)
		}
		rec, err := sim.Run(t.Context(), variants[0], sim.Options{Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		set, db := read(t, file), series.New(start)
		until := min(rec.Frames[len(rec.Frames)-1].At, time.Hour) + 10*time.Minute
		if err := scrape.Fill(t.Context(), db, story.Of(rec), scrape.Plan{Seed: 1, Until: until, Wanted: set.Wants}); err != nil {
			t.Fatal(err)
		}
		if len(db.All()) == 0 {
			t.Fatalf("%s has no series", name)
		}
		n.compare(t, file, set, db, 0, until, 1)
	}
	t.Logf("%d runs, %s", len(names), n)
}
