package parser

import (
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// disasterName is the name of the disaster if its step has none.
const disasterName = "disaster"

// stepsOf returns the list of a scenario's steps, including those of its drill: the disaster, and the lines of the runbook, which begin when it
// strikes.
func (r *reader) stepsOf(root *source.Node) *source.Node {
	steps, drill := root.Get("steps"), root.Get("drill")
	if drill == nil || !r.fits(drill, &lang.DrillForm) {
		return steps
	}
	all := &source.Node{Place: drill.Place, Kind: source.Sequence}
	if steps != nil && steps.Kind != source.Null {
		copied := *steps
		all = &copied
		all.Values = slices.Clone(steps.Values)
	}
	disaster, runbook := drill.Get("disaster"), r.runbook(drill.Get("runbook"))
	at := -1
	switch {
	case disaster == nil:
		r.Wrong(drill, "the drill has no disaster", "disaster: {at: 60m, disk: {target: mysql-0, fault: lost}}, or the name of a step")
		return steps
	case disaster.Kind == source.Mapping:
		if disaster.Get("name") == nil {
			disaster = disaster.With(source.Key{Name: "name", Place: disaster.Place}, textAt(disaster.Place, disasterName))
		}
		at = len(all.Values)
		all.Values = append(all.Values, disaster)
	default:
		at = slices.IndexFunc(all.Values, func(item *source.Node) bool {
			return disaster.Kind == source.String && item.TextAt("name") == disaster.Text
		})
	}
	switch {
	case len(runbook) == 0:
	case at < 0:
		r.Wrong(disaster, "the runbook cannot begin with this disaster, which must be one step of the scenario that is in no other step",
			"write the disaster here: {at: 60m, …}, or give the name of such a step")
	default:
		all.Values[at] = withRunbook(all.Values[at], runbook)
	}
	return all
}

// withRunbook returns a step that begins the disaster and the runbook together.
func withRunbook(disaster *source.Node, runbook []*source.Node) *source.Node {
	lines := &source.Node{Place: runbook[0].Place, Kind: source.Mapping}
	lines.Add(source.Key{Name: "sequence", Place: lines.Place}, &source.Node{Place: lines.Place, Kind: source.Sequence, Values: runbook})
	both := &source.Node{Place: disaster.Place, Kind: source.Mapping}
	times := append([]string{"after"}, stepTimes...)
	for i, k := range disaster.Keys {
		if slices.Contains(times, k.Name) {
			both.Add(k, disaster.Values[i])
		}
	}
	both.Add(source.Key{Name: "parallel", Place: both.Place}, &source.Node{Place: both.Place, Kind: source.Sequence,
		Values: []*source.Node{disaster.Without(times...), lines}})
	return both
}

// readDrill reads the rest of a drill, once all steps are known.
func (r *reader) readDrill(n *source.Node) {
	disaster := n.Get("disaster")
	if disaster == nil {
		return
	}
	d := lang.DefaultDrill
	lang.ReadOptions(&r.Decoder, n, lang.DrillOptions, &d)
	if disaster.Kind == source.Mapping {
		name := disaster.TextAt("name")
		if name == "" {
			name = disasterName
		}
		disaster = textAt(disaster.Place, name)
	}
	for _, p := range r.stepsNamed(disaster) {
		d.Disaster = append(d.Disaster, p.leaves()...)
	}
	r.scenario.Drill = &d
}

// phase reads the phase of a step.
func (r *reader) phase(n *source.Node) string {
	if n == nil {
		return ""
	}
	name := r.Text(n)
	if !slices.Contains(lang.Phases, name) {
		r.Wrong(n, words.Quoted(name)+" is not a phase of a recovery", words.Suggest(name, lang.Phases))
	}
	return name
}

func textAt(at source.Place, text string) *source.Node {
	return &source.Node{Place: at, Kind: source.String, Text: text, Size: 1}
}
