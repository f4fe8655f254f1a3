package tui

import (
	"context"
	"testing"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/alerts/verdict"
)

// An alert during the run is a moment. One after its end is in the result, with the answer.
func TestAlertsAreTold(t *testing.T) {
	o := options("primary-crash")
	run := o.Run
	o.Run = func(ctx context.Context, s *scenarios.Scenario) (*sim.Recording, error) {
		rec, err := run(ctx, s)
		if err != nil {
			return nil, err
		}
		judged := *rec
		judged.Alerts = &verdict.Verdict{Rules: 3, Judged: 2, NotJudged: []verdict.Rule{{Alert: "Busy"}},
			Failures: []verdict.Failure{{What: "mysql took no writes", Hurts: true}},
			Fired: []verdict.Alert{{Alert: "Early", Object: "mysql-0", Counts: true, FiredAt: verdict.At(rec.Virtual - time.Second)},
				{Alert: "Late", Object: "big", Labels: map[string]string{"node": "big"}, Counts: true, FiredAt: verdict.At(15 * time.Minute)}}}
		return &judged, nil
	}
	s := opened(t, o, 120, 40)
	for s.view.at < s.story.end() {
		s.press("m")
	}
	s.reads("Nobody was told that mysql took no writes. 1 of 3 rules could not be judged.")
	s.press("M")
	s.reads("Early fires for mysql-0.")
	s.press("r")
	s.reads("After the run ends at 2:00")
	s.reads("15:00 Late fires for node big.")
}
