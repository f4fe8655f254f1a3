package parser

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// runbook returns the steps of a runbook: a file, or its content.
func (r *reader) runbook(n *source.Node) []*source.Node {
	if n == nil || n.Kind == source.Null {
		return nil
	}
	if n.Kind == source.String && n.Style != source.Block && !isCommand(n.Text) {
		if n = r.runbookFile(n); n == nil {
			return nil
		}
	}
	if n.Kind != source.Mapping {
		in := &source.Node{Place: n.Place, Kind: source.Mapping}
		in.Add(source.Key{Name: lang.Restoring, Place: n.Place}, n)
		n = in
	}
	if !r.fits(n, &lang.RunbookForm) {
		return nil
	}
	book := &runbook{r: r, numbers: map[string]int{}}
	for _, phase := range withPauses(n) {
		if !slices.Contains(lang.Phases, phase) {
			continue // that is reported already
		}
		book.phase(phase, n.Get(phase), n.Place)
	}
	return book.steps
}

// runbookFile returns the content of the file that a drill names.
func (r *reader) runbookFile(n *source.Node) *source.Node {
	name, data, found := r.Content(n, n.Text)
	if !found {
		return nil
	}
	text, content, problem := source.ReadText(name, data, source.MaxBytes)
	if problem != nil {
		r.Report(*problem)
		return nil
	}
	before := len(r.Problems)
	docs := source.ParseDocuments(text, string(content), r.Report)
	if len(r.Problems) == before && len(docs) != 1 {
		r.Report(text.Problem(1, 1, "a runbook is one YAML document with the phases of the recovery", `start: "kubectl scale statefulset/mysql --replicas=3"`))
	}
	if len(r.Problems) > before {
		return nil
	}
	return r.Vars.FillObject(docs[0], r.Report)
}

// withPauses returns the phases of a runbook in its order, with those for which people always need time.
func withPauses(n *source.Node) (phases []string) {
	for _, k := range n.Keys {
		phases = append(phases, k.Name)
	}
	if !slices.Contains(phases, "decide") {
		phases = slices.Insert(phases, slices.Index(phases, "notice")+1, "decide")
	}
	if !slices.Contains(phases, "notice") {
		phases = slices.Insert(phases, 0, "notice")
	}
	if !slices.Contains(phases, "verify") {
		phases = append(phases, "verify")
	}
	return phases
}

// runbook collects the steps of a runbook.
type runbook struct {
	r       *reader
	steps   []*source.Node
	numbers map[string]int // how many steps a phase has so far
}

// phase adds what people do in a phase. Without content, they need the time that is assumed.
func (b *runbook) phase(name string, n *source.Node, at source.Place) {
	if n == nil || n.Kind == source.Null {
		if usual := lang.AssumedPauses[name]; usual > 0 {
			need := &source.Node{Place: at, Kind: source.Mapping}
			need.Add(source.Key{Name: "need", Place: at}, textAt(at, usual.String()))
			need.Add(source.Key{Name: "assumed", Place: at}, &source.Node{Place: at, Kind: source.Bool, Text: "true", Size: 1})
			b.add(name, stepWith("people", need))
		}
		return
	}
	for _, line := range linesOf(n) {
		b.line(name, line)
	}
}

// linesOf returns the lines of a phase: of a list, or of a text with several lines, in which # begins a comment.
func linesOf(n *source.Node) (lines []*source.Node) {
	switch {
	case n.Kind == source.Sequence:
		for _, item := range n.Values {
			lines = append(lines, linesOf(item)...)
		}
		return lines
	case n.Style != source.Block && !strings.Contains(n.Text, "\nkubectl "): // a quoted text can have line breaks, too
		return []*source.Node{n}
	}
	for i, text := range strings.Split(n.Text, "\n") {
		if text = strings.TrimSpace(text); text != "" && !strings.HasPrefix(text, "#") {
			at := n.Place
			if n.Style == source.Block {
				at.Line += i + 1
				at.Column = source.Indentation(at.In.Lines, at.In.Line+at.Line-1) + 1
			}
			lines = append(lines, textAt(at, text))
		}
	}
	return lines
}

// line adds one line of a phase: a command, a time that people need, or a step.
func (b *runbook) line(phase string, n *source.Node) {
	text := strings.TrimPrefix(strings.TrimSpace(n.Text), "$ ")
	_, notTime := time.ParseDuration(text)
	switch {
	case n.Kind == source.Mapping:
		b.add(phase, n)
	case isCommand(text):
		b.add(phase, stepWith("kubectl", textAt(n.Place, text)))
	case notTime == nil:
		b.add(phase, stepWith("people", n))
	default:
		cure := `write "kubectl …", or how long it takes: 10m`
		if strings.Contains(text, "kubectl exec") {
			cure = `put the command into a Job: "kubectl create -f FILE", then "kubectl wait job/NAME --for=condition=complete"`
		}
		b.r.Wrong(n, words.Quoted(text)+" is neither a kubectl command nor a duration for manual work", cure)
	}
}

// add adds a step, with a name for the timeline.
func (b *runbook) add(phase string, step *source.Node) {
	b.numbers[phase]++
	name := "runbook-" + phase
	if n := b.numbers[phase]; n > 1 {
		name += "-" + strconv.Itoa(n)
	}
	for _, k := range []struct{ key, value string }{{"name", name}, {"phase", phase}} {
		if step.Get(k.key) == nil {
			step = step.With(source.Key{Name: k.key, Place: step.Place}, textAt(step.Place, k.value))
		}
	}
	b.steps = append(b.steps, step)
}

func stepWith(action string, value *source.Node) *source.Node {
	step := &source.Node{Place: value.Place, Kind: source.Mapping}
	step.Add(source.Key{Name: action, Place: value.Place}, value)
	return step
}

func isCommand(text string) bool {
	return strings.HasPrefix(strings.TrimPrefix(text, "$ "), "kubectl ")
}
