package deck

import (
	"fmt"
	"slices"

	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/ui/workshop/plan"
)

// core are the lessons of every default workshop: ordering, identity, volumes, partitioned updates and elections.
var core = []string{"one-pod-blocks-the-rest", "names-survive", "data-dies-with-the-container", "canary", "two-candidates"}

// further are added to a default workshop, in this order, for as long as there is time.
var further = []string{
	"acknowledged-and-lost", "disk-of-a-dead-node", "rollback-that-does-not-help", "drain-takes-everything",
	"backup-nobody-restored", "who-restarts-it", "cut-off-primary", "a-fourth-peer", "disk-in-the-wrong-zone",
	"retained-disk", "update-takes-the-majority", "budget-blocks-the-drain", "the-last-hour-is-gone",
}

// Longest is the longest workshop, in minutes.
const Longest = 8 * 60

// minutesPerIncident is the length of workshop that earns one more on-call exercise.
const minutesPerIncident = 200

type kind int

const (
	welcome kind = iota
	introduction
	handsOn       // a lesson whose task the learners solve in class
	demonstration // a lesson whose task is homework
	onCall
	closing
)

// item is a point on the agenda.
type item struct {
	kind   kind
	lesson *workshop.Lesson // of handsOn and demonstration
	number int              // of the lesson or the incident, from 1
}

func (it item) need() plan.Need {
	switch it.kind {
	case introduction:
		return plan.Need{Least: 6, Usual: 12, Most: 20}
	case handsOn:
		usual := it.lesson.ClassMinutes()
		return plan.Need{Least: it.lesson.Run.Lesson.Minutes + 3, Usual: usual, Most: 2 * usual}
	case demonstration:
		return plan.Need{Least: 4, Usual: 6, Most: it.lesson.ClassMinutes()}
	case onCall:
		return plan.Need{Least: 15, Usual: 20, Most: 30}
	}
	return plan.Need{Least: 2, Usual: 4, Most: 10}
}

func needsOf(items []item) (needs []plan.Need) {
	for _, it := range items {
		needs = append(needs, it.need())
	}
	return needs
}

// Agenda is what a workshop teaches, and when.
type Agenda struct {
	items  []item
	rows   []plan.Row
	length int
}

// LengthError says that the lessons do not suit a length.
type LengthError struct {
	Lessons        int
	Asked, Nearest int // in minutes; Nearest is 0 if no length suits the lessons
}

func (e *LengthError) Error() string {
	switch {
	case e.Nearest == 0:
		return "these lessons do not fit into one day; name fewer lessons"
	case e.Nearest > e.Asked && e.Lessons == 1:
		return fmt.Sprintf("too short for the introduction, the lesson and the on-call exercise; use --length %dm", e.Nearest)
	case e.Nearest > e.Asked:
		return fmt.Sprintf("too short for the introduction, %d lessons and the on-call exercise; "+
			"use --length %dm, or name fewer lessons", e.Lessons, e.Nearest)
	}
	return fmt.Sprintf("longer than the named lessons can fill; use --length %dm, name more lessons, "+
		"or name none to let sim choose", e.Nearest)
}

// Plan returns the agenda of a workshop of so many minutes. Without lessons it chooses them from the course.
func Plan(taught []workshop.Lesson, length int) (*Agenda, error) {
	if len(taught) == 0 {
		var err error
		if taught, err = defaultLessons(length); err != nil {
			return nil, err
		}
	}
	if a := fit(taught, length); a != nil {
		return a, nil
	}
	for distance := 1; distance < Longest; distance++ {
		for _, other := range []int{length + distance, length - distance} {
			if other > 0 && other <= Longest && fit(taught, other) != nil {
				return nil, &LengthError{len(taught), length, other}
			}
		}
	}
	return nil, &LengthError{len(taught), length, 0}
}

func defaultLessons(length int) (taught []workshop.Lesson, err error) {
	for i, name := range slices.Concat(core, further) {
		run, err := lessons.Load(name)
		if err != nil {
			return nil, err
		}
		taught = append(taught, workshop.Lesson{Name: name, Command: "sim learn " + name, Run: run})
		if i >= len(core) && plan.Sum(needsOf(itemsOf(taught, length))).Usual > plan.Work(length) {
			return taught[:i], nil
		}
	}
	return taught, nil
}

func itemsOf(taught []workshop.Lesson, length int) []item {
	items := []item{{kind: welcome}, {kind: introduction}}
	for i := range taught {
		items = append(items, item{handsOn, &taught[i], i + 1})
	}
	for i := range 1 + length/minutesPerIncident {
		items = append(items, item{kind: onCall, number: i + 1})
	}
	return append(items, item{kind: closing})
}

// fit returns nil if the lessons do not suit the length. If time is short, the last tasks become homework.
func fit(taught []workshop.Lesson, length int) *Agenda {
	items := itemsOf(taught, length)
	for i := range slices.Backward(items) {
		if items[i].kind == handsOn && plan.Sum(needsOf(items)).Least > plan.Work(length) {
			items[i].kind = demonstration
		}
	}
	keepOneTask(items, plan.Work(length))
	rows, fits := plan.Fit(needsOf(items), length)
	if !fits {
		return nil
	}
	return &Agenda{items, rows, length}
}

// keepOneTask brings the first task that fits back into class, if all of them have become homework.
func keepOneTask(items []item, work int) {
	if slices.ContainsFunc(items, func(it item) bool { return it.kind == handsOn }) {
		return
	}
	spare := work - plan.Sum(needsOf(items)).Least
	for i, it := range items {
		inClass := item{handsOn, it.lesson, it.number}
		if it.kind == demonstration && inClass.need().Least-it.need().Least <= spare {
			items[i] = inClass
			return
		}
	}
}

// Entry is a line of the timetable as people read it.
type Entry struct {
	From    string
	Minutes int // 0 for the end
	Title   string
	Rests   bool
}

// Timetable returns the agenda with its times, and a last entry for its end.
func (d *Deck) Timetable(a *Agenda) (entries []Entry) {
	for _, row := range a.rows {
		entries = append(entries, Entry{plan.Clock(d.Start + row.From), row.Minutes, d.titleOf(a, row), row.Item < 0})
	}
	return append(entries, Entry{From: plan.Clock(d.Start + a.length), Title: d.phrase("end"), Rests: true})
}

func (d *Deck) titleOf(a *Agenda, row plan.Row) string {
	switch row.Item {
	case plan.Break:
		return d.phrase("break")
	case plan.Lunch:
		return d.phrase("lunch")
	}
	switch it := a.items[row.Item]; it.kind {
	case welcome:
		return d.phrase("welcome")
	case introduction:
		return d.phrase("introduction")
	case handsOn:
		return d.lessonTitle(it.lesson)
	case demonstration:
		return d.phrase("demonstrated", d.lessonTitle(it.lesson))
	case onCall:
		if a.length >= minutesPerIncident {
			return fmt.Sprint(d.phrase("on-call"), " ", it.number)
		}
		return d.phrase("on-call")
	}
	return d.phrase("closing")
}
