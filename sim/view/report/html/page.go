package html

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/record"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/report"
	"statefulsim/sim/view/story"
)

// The limits of a page, so that people can still send it by mail.
const (
	MostRuns  = 36         // callers check this before they make the runs
	MostBytes = 10_000_000 // beyond this, a page with several runs leaves out their messages and single requests
)

// Page is the data of a page: runs on one clock. The zero value has no runs.
type Page struct {
	Bugs defect.List // the runs that the page lacks

	runs     []*run
	compared *compared // nil unless the page compares two runs
}

// data is a Page as the script gets it.
type data struct {
	Title    string    `json:"title"`
	Knobs    []knob    `json:"knobs"`
	Runs     []*run    `json:"runs"`
	Compared *compared `json:"compared"`
}

// knob chooses among the runs: by their variant, or by a variable of the matrix.
type knob struct {
	Name   string   `json:"name"`
	Values []string `json:"values"` // by run
}

// Add adds a run. The page does not keep the recording.
func (p *Page) Add(rec *record.Recording, c report.Context) {
	s := story.Of(rec)
	p.AddTold(s, narration.Of(s), c)
}

// AddTold is Add for a run whose story and narration are at hand.
func (p *Page) AddTold(s *story.Story, n *narration.Narration, c report.Context) {
	p.runs = append(p.runs, runOf(s, n, c))
}

// MarshalJSON returns what sim.show takes in the browser.
func (p *Page) MarshalJSON() ([]byte, error) { return json.Marshal(p.within(MostBytes)) }

// within returns the data. As long as it is larger than most, further runs lose their smallest details, the last run first. The first keeps them.
func (p *Page) within(most int) *data {
	d := &data{Title: p.title(), Knobs: p.knobs(), Runs: append([]*run{}, p.runs...), Compared: p.compared}
	if len(d.Runs) < 2 {
		return d
	}
	size := len(marshalled(d))
	for i := len(d.Runs) - 1; i > 0 && size > most; i-- {
		light := d.Runs[i].light()
		size -= len(marshalled(d.Runs[i])) - len(marshalled(light))
		d.Runs[i] = light
	}
	return d
}

func (p *Page) title() string {
	switch {
	case p.compared != nil:
		return p.compared.Title
	case len(p.runs) > 0:
		return p.runs[0].Title
	}
	return ""
}

// knobs returns a knob for each thing in which the runs differ. Runs that are not of one series get a single knob with their names.
func (p *Page) knobs() []knob {
	knobs := []knob{}
	if len(p.runs) < 2 {
		return knobs
	}
	names := knob{Name: "run"}
	oneSeries := p.compared == nil
	for i, r := range p.runs {
		settings := settingsOf(r.variant)
		if i == 0 {
			for _, s := range settings {
				knobs = append(knobs, knob{Name: s.name})
			}
		}
		oneSeries = oneSeries && r.scenario == p.runs[0].scenario && !slices.Contains(names.Values, r.Name) &&
			slices.EqualFunc(knobs, settings, func(k knob, s setting) bool { return k.Name == s.name })
		for k := 0; oneSeries && k < len(knobs); k++ {
			knobs[k].Values = append(knobs[k].Values, settings[k].value)
		}
		names.Values = append(names.Values, r.Name)
	}
	if len(slices.Compact(slices.Sorted(slices.Values(names.Values)))) < len(p.runs) && p.compared == nil { // a comparison has its letters
		for i := range names.Values {
			names.Values[i] += " #" + strconv.Itoa(i+1)
		}
	}
	if !oneSeries {
		return []knob{names}
	}
	return slices.DeleteFunc(knobs, func(k knob) bool { return len(slices.Compact(slices.Clone(k.Values))) == 1 })
}

type setting struct{ name, value string }

// settingsOf takes the name of a run apart: "cure, replicas=5".
func settingsOf(variant string) (all []setting) {
	for part := range strings.SplitSeq(words.Printable(variant), ", ") {
		name, value, variable := strings.Cut(part, "=")
		switch {
		case variable:
			all = append(all, setting{name, value})
		case len(all) == 0:
			all = append(all, setting{"variant", part})
		default: // a value with a comma
			all[len(all)-1].value += ", " + part
		}
	}
	return all
}
