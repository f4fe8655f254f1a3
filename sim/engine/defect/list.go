package defect

import (
	"cmp"
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// List is the bugs of an answer, one for each item. It is sorted, so the order in which workers end does not show.
type List []Bug

func (l List) find(item string) (at int, found bool) {
	return slices.BinarySearchFunc(l, item, func(b Bug, item string) int { return cmp.Compare(b.Item, item) })
}

// Has reports whether an item has a bug.
func (l List) Has(item string) bool {
	_, found := l.find(item)
	return found
}

// Add adds the bugs of items that have none yet. Copies of the list stay as they are.
func (l *List) Add(bugs ...Bug) {
	for _, b := range bugs {
		if at, found := l.find(b.Item); !found {
			*l = slices.Insert(slices.Clip(*l), at, b)
		}
	}
}

// AddFrom adds the bugs of one part of the answer, and names that part in their items.
func (l *List) AddFrom(part string, bugs List) {
	for _, b := range bugs {
		b.Item = part + ", " + b.Item
		l.Add(b)
	}
}

// Isolate does the work of an item, and adds a bug in it to the list. It returns other errors.
func (l *List) Isolate(item string, work func() error) error {
	err := Guard(item, work)
	if b := In(item, err); b != nil {
		l.Add(*b)
		return nil
	}
	return err
}

// Do is Isolate for work without an error. With a nil list a panic goes on, and ends the enclosing item.
func (l *List) Do(item string, work func()) {
	if l == nil {
		work()
		return
	}
	_ = l.Isolate(item, func() error { work(); return nil }) // which has only the errors of the work
}

// Title is the heading of the list in all outputs.
const Title = "No result because of a bug in sim"

// Summary is a clause for the verdict of an answer that has bugs.
func (l List) Summary() string {
	return words.Count(len(l), "item") + words.Plural(len(l), " has", " have") + " no result because of a bug in sim"
}

// Entries returns one line for each bug.
func (l List) Entries() (all []string) {
	for _, b := range l {
		first, _, _ := strings.Cut(b.Error(), "\n")
		all = append(all, words.Printable(first))
	}
	return all
}

// Lines returns the list as a section of text that begins with an empty line; nothing if there are no bugs.
func (l List) Lines(width int) []string {
	if len(l) == 0 {
		return nil
	}
	lines := []string{"", Title}
	for _, entry := range l.Entries() {
		lines = append(lines, words.Lines("  - ", entry, width)...)
	}
	return lines
}

// Text returns Lines, each with its line end.
func (l List) Text(width int) string { return strings.Join(append(l.Lines(width), ""), "\n") }
