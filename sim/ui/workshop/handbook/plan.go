package handbook

import (
	"slices"

	"statefulsim/sim/ui/workshop/plan"
)

// plans say when to teach what.
type plans struct {
	Short []row   // one lesson of each chapter; nil if there is time for all
	Whole [][]row // the whole course, by afternoon
	Alone []part
}

// row is a line of a timetable.
type row struct {
	From    string
	What    string
	Chapter string
	Break   bool
}

// part is a chapter alone.
type part struct {
	Title            string
	Lessons, Minutes int
}

// An afternoon, in minutes.
const (
	opening, closing = 10, 10
	afternoon        = 240 // the most lessons, without breaks
)

func (h *Handbook) plans() (p plans) {
	var short []Chapter
	var each []int
	for _, c := range h.Chapters {
		is := part{Title: h.say(c.Title), Lessons: len(c.Lessons)}
		for _, l := range c.Lessons {
			is.Minutes += l.ClassMinutes()
		}
		p.Alone, each = append(p.Alone, is), append(each, is.Minutes)
		c.Lessons = slices.Clone(c.Lessons[:min(1, len(c.Lessons))])
		short = append(short, c)
	}
	from, days := 0, shares(each, afternoon)
	for i := range days {
		if i+1 == len(days) || days[i] != days[i+1] {
			p.Whole = append(p.Whole, h.timetable(h.Chapters[from:i+1]))
			from = i + 1
		}
	}
	if len(p.Whole) > 1 {
		p.Short = h.timetable(short)
	}
	return p
}

// shares distributes lengths over as few parts as there must be if each is at most so long, and makes the parts about equal. It returns the part of
// each length.
func shares(lengths []int, most int) (parts []int) {
	total, before := 0, 0
	for _, length := range lengths {
		total += length
	}
	number := (total + most - 1) / most
	for _, length := range lengths {
		middle := before + length/2
		parts = append(parts, middle*number/max(total, 1))
		before += length
	}
	return parts
}

// timetable lists the lessons of an afternoon with their times, and puts in breaks.
func (h *Handbook) timetable(chapters []Chapter) (rows []row) {
	all, lengths := []row{{What: h.phrase("welcome")}}, []int{opening}
	for _, c := range chapters {
		title := h.say(c.Title)
		for _, l := range c.Lessons {
			all, lengths = append(all, row{What: h.say(l.Run.Lesson.Title), Chapter: title}), append(lengths, l.ClassMinutes())
			title = ""
		}
	}
	all, lengths = append(all, row{What: h.phrase("close")}), append(lengths, closing)
	timed, length := plan.Of(lengths)
	for _, at := range timed {
		var r row
		switch at.Item {
		case plan.Break:
			r = row{What: h.phrase("break"), Break: true}
		case plan.Lunch:
			r = row{What: h.phrase("lunch"), Break: true}
		default:
			r = all[at.Item]
		}
		r.From = plan.Clock(h.Start + at.From)
		rows = append(rows, r)
	}
	return append(rows, row{From: plan.Clock(h.Start + length), What: h.phrase("end")})
}
