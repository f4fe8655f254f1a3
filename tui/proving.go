package tui

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// calm is how long a thing has to stay selected before its cures are tried, so that moving past things starts no runs.
const calm = 300 * time.Millisecond

// trouble is what fixes are tried for.
type trouble = session.Trouble

// prover tries cures in the background, for one trouble at a time, and keeps the results.
type prover struct {
	number  int // number of the current try; results of earlier ones are ignored
	now     trouble
	cancel  context.CancelFunc
	results map[trouble][]why.Finding
}

// calmMsg reports that a trouble has been shown for long enough.
type calmMsg int

// provedMsg delivers the results of trying cures.
type provedMsg struct {
	number int
	found  []why.Finding
}

// stop cancels the current try.
func (p *prover) stop() {
	if p.cancel != nil {
		p.cancel()
	}
	p.number++
	p.now, p.cancel = trouble{}, nil
}

// forget deletes the results about all stories but one.
func (p *prover) forget(except *story.Story) {
	for t := range p.results {
		if t.Story != except {
			delete(p.results, t)
		}
	}
}

// prove starts trying the cures of what is shown now, unless that was done before. It cancels the try for what is no longer shown.
func (m *model) prove() tea.Cmd {
	p, want := m.proofs, m.looksAt()
	if want == p.now {
		return nil
	}
	p.stop()
	if _, known := p.results[want]; known || want == (trouble{}) || len(m.view.findings(want)) == 0 {
		return nil
	}
	p.now = want
	if m.o.calm == 0 {
		return m.startProof()
	}
	number := p.number
	return tea.Tick(m.o.calm, func(time.Time) tea.Msg { return calmMsg(number) })
}

// startProof starts trying the cures of the current trouble.
func (m *model) startProof() tea.Cmd {
	p := m.proofs
	ctx, cancel := context.WithCancel(m.ctx)
	p.cancel = cancel
	number, t, found, do := p.number, p.now, m.view.findings(p.now), m.o.Try
	return func() tea.Msg { return provedMsg{number, do(ctx, t, found)} }
}

// proved stores the results of a try.
func (m *model) proved(msg provedMsg) {
	p := m.proofs
	if msg.number != p.number || p.now == (trouble{}) {
		return
	}
	p.results[p.now] = msg.found
	p.cancel()
	p.cancel = nil
	if m.reader != nil {
		m.reader.refresh(m)
	}
}

// looksAt returns the trouble whose cures are wanted: that of the selected thing, while time stands still and the inspector is visible.
func (m *model) looksAt() trouble {
	switch {
	case m.o.Try == nil || m.story == nil || m.running != nil || m.player.on || m.chooser != nil:
		return trouble{}
	case m.editing.draft != nil:
		return trouble{}
	case m.reader != nil && m.reader.trouble != nil:
		return *m.reader.trouble
	}
	t := trouble{Story: m.view.story, At: m.view.at, About: m.view.selected}
	if t.About.Kind == "" || t != m.proofs.now && (m.layout.panes[inspectorPane].w == 0 || m.focus == eventsPane) {
		return trouble{}
	}
	return t
}

// progress says how far the cures of something have been tried.
type progress uint8

const (
	untried progress = iota
	trying
	tried
)

// curesOf returns the findings of a trouble, with the results of any cures that were tried.
func (v *view) curesOf(t trouble) (found []why.Finding, how progress) {
	if v.proofs != nil {
		if found, known := v.proofs.results[t]; known {
			return found, tried
		}
		if v.proofs.now == t {
			how = trying
		}
	}
	return v.findings(t), how
}

// findings returns those of a trouble. The present may have moved on since the user asked about it.
func (v *view) findings(t trouble) []why.Finding {
	asked := *v
	asked.story, asked.at = t.Story, t.At
	return t.Among(asked.stuck())
}
