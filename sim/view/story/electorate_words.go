package story

import (
	"cmp"
	"strings"
	"time"

	"statefulsim/scenarios/lang"
)

// The words of the election picture, for the terminal and the page.

// Says returns the legend's word for a stage.
func (s EntryStage) Says() lang.Text {
	return [...]lang.Text{
		EntryMissing:   {"en": "not here", "zh": "此处没有"},
		EntryStored:    {"en": "stored", "zh": "已存储"},
		EntryCommitted: {"en": "committed", "zh": "已提交"},
		EntryApplied:   {"en": "committed and applied", "zh": "已提交并应用"},
	}[s]
}

// Headline says who leads.
func (e *Electorate) Headline() lang.Text {
	switch {
	case len(e.Members) == 0:
		return lang.Text{"en": "no member is running", "zh": "没有成员在运行"}
	case e.Leader == "":
		return Phrase("no leader in term %d", "任期 %d 没有领导者", e.Term)
	}
	term := e.Term
	for i := range e.Members {
		if m := &e.Members[i]; m.Pod == e.Leader && m.Office == Elected {
			term = m.Term // a candidate may be in a later term already
		}
	}
	return Phrase("%s leads in term %d", "%s 是任期 %d 的领导者", e.Leader, term)
}

// Title returns the member's role.
func (m *Elector) Title() lang.Text {
	if m.Office == Stopped {
		return lang.Text{"en": "down", "zh": "已停止"}
	}
	return lang.Text{"en": m.Role, "zh": cmp.Or(chineseRoles[m.Role], m.Role)}
}

// chineseRoles has Raft's roles. Others, such as MongoDB's, stay as their software prints them.
var chineseRoles = map[string]string{"Leader": "领导者", "Follower": "跟随者", "Candidate": "候选者", "PreCandidate": "预候选者"}

// Status words the member's tally or its election timer. If it is Overdue, views add its Silence, which grows.
// The status is nil if the member has neither.
func (m *Elector) Status() lang.Text {
	votes, voters := len(m.Votes), strings.Join(m.Votes, ", ")
	switch {
	case votes > 0 && m.Office == Elected:
		return Phrase("elected by %s; quorum %d", "由 %s 选出；法定人数 %d", voters, m.Quorum)
	case votes > 0 && m.PreVote:
		return Phrase("%d of %d pre-votes (%s); quorum %d", "预投票 %d/%d（%s）；法定人数 %d", votes, m.Voters, voters, m.Quorum)
	case votes > 0:
		return Phrase("%d of %d votes (%s); quorum %d", "得票 %d/%d（%s）；法定人数 %d", votes, m.Voters, voters, m.Quorum)
	case m.Timeout == 0:
		return nil
	}
	timeout := m.Timeout.Round(time.Millisecond).Seconds()
	switch {
	case m.Overdue:
		return Phrase("timeout %.4g s; no heartbeat for", "超时 %.4g s；未收到心跳已有", timeout)
	case m.Office == Leaderless:
		return Phrase("timeout %.4g s; waits for a leader", "超时 %.4g s；等待领导者", timeout)
	}
	return Phrase("timeout %.4g s; heartbeat <%.2g s ago", "超时 %.4g s；%.2g s 内收到过心跳", timeout, m.Usual().Seconds())
}
