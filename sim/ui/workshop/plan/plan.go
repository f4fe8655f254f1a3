// Package plan makes the timetables of workshops and handbooks. All times are in minutes.
package plan

import "fmt"

// Need is how long an item of the agenda can take.
type Need struct{ Least, Usual, Most int }

// Row is a line of a timetable.
type Row struct {
	Item          int // its index among the needs, or Break or Lunch
	From, Minutes int // From counts from the start
}

// The items that a timetable adds.
const (
	Break = -1
	Lunch = -2
)

const (
	longestUnbroken = 100 // a longer session has breaks
	stretch         = 85  // the most work between them, on average
	breakMinutes    = 15
	lunchMinutes    = 60
	fullDay         = 6 * 60 // from this length, one break is for lunch
)

// breaksIn returns the breaks of a session, without their times.
func breaksIn(length int) (breaks []Row) {
	if length <= longestUnbroken {
		return nil
	}
	for left := length; left > stretch; left -= stretch + breakMinutes {
		breaks = append(breaks, Row{Item: Break, Minutes: breakMinutes})
	}
	if length >= fullDay {
		breaks[(len(breaks)-1)/2] = Row{Item: Lunch, Minutes: lunchMinutes}
	}
	return breaks
}

// Work returns how much of a session is left after its breaks.
func Work(length int) int {
	for _, b := range breaksIn(length) {
		length -= b.Minutes
	}
	return length
}

// Sum returns what the items need together.
func Sum(needs []Need) (sum Need) {
	for _, n := range needs {
		sum = Need{sum.Least + n.Least, sum.Usual + n.Usual, sum.Most + n.Most}
	}
	return sum
}

// Fit returns a timetable of exactly this length, or false if the items cannot fill it or do not fit into it.
func Fit(needs []Need, length int) ([]Row, bool) {
	work, sum := Work(length), Sum(needs)
	if work < sum.Least || work > sum.Most {
		return nil, false
	}
	minutes := make([]int, len(needs))
	for i, n := range needs {
		minutes[i] = n.Least
	}
	// Each spare minute goes to the item that has the smallest share of its usual time.
	for range work - sum.Least {
		tightest := -1
		for i, n := range needs {
			isTighter := tightest < 0 || minutes[i]*needs[tightest].Usual < minutes[tightest]*n.Usual
			if minutes[i] < n.Most && isTighter {
				tightest = i
			}
		}
		minutes[tightest]++
	}
	return layOut(minutes, length), true
}

// Of returns the shortest timetable for items of fixed lengths, and how long it is.
func Of(minutes []int) (rows []Row, length int) {
	work := 0
	for _, m := range minutes {
		work += m
	}
	for Work(length) < work {
		length++
	}
	return layOut(minutes, length), length
}

// layOut places items whose minutes add up to Work(length), with the breaks spread evenly between them.
func layOut(minutes []int, length int) (rows []Row) {
	breaks, work := breaksIn(length), Work(length)
	now, worked, taken := 0, 0, 0
	add := func(item, minutes int) {
		rows, now = append(rows, Row{item, now, minutes}), now+minutes
	}
	for i, m := range minutes {
		isLast := i == len(minutes)-1
		for taken < len(breaks) && (isLast || worked+m/2 >= work*(taken+1)/(len(breaks)+1)) {
			add(breaks[taken].Item, breaks[taken].Minutes)
			taken++
		}
		add(i, m)
		worked += m
	}
	return rows
}

// Clock returns the minutes since midnight, or since the start, as a clock shows them.
func Clock(minutes int) string { return fmt.Sprintf("%02d:%02d", minutes/60%24, minutes%60) }
