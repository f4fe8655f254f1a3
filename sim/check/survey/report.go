package survey

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/check"
	"statefulsim/sim/check/origin"
	"statefulsim/sim/check/repo"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/format/junit"
	"statefulsim/sim/internal/format/markdown"
	"statefulsim/sim/internal/format/sarif"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/jsonout"
)

// Result is the card of a workload, or what a change does to it.
type Result interface {
	Document
	Brief() check.Brief
	Suites() []junit.Suite
}

// Document is what sim check prints, in any of its formats.
type Document interface {
	Text(w io.Writer, width int) error
	Markdown(w io.Writer) error
	JUnit(w io.Writer) error
	JSON(w io.Writer) error
	SARIF(version string, in origin.Repository) sarif.Log
}

// Report has the results of a repository.
type Report struct {
	Verdict     string      `json:"verdict"`
	Passed      bool        `json:"passed"`                // no workload fails, or becomes worse
	Workloads   []Line      `json:"workloads"`             // the worst first
	Skipped     []repo.Skip `json:"notChecked"`            // Judge derives it from Inventory
	Unchanged   int         `json:"unchanged,omitempty"`   // the workloads that a change leaves as they are
	Interrupted bool        `json:"interrupted,omitempty"` // some workloads were not reached

	Bugs defect.List `json:"bugs,omitempty"` // the items that have no result

	// Directory is the result for the directory's own manifests, as "kubectl apply -f" reads them; nil if it has none.
	// JSON has its keys beside those of the report, and JUnit has its suites.
	Directory Result `json:"-"`

	Inventory inventory.List `json:"-"` // what no result covers

	Change   bool `json:"-"` // the results are those of --against
	Detailed bool `json:"-"`

	mark, summary string
}

// Line is one workload.
type Line struct {
	Name    string          `json:"name"`
	Mark    string          `json:"verdict"`
	Says    string          `json:"says"`
	Objects []string        `json:"objects"`
	From    string          `json:"from"`
	Command string          `json:"command"` // shows all of it
	Result  json.RawMessage `json:"result"`  // as that command prints it

	result Result
	file   string
	harm   []int
	hasBug bool
}

// Add adds the result of a workload.
func (r *Report) Add(w Workload, result Result, command string) {
	b := result.Brief()
	r.Workloads = append(r.Workloads, Line{Name: w.ID, Mark: b.Mark, Says: b.Says, Objects: w.Objects(), From: w.Title(), Command: command,
		result: result, file: w.File(), harm: b.Harm, hasBug: len(b.Bugs) > 0})
	r.Bugs.AddFrom(w.ID, b.Bugs)
	// The scan has listed the sources, and the card reports a refusal.
	leftOut := b.Inventory.AtLeast(inventory.Caveat).Without(inventory.UnreadSource, inventory.Refused)
	r.Inventory.Add(leftOut.ForAll()...)
}

// ResultOf returns the result that was added for a workload, or nil.
func (r *Report) ResultOf(w Workload) Result {
	if at := slices.IndexFunc(r.Workloads, func(l Line) bool { return l.Name == w.ID }); at >= 0 {
		return r.Workloads[at].result
	}
	return nil
}

// marks are in the order of the report, with their signs and their verbs for one and for several.
var marks = []struct{ name, sign, one, several string }{
	{"FAIL", "❌", "fails", "fail"}, {"WORSE", "❌", "becomes worse", "become worse"}, {"OPEN", "❔", "is open", "are open"},
	{"ACCEPTED", "☑️", "is accepted", "are accepted"}, {"BETTER", "✅", "becomes better", "become better"},
	{"PASS", "✅", "passes", "pass"}, {"SAME", "✅", "fares the same", "fare the same"},
}

func rank(mark string) (at int) {
	for at < len(marks)-1 && marks[at].name != mark {
		at++
	}
	return at
}

// Judge orders the workloads and finds the verdict. What may hide a workload keeps the report from a PASS.
func (r *Report) Judge() {
	r.Workloads, r.Skipped = append([]Line{}, r.Workloads...), []repo.Skip{}
	for _, e := range r.Inventory {
		line := e.Line()
		r.Skipped = append(r.Skipped, repo.Skip{
			What: line.What, Why: line.Why, Detail: cmp.Or(line.Detail, line.File), Fix: e.Fix,
			Harmless: e.Reason.Weight() < inventory.Open,
		})
	}
	slices.SortStableFunc(r.Workloads, func(a, b Line) int {
		return cmp.Or(rank(a.Mark)-rank(b.Mark), slices.Compare(b.harm, a.harm), cmp.Compare(a.Name, b.Name))
	})
	var counts []string
	for _, m := range marks {
		if n := count(r.Workloads, func(l Line) bool { return l.Mark == m.name }); n > 0 {
			counts = append(counts, fmt.Sprintf("%d %s", n, words.Plural(n, m.one, m.several)))
		}
	}
	noun, none := "stateful workload", "no stateful workload was found"
	if r.mark = "OPEN"; r.Change {
		noun, none, r.mark = "changed workload", "no stateful workload has changed", "SAME"
	}
	if r.summary = none; counts != nil {
		r.mark, r.summary = r.Workloads[0].Mark, "of "+words.Count(len(r.Workloads), noun)+", "+words.And(counts)
	}
	if r.Unchanged > 0 {
		r.summary += fmt.Sprintf("; %d %s unchanged", r.Unchanged, words.Plural(r.Unchanged, "is", "are"))
	}
	if n := len(r.Inventory.With(inventory.UnreadSource).Names()); n > 0 {
		r.summary += "; " + words.Count(n, "source") + " could not be checked in full"
	}
	if names := r.Inventory.AtLeast(inventory.Caveat).Without(inventory.UnreadSource).Summary(); names != "" {
		r.summary += "; not checked: " + names
	}
	if r.Interrupted {
		r.summary = "interrupted; so far " + r.summary
	}
	if len(r.Bugs) > 0 {
		r.summary += "; " + r.Bugs.Summary()
	}
	incomplete := r.Interrupted || len(r.Bugs) > 0
	r.Passed = rank(r.mark) >= rank("OPEN") && !incomplete && (r.Change || counts != nil)
	if (r.Inventory.IsOpen() || incomplete) && rank(r.mark) > rank("OPEN") {
		r.mark = "OPEN"
	}
	r.Verdict = r.mark + "  " + r.summary
}

func count[T any](all []T, like func(T) bool) int {
	return len(all) - len(slices.DeleteFunc(slices.Clone(all), like))
}

// reasons groups what was left out by why. What may hide a workload comes first.
func (r *Report) reasons() (groups [][]repo.Skip) {
	for _, harmless := range []bool{false, true} {
		for _, s := range r.Skipped {
			at := slices.IndexFunc(groups, func(g []repo.Skip) bool { return g[0].Why == s.Why && g[0].Fix == s.Fix && g[0].Harmless == harmless })
			switch {
			case s.Harmless != harmless:
			case at < 0:
				groups = append(groups, []repo.Skip{s})
			default:
				groups[at] = append(groups[at], s)
			}
		}
	}
	return groups
}

func entry(s repo.Skip) string {
	if s.Detail == "" {
		return s.What
	}
	return s.What + ": " + s.Detail
}

// Text writes the report for people, in lines of so many columns. The error is that of w.
func (r *Report) Text(w io.Writer, width int) error {
	var lines []string
	prose := func(mark, text string) { lines = append(lines, words.Lines(mark, words.Printable(text), width)...) }
	prose(r.mark+"  ", r.summary)
	for i, l := range r.Workloads {
		if i == 0 {
			lines = append(lines, "")
		}
		indent := strings.Repeat(" ", len(l.Mark)+2)
		if prose(l.Mark+"  ", l.Name+": "+l.Says); r.Detailed {
			prose(indent, words.And(l.Objects)+", from "+l.From)
		}
		lines = append(lines, indent+words.Printable(l.Command))
	}
	lines = append(lines, r.Bugs.Lines(width)...)
	for i, group := range r.reasons() {
		if i == 0 {
			lines = append(lines, "", "Not checked")
		}
		shown := len(group)
		if !r.Detailed {
			shown = min(shown, map[bool]int{false: 10, true: 1}[group[0].Harmless])
		}
		prose("  ", group[0].Why+":")
		for _, s := range group[:shown] {
			prose("    - ", entry(s))
		}
		if shown < len(group) {
			prose("    ", fmt.Sprintf("and %d more: add -v", len(group)-shown))
		}
		if group[0].Fix != "" {
			prose("    fix: ", group[0].Fix)
		}
	}
	_, err := io.WriteString(w, strings.Join(lines, "\n")+"\n")
	return err
}

// JSON writes the report as one document, with the whole result of each workload. The error is that of w.
func (r *Report) JSON(w io.Writer) error {
	for i := range r.Workloads {
		var document bytes.Buffer
		if err := r.Workloads[i].result.JSON(&document); err != nil {
			return err
		}
		r.Workloads[i].Result = document.Bytes()
	}
	if r.Directory == nil {
		return jsonout.Document(w, r)
	}
	var directory, own bytes.Buffer
	keys := map[string]json.RawMessage{}
	if err := cmp.Or(r.Directory.JSON(&directory), jsonout.Document(&own, r)); err != nil {
		return err
	}
	// The report comes last: verdict and passed cover all workloads, as the exit code does.
	if err := cmp.Or(json.Unmarshal(directory.Bytes(), &keys), json.Unmarshal(own.Bytes(), &keys)); err != nil {
		return err
	}
	return jsonout.Document(w, keys)
}

// text is the whole result of a workload.
func (l *Line) text() string {
	const width = 100
	var text strings.Builder
	_ = l.result.Text(&text, width) // a Builder takes all
	return text.String()
}

// Markdown writes the report as a comment for a pull request, with each result folded. The error is that of w.
func (r *Report) Markdown(w io.Writer) error {
	var m markdown.Comment
	m.Heading(marks[rank(r.mark)].sign + " sim check: " + r.mark)
	m.Paragraph(markdown.Line(strings.ToUpper(r.summary[:1]) + r.summary[1:] + "."))
	var lines, skipped []string
	for _, l := range r.Workloads {
		lines = append(lines, marks[rank(l.Mark)].sign+" "+markdown.Code(l.Name)+": "+markdown.Text(l.Says)+" "+markdown.Code(l.Command))
	}
	m.List(lines)
	m.Bugs(r.Bugs)
	for _, s := range slices.Concat(r.reasons()...) {
		text := entry(s) + " (" + s.Why + ")"
		if s.Fix != "" {
			text += "; fix: " + s.Fix
		}
		if !s.Harmless || r.Detailed {
			skipped = append(skipped, markdown.Line(text))
		}
	}
	m.FoldedList("Not checked", skipped)
	for _, l := range r.Workloads {
		m.FoldedBlock(l.Mark+" "+l.Name, "text", l.text())
	}
	return m.Write(w)
}

// JUnit writes a test for each workload. The error is that of w.
func (r *Report) JUnit(w io.Writer) error {
	s := junit.Suite{Name: "sim check: workloads", Out: r.Verdict}
	for _, l := range r.Workloads {
		test := junit.Case{Class: "workloads", Name: l.Name, Out: l.text()}
		if rank(l.Mark) < rank("OPEN") {
			test.Failure, test.Out = &junit.Failure{Message: l.Says, Text: test.Out}, ""
		} else if l.hasBug {
			continue // it is an error in the suite of the bugs
		}
		s.Add(test)
	}
	for _, skip := range r.Skipped {
		s.Out += "\nnot checked: " + skip.Error()
	}
	suites := []junit.Suite{s}
	if r.Directory != nil {
		// Manifests may fail as they are, and pass as an overlay deploys them. No test fails in a report that passes.
		if contradicts := r.Passed && rank(r.Directory.Brief().Mark) < rank("OPEN"); !contradicts {
			suites = append(suites, r.Directory.Suites()...)
		}
	}
	return junit.Write(w, append(suites, junit.OfBugs(r.Bugs)...))
}

// SARIF returns the findings of all workloads for a code host.
func (r *Report) SARIF(version string, in origin.Repository) sarif.Log {
	log := sarif.Log{Version: version, Verdict: r.Verdict, Unfinished: r.Interrupted, Bugs: r.Bugs}
	for _, l := range r.Workloads {
		for _, f := range l.result.SARIF(version, in.RenderedFrom(l.file)).Findings {
			f.About = l.Name + " " + f.About
			log.Findings = append(log.Findings, f)
		}
	}
	return log
}
