package learn

import (
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/ui/workshop"
)

// film is the run of a lesson, in which time moves from pause to pause.
type film struct {
	at     time.Duration // the instant that is shown
	stop   int           // the pause that it has reached, or moves to
	moving bool
	turn   int       // counts the movements, to ignore ticks of an earlier one
	last   time.Time // time of the last tick; zero before the first

	width, height int // the width of the screen, and how many lines the tallest picture at a pause takes there
}

// tallest returns how many lines a picture needs at most, so that the caption keeps its place.
func (l *lesson) tallest(stops []workshop.Stop, width, room int) int {
	if f := &l.film; f.width != width {
		f.width, f.height = width, 0
		for _, stop := range stops {
			f.height = max(f.height, len(l.picture.Draw(stop.At, width, 1<<10)))
		}
	}
	return min(l.film.height, room)
}

// tickMsg advances time.
type tickMsg struct {
	turn int
	now  time.Time
}

// play moves on to the present pause.
func (m *model) play() tea.Cmd {
	f := &m.lesson.film
	f.moving, f.last = true, time.Time{}
	f.turn++
	return m.nextTick()
}

func (m *model) nextTick() tea.Cmd {
	turn := m.lesson.film.turn
	return m.after(time.Second/framesPerSecond, func(now time.Time) tea.Msg { return tickMsg{turn, now} })
}

func (m *model) tick(msg tickMsg) tea.Cmd {
	l := m.lesson
	if l == nil || l.stage != watching || msg.turn != l.film.turn || !l.film.moving {
		return nil
	}
	if l.showing == nil {
		return m.nextTick()
	}
	f, stops := &l.film, l.showing.Stops(m.language)
	if f.stop >= len(stops) {
		f.moving = false
		return nil
	}
	passed := time.Second / framesPerSecond
	if !f.last.IsZero() {
		passed = min(max(msg.now.Sub(f.last), 0), time.Second/5)
	}
	f.last = msg.now
	f.at += time.Duration(float64(passed) * speed(stops, f.stop))
	if f.at >= stops[f.stop].At {
		f.at, f.moving = stops[f.stop].At, false
		return nil
	}
	return m.nextTick()
}

// speed returns how many virtual seconds pass in one second on the way to a pause. A longer way takes longer, but never as long as it would bore.
func speed(stops []workshop.Stop, to int) float64 {
	way := stops[to].At
	if to > 0 {
		way -= stops[to-1].At
	}
	takes := min(1+way.Minutes()/2, 4)
	return max(way.Seconds()/takes, 1)
}

func (m *model) filmPage(p *page, room int) {
	if m.waiting(p) {
		return
	}
	l := m.lesson
	stops := l.showing.Stops(m.language)
	caption := &page{width: m.width}
	if f := &l.film; f.stop < len(stops) {
		says, style := stops[f.stop].Says, m.styles.Strong
		if f.at < stops[f.stop].At { // the caption would say what is to come
			says, style = m.say(moving), m.styles.Faint
		}
		caption.add(style, "", says)
	}
	head := m.length(l.film.at)
	if len(stops) > 0 {
		head += "  " + m.say(pauseOf, min(l.film.stop+1, len(stops)), len(stops))
	}
	p.add(m.styles.Faint, "", head)
	height := l.tallest(stops, m.width, room-1-max(len(caption.lines), 2))
	p.lines = append(p.lines, l.picture.Draw(l.film.at, m.width, height)...)
	for len(p.lines) < 1+height {
		p.lines = append(p.lines, "")
	}
	if room > len(p.lines)+len(caption.lines) {
		p.lines = append(p.lines, "")
	}
	p.lines = append(p.lines, caption.lines...)
	signs := m.flow(strings.Split(m.say(legend), "  "))
	if above := room - len(signs); above > len(p.lines)+2 {
		p.lines = append(append(p.lines, make([]string, above-len(p.lines))...), signs...)
	}
}

func (m *model) filmKeys() []phrase {
	if m.lesson.film.moving {
		return []phrase{keyGoOn, keyBack, keyStop}
	}
	return []phrase{keyGoOn, keyBack, keyPlay}
}

func (m *model) pressFilm(key string) tea.Cmd {
	l := m.lesson
	if l.showing == nil {
		return nil
	}
	f, stops := &l.film, l.showing.Stops(m.language)
	arrived := f.stop >= len(stops) || f.at >= stops[f.stop].At
	switch key {
	case "enter", "right", "space":
		switch {
		case !arrived && key == "space" && f.moving:
			f.moving = false
		case !arrived && key == "space":
			return m.play()
		case !arrived:
			f.at, f.moving = stops[f.stop].At, false
		case f.stop+1 < len(stops):
			f.stop++
			return m.play()
		default:
			m.keep(func(r *workshop.Record) { r.Seen = true })
			return m.to(comparing)
		}
	case "left":
		f.stop, f.moving = max(f.stop-1, 0), false
		if len(stops) > 0 {
			f.at = stops[f.stop].At
		}
	}
	return nil
}
