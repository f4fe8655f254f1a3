package deck

import (
	"context"
	"fmt"
	"slices"
	"time"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/ui/workshop"
)

// The slides before and after the lessons.

func (d *Deck) welcome(a *Agenda) []slide {
	return []slide{
		{
			Title: d.phrase("title"), Cover: true, Text: d.phrase("subtitle", a.length), Aside: d.phrase("first-keys"),
			Notes: d.advice("title-note"), weight: 1,
		},
		{Title: d.phrase("plan"), Timetable: d.Timetable(a), Notes: d.advice("plan-note"), weight: 1},
		{
			Title: d.phrase("setup"), Text: d.phrase("setup-text"), Code: "sim version\nmkdir workshop\ncd workshop",
			Notes: d.advice("setup-note"), weight: 2,
		},
	}
}

// introduction explains StatefulSets with one run. Each picture stops where an expectation of that run came true,
// so its caption describes what is on the screen.
func (d *Deck) introduction(ctx context.Context) (slides []slide, err error) {
	tour, err := scenarios.Parse("tour.yaml", []byte(read("tour.yaml")), parts)
	if err != nil {
		return nil, err
	}
	showing, err := workshop.Show(ctx, tour, seed)
	if err != nil {
		return nil, err
	}
	scene, outcomes := d.film(showing.Rec), showing.Rec.Expectations
	var from time.Duration
	for _, written := range texts().Introduction {
		s := slide{
			Title: written.Title.In(d.Language), Caption: written.Caption.In(d.Language), Code: written.Code.In(d.Language),
			Notes: []note{{Text: written.Note.In(d.Language)}}, weight: 1,
		}
		for _, row := range written.Table {
			var cells []string
			for _, cell := range row {
				cells = append(cells, cell.In(d.Language))
			}
			s.Table = append(s.Table, cells)
		}
		if written.Until != "" {
			i := slices.IndexFunc(outcomes, func(o sim.Outcome) bool { return o.Name == written.Until && o.Passed })
			if i < 0 {
				return nil, fmt.Errorf("the run does not reach the instant %q", written.Until)
			}
			s.Clip = &clip{scene, from, outcomes[i].At + workshop.Settles, written.Subject}
			from = s.Clip.Until
		}
		slides = append(slides, s)
	}
	return slides, nil
}

func (d *Deck) closing() (slides []slide) {
	const perSlide = 6
	for points := range slices.Chunk(d.takeaways, perSlide) {
		slides = append(slides, slide{Title: d.phrase("remember"), Points: points, Notes: d.advice("remember-note"), weight: 2})
	}
	code := d.phrase("next-code", d.command("sim learn"), d.command("sim learn --on-call 7"))
	return append(slides, slide{Title: d.phrase("next"), Code: code, Notes: d.advice("next-note"), weight: 1})
}
