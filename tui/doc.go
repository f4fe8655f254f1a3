// Package tui is a terminal program for looking at a run. It shows a recording at one instant, and moves forwards, backwards, and to where something
// happened. What a command does to a run is decided in sim/ui/session and sim/ui/command, which need no terminal.
//
// The rules of the package:
//   - There is one model (model.go). Update changes it and does nothing else; anything slow is a tea.Cmd.
//   - Pure functions draw the screen from a view (view.go) into panes. The positions of the panes are computed once per size (layout.go).
//   - Colours and signs are defined in one place (theme.go). Keys are defined in one table (keys.go), which also generates the help.
//   - Every action on the world is a line of text (package command): typed, picked from a menu, or bound to a key.
//     Questions are lines too (answer.go), and change nothing.
//   - Every sentence about what happened comes from sim/view/narration (narrate.go).
//   - Fixes are tried in the background (proving.go), and only for what the user looks at while time stands still.
package tui
