package deck

import (
	"context"
	"fmt"
	"strings"

	"statefulsim/sim"
	"statefulsim/sim/ui/workshop/oncall"
)

// incidents are those of a workshop's on-call rounds. They build on the core lessons: volumes, updates and elections.
var incidents = [1 + Longest/minutesPerIncident]int{1, 4, 6}

// onCall returns the slides of an on-call round. Until the exercise is over, only the notes name the cause.
func (d *Deck) onCall(ctx context.Context, round int) ([]slide, error) {
	in, err := oncall.Pick(incidents[round-1])
	if err != nil {
		return nil, err
	}
	fix := "kubectl " + strings.Join(in.Fix, "\nkubectl ")
	evidence := note{Label: d.phrase("evidence"), Code: d.evidence(&in)}
	exercise := slide{
		Title: d.phrase("paged"), Question: in.Page.In(d.Language), Points: strings.Split(d.phrase("shift"), "\n"),
		Code: d.command(fmt.Sprint("sim learn --on-call ", in.Number)), Timed: true, weight: 12,
		Notes: append(d.advice("paged-note"),
			note{Label: in.Title.In(d.Language), Text: in.Cause.In(d.Language)},
			evidence,
			note{Label: d.phrase("best-fix"), Code: fix},
		),
	}
	cause := slide{
		Title: in.Title.In(d.Language), Text: in.Cause.In(d.Language), Code: fix, Caption: in.Why.In(d.Language),
		Notes: append(d.advice("cause-note"), evidence), weight: 2,
	}
	failure, repair, err := d.replay(ctx, &in)
	return []slide{exercise, failure, cause, repair}, err
}

// replay returns the slides that play an incident up to its page, and from there with the best known fix.
func (d *Deck) replay(ctx context.Context, in *oncall.Incident) (failure, repair slide, err error) {
	runner := &sim.Runner{Seed: oncall.Seed}
	defer runner.Close()
	shift, err := in.Solve(ctx, runner.Run)
	if err != nil {
		return failure, repair, err
	}
	scene, score := d.film(shift.Recording()), shift.Score()
	failure = slide{
		Clip: &clip{Scene: scene, Until: in.PagedAt}, Caption: d.phrase("before-page"),
		Notes: []note{{Label: d.phrase("point"), Text: in.Cause.In(d.Language)}}, weight: 1,
	}
	repair = slide{
		Clip:    &clip{Scene: scene, From: in.PagedAt, Until: shift.Recording().Virtual},
		Caption: d.phrase("best-score", d.length(oncall.Reaction), d.length(score.Downtime), score.Lost),
		Notes:   d.advice("score-note"), weight: 1,
	}
	return failure, repair, nil
}

func (d *Deck) evidence(in *oncall.Incident) string {
	var lines []string
	for _, e := range in.Evidence {
		source := "kubectl " + e.Command
		if e.Command == "" {
			source = d.phrase("client-error")
		}
		lines = append(lines, source, "  … "+e.Shows)
	}
	return strings.Join(lines, "\n")
}
