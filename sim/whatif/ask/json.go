package ask

import (
	"io"
	"time"

	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/whatif"
)

// The answer for machines. Times are seconds from the first command.
type (
	answerJSON struct {
		Cluster  string    `json:"cluster"`
		Taken    time.Time `json:"taken"`
		Commands []string  `json:"commands"`
		forecastJSON
		WithNewNodes *forecastJSON    `json:"withNewNodes,omitempty"`
		Already      []string         `json:"already"`
		Unsimulated  []outsiderJSON   `json:"unsimulated"`
		MissingKinds []string         `json:"missingKinds"`
		CannotTell   []dumpfile.Doubt `json:"cannotTell"`
		Scrubbed     []string         `json:"scrubbedTemplates"`
		Agreement    agreementJSON    `json:"agreement"`
		Bugs         defect.List      `json:"bugs,omitempty"`
	}
	forecastJSON struct {
		Hurts     bool           `json:"hurts"`
		Runs      int            `json:"runs"`
		Chance    bool           `json:"chance"`
		Facts     []factJSON     `json:"facts"`
		Workloads []workloadJSON `json:"workloads"` // all, in the first run
	}
	refJSON struct {
		Namespace string `json:"namespace"`
		Kind      string `json:"kind"`
		Name      string `json:"name"`
	}
	countJSON struct {
		Ready       int `json:"ready"`
		Pending     int `json:"pending"`
		Terminating int `json:"terminating"`
	}
	workloadJSON struct {
		refJSON
		Replicas int       `json:"replicas"`
		Before   countJSON `json:"before"`
		Worst    countJSON `json:"worst"`
		End      countJSON `json:"end"`
		Start    *float64  `json:"measuredStart,omitempty"` // from scheduled to Ready; without it that is assumed
	}
	factJSON struct {
		Kind     Kind        `json:"kind"`
		Text     string      `json:"text"`
		Runs     int         `json:"runs"`
		Seed     uint64      `json:"seed"`
		Workload refJSON     `json:"workload,omitzero"`
		Node     string      `json:"node,omitempty"`
		Since    float64     `json:"sinceSeconds"`
		For      float64     `json:"forSeconds,omitempty"`
		Lasts    bool        `json:"lasts"`
		Pods     []podJSON   `json:"pods"`
		Loss     whatif.Loss `json:"loss,omitzero"`
	}
	podJSON struct {
		Name    string   `json:"name"`
		Reason  string   `json:"reason"`
		Budgets []string `json:"budgets,omitempty"`
	}
	outsiderJSON struct {
		Kind string `json:"kind"`
		Name string `json:"name"`
		Text string `json:"text"`
	}
	agreementJSON struct {
		Objects  int    `json:"objects"`
		Agreeing int    `json:"agreeing"`
		Text     string `json:"text"`
	}
)

// JSON writes the answer for machines.
func (a *Answer) JSON(out io.Writer) error {
	j := answerJSON{Cluster: a.Cluster.Name, Taken: a.Cluster.Taken, forecastJSON: a.forecastJSON(&a.Forecast), Already: a.already(),
		MissingKinds: a.Inventory.With(inventory.AbsentKind).Names(),
		Agreement:    agreementJSON{a.Agreement.Objects, a.Agreement.Agreeing(), a.Agreement.String()}}
	j.CannotTell, j.Scrubbed, j.Bugs = a.Inventory.Doubts(), a.Scrubbed, a.Bugs
	for _, c := range a.Commands {
		j.Commands = append(j.Commands, c.Line)
	}
	if a.WithNewNodes != nil {
		j.WithNewNodes = new(a.forecastJSON(a.WithNewNodes))
	}
	for _, e := range a.Inventory.Outsiders() {
		j.Unsimulated = append(j.Unsimulated, outsiderJSON{string(e.Outsider.Kind), e.Outsider.Name, e.String()})
	}
	for _, gap := range a.Limits.Gaps() {
		j.Unsimulated = append(j.Unsimulated, outsiderJSON{string(gap.Situation), gap.Database, gap.Cited()})
	}
	return jsonout.Document(out, j)
}

func (a *Answer) forecastJSON(f *Forecast) forecastJSON {
	j := forecastJSON{Hurts: f.Hurts, Runs: f.Runs, Chance: f.Chance, Facts: []factJSON{}, Workloads: []workloadJSON{}}
	for i := range f.Facts {
		j.Facts = append(j.Facts, a.factJSON(&f.Facts[i]))
	}
	for _, w := range f.First.Workloads {
		var measured *float64
		if start := a.startOf(w.Ref); start.Measured() {
			measured = new(start.Total.Seconds())
		}
		j.Workloads = append(j.Workloads, workloadJSON{refJSON(w.Ref), w.Wants, countJSON(w.Before), countJSON(w.Worst), countJSON(w.End), measured})
	}
	return j
}

func (a *Answer) factJSON(f *Fact) factJSON {
	span := f.Span
	switch f.Kind {
	case Blocked, Drained:
		span = measure.Span{Since: f.Drain.Since, For: f.Drain.Took, Lasts: f.Kind == Blocked}
	case StaysPending:
		span = measure.Span{Since: f.Pending[0].Since, Lasts: true}
	case Short, DataLost:
		span.Lasts = true
	}
	seconds := func(d time.Duration) float64 { return d.Round(time.Millisecond).Seconds() }
	j := factJSON{Kind: f.Kind, Text: a.sentence(f), Runs: f.Runs, Seed: f.Seed, Workload: refJSON(f.Workload.Ref), Node: f.Drain.Node,
		Since: seconds(span.Since), For: seconds(span.For), Lasts: span.Lasts, Pods: []podJSON{}, Loss: f.Loss}
	for _, b := range f.Drain.Blockers {
		pod := podJSON{Name: trace.Name(b.Pod.Namespace, b.Pod.Name), Reason: string(b.Reason)}
		for _, budget := range b.Budgets {
			pod.Budgets = append(pod.Budgets, budget.Name)
		}
		j.Pods = append(j.Pods, pod)
	}
	for _, p := range f.Pending {
		j.Pods = append(j.Pods, podJSON{Name: trace.Name(p.Pod.Namespace, p.Pod.Name), Reason: p.Message})
	}
	for _, p := range f.Unready {
		j.Pods = append(j.Pods, podJSON{Name: trace.Name(p.Pod.Namespace, p.Pod.Name), Reason: p.Status})
	}
	return j
}
