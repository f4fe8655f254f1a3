package report

import (
	"bufio"
	"bytes"
	"io"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/format/markdown"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/narration"
)

// Markdown is a text for a comment on a change in GitHub or GitLab. It begins with a table of the added runs. Then it has, for each run,
// the outcome, the story, the folded details, and the command that repeats it.
type Markdown struct {
	rows     []Row
	sections []string
}

// mostLines is the most lines of a timeline in a comment, which must not be longer than 65,536 characters.
const mostLines = 80

// Add adds a run.
func (m *Markdown) Add(rec *record.Recording, c Context) {
	var b bytes.Buffer
	s := &section{out: bufio.NewWriter(&b)}
	n := narrated(rec)
	row := RowTold(rec, n)
	s.story(rec, n)
	s.alerts(rec)
	s.verdict(rec, c, &n.Outcome)
	s.details(rec, &row)
	s.fenced("sh", words.Printable(c.Reproduce))
	s.out.Flush()
	m.rows, m.sections = append(m.rows, row), append(m.sections, b.String())
}

// Write writes the text. The error is that of w.
func (m *Markdown) Write(w io.Writer) error {
	s := &section{out: bufio.NewWriter(w)}
	if len(m.rows) > 1 {
		s.summary(m.rows)
	}
	for i, text := range m.sections {
		if i > 0 || len(m.rows) > 1 {
			s.line("")
		}
		s.out.WriteString(text)
	}
	return s.out.Flush()
}

// section writes a part of the text. The writer keeps its first error until it is flushed.
type section struct{ out *bufio.Writer }

func (s *section) line(parts ...string) {
	for _, part := range parts {
		s.out.WriteString(part)
	}
	s.out.WriteByte('\n')
}

// row writes a row of a table. Text from a recording must already be escaped.
func (s *section) row(cells ...string) { s.line("| ", strings.Join(cells, " | "), " |") }

// details writes what a reviewer unfolds.
func (s *section) details(rec *record.Recording, row *Row) {
	s.line("")
	s.line("<details><summary>Details</summary>")
	s.line("")
	s.figures(rec, row)
	for i := range rec.Failovers {
		s.failover(rec, &rec.Failovers[i])
	}
	s.oldReads(rec)
	s.expectations("Expectations", rec.Expectations)
	s.invariants(rec, "Invariants that the scenario breaks on purpose", signs[narration.Reproduced], rec.Broken)
	s.timeline(rec)
	s.line("")
	s.line("</details>")
}

// figures writes the figures by which runs are compared.
func (s *section) figures(rec *record.Recording, row *Row) {
	s.row("seed", "virtual time", "failovers", "recovery", "acknowledged", "failed", "unknown", "lost writes", "events")
	s.row("---:", "---:", "---:", "---:", "---:", "---:", "---:", "---:", "---:")
	var all record.ClientResult
	for _, c := range rec.Clients {
		all.Acknowledged += c.Acknowledged
		all.Failed += c.Failed
		all.Unknown += c.Unknown
	}
	s.row(strconv.FormatUint(rec.Seed, 10), words.Seconds(rec.Virtual), words.Thousands(row.Failovers), dashed(row.recovery()),
		words.Thousands(all.Acknowledged), words.Thousands(all.Failed), words.Thousands(all.Unknown), words.Thousands(row.LostWrites), words.Thousands(rec.Total()))
}

func (s *section) failover(rec *record.Recording, f *record.Failover) {
	s.line("")
	lost := NoneLost(f)
	if f.LostWrites > 0 {
		lost = "**" + words.Count(f.LostWrites, "acknowledged write") + " lost**"
	}
	s.line("**Failover of ", escaped(subjectOf(f)), " at ", words.Seconds(f.At), "** ", escaped(succession(f)), ", ", escaped(f.Cause), "; ", lost)
	s.line("")
	s.row("phase", "took")
	s.row("---", "---:")
	var whole time.Duration
	for _, phase := range f.Phases {
		s.row(escaped(phase.Name), words.Millis(phase.Took))
		whole += phase.Took
	}
	if f.Recovered {
		s.row("**recovery time**", "**"+words.Millis(whole)+"**")
	} else {
		s.row("**"+escaped(Unrecovered(f))+"**", "")
	}
	if note := NoDowntime(rec, f); note != "" {
		s.line("")
		s.line(note, ".")
	}
}

func (s *section) expectations(title string, all []record.Outcome) {
	if len(all) == 0 {
		return
	}
	s.line("")
	s.line("**", title, "**")
	s.line("")
	for _, o := range all {
		switch {
		case o.Passed:
			s.line("- ✅ ", escaped(o.Name))
		case o.Open:
			s.line("- ", escaped(o.Name), ", not decided when the run was interrupted")
		case o.Message == "":
			s.line("- ❌ ", escaped(o.Name), ", decided at ", words.Seconds(o.At))
		default:
			s.line("- ❌ ", escaped(o.Name), ", decided at ", words.Seconds(o.At), "; ", escaped(seen(&o)+o.Message))
		}
	}
}

// invariants writes the first violation of each invariant.
func (s *section) invariants(rec *record.Recording, title, sign string, all []record.Violation) {
	if len(all) == 0 {
		return
	}
	s.line("")
	s.line("**", title, "**")
	s.line("")
	for _, name := range inspect.InvariantsOf(all) {
		var first *record.Violation
		times := 0
		for i := range all {
			if all[i].Invariant == name {
				if times++; times == 1 {
					first = &all[i]
				}
			}
		}
		again := ""
		if times > 1 {
			again = ", the first of " + words.Thousands(times)
		}
		s.line("- ", sign, " ", escaped(name), " broken at ", words.Seconds(first.At), again, ": ", escaped(first.Message))
		if cause := zeroGrace(rec, first); cause != "" {
			s.line("  - ", escaped(cause))
		}
	}
}

// timeline writes the main events.
func (s *section) timeline(rec *record.Recording) {
	entries := entriesOf(rec.Events, record.Headline)
	if len(entries) == 0 {
		return
	}
	var b bytes.Buffer
	p := newPage(&b, Options{})
	p.entries(entries[:min(len(entries), mostLines)], record.Headline)
	if more := len(entries) - mostLines; more > 0 {
		p.put(plain("  … and " + words.Count(more, "more line")))
	}
	p.out.Flush()
	s.line("")
	s.line("**Timeline**")
	s.fenced("text", strings.TrimSuffix(b.String(), "\n"))
}

// fenced writes a code block. Its fence is longer than any sequence of backticks inside.
func (s *section) fenced(language, text string) {
	fence := "```"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	s.line("")
	s.line(fence, language)
	s.line(text)
	s.line(fence)
}

// dashed returns s, or a dash if it is empty.
func dashed(s string) string {
	if s == "" {
		return "-"
	}
	return s
}

// escaped returns text from a recording for use inside a line.
func escaped(s string) string { return markdown.Text(words.Short(s)) }
