package tui

import (
	"sort"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// seek searches the events for a text, starting at the cursor.
func (m *model) seek(text string) {
	if text = strings.TrimSpace(text); text != "" {
		m.sought = text
	}
	m.find(1)
}

// find goes to the next or previous event that contains the text. It searches the listed events first, then all events, and wraps around at the ends.
func (m *model) find(direction int) {
	if m.sought == "" {
		m.say(hint, "press / to search first")
		return
	}
	for level := m.level; level <= record.Detail; level++ {
		if seq := m.findIn(m.story.shown[level], direction); seq > 0 {
			m.reach(seq)
			m.say(hint, words.Quoted(m.sought)+": n finds the next match, N the previous one")
			return
		}
	}
	m.say(wrong, "no event contains "+words.Quoted(m.sought))
}

// findIn searches one list. It returns 0 if no event contains the text.
func (m *model) findIn(list []int, direction int) int {
	text := strings.ToLower(m.sought)
	from := sort.SearchInts(list, m.view.seq+1) // the first one after the cursor
	if direction < 0 {
		from = sort.SearchInts(list, m.view.seq) - 1
	}
	for i := range list {
		seq := list[(from+direction*i+2*len(list))%len(list)]
		e := m.story.Event(seq)
		if strings.Contains(strings.ToLower(e.Actor+" "+story.Sentence(e, record.Detail)), text) {
			return seq
		}
	}
	return 0
}
