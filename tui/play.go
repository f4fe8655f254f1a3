package tui

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/view/narration"
)

// player advances time by itself.
type player struct {
	on     bool
	turn   int           // counts the playbacks, to ignore ticks of an earlier one
	speed  float64       // one of speeds; 0 follows the story
	last   time.Time     // time of the last tick; zero before the first
	unread time.Duration // how much longer the viewer needs for the sentence on the screen
}

// speeds are in virtual seconds per second.
var speeds = []float64{0.1, 0.25, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600}

func (p *player) stop() { p.on = false }

// presentSpeed returns the speed of a live session's clock. Nobody knows the story ahead, so that cannot set the pace.
func (p *player) presentSpeed() float64 { return cmp.Or(p.speed, 1) }

// String formats the speed: "auto", "5x".
func (p *player) String() string {
	if p.speed == 0 {
		return "auto"
	}
	return strconv.FormatFloat(p.speed, 'g', -1, 64) + "x"
}

// reading returns how long a viewer needs to read the sentences of moments, and to glance at the cluster.
func reading(moments []narration.Moment) (d time.Duration) {
	const glance, perLetter = 700 * time.Millisecond, 40 * time.Millisecond
	for i := range moments {
		d += glance + time.Duration(cells(moments[i].Text))*perLetter
	}
	return d
}

// tickMsg advances time.
type tickMsg struct {
	turn int
	now  time.Time
}

func (m *model) nextTick() tea.Cmd {
	turn, pause := m.player.turn, second/framesPerSecond
	if m.atPresent() { // the screen changes only when the world has advanced
		pause = shortestRest / 2
	}
	return tea.Tick(pause, func(now time.Time) tea.Msg { return tickMsg{turn, now} })
}

// togglePlay starts or pauses playback. At the end of a scenario it lets time continue.
func (m *model) togglePlay() tea.Cmd {
	p := &m.player
	if m.clock.paused = p.on; p.on {
		p.stop()
		m.clock.target = 0
		return nil
	}
	if m.view.at >= m.story.end() && !m.session.Live() && m.running == nil {
		return tea.Batch(m.goLive(), m.play())
	}
	return m.play()
}

func (m *model) play() tea.Cmd {
	p := &m.player
	p.on, p.turn, p.last, p.unread = true, p.turn+1, time.Time{}, 0
	return m.nextTick()
}

// tick advances time by what has passed since the last tick. A long gap, for example after the machine slept, counts as a short one.
func (m *model) tick(msg tickMsg) tea.Cmd {
	p := &m.player
	if !p.on || msg.turn != p.turn || m.story == nil {
		return nil
	}
	passed := second / framesPerSecond
	if !p.last.IsZero() {
		passed = min(max(msg.now.Sub(p.last), 0), second/5)
	}
	p.last = msg.now
	if m.atPresent() {
		return tea.Batch(m.passTime(passed), m.nextTick())
	}
	from := m.view.at
	if p.speed == 0 {
		m.follow(passed)
	} else {
		m.goTo(m.view.at + time.Duration(float64(passed)*p.speed))
	}
	m.followAction(from, m.view.at)
	if m.view.at >= m.story.end() && !m.session.Live() {
		p.stop()
		m.say(hint, atTheEnd)
		return nil
	}
	return m.nextTick()
}

// follow advances at the pace of the story. It passes over no moment, and reaches the next one only when there was time to read the last.
func (m *model) follow(passed time.Duration) {
	p, until := &m.player, m.story.end()
	if next, ok := m.nextMoment(false); ok {
		until = next.At
	}
	left := until - m.view.at
	by := min(time.Duration(float64(passed)*m.pace()), left)
	if p.unread > passed {
		by = min(by, time.Duration(float64(left)*float64(passed)/float64(p.unread)))
	}
	p.unread -= passed
	m.goTo(m.view.at + by)
	if by < left {
		return
	}
	for _, t := range m.shownStories() {
		if now := t.told.Current(until); len(now) > 0 && now[0].At == until {
			p.unread = max(p.unread, reading(now))
		}
	}
}

// pace returns the speed that the stories on the screen ask for.
func (m *model) pace() float64 {
	if m.atPresent() {
		return 1
	}
	pace := m.story.told.Pace(m.view.at)
	for _, t := range m.shownStories()[1:] {
		pace = min(pace, t.told.Pace(m.view.at))
	}
	return pace
}

// changeSpeed sets the next fixed speed above or below the present one.
func (m *model) changeSpeed(by int) {
	p := &m.player
	if p.speed == 0 {
		p.speed = m.pace()
	}
	p.speed = nextSpeed(p.speed, by)
	m.say(hint, "speed "+p.String()+"; press a for automatic speed")
}

// nextSpeed returns the one of speeds that is next above or below a speed.
func nextSpeed(speed float64, by int) float64 {
	i, exact := slices.BinarySearch(speeds, speed)
	if exact || by < 0 {
		i += by
	}
	return speeds[min(max(i, 0), len(speeds)-1)]
}

func (m *model) autoSpeed() {
	m.player.speed = 0
	m.say(hint, "automatic speed: slow when something happens, fast in between")
}
