package failures

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/format/markdown"
	"statefulsim/sim/internal/kubecmd"
)

// What one screen shows.
const (
	screenLines = 40
	mostBroken  = 4
	mostTargets = 3
)

var signs = map[Cost]string{DataLoss: "✗ ", Outage: "✗ ", Blocked: "! ", Short: "- "}

// screen collects the lines of a text.
type screen struct {
	lines []string
	width int
}

func (s *screen) prose(mark, text string) {
	s.lines = append(s.lines, words.Lines(mark, words.Printable(text), s.width)...)
}

func (s *screen) title(text string) { s.lines = append(s.lines, "", text) }

// labelled writes text with an id at the right margin.
func (s *screen) labelled(mark, text, id string) {
	s.prose(mark, text)
	id = words.Printable(id)
	room := s.width - utf8.RuneCountInString(id)
	if last := &s.lines[len(s.lines)-1]; utf8.RuneCountInString(*last)+2 <= room {
		*last += strings.Repeat(" ", room-utf8.RuneCountInString(*last)) + id
	} else {
		s.lines = append(s.lines, strings.Repeat(" ", max(room, 2))+id)
	}
}

// Text writes the table for people, in lines of so many columns: the worst on about one screen, or all if it is detailed. The error is that
// of w.
func (t *Table) Text(w io.Writer, width int) error {
	shown := t.Findings
	if !t.Detailed {
		shown = t.open()
		if i := slices.IndexFunc(shown, func(f Finding) bool { return f.Latent }); i > 2 { // so that its section shows
			latent := shown[i]
			shown = slices.Insert(slices.Delete(shown, i, i+1), 2, latent)
		}
		shown = shown[:min(len(shown), screenLines/3)]
	}
	lines := t.text(shown, width)
	for !t.Detailed && len(lines) > screenLines && len(shown) > 3 {
		shown = shown[:len(shown)-1]
		lines = t.text(shown, width)
	}
	_, err := io.WriteString(w, strings.Join(lines, "\n")+"\n")
	return err
}

func (t *Table) text(shown []Finding, width int) []string {
	s, broken := &screen{width: width}, t.Cluster.Broken
	s.prose(t.mark()+"  ", t.summary())
	s.lines = append(s.lines, t.Bugs.Lines(width)...)
	if !t.Detailed {
		broken = t.stillBroken()
	}
	for i, b := range broken {
		if i == 0 {
			s.title("Already broken (sim why --from tells more)")
		} else if i == mostBroken && !t.Detailed {
			s.prose("  ", fmt.Sprintf("and %d more", len(broken)-i))
			break
		}
		s.labelled("  ", b.String(), b.id())
	}
	for _, section := range sections(shown) {
		s.title(section.title)
		for i := range section.findings {
			s.finding(&section.findings[i], t.Detailed)
		}
	}
	s.lines = append(s.lines, "")
	isShown := func(f Finding) bool { return slices.ContainsFunc(shown, func(o Finding) bool { return o.ID == f.ID }) }
	if rest := slices.DeleteFunc(t.open(), isShown); len(rest) > 0 {
		s.prose("", words.Count(len(rest), "more cause")+": "+byKind(rest)+".")
	}
	for _, note := range t.notes() {
		s.prose("", note)
	}
	if !t.Detailed {
		s.prose("", fmt.Sprintf("Lost nodes are tainted out-of-service after %s. All causes, commands and assumptions: add -v", words.Length(givenUp)))
		return s.lines
	}
	if t.needsContext() {
		s.prose("", cmdline.ContextHint)
	}
	s.title("Assumed")
	for _, text := range t.Assumed {
		s.prose("  - ", text)
	}
	return s.lines
}

func (s *screen) finding(f *Finding, detailed bool) {
	s.labelled(signs[f.Cost], f.Says+acceptedAs(f.Accepted)+".", f.ID)
	stories := f.stories()
	if !detailed {
		first, text := &stories[0], stories[0].consequence(mostTargets)
		if n := len(f.Cases) - len(first.failures); n > 0 {
			text += " It is hurt in " + words.Count(n, "more failure") + "."
		}
		s.prose("  ", text)
		s.prose("  ", first.remedy)
		return
	}
	for _, story := range stories {
		if story.cause != f.Says {
			s.prose("  ", story.cause+".")
		}
		if s.prose("  ", story.consequence(0)); story.message != "" {
			s.prose("    ", "The scheduler says: "+story.message)
		}
		s.prose("    ", story.remedy)
		for _, command := range kubecmd.Chain(story.commands) {
			s.lines = append(s.lines, words.Command("      ", words.Printable(command), s.width)...)
		}
	}
}

// byKind is "5 no-room, 1 spread".
func byKind(findings []Finding) string {
	var kinds, parts []string
	count := map[string]int{}
	for _, f := range findings {
		kind := string(f.Cases[0].Cause.Kind)
		if count[kind]++; !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	for _, kind := range kinds {
		parts = append(parts, fmt.Sprintf("%d %s", count[kind], kind))
	}
	return strings.Join(parts, ", ")
}

// Markdown writes the table as a comment or the summary of a job. The error is that of w.
func (t *Table) Markdown(w io.Writer) error {
	var m markdown.Comment
	m.Heading(map[string]string{"PASS": "✅", "OPEN": "❔", "FAIL": "❌"}[t.mark()] + " sim check --from: " + t.mark())
	m.Paragraph(markdown.Line(t.summary()))
	m.Bugs(t.Bugs)
	var broken []string
	for _, b := range t.Cluster.Broken {
		broken = append(broken, markdown.Line(b.String())+" "+markdown.Code(b.id()))
	}
	if broken != nil {
		m.Paragraph("**Already broken**")
		m.List(broken)
	}
	for _, section := range sections(t.Findings) {
		rows := [][]string{{"Cause", "When", "Change", "Id"}}
		for _, f := range section.findings {
			first := f.stories()[0]
			rows = append(rows, []string{f.Says + acceptedAs(f.Accepted), first.consequence(mostTargets), first.remedy, f.ID})
		}
		m.Paragraph("**" + section.title + "**")
		m.Table(rows)
	}
	for _, note := range t.notes() {
		m.Paragraph(markdown.Line(note))
	}
	full := *t
	full.Detailed = true
	m.FoldedBlock("All causes, commands and assumptions", "text", strings.Join(full.text(t.Findings, 100), "\n"))
	return m.Write(w)
}
