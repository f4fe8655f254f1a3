package limits

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
)

// restarted returns a recording in which some of three members end at 100 s, or one after the other, and start again changed.
func restarted(members int, apart time.Duration, change func(*record.Life)) *record.Recording {
	rec := &record.Recording{Scenario: &lang.Scenario{}, Virtual: time.Hour}
	var again []record.Life
	for i, pod := range []string{"db-0", "db-1", "db-2"} {
		l := record.Life{Set: "db", Pod: pod, IP: pod, Image: "db:2.1.1", From: time.Second, Until: time.Hour, Empty: true}
		if i < members {
			l.Until, l.Ended = 100*time.Second+time.Duration(i)*apart, 1
			next := record.Life{Set: "db", Pod: pod, IP: "new " + pod, Image: l.Image, From: l.Until + 10*time.Second, Until: time.Hour, Again: true}
			change(&next)
			again = append(again, next)
		}
		rec.Lives = append(rec.Lives, l)
	}
	rec.Lives = append(rec.Lives, again...)
	return rec
}

func TestSearches(t *testing.T) {
	keeps, empties := func(*record.Life) {}, func(l *record.Life) { l.Empty, l.Emptied = true, true }
	runs := func(image string) func(*record.Life) { return func(l *record.Life) { l.Image = image } }
	for name, c := range map[string]struct {
		rec  *record.Recording
		want []Situation
	}{
		"a rolling restart": {restarted(3, time.Minute, keeps), nil},
		"all at once":       {restarted(3, 0, keeps), []Situation{NewAddresses, AllDown}},
		"one disk":          {restarted(1, 0, empties), []Situation{OneEmpty}},
		"each disk in turn": {restarted(3, time.Minute, empties), []Situation{OneEmpty}},
		"two disks":         {restarted(2, 0, empties), []Situation{AllEmpty}},
		"an upgrade":        {restarted(1, 0, runs("db:2.2.0")), []Situation{MixedVersions}},
		"a downgrade":       {restarted(1, 0, runs("db:2.0.9")), []Situation{Downgrade, MixedVersions}},
		"an older patch":    {restarted(1, 0, runs("db:2.1.0")), []Situation{PatchDowngrade}},
		"an earlier copy":   {restarted(1, 0, func(l *record.Life) { l.Behind = true }), []Situation{OlderData}},
	} {
		var met []Situation
		for _, s := range Situations {
			if searches[s](databasesOf(c.rec)[0]) != nil {
				met = append(met, s)
			}
		}
		assert.Equal(t, c.want, met, name)
	}
}
