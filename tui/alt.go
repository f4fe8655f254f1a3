package tui

import (
	"strings"
	"unicode"

	tea "charm.land/bubbletea/v2"
)

// pressApart passes a key to press. A terminal sends alt+KEY as it sends Esc and then KEY, so an alt+KEY without a
// meaning of its own counts as those two.
func pressApart(key tea.KeyPressMsg, inPrompt bool, press func(tea.KeyPressMsg) tea.Cmd) tea.Cmd {
	editsWord := inPrompt && strings.ContainsRune("bdf", key.Code)
	printable := unicode.IsPrint(key.Code)
	if key.Mod&^tea.ModShift != tea.ModAlt || editsWord || !printable && key.Code != tea.KeyEscape {
		return press(key)
	}
	if key.Mod &^= tea.ModAlt; printable {
		key.Text = string(key.Code)
	}
	if key.Mod == tea.ModShift {
		key.Text = strings.ToUpper(key.Text)
	}
	return tea.Batch(press(tea.KeyPressMsg{Code: tea.KeyEscape}), press(key))
}
