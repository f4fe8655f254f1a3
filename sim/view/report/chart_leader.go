package report

import (
	"slices"

	"statefulsim/controller/identity"
	"statefulsim/sim/view/story"
)

// leads draws the leader of a set: its ordinal, "!" for two leaders, and "·" if there is none any more. Problems are visible however short
// they are.
func (c *chart) leads(lane *story.Lane) []piece {
	row := blank(c.cells)
	for i := range lane.Spans {
		c.cover(&lane.Spans[i], func(cell int) { row[cell] = leaderSign(&lane.Spans[i]) })
	}
	for i := range lane.Spans {
		gap := story.Span{From: lane.Spans[i].Until, Until: c.end}
		if i+1 < len(lane.Spans) {
			gap.Until = lane.Spans[i+1].From
		}
		if gap.From < gap.Until {
			c.cover(&gap, func(cell int) { row[cell] = faint("·") })
		}
	}
	for i := range lane.Spans {
		if span := &lane.Spans[i]; span.State == story.Broken {
			c.cover(span, func(cell int) { row[cell] = leaderSign(span) })
		}
	}
	return row
}

// ordinalSigns are one-column signs for the ordinals from 0.
const ordinalSigns = "0123456789abcdefghijklmnopqrstuvwxyz"

// leaderSign returns the sign for the ordinal of the leader in a span, or L if there is none.
func leaderSign(span *story.Span) piece {
	if span.State == story.Broken {
		return bad("!")
	}
	sign := "L"
	if _, ordinal := identity.OfName(span.Leader); ordinal >= 0 && ordinal < len(ordinalSigns) {
		sign = ordinalSigns[ordinal : ordinal+1]
	}
	return piece{sign, termStyles[span.Term%uint64(len(termStyles))]}
}

// termStyles distinguishes the terms of leaders.
var termStyles = []string{"\x1b[34m", "\x1b[36m", "\x1b[32m", "\x1b[35m", "\x1b[33m"}

// faults draws all faults in one row: their starts, their ends, and the time between.
func (c *chart) faults(lanes []*story.Lane, marks []story.Mark) []piece {
	row := blank(c.cells)
	for _, lane := range lanes {
		for i := range lane.Spans {
			c.cover(&lane.Spans[i], func(i int) { row[i] = piece{"─", "\x1b[31m"} })
		}
	}
	for _, kind := range []story.MarkKind{story.HealMark, story.FaultMark} {
		for i := range marks {
			switch m := &marks[i]; {
			case m.Kind != kind:
			case kind == story.HealMark:
				row[c.cell(m.At)] = good("△")
			default:
				row[c.cell(m.At)] = bad("▼")
			}
		}
	}
	return row
}

// noted records the signs in the row of a leader or of the faults, for the legend.
func (c *chart) noted(row []piece) []piece {
	for _, sign := range row {
		c.signs[sign.text] = true
	}
	return row
}

// seenOf returns the signs that occur in these rows.
func (c *chart) seenOf(signs ...string) []string {
	return slices.DeleteFunc(signs, func(sign string) bool { return !c.signs[sign] })
}
