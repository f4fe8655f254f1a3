package tui

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"
)

// timeWord carries out pause, resume, speed and step, which a served cluster has too. is is false for other lines.
func (m *model) timeWord(line string) (cmd tea.Cmd, is bool, err error) {
	word, value, _ := strings.Cut(line, " ")
	value = strings.TrimSpace(value)
	switch {
	case line == "pause", word == "speed" && value == "paused":
		m.clock.paused = true
		m.player.stop()
	case line == "resume":
		cmd = m.resume()
	case word == "speed":
		cmd, err = m.playAt(value)
	case word == "step":
		cmd, err = m.stepBy(cmp.Or(value, "1s"))
	default:
		return nil, false, nil
	}
	return cmd, true, err
}

func (m *model) resume() tea.Cmd {
	if m.player.on {
		return nil
	}
	return m.togglePlay()
}

func (m *model) playAt(text string) (tea.Cmd, error) {
	slowest, fastest := speeds[0], speeds[len(speeds)-1]
	speed, _ := strconv.ParseFloat(strings.TrimSuffix(text, "x"), 64) // 0 is out of range
	if text == "full" {
		speed = fastest
	}
	if inRange := speed >= slowest && speed <= fastest; !inRange {
		return nil, fmt.Errorf("speed needs a factor from %gx to %gx: write it like speed 10x", slowest, fastest)
	}
	m.player.speed = speed
	return m.resume(), nil
}

// stepBy lets time pass at the present. Before that it moves along the timeline, at most to its end.
func (m *model) stepBy(text string) (tea.Cmd, error) {
	by, err := time.ParseDuration(text)
	if err != nil || by <= 0 {
		return nil, errors.New("step needs a positive duration, such as 5m")
	}
	left := m.story.end() - m.view.at
	if left <= 0 {
		return m.lengthen(by), nil
	}
	m.goTo(m.view.at + min(by, left))
	return nil, nil
}
