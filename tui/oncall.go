package tui

import (
	"context"
	"io"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/workshop/oncall"
)

// OnCall is the on-call exercise.
type OnCall struct {
	Shift    *oncall.Shift // at its page
	Language string
	Wrap     func(text string, width int) []string // breaks prose in that language
	NoColour bool
}

// OnCallResult is how the exercise has ended.
type OnCallResult struct {
	Shift   *oncall.Shift
	Debrief *oncall.Debrief // nil if the learner has left before it
	Explore bool            // the learner wants to see the run in the ordinary terminal
}

// Run shows the exercise until the learner leaves or the context ends.
func (o OnCall) Run(ctx context.Context, in io.Reader, out io.Writer) (OnCallResult, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	d := newDuty(ctx, o)
	_, err := tea.NewProgram(d, tea.WithContext(ctx), tea.WithInput(in), tea.WithOutput(out)).Run()
	if err == nil {
		err = d.failure
	}
	return OnCallResult{d.shift, d.debrief, d.explore}, err
}

// duty is the state of the on-call screen. It shares no panes and no keys with model, and asks only its shift, so that
// nothing which is added to the ordinary terminal can give the cause away.
type duty struct {
	ctx context.Context
	o   OnCall

	theme         *theme
	dark, colours bool
	width, height int

	stage      dutyStage
	beforeHelp dutyStage
	shift      *oncall.Shift
	health     oncall.Health
	transcript []oncall.Typed

	paused  bool
	editing bool
	busy    bool          // the simulator is working
	owed    time.Duration // time that is still to be simulated
	waiting []string      // commands that are still to be simulated

	tab     int       // an index of dutyTabs
	outputs []*output // the tab's output, and the outputs opened above it
	events  *output   // below a short table
	prompt  *prompt
	typed   []string
	note    note
	top     int // the first visible line of a text that fills the screen

	debrief *oncall.Debrief
	explore bool
	failure error
}

// dutyStage says what the on-call screen shows. The clock runs only in dutyWorking.
type dutyStage uint8

const (
	dutyBriefing dutyStage = iota
	dutyWorking
	dutyHelp
	dutyLeaving // it asks whether to give up
	dutyScoring
	dutyDebrief
)

const (
	dutyTick = 500 * time.Millisecond
	dutySkip = 30 * time.Second
)

type (
	dutyTickMsg struct{}

	// shiftMsg delivers the work of the simulator.
	shiftMsg struct {
		shift   *oncall.Shift
		debrief *oncall.Debrief
		err     error
		typed   bool // the work was a command, so an error is about that
	}
)

func newDuty(ctx context.Context, o OnCall) *duty {
	d := &duty{ctx: ctx, o: o, dark: true, colours: !o.NoColour}
	d.theme = newTheme(d.dark, d.colours)
	d.show(o.Shift)
	d.openTab(0)
	d.events = d.outputFor(dutyEvents)
	return d
}

// Init starts the clock's ticks.
func (d *duty) Init() tea.Cmd { return tea.Batch(tea.RequestBackgroundColor, nextDutyTick()) }

func nextDutyTick() tea.Cmd {
	return tea.Tick(dutyTick, func(time.Time) tea.Msg { return dutyTickMsg{} })
}

// Update handles a message.
func (d *duty) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	cmd := tea.Batch(d.take(msg), d.work())
	d.refresh()
	return d, cmd
}

func (d *duty) take(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		d.width, d.height = msg.Width, msg.Height
		d.outputs[0].request = d.outputFor(d.tabLine(d.tab)).request
	case tea.BackgroundColorMsg:
		d.dark = msg.IsDark()
		d.theme = newTheme(d.dark, d.colours)
	case tea.ColorProfileMsg:
		d.colours = !d.o.NoColour && msg.Profile > colorprofile.ASCII
		d.theme = newTheme(d.dark, d.colours)
	case tea.KeyPressMsg:
		return pressApart(msg, d.prompt != nil, d.press)
	case tea.PasteMsg:
		d.paste(msg)
	case dutyTickMsg:
		if d.clockRuns() {
			d.owed += dutyTick
		}
		return nextDutyTick()
	case shiftMsg:
		return d.worked(msg)
	case editedMsg:
		return d.edited(msg)
	}
	return nil
}

func (d *duty) clockRuns() bool { return d.stage == dutyWorking && !d.paused && !d.editing }

// work gives the simulator its next job, unless it has one.
func (d *duty) work() tea.Cmd {
	ctx, shift := d.ctx, d.shift
	var msg shiftMsg
	var job func()
	switch {
	case d.busy, d.editing, d.stage == dutyDebrief, d.failure != nil:
		return nil
	case len(d.waiting) > 0:
		// The line is read again, because the present may have moved since it was typed.
		order, err := shift.Read(d.waiting[0], command.LocalFiles)
		d.waiting = d.waiting[1:]
		if err != nil {
			d.refuse(err)
			return d.work()
		}
		msg.typed = true
		job = func() { msg.shift, msg.err = shift.Do(ctx, order.Commands) }
	case d.stage == dutyScoring:
		job = func() { msg.debrief, msg.shift, msg.err = shift.Debrief(ctx) }
	case d.owed > 0:
		by := min(d.owed, dutySkip)
		d.owed -= by
		job = func() { msg.shift, msg.err = shift.Wait(ctx, by) }
	default:
		return nil
	}
	d.busy = true
	return func() tea.Msg {
		job()
		return msg
	}
}

func (d *duty) worked(msg shiftMsg) tea.Cmd {
	d.busy = false
	switch {
	case msg.err != nil && msg.typed:
		d.refuse(msg.err)
	case msg.err != nil:
		d.failure = msg.err
		return tea.Quit
	case msg.debrief != nil:
		d.shift, d.debrief = msg.shift, msg.debrief
		d.enter(dutyDebrief)
	default:
		d.show(msg.shift)
		// The rest of a half-typed line would otherwise be taken for keys of the debrief.
		if d.health.Repaired() && d.prompt == nil && !d.editing {
			d.enter(dutyScoring)
		}
	}
	return nil
}

func (d *duty) show(s *oncall.Shift) { d.shift, d.health, d.transcript = s, s.Health(), s.Transcript() }

func (d *duty) enter(stage dutyStage) { d.stage, d.top = stage, 0 }
