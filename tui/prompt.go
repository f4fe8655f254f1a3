package tui

import (
	"errors"
	"strings"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/command"
)

// purpose is what a line is typed for.
type purpose uint8

const (
	commanding purpose = iota
	searching
	saving
	filtering
)

// purposeSigns are the prompts, by purpose.
var purposeSigns = [...]string{commanding: " : ", searching: " / ", saving: " save as ", filtering: " / "}

// prompt is a line being typed, with its completions.
type prompt struct {
	purpose purpose
	input   textinput.Model
	list
	lines []string // completions; at is -1 while none is chosen
	shown []string // the same, with explanations
	back  int      // how many lines back in the history the shown line is; 0 for a new line
}

// ask opens a prompt that starts with a text.
func (m *model) ask(what purpose, text string) tea.Cmd {
	m.prompt = &prompt{purpose: what, input: inputOf(text)}
	if what == saving || what != filtering && !m.atPresent() { // at the present, time passes while one types
		m.player.stop()
	}
	m.complete()
	switch what {
	case commanding:
		m.say(hint, "type a kubectl command, a fault or a question; tab completes, esc cancels")
	case filtering:
		m.say(hint, "type a text to filter by; enter keeps the filter, esc clears it")
	case saving:
		m.say(hint, "name the file for the scenario; enter saves, esc cancels")
	}
	return nil
}

// complete updates the completions.
func (m *model) complete() {
	p := m.prompt
	p.lines = nil
	switch text := p.input.Value(); {
	case p.purpose == filtering:
		m.filter(text)
	case p.purpose == commanding && m.help == nil: // completions would hide the recipe that is being copied
		p.lines = completions(text, func(line string) []string { return command.Suggest(line, m.view.scene, m.scenario()) })
	}
	p.shown = explained(p.lines)
	p.list = list{n: len(p.lines), at: -1}
}

// completions returns the ways to continue a command: the paths after -f, and otherwise what suggest offers.
func completions(line string, suggest func(string) []string) []string {
	if paths, isPath := command.CompletePath(line); isPath {
		return paths
	}
	return suggest(line)
}

// filter narrows the output on the screen.
func (m *model) filter(text string) {
	if o := m.output(); o != nil {
		o.filter = text
	}
}

// explained adds an explanation to each line that is a single word.
func explained(lines []string) (shown []string) {
	const words = 22
	for _, line := range lines {
		if doc := command.Doc(line); doc != "" {
			line += spaces(max(words-cells(line), 2)) + doc
		}
		shown = append(shown, line)
	}
	return shown
}

func (m *model) pressPrompt(key tea.KeyPressMsg) tea.Cmd {
	p := m.prompt
	if key.String() == "tab" && m.help != nil {
		m.help = nil
		m.complete()
	}
	switch p.edit(key, m.typed) {
	case lineCancelled:
		m.prompt, m.leaving = nil, false
		if p.purpose == filtering {
			m.filter("")
		}
	case lineEntered:
		return m.enter()
	case lineChanged:
		m.complete()
	}
	return nil
}

// lineEvent is what a key has done to the line of a prompt.
type lineEvent uint8

const (
	lineKept lineEvent = iota
	lineChanged
	lineEntered
	lineCancelled
)

// edit handles a key. The terminal and the on-call exercise share it, so that typing works alike in both.
func (p *prompt) edit(key tea.KeyPressMsg, history []string) lineEvent {
	switch k, chosen := key.String(), p.at >= 0; {
	case k == "esc":
		return lineCancelled
	case k == "enter" && !chosen:
		return lineEntered
	case k == "tab" && p.n == 0:
		return lineKept
	case k == "enter", k == "tab":
		p.input = inputOf(p.lines[max(p.at, 0)])
	case k == "up" && !chosen:
		p.recall(history, p.back+1)
	case k == "down" && !chosen && p.back > 0:
		p.recall(history, p.back-1)
	case k == "up", k == "down":
		p.press(k, p.n)
		return lineKept
	default:
		p.input, _ = p.input.Update(key)
	}
	return lineChanged
}

// paste inserts text into the prompt or the filter.
func (m *model) paste(msg tea.PasteMsg) {
	switch {
	case m.prompt != nil && m.popup == nil:
		m.prompt.input, _ = m.prompt.input.Update(tea.PasteMsg{Content: strings.TrimSpace(msg.Content)})
		m.complete()
	case m.chooser != nil && m.help == nil:
		m.chooser.narrow(m.chooser.filter + strings.TrimSpace(msg.Content))
	}
}

// recall shows the command that is this far back in a history, if the history reaches there.
func (p *prompt) recall(history []string, back int) {
	if p.purpose != commanding || back < 0 || back > len(history) {
		return
	}
	text := ""
	if back > 0 {
		text = history[len(history)-back]
	}
	p.input, p.back = inputOf(text), back
}

// accept puts the chosen completion into the prompt.
func (m *model) accept() {
	m.prompt.input = inputOf(m.prompt.lines[m.prompt.at])
	m.complete()
}

// enter submits the line.
func (m *model) enter() tea.Cmd {
	p := m.prompt
	text := strings.TrimSpace(p.input.Value())
	m.prompt = nil
	switch {
	case p.purpose == searching:
		m.seek(text)
	case text == "", p.purpose == filtering:
	case p.purpose == saving:
		return m.save(text)
	default:
		return m.submit(text)
	}
	return nil
}

// submit carries out a typed command. A refused one closes the prompt too, or it would take the next keys for text.
func (m *model) submit(text string) tea.Cmd {
	m.help, m.reader = nil, nil
	switch {
	case text == "q!":
		return m.quit()
	case text == "q", text == "quit" && m.live == nil:
		return m.pressBinding("q")
	}
	m.leaving = false
	if key, is := map[string]string{"w": "w", "save": "w", "help": "?"}[text]; is {
		return m.pressBinding(key)
	}
	m.typed = append(m.typed, text)
	open := len(m.outputs)
	cmd, err := m.give(text)
	if err != nil {
		m.say(wrong, refusalText(err)+" (: then ↑ brings the line back)")
	}
	if len(m.outputs) > open && m.output().request.Word == "get" { // a new list starts afresh, so one esc leaves it
		m.outputs = m.outputs[open:]
	}
	return cmd
}

// refusalText returns what is wrong with a typed line, with the key that does what the user wanted.
func refusalText(err error) string {
	if errors.Is(err, command.ErrPipe) {
		return err.Error() + ", then press / to filter"
	}
	return err.Error()
}

// inputOf returns an input field that contains a text.
func inputOf(text string) textinput.Model {
	input := textinput.New()
	input.Prompt = ""
	input.SetVirtualCursor(false) // the terminal's own cursor is shown there
	input.Focus()
	input.SetValue(text)
	input.CursorEnd()
	return input
}

// line returns the visible part of the line for a width, and the column of the cursor.
func (p *prompt) line(width int) (line string, cursor int) {
	sign, input := purposeSigns[p.purpose], p.input
	room := max(width-cells(sign)-1, 1)
	input.SetWidth(room)
	input.SetCursor(input.Position()) // this scrolls to the visible part
	before := string([]rune(input.Value())[:input.Position()])
	return fit(sign+words.Printable(ansi.Strip(input.View())), width), cells(sign) + min(cells(before), room)
}

// promptCursor returns the position of the terminal's cursor, or nil if no line is being typed.
func (m *model) promptCursor() *tea.Cursor {
	if m.prompt == nil || m.layout.tiny {
		return nil
	}
	_, x := m.prompt.line(m.width)
	return tea.NewCursor(x, m.height-1)
}

// completionRect returns the position of the completions, above the line.
func (m *model) completionRect() rect {
	p, area := m.prompt, m.layout.area
	w := 20
	for _, line := range p.shown {
		w = max(w, cells(line)+4)
	}
	w, h := min(w, area.w), min(p.n+2, 10, m.height-3)
	return rect{min(2, area.w-w), m.height - 2 - h, w, h}
}
