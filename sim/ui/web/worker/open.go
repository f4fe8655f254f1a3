package worker

import (
	"errors"
	"slices"
	"strings"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/ui/validate"
)

// ofSpec are the arguments of a call that needs only a spec.
type ofSpec struct {
	Spec spec `json:"spec"`
}

type (
	opened struct {
		Main     string     `json:"main"`
		Runs     []listed   `json:"runs"`
		Problems []problem  `json:"problems"`
		Warnings []problem  `json:"warnings"`
		Files    []readFile `json:"files"`
		Steps    []step     `json:"steps"`
	}
	listed struct {
		Variant    string `json:"variant"`
		Name       string `json:"name"`
		Title      string `json:"title"`
		Length     micros `json:"length"`
		Kubernetes string `json:"kubernetes"`
	}
	readFile struct {
		Path    string `json:"path"`
		Text    string `json:"text"`
		Library bool   `json:"library"`
	}
	step struct {
		Name     string `json:"name"`
		File     string `json:"file"`
		Line     int    `json:"line"`
		LastLine int    `json:"lastLine"`
		At       micros `json:"at"`
		Own      bool   `json:"own"`
	}
)

// open checks a scenario as sim validate does.
func open(args ofSpec, _ func(any)) (*opened, error) {
	f, main, err := args.Spec.folder()
	if err != nil {
		return nil, err
	}
	runs, err := scenarios.LoadFS(f, main, args.Spec.choice())
	var found validate.Findings
	if err != nil && !errors.As(err, &found.Problems) {
		return nil, err
	}
	o := &opened{Main: main, Runs: []listed{}, Steps: []step{}}
	if err == nil {
		found, o.Steps = findingsOf(runs), f.steps(fork.Named(args.Spec.among(runs)))
	}
	for _, s := range runs {
		o.Runs = append(o.Runs, listed{s.Variant, s.Name, s.Title, us(s.For), s.Kubernetes.Number()})
	}
	o.Problems, o.Warnings = f.placed(found.Problems), f.placed(found.Warnings)
	for _, name := range f.read {
		text, _ := f.text(name)
		o.Files = append(o.Files, readFile{name, text, f.builtIn(name)})
	}
	return o, nil
}

func findingsOf(runs []*scenarios.Scenario) validate.Findings {
	found := validate.Runs(runs)
	if lesson := runs[0].Lesson; lesson != nil && found.Err() == nil {
		more := validate.Lesson(lesson)
		found.Problems, found.Warnings = more.Problems, slices.Concat(found.Warnings, more.Warnings)
	}
	return found
}

// steps returns the steps of a scenario with their lines, and with the times that the file gives.
func (f *folder) steps(s *scenarios.Scenario) []step {
	all, lines := []step{}, f.lines(s.File)
	for _, one := range s.Steps {
		told := step{Name: one.Name, At: -1}
		if one.When == nil && len(one.Follows) == 0 {
			told.At = us(one.At)
		}
		if at := one.Pos.Line; one.Pos.File == s.File && at > 0 && at <= len(lines) {
			told.File, told.Line, told.LastLine = s.File, at, lastLine(lines[at-1:])
		}
		all = append(all, told)
	}
	return all
}

// lastLine returns the number of the last line of the list item that begins in the first of the lines.
func lastLine(lines []line) int {
	last, depth := lines[0].number, lines[0].byteOf(0)
	if !strings.HasPrefix(lines[0].text[depth:], "-") { // its dash is in the line above
		depth--
	}
	for _, l := range lines[1:] {
		switch text := strings.TrimSpace(l.text); {
		case text == "" || text[0] == '#':
		case l.byteOf(0) <= depth:
			return last
		default:
			last = l.number
		}
	}
	return last
}
