package why

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/sim/record"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/why/internal/stuck"
)

// Text writes findings for somebody whom they woke up: what, since when, why, the chain that led to it, commands to copy. The lines have at most so many
// columns, or any number if width is 0; links are never broken. The error is that of w.
func Text(w io.Writer, findings []Finding, width int) error {
	p := printer{out: bufio.NewWriter(w), width: width, printed: map[string]bool{}}
	for i := range findings {
		if i > 0 {
			p.line("")
		}
		p.finding(&findings[i])
	}
	p.hint("note: ", findings)
	return p.out.Flush()
}

// Brief writes the first few of the findings, one paragraph each, for the end of a report: as At found them, with cures that nobody has tried. The
// error is that of w.
func Brief(w io.Writer, findings []Finding, most, width int) error {
	p := printer{out: bufio.NewWriter(w), width: width}
	for i := range findings[:min(most, len(findings))] {
		f := &findings[i]
		p.prose("  ", f.Headline())
		p.prose("    ", words.Short(f.Rule))
		if len(f.Cure) > 0 {
			p.command("    fix (not tried): ", mildest(f.Cure).Entry())
		}
	}
	if left := len(findings) - most; left > 0 {
		p.line(fmt.Sprintf("  and %d more", left))
	}
	p.hint("  ", findings)
	return p.out.Flush()
}

// hint says how to name the cluster, if the commands leave that to the reader.
func (p printer) hint(mark string, findings []Finding) {
	if slices.ContainsFunc(findings, func(f Finding) bool { return f.Context == cmdline.UnknownContext }) {
		p.prose(mark, cmdline.ContextHint)
	}
}

// mildest is the first cure that nobody is warned of; the first of all if there is none.
func mildest(cures []Cure) *Cure {
	return &cures[max(0, slices.IndexFunc(cures, func(c Cure) bool { return !c.Danger }))]
}

type printer struct {
	out     *bufio.Writer
	width   int
	printed map[string]bool // the runbooks so far, by their steps
}

func (p printer) line(s string) { p.out.WriteString(words.Printable(s) + "\n") }

// prose writes text in lines that fit, the first behind its mark and the others below where that ends.
func (p printer) prose(mark, text string) {
	if p.width == 0 {
		p.line(mark + text)
		return
	}
	for _, line := range words.Lines(mark, text, p.width) {
		p.line(line)
	}
}

// cures writes each with the steps of its runbook. Their commands are never broken into lines: they have run as they stand.
func (p printer) cures(title string, cures []Cure) {
	if len(cures) > 0 {
		p.line(title)
	}
	for i := range cures {
		p.command("    ", cures[i].Entry())
		steps := cures[i].Runbook.Script()
		if steps != "" && p.printed[steps] {
			p.line("      # its steps are above")
			continue
		}
		p.printed[steps] = true
		for _, e := range cures[i].Runbook.Entries() {
			if e.Command != "" {
				p.line(e.Indented("      "))
			} else {
				p.prose("      # ", e.Manual)
			}
		}
	}
}

// command writes one that somebody may copy, behind its mark. On a terminal, what is known of it stands above as a comment.
func (p printer) command(mark string, e stuck.Entry) {
	e.Known = words.Short(e.Known)
	commented := e.Command != "" && e.Known != "" // an interactive zsh would pass the words of a comment on as arguments
	if text := e.String(); p.width == 0 || !commented && utf8.RuneCountInString(mark+text) <= p.width {
		p.line(mark + text)
		return
	}
	indent := strings.Repeat(" ", len(mark)-len(strings.TrimLeft(mark, " ")))
	if title := strings.TrimSpace(mark); title != "" {
		p.line(indent + title)
		indent += "  "
	}
	if e.Command == "" {
		p.prose(indent+"# ", stuck.Clauses(e.Manual, e.Known))
		return
	}
	if e.Known != "" {
		p.prose(indent+"# ", e.Known)
	}
	for _, line := range words.Command(indent, e.Command, p.width) {
		p.line(line)
	}
}

func (p printer) finding(f *Finding) {
	p.prose("", f.Headline())
	p.prose("  why: ", words.Short(f.Rule))
	for _, detail := range f.Details {
		p.prose("    - ", words.Short(detail))
	}
	p.prose("  rule: ", f.Source)
	if f.Because != "" {
		p.prose("  because of ", f.Because)
	}
	if len(f.Chain) > 0 {
		p.line("  what led to it:")
		for _, step := range f.Steps() {
			p.step(&step, f.Clock)
		}
	}
	p.cures("  fix:", f.Cure)
	if _, name, _ := strings.Cut(f.Object, " "); len(f.Like) > 0 && len(f.Cure) > 0 && f.Cure[0].DeletesOnly(name, f.Others()[0]) {
		p.prose("    # ", "the commands name "+name+": repeat them for "+words.OneOf(f.Others()))
	}
	if len(f.Cure) == 0 && len(f.Tried) > 0 {
		p.line("  fix: none of the fixes that were tried helped")
	}
	p.cures("  only if you can afford to lose data:", f.Losing)
	p.list("  tried without success:", f.InVainEntries())
	var links []stuck.Entry
	for _, link := range f.Links {
		links = append(links, stuck.Entry{Command: link})
	}
	p.list("  see also:", links)
}

// step writes one event of a chain.
func (p printer) step(step *Step, clock record.Clock) {
	at := fmt.Sprintf("    %12s  ", clock.At(step.At))
	actor, what := record.InCluster(step.Actor, step.Cluster), words.Short(step.What)
	if line := at + actor + "  " + what; p.width == 0 || utf8.RuneCountInString(line) <= p.width {
		p.line(line)
		return
	}
	p.line(at + actor)
	p.prose(strings.Repeat(" ", len(at)), what)
}

func (p printer) list(title string, lines []stuck.Entry) {
	if len(lines) == 0 {
		return
	}
	p.line(title)
	for _, line := range lines {
		p.command("    ", line)
	}
}

// JSON writes findings for machines: a list, empty if there are none. Instants are seconds from the start of the run. The error is that
// of w.
func JSON(w io.Writer, findings []Finding) error {
	findings = slices.Clone(findings)
	for i := range findings {
		for _, c := range slices.Concat(findings[i].Cure, findings[i].Losing) {
			if c.Runbook != nil {
				findings[i].Runbooks = append(findings[i].Runbooks, c.Runbook.WithBlock())
			}
		}
	}
	return jsonout.Document(w, findings)
}
