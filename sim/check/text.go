package check

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/sim/engine/defect"
)

// Text writes the card for people, in lines of so many columns: one screen, and the rest if it is detailed. No word is broken.
// The error is that of w.
func (c *Card) Text(w io.Writer, width int) error {
	p := page{out: bufio.NewWriter(w), width: width}
	p.prose(c.mark+"  ", c.headline())
	p.card(c)
	return p.out.Flush()
}

// card writes all that follows the first line.
func (p page) card(c *Card) {
	if len(c.Bugs) > 0 {
		p.section(defect.Title)
	}
	for _, entry := range c.Bugs.Entries() {
		p.prose("  - ", entry)
	}
	if c.mark != "" {
		p.screen(c, c.screen())
	}
	if c.needsContext {
		p.prose("", cmdline.ContextHint)
	}
	for _, section := range c.sections() {
		section(p, c)
	}
	if c.Detailed || c.mark == "" {
		p.limits(c)
	}
}

// sections are those that follow the screen. Drills that were asked for by name have their table, and so has a card that is still growing.
func (c *Card) sections() (all []func(page, *Card)) {
	if c.Detailed {
		all = append(all, page.advice)
	}
	if c.Detailed || c.chosen || c.mark == "" {
		all = append(all, page.table)
	}
	if c.alerting() {
		all = append(all, page.alerts, page.proposals)
	}
	if c.Detailed {
		all = append(all, page.copies, page.services, page.thoughts)
	}
	return all
}

// limits writes what was assumed, and what was not checked.
func (p page) limits(c *Card) {
	if len(c.Assumed) > 0 {
		p.section("Assumed")
	}
	for _, a := range c.Assumed {
		p.prose("  - ", a)
		if suggests, is := c.guesses[a]; is {
			p.offer(suggests)
		}
	}
	if len(c.Beyond) > 0 {
		p.section("Not checked")
		for _, what := range c.Beyond {
			p.prose("  - ", what)
		}
	}
	p.missing(c)
}

// List writes which drills there are, and why. The error is that of w.
func List(w io.Writer, width int) error {
	p := page{out: bufio.NewWriter(w), width: width}
	for _, d := range drills {
		p.prose(fmt.Sprintf("%-15s ", d.ID), d.What+". "+d.Why)
	}
	return p.out.Flush()
}

// page writes lines of text, or fills a sheet if it has one.
type page struct {
	out   *bufio.Writer
	width int
	sheet *Sheet
}

func (p page) line(s string) {
	if p.sheet == nil {
		p.out.WriteString(words.Printable(strings.TrimRight(s, " ")) + "\n")
	}
}

// verbose names what makes a card detailed: a flag, or the switch of the page that lays out a sheet.
func (p page) verbose() string {
	if p.sheet != nil {
		return "“Show everything”"
	}
	return "-v"
}

// section begins a part of the text. Its title may be empty.
func (p page) section(title string) {
	if p.sheet != nil {
		p.sheet.section(title)
	}
	p.line("")
	if title != "" {
		p.line(title)
	}
}

// prose writes text in lines that fit, the first behind its mark and the others below where that ends.
func (p page) prose(mark, text string) {
	if p.sheet != nil {
		p.sheet.prose(mark, text)
		return
	}
	for _, line := range words.Lines(mark, text, p.width) {
		p.line(line)
	}
}

// offer lets the page of a sheet correct the last item, perhaps with some values for Options.Runs.
func (p page) offer(runs []string) {
	if p.sheet != nil {
		p.sheet.last().Guess, p.sheet.last().Runs = true, runs
	}
}

// verbatim writes lines that somebody may copy.
func (p page) verbatim(indent, text string) {
	if p.sheet != nil {
		p.sheet.detail("code", text)
		return
	}
	for line := range strings.SplitSeq(text, "\n") {
		p.line(indent + line)
	}
}

// cure writes a cure: its commands below what is known of them, or else what to do before that.
func (p page) cure(indent string, c *Cure) {
	switch comment := c.comment(); {
	case c.Manual != "" && comment == "":
		p.prose(indent+"# ", c.what())
	case c.Manual != "":
		p.prose(indent+"# ", c.what()+"; "+comment)
	case comment != "":
		p.prose(indent+"# ", comment)
		fallthrough
	default:
		p.command(indent, c.what())
	}
	if p.sheet != nil && c.Runbook != nil && c.Runbook.Ran != "" {
		p.sheet.detail("code", c.Runbook.Script()) // to be copied as a whole
		return
	}
	for _, e := range c.Runbook.Entries() {
		if e.Command == "" {
			p.prose(indent+"  # ", e.Manual)
		} else {
			p.line(e.Indented(indent + "  ")) // in one piece, as it has run
		}
	}
}

// command writes one that somebody may copy, over several lines if it is long.
func (p page) command(indent, command string) {
	if p.sheet != nil {
		p.sheet.detail("code", command)
		return
	}
	for _, line := range words.Command(indent, command, p.width) {
		p.line(line)
	}
}

// outcome describes the worst run of a drill that was not passed: why, what is stuck, and how to help. A reason that another drill has had already is not
// repeated; told has those, with their drills.
func (p page) outcome(r *row, detailed bool, told map[string]string) {
	const indent = "    "
	worst := r.worst
	if r.tells(detailed) {
		p.prose(indent, worst.because(told))
	}
	if worst.Accepted != "" {
		p.prose(indent, "accepted: "+worst.Accepted)
	}
	for _, luck := range r.luck() {
		says := luck.String()
		if first := told[says]; first != "" {
			says = luck.What + ", as in " + first
		} else {
			told[says] = r.drill.ID
		}
		p.prose(indent, says)
	}
	for i, s := range worst.Stuck {
		accepted := worst.Accepted != ""
		if i > 0 && (accepted || !detailed) || accepted && !detailed {
			break
		}
		p.stuck(&s, worst, detailed && !accepted, told)
	}
}

// stuck describes something that waits at the end of a run, and how to help. What waits in the same way as something before it, and what the same commands help, refers
// to that.
func (p page) stuck(s *Stuck, in *Result, detailed bool, told map[string]string) {
	const indent = "    "
	waits := cmp.Or(s.Resource, s.Object) + ": " + s.State + ", until " + cmp.Or(s.Untimed.Until, "someone intervenes")
	var commands, foremost string
	for i := range s.Cures {
		if commands += s.Cures[i].what() + "\n"; i == 0 {
			foremost = s.Cures[i].what()
		}
	}
	like := wayOf(s.State, s.Rule)
	switch first := told[like]; {
	case !detailed, s.Rule != "" && in.Cause.Why == strings.TrimSuffix(s.Untimed.Rule, "."): // or it has just been told
	case first != "" && first == in.Drill:
		waits += ": as above"
	case first != "":
		waits += ": as in " + first
	default:
		waits += ". " + s.Untimed.Rule
	}
	p.prose(indent, waits)
	switch {
	case len(s.Cures) == 0:
	case !detailed && in.Parts != nil && in.Trouble != "" && told[like+foremost] != "": // it was tried there
		p.prose(indent+"  # ", "the fix is the same as in "+told[like+foremost])
	case !detailed:
		p.cure(indent+"  ", &s.Cures[0])
	case told[like+commands] != "": // where the rule is
	case told[commands] == in.Drill && slices.ContainsFunc(s.Cures, Cure.unproven): // nobody has tried it
		p.prose(indent+"  # ", "as above")
	case told[commands] == in.Drill:
		p.prose(indent+"  # ", "the same fix works")
	default:
		for i := range s.Cures {
			p.cure(indent+"  ", &s.Cures[i])
		}
	}
	for _, key := range []string{like, like + commands, like + foremost} {
		told[key] = cmp.Or(told[key], in.Drill)
	}
	told[commands] = in.Drill
}

// because is why the run ended as it did, with what it hit. A long reason is told once.
func (r *Result) because(told map[string]string) string {
	const short = 60
	where, reason := r.Target+": ", r.Reason
	if r.Target == "" || r.Cause.What == r.Target {
		where = ""
	}
	switch first := told[reason]; {
	case first != "" && utf8.RuneCountInString(reason) > short && !r.Cause.merely(serviceDown): // which may have any reason
		return "for the same reason as " + first
	case first == "":
		told[reason] = r.Drill
	}
	return where + reason
}

// tells is whether the reason of the worst run says more than its row and what is stuck.
func (r *row) tells(detailed bool) bool {
	byHand := r.worst.Verdict == ByHand && len(r.worst.Stuck) > 0 && r.worst.Trouble == ""
	return r.worst.Reason != "" && (detailed || !byHand && !r.worst.merelyLost())
}
