package tui

import (
	"testing"

	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/session"
)

// A frame should take less than 5 ms.
func BenchmarkFrame(b *testing.B) {
	for p := range pane(panes) {
		for _, zoomed := range []bool{false, true} {
			name := paneNames[p]
			if zoomed {
				name += " zoomed"
			}
			b.Run(name, func(b *testing.B) {
				s := opened(b, options("primary-crash"), 200, 60)
				s.focus, s.zoomed = p, zoomed
				s.prepare()
				b.ReportAllocs()
				for b.Loop() {
					s.View()
				}
			})
		}
	}
}

// During playback each frame shows a different instant.
func BenchmarkPlay(b *testing.B) {
	s := opened(b, options("primary-crash"), 200, 60)
	s.press("home")
	b.ReportAllocs()
	for b.Loop() {
		if s.goTo(s.view.at + second/6); s.view.at >= s.story.end() {
			s.goTo(0)
		}
		s.View()
	}
}

// Each key typed on the command line recomputes the completions, even in a world of a thousand pods.
func BenchmarkCompletions(b *testing.B) {
	s := session.New(recorded("primary-crash").Scenario).Scenario()
	scene := crowd(250, 4)
	for _, line := range []string{"", "kill ", "cut web-19 ", "delete pod web-1"} {
		b.Run(line, func(b *testing.B) {
			for b.Loop() {
				command.Complete(line, scene, s)
			}
		})
	}
}
