package report

import (
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/limits"
	"statefulsim/sim/view/narration"
)

// Narrated is a run in words, for JSON. The keys are stable, but the sentences are for people and may change.
type Narrated struct {
	Outcome Outcome       `json:"outcome"`
	Moments []StoryMoment `json:"moments"` // in order of time
}

// Outcome is what happened to the database: see narration.Outcome.
type Outcome struct {
	Headline string         `json:"headline"`
	Tone     narration.Tone `json:"tone"`
	Figures  []Figure       `json:"figures"`
	Word     string         `json:"word"`
	Aside    string         `json:"aside"`

	NotSimulated []Gap `json:"notSimulated,omitempty"` // in order of time

	LeftOut []inventory.Line `json:"leftOut,omitempty"`
}

// Gap is a situation of the run that the model of a database does not cover: see limits.Gap.
type Gap struct {
	Cluster   string  `json:"cluster,omitempty"`
	Database  string  `json:"database"`
	Situation string  `json:"situation"`
	AtSeconds float64 `json:"atSeconds"`
	Text      string  `json:"text"`
	Source    string  `json:"source,omitempty"`
}

func gapOf(g limits.Gap) Gap {
	return Gap{g.Cluster, g.Database, string(g.Situation), g.At.Seconds(), g.String(), g.Source}
}

// Figure is a number of an outcome, as people read it.
type Figure struct {
	Label string         `json:"label"`
	Value string         `json:"value"`
	Tone  narration.Tone `json:"tone"`
}

// StoryMoment is something that mattered in a run: see narration.Moment.
type StoryMoment struct {
	AtSeconds float64        `json:"atSeconds"`
	Seq       int            `json:"seq"` // of its event in the trace; 0 if it has none
	Tone      narration.Tone `json:"tone"`
	IsCause   bool           `json:"isCause"` // a fault or a command, rather than a consequence
	Text      string         `json:"text"`
}

func narratedOf(n *narration.Narration) Narrated {
	return Narrated{OutcomeOf(&n.Outcome), each(n.Moments, storyMoment)}
}

// OutcomeOf returns an outcome for JSON.
func OutcomeOf(o *narration.Outcome) Outcome {
	out := Outcome{o.Headline, o.Tone, each(o.Figures, func(f narration.Figure) Figure { return Figure(f) }), o.Word, o.Aside, nil, nil}
	for _, e := range o.LeftOut {
		out.LeftOut = append(out.LeftOut, e.Line())
	}
	if len(o.NotSimulated) > 0 {
		out.NotSimulated = each(o.NotSimulated, gapOf)
	}
	return out
}

func storyMoment(m narration.Moment) StoryMoment {
	return StoryMoment{m.At.Seconds(), m.Seq, m.Tone, m.Cause, m.Text}
}
