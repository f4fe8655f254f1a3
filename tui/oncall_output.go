package tui

import (
	"slices"

	"github.com/charmbracelet/x/ansi"

	"statefulsim/controller/words"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/workshop/oncall"
	"statefulsim/sim/view/describe"
)

const (
	dutyEvents = "events"
	dutyPods   = "get pods -L role"
)

// dutyTabs are the same in every incident, so they point to no cause.
var dutyTabs = []struct{ name, line string }{
	{"pods", dutyPods},
	{"sts", "get statefulsets -o wide"},
	{"svc", "get services,endpoints -o wide"},
	{"pvc", "get pvc,pv,storageclasses"},
	{"nodes", "get nodes -L topology.kubernetes.io/zone"},
	{"events", dutyEvents},
	{"policies", "get networkpolicies,resourcequotas,pdb"},
	{"history", ""},
}

// dutyTranscript stands for the learner's commands and their output.
var dutyTranscript = &command.Request{Word: "history"}

func dutyOutput(r *command.Request) *output {
	return &output{request: r, atEnd: r.Word == "logs" || r.Word == "events" || r == dutyTranscript}
}

// outputFor returns the output of one of dutyTabs.
func (d *duty) outputFor(line string) *output {
	if line == "" {
		return dutyOutput(dutyTranscript)
	}
	order, err := d.shift.Read(line, nil)
	if err != nil {
		panic(err) // the lines name no objects, so they are valid in any cluster
	}
	return dutyOutput(order.Question)
}

func (d *duty) openTab(tab int) { d.tab, d.outputs = tab, []*output{d.outputFor(d.tabLine(tab))} }

// tabLine returns the command of a tab. kubectl prints a pod's role last, so -o wide would push it off a narrow screen.
func (d *duty) tabLine(tab int) string {
	const widePods = 130
	line := dutyTabs[tab].line
	if line == dutyPods && d.width >= widePods {
		return line + " -o wide"
	}
	return line
}

func (d *duty) output() *output { return d.outputs[len(d.outputs)-1] }

// back clears the filter, or closes the output on top.
func (d *duty) back() {
	switch o := d.output(); {
	case o.filter != "":
		o.filter = ""
	case len(d.outputs) > 1:
		d.outputs = d.outputs[:len(d.outputs)-1]
	}
}

// heights divides the room between the output and the Events, which fill what a short table leaves free.
func (d *duty) heights() (output, events int) {
	const leastOutput, leastEvents = 7, 8
	room := max(d.height-len(d.headRows())-len(d.footRows()), 3)
	o := d.output()
	needed := max(len(o.lines)+2, leastOutput)
	if o.request.Word != "get" || room-needed < leastEvents {
		return room, 0
	}
	return needed, room - needed
}

// roomIn returns the room for text in a box of a height.
func (d *duty) roomIn(height int) rect { return rect{w: d.width - 4, h: height - 2} }

func (d *duty) outputRoom() rect {
	height, _ := d.heights()
	return d.roomIn(height)
}

// refresh brings the outputs on the screen up to date.
func (d *duty) refresh() {
	if d.tiny() || d.stage == dutyDebrief {
		return
	}
	d.answer(d.output())
	height, events := d.heights()
	d.output().keepInSight(d.roomIn(height))
	if events > 0 {
		d.answer(d.events)
		d.events.keepInSight(d.roomIn(events))
	}
}

func (d *duty) answer(o *output) {
	basis := outputBasis{at: d.shift.Elapsed(), width: d.roomIn(0).w, filter: o.filter}
	if basis == o.basis {
		return
	}
	o.basis = basis
	if o.request == dutyTranscript {
		o.fill(describe.Output{Lines: d.transcriptLines()}, describe.Ref{})
		return
	}
	answer := d.shift.Look(o.request)
	if o.request.Word == "events" {
		answer.Rows = nil // a table would be cut off before the messages, but a text is wrapped
	}
	o.fill(answer, o.object())
}

func (d *duty) transcriptLines() (lines []string) {
	for _, typed := range d.transcript {
		lines = append(append(lines, "$ "+typed.Line), d.printed(typed)...)
	}
	if lines == nil {
		return []string{d.say(dutyNoCommands)}
	}
	return lines
}

// printed returns the output of a command, and says why it has not returned yet.
func (d *duty) printed(typed oncall.Typed) []string {
	switch lines := slices.Clip(typed.Output); {
	case typed.Running && typed.Deletes:
		return append(lines, d.say(dutyDeleting))
	case typed.Running:
		return append(lines, d.say(dutyRunning))
	}
	return typed.Output
}

// box draws an output in a border.
func (d *duty) box(o *output, height int) []string {
	in, styles := d.roomIn(height), &d.theme.styles
	lines := o.draw(in, d.theme, func(line outputLine) style {
		switch {
		case line.failed:
			return styles.bad
		case line.header:
			return styles.strong
		}
		return styles.plain
	})
	more := ""
	if o.filter != "" {
		more += "  /" + words.Printable(o.filter)
	}
	if below := len(o.lines) - o.top - in.h; below > 0 {
		more += "  " + d.say(dutyBelow, below)
	}
	if o.widest > o.left+in.w {
		more += "  " + d.say(dutyWider)
	}
	title := ansi.Truncate(words.Printable(o.question()), max(in.w-2-cells(more), in.w/3), "…")
	return bordered(lines, title+d.theme.faint.Render(more), d.width, height, o != d.events, d.theme)
}
