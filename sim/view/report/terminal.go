package report

import (
	"io"
	"slices"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Command is a kubectl command of a scenario, with what it printed.
type Command struct {
	Typed *record.Event // its Detail is the line that was typed
	Lines []string      // as printed, including tabs
}

// Terminal writes the scenario's kubectl commands with their output, each as on a separate terminal. The error is that of w.
func Terminal(w io.Writer, rec *record.Recording, o Options) error {
	p := newPage(w, o)
	for i, c := range Commands(rec) {
		if i > 0 {
			p.put(plain(""))
		}
		p.typed(c, "", words.Seconds(c.Typed.At))
		for _, line := range c.Lines {
			for i, cell := range strings.Split(line, "\t") { // kubectl's tabs are kept as part of its output
				p.out.WriteString("\t"[:min(i, 1)] + words.Printable(cell))
			}
			p.out.WriteByte('\n')
		}
	}
	return p.out.Flush()
}

// terminal writes the output of the scenario's commands.
func (p *page) terminal(rec *record.Recording) {
	all := Commands(rec)
	if len(all) == 0 {
		return
	}
	p.heading("On the terminal")
	for _, c := range all {
		p.typed(c, "  ", words.Seconds(c.Typed.At))
		p.printed(c.Lines)
	}
}

// printed writes the output of a command.
func (p *page) printed(lines []string) {
	for i := 0; i < len(lines); {
		block, times := repeated(lines[i:])
		for _, line := range lines[i : i+block] {
			p.whole(plain(joined("  ", untabbed(line), "")))
		}
		if times > 1 {
			p.whole(faint("  … and the same " + words.Thousands(times-1) + " more times"))
		}
		i += block * times
	}
}

// mostAnswers is the most lines that the output of kubectl takes in a short report.
const mostAnswers = 20

// answers writes the output of the scenario's kubectl get, as far as it fits into a short report.
func (p *page) answers(rec *record.Recording) {
	room, left := mostAnswers, 0
	for _, c := range Commands(rec) {
		switch {
		case !asks(rec.Scenario, c):
		case len(c.Lines) >= room:
			left++
		default:
			p.gap()
			p.typed(c, "", "at "+words.Clock(c.Typed.At, rec.Virtual))
			p.printed(c.Lines)
			room -= len(c.Lines) + 2
		}
	}
	if left > 0 {
		p.gap()
		p.put(faint("The output of " + words.Count(left, "kubectl get command") + " is left out; --format kubectl prints it."))
	}
}

// asks reports whether a command is a kubectl get. A watch does not count, because the story tells the changes.
func asks(s *lang.Scenario, c *Command) bool {
	return slices.ContainsFunc(s.Steps, func(step lang.Step) bool {
		command, _ := step.Do.(lang.Kubectl)
		get, is := command.Do.(cmdline.Get)
		return step.Name == c.Typed.Name && is && !get.Watch && !get.WatchOnly
	})
}

// repeated finds a repeated block at the start of the lines, as a command that retries prints it. It returns the number of lines in the block
// and how often it occurs. It ignores a block with less than three occurrences.
func repeated(lines []string) (block, times int) {
	const longest, few = 4, 3
	for block = 1; block <= longest; block++ {
		for times = 1; (times+1)*block <= len(lines) && slices.Equal(lines[:block], lines[times*block:(times+1)*block]); times++ {
		}
		if times >= few {
			return block, times
		}
	}
	return 1, 1
}

// typed writes a command line with its time.
func (p *page) typed(c *Command, indent, at string) {
	p.whole(bold(indent + "$ " + c.Typed.Detail + "   # " + at))
}

// untabbed replaces tabs by spaces, up to the next multiple of eight columns, as a terminal does.
func untabbed(line string) string {
	const stop = 8
	var b strings.Builder
	for i, cell := range strings.Split(line, "\t") {
		if i > 0 {
			at := columns(b.String())
			b.WriteString(strings.Repeat(" ", stop-at%stop))
		}
		b.WriteString(cell)
	}
	return b.String()
}

// Commands returns the output of each command, even if several ran at the same time. It omits commands without output.
func Commands(rec *record.Recording) (all []*Command) {
	steps := map[string]*Command{}
	for i := range rec.Events {
		e := &rec.Events[i]
		if e.Kind != trace.KindTerminal {
			continue
		}
		switch e.Verb {
		case trace.VerbType:
			steps[e.Name] = &Command{Typed: e}
			all = append(all, steps[e.Name])
		case trace.VerbPrint:
			c := steps[e.Name]
			c.Lines = append(c.Lines, e.Detail)
		}
	}
	return slices.DeleteFunc(all, func(c *Command) bool { return len(c.Lines) == 0 })
}
