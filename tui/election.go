package tui

import (
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// entrySigns has the sign of each story.EntryStage.
var entrySigns = [...]string{notHere, "░", "▓", "█"}

// electorate returns the election picture of a group, or nil if it has none.
func (v *view) electorate(g *story.Group) *story.Electorate {
	if story.Reports(g.Runs) && !slices.Contains(v.story.ElectingSets(), g.Set) {
		return nil
	}
	return v.story.ElectorateOf(g, v.scene.At)
}

// campaigns has a line for each running member: a follower's election timer, or the tally of a candidate or leader.
func (v *view) campaigns(e *story.Electorate, width int) []row {
	if e == nil {
		return nil
	}
	styles := &v.theme.styles
	var lines [][]row
	for i := range e.Members {
		m := &e.Members[i]
		status := m.Status()
		if status == nil {
			continue
		}
		look, text := styles.faint, v.text(status)
		if m.Overdue {
			text += " " + took(m.Silence(v.at))
		}
		if m.Overdue || m.Office == story.Campaigning {
			look = styles.warn
		}
		name := say(styles.plain, short(m.Pod, max(8, width/4))).of(inspect.Thing{Kind: "pod", Name: m.Pod})
		const roomForGauges = 54
		switch says := (row{say(look, text)}); {
		case width >= roomForLogs:
			lines = append(lines, []row{{gap(3), name}, v.gauge(m, 8), says})
		case width >= roomForGauges:
			lines = append(lines, []row{{gap(1), name}, v.gauge(m, 4), says})
		default:
			lines = append(lines, []row{{gap(1), name}, says})
		}
	}
	return table(lines)
}

// gauge draws a tally with a line at the quorum, or how much of a follower's timeout has passed.
func (v *view) gauge(m *story.Elector, width int) (r row) {
	styles := &v.theme.styles
	if len(m.Votes) == 0 {
		spent := part(uint64(m.Silence(v.at)), uint64(m.Timeout), width)
		return row{say(styles.warn, times("━", spent)), say(styles.faint, times("╌", width-spent))}
	}
	for seat := range max(m.Voters, len(m.Votes)) {
		if seat < len(m.Votes) {
			r = append(r, say(styles.good, "●"))
		} else {
			r = append(r, say(styles.faint, "○"))
		}
		if seat+1 == m.Quorum {
			r = append(r, say(styles.plain, "|"))
		}
	}
	return r
}

// entries draws the end of each member's log, with the same index in each column.
// If the entries are of several terms, "t3" stands before the first one of term 3.
func (v *view) entries(e *story.Electorate, width int) []row {
	for columns := width; ; columns-- {
		if logs := v.latestEntries(e, columns); len(logs) == 0 || columns <= 1 || logs[0].cells() <= width {
			return logs
		}
	}
}

func (v *view) latestEntries(e *story.Electorate, columns int) []row {
	styles := &v.theme.styles
	logs := make([]row, len(e.Members))
	first, last := e.Window(columns)
	mixed := mixesTerms(e, first)
	for index := first; index <= last; index++ {
		column := 0
		for i := range e.Members {
			m := &e.Members[i]
			term := m.TermAt(index)
			if begins := index == first || term != m.TermAt(index-1); mixed && begins && term > 0 && index <= m.Stored {
				logs[i] = append(logs[i], say(styles.plain, "t"+count(term)))
			}
			column = max(column, logs[i].cells())
		}
		for i := range e.Members {
			m := &e.Members[i]
			look := []style{styles.states[story.Primary], styles.newest}[m.TermAt(index)%2]
			if m.Office == story.Stopped || index > m.Stored {
				look = styles.faint
			}
			logs[i] = append(logs[i].pad(column), say(look, entrySigns[m.Stage(index)]))
		}
	}
	return logs
}

// mixesTerms reports whether the entries from an index on are of more than one term.
func mixesTerms(e *story.Electorate, first uint64) bool {
	terms := map[uint64]bool{}
	for i := range e.Members {
		if m := &e.Members[i]; m.Stored >= first {
			terms[m.TermAt(first)], terms[m.TermAt(m.Stored)] = true, true
		}
	}
	return len(terms) > 1
}

// logs draws the log of each member of a group, and returns a legend of the signs in them. It draws the writes of
// clients instead of Raft's entries while lost ones are among the latest, since the entries would not show the loss.
func (v *view) logs(g *story.Group, e *story.Electorate, width int) (logs []row, legend row) {
	for i := range g.Peers {
		logs = append(logs, v.log(g.Peers[i].Pod, width))
	}
	if e == nil || hasSign(logs, lost) {
		return logs, v.signsIn(logs, lang.Text{"en": "writes:", "zh": "写入："}, writeSigns)
	}
	var signs []logSign
	for stage := story.EntryApplied; stage >= story.EntryMissing; stage-- {
		signs = append(signs, logSign{entrySigns[stage], stage.Says()})
	}
	logs = v.entries(e, width)
	for _, m := range e.Members { // one label explains the others too
		term := m.TermAt(m.Stored)
		if label := "t" + count(term); hasSign(logs, label) {
			signs = append(signs, logSign{label, story.Phrase("term %d", "任期 %d", term)})
			break
		}
	}
	return logs, v.signsIn(logs, lang.Text{"en": "log:", "zh": "日志："}, signs)
}

// logSign is an entry of the legend of logs.
type logSign struct {
	sign string
	says lang.Text
}

// signsIn explains those signs that occur in some logs. It returns nil if none does.
func (v *view) signsIn(logs []row, heading lang.Text, signs []logSign) row {
	text := ""
	for _, s := range signs {
		if hasSign(logs, s.sign) {
			text += "  " + s.sign + " " + v.text(s.says)
		}
	}
	if text == "" {
		return nil
	}
	return row{say(v.theme.styles.faint, "   "+v.text(heading)+text)}
}

func hasSign(logs []row, sign string) bool {
	return slices.ContainsFunc(slices.Concat(logs...), func(p piece) bool { return p.text == sign })
}
