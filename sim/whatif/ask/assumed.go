package ask

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
)

func (a *Answer) startOf(r measure.Ref) workloads.Start {
	if w := workloads.Of(a.Cluster).Get(workloads.Key{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}); w != nil {
		return w.Start
	}
	return workloads.Start{}
}

// assumptions says which start times in the answer are measured and which are assumed, and which primaries the dump does not show.
func (a *Answer) assumptions() (all []string) {
	var measured, assumed, unknown []string
	databases, _ := workloads.Of(a.Cluster).Databases(workloads.Options{}) // only options can be wrong
	for _, w := range a.First.Workloads {
		if !w.Touched {
			continue
		}
		switch start := a.startOf(w.Ref); {
		case w.End.Ready <= w.Worst.Ready: // no pod has started
		case start.Measured() && start.Total < time.Second: // timestamps have whole seconds
			measured = append(measured, nameOf(w.Ref)+" under 1 s")
		case start.Measured():
			measured = append(measured, nameOf(w.Ref)+" "+words.Length(start.Total))
		default:
			assumed = append(assumed, nameOf(w.Ref))
		}
		for _, d := range databases {
			name := trace.Name(d.Namespace, d.Name)
			hit := d.Has(workloads.Key{Kind: w.Kind, Namespace: w.Namespace, Name: w.Name})
			if hit && d.Leads && d.Primary.Pod == "" && w.Wanted > 1 && !slices.Contains(unknown, name) {
				unknown = append(unknown, name)
			}
		}
	}
	some := func(names []string) string {
		return strings.Join(names[:min(len(names), few)], ", ") + more(len(names))
	}
	var times []string
	if measured != nil {
		times = append(times, "measured in the dump ("+some(measured)+")")
	}
	if assumed != nil {
		times = append(times, "assumed for "+some(assumed))
	}
	if times != nil {
		all = append(all, "Start times are "+strings.Join(times, ", and ")+".")
	}
	if unknown != nil {
		all = append(all, "Note: the dump does not show the primary of "+some(unknown)+". It may be another pod than in the copy.")
	}
	return all
}
