package tui

import (
	"context"
	"errors"
	"io"
	"time"

	tea "charm.land/bubbletea/v2"

	"statefulsim/sim/record"
	"statefulsim/sim/ui/session"
)

// World is a world that runs while it is shown. Its methods are called from several goroutines.
type World interface {
	// Clock returns the virtual time, and the speed: 0 if the world is paused, or infinite at full speed. It does not wait.
	Clock() (now time.Duration, speed float64)
	// Snapshot returns the recording up to the present, or record.ErrEnded.
	Snapshot() (*record.Recording, error)
	// Do carries out a line in a cluster now, and returns the reply. Besides faults and kubectl it takes sessionWords.
	Do(ctx context.Context, line, cluster string) ([]string, error)
}

// Attached says which world Attach shows, and how.
type Attached struct {
	World    World
	Connect  string // the line by which a shell gets to the world
	Warning  string // shown at the start; may be empty
	NoColour bool
}

// Attach shows a running world until the user quits, or the world or the context ends. It leaves the world running, and does not handle
// signals. The terminal is restored in any case.
func Attach(ctx context.Context, a Attached, in io.Reader, out io.Writer) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	m := attachedModel(ctx, a)
	_, err := tea.NewProgram(m, tea.WithContext(ctx), tea.WithInput(in), tea.WithOutput(out), tea.WithFPS(framesPerSecond), tea.WithoutSignalHandler()).Run()
	if ctx.Err() != nil && !errors.Is(err, tea.ErrProgramPanic) {
		return nil
	}
	return err
}

// live is the state of a model that is attached to a world.
type live struct {
	Attached
	now     time.Duration // on the world's clock
	speed   float64
	fetched time.Duration // the world's clock before the last snapshot that was shown
}

func attachedModel(ctx context.Context, a Attached) *model {
	m := newModel(ctx, Options{NoColour: a.NoColour})
	m.live = &live{Attached: a}
	m.view.memo = &memo{}
	return m
}

// A snapshot and its story cost more as the recording grows. The rest after each grows with it, so their share of the processor does not.
const (
	shortestRest = 250 * time.Millisecond
	restPerItem  = 10 * time.Microsecond
	itemsPerStep = 10 // a request must be unpacked
)

func restAfter(rec *record.Recording) time.Duration {
	items := len(rec.Events) + len(rec.Frames) + len(rec.Requests) + itemsPerStep*len(rec.Steps)
	return shortestRest + time.Duration(items)*restPerItem
}

// pollMsg says that it is time to look at the world again.
type pollMsg struct{}

// fetchedMsg delivers the story so far.
type fetchedMsg struct {
	story   *indexedStory
	session *session.Session
	at      time.Duration // the world's clock before the snapshot
	err     error
}

func pollAfter(rest time.Duration) tea.Cmd {
	return tea.Tick(rest, func(time.Time) tea.Msg { return pollMsg{} })
}

// atPresent reports whether the screen follows a running world. Otherwise the user looks back, or there is no such world.
func (m *model) atPresent() bool {
	return m.isLive() && (m.story == nil || m.view.at >= m.story.end())
}

// follows reports whether a new story may replace the shown one. A text that is being read belongs to its story.
func (m *model) follows() bool { return m.atPresent() && m.reader == nil }

// poll reads the world's clock, and fetches its story if that would change the screen. Only one poll or fetch is ever under way.
func (m *model) poll() tea.Cmd {
	l := m.live
	l.now, l.speed = l.World.Clock()
	if !m.follows() || m.story != nil && l.now == l.fetched {
		return pollAfter(shortestRest)
	}
	world, at := l.World, l.now
	return func() tea.Msg {
		rec, err := world.Snapshot()
		if err != nil {
			return fetchedMsg{err: err}
		}
		msg := fetchedMsg{story: indexStory(rec), session: session.New(rec.Scenario), at: at}
		for _, s := range msg.story.clusters {
			s.running = true
		}
		return msg
	}
}

// fetched shows the present, unless the user has begun to look back in the meantime.
func (m *model) fetched(msg fetchedMsg) tea.Cmd {
	switch {
	case errors.Is(msg.err, record.ErrEnded):
		return m.quit()
	case msg.err != nil:
		m.say(wrong, msg.err.Error())
		return pollAfter(shortestRest)
	case m.story == nil:
		m.showPresent(msg)
		m.choose(m.firstThing())
		if m.say(hint, m.live.Connect); m.live.Warning != "" {
			m.say(wrong, m.live.Warning+". "+m.live.Connect)
		}
	case m.follows():
		m.showPresent(msg)
	}
	return pollAfter(restAfter(msg.story.world.Rec))
}

func (m *model) showPresent(msg fetchedMsg) {
	m.session, m.live.fetched = msg.session, msg.at
	m.show(msg.story, msg.story.end())
}
