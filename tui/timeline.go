package tui

import (
	"slices"
	"strings"
	"time"

	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
	"statefulsim/sim/view/story/diagram"
)

// scrubber holds the parts of the time line that change only with the story, the width and the theme.
type scrubber struct {
	of     *indexedStory
	width  int
	theme  *theme
	marks  string
	ruler  string
	absent []bool // by column: whether a primary is missing
}

func (s *scrubber) prepare(t *indexedStory, width int, theme *theme) {
	if s.of == t && s.width == width && s.theme == theme {
		return
	}
	*s = scrubber{of: t, width: width, theme: theme}
	if width <= 0 {
		return
	}
	s.drawMarks()
	s.ruler = theme.faint.Render(rulerOf(t.end(), width))
	s.findAbsence()
}

// column returns the column of an instant.
func (s *scrubber) column(at time.Duration) int {
	return axisColumn(at, s.of.end(), s.width)
}

// axisColumn returns the column of an instant on a time axis.
func axisColumn(at, end time.Duration, width int) int {
	end = max(end, 1)
	return int(float64(min(at, end)) / float64(end) * float64(width-1))
}

// instant returns the instant at which a column begins.
func (s *scrubber) instant(column int) time.Duration {
	part := float64(min(max(column, 0), s.width-1)) / float64(max(s.width-1, 1))
	return time.Duration(part * float64(s.of.end())).Round(time.Millisecond)
}

// drawMarks shows the moments. If several share a column, it shows the cause, or else the worst.
func (s *scrubber) drawMarks() {
	weight := func(m *narration.Moment) int {
		if m.Cause {
			return len(tones)
		}
		return slices.Index(tones, m.Tone)
	}
	shown := make([]*narration.Moment, s.width)
	for i := range s.of.told.Moments {
		m := &s.of.told.Moments[i]
		if at := &shown[s.column(m.At)]; *at == nil || weight(m) > weight(*at) {
			*at = m
		}
	}
	s.marks = strip(s.width, func(x int) (string, style) {
		if shown[x] == nil {
			return " ", style{}
		}
		return momentSign(shown[x]), s.theme.tone(shown[x].Tone)
	}).paint(s.width)
}

// rulerOf returns the labels of a time axis.
func rulerOf(end time.Duration, width int) string {
	const apart = 10 // the minimum distance, in cells
	ruler := ""
	for _, at := range diagram.Ticks(end, end*apart/time.Duration(max(width-1, 1))) {
		label, column := "╵"+diagram.TickLabel(at, end), axisColumn(at, end, width)
		if column >= cells(ruler) && column+cells(label) <= width {
			ruler += spaces(column-cells(ruler)) + label
		}
	}
	return ruler
}

// findAbsence marks the columns in which a primary is lost and has not been replaced.
func (s *scrubber) findAbsence() {
	s.absent = make([]bool, s.width)
	from := -1
	for _, mark := range s.of.Marks {
		switch mark.Kind {
		case story.LossMark:
			from = s.column(mark.At)
		case story.RecoverMark:
			s.fill(from, s.column(mark.At))
			from = -1
		}
	}
	s.fill(from, s.width-1)
}

func (s *scrubber) fill(from, until int) {
	for x := from; from >= 0 && x <= until; x++ {
		s.absent[x] = true
	}
}

// bar draws the time line with the cursor.
func (s *scrubber) bar(at time.Duration) string {
	var b strings.Builder
	cursor := s.column(at)
	for x := 0; x < s.width; {
		if x == cursor {
			b.WriteString(s.theme.strong.Render("●"))
			x++
			continue
		}
		until := x + 1
		for until < s.width && until != cursor && s.absent[until] == s.absent[x] {
			until++
		}
		b.WriteString(s.stretch(until-x, x < cursor, s.absent[x]))
		x = until
	}
	return b.String()
}

// stretch draws a uniform part of the bar.
func (s *scrubber) stretch(n int, past, absent bool) string {
	switch {
	case absent && past:
		return s.theme.bad.Render(times("╍", n))
	case absent:
		return s.theme.bad.Render(times("╌", n))
	case past:
		return s.theme.title.Render(times("━", n))
	}
	return s.theme.faint.Render(times("─", n))
}

// lines returns as many lines of the scrubber as fit.
func (s *scrubber) lines(at time.Duration, height int) []string {
	if height < 3 {
		return []string{s.bar(at)}
	}
	return []string{s.marks, s.bar(at), s.ruler}
}
