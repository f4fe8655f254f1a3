package failures

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"statefulsim/scenarios/source"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/whatif/harm"
)

// Cost is the worst that a failure does.
type Cost string

// The costs.
const (
	DataLoss Cost = "data-loss"
	Outage   Cost = "outage"
	Blocked  Cost = "blocked" // the drain does not end
	Short    Cost = "short"   // pods do not come back, and their workloads go on
	Accepted Cost = "accepted"
	Harmless Cost = "none"
)

// costs has the worst first.
var costs = []Cost{DataLoss, Outage, Blocked, Short, Accepted, Harmless}

func (c Cost) rank() int { return slices.Index(costs, c) }

func (c Cost) hurts() bool { return c.rank() < Accepted.rank() }

func costOf(h *harm.Harm) Cost {
	switch {
	case h.Effect == harm.LosesData:
		return DataLoss
	case h.Effect.Outage():
		return Outage
	case h.Effect == harm.Blocks:
		return Blocked
	}
	return Short
}

// Table is the rows of a cluster, grouped by cause.
type Table struct {
	Passed   bool   `json:"passed"`   // it is conclusive, and all that is broken or hurts is accepted
	Verdict  string `json:"verdict"`  // in one sentence
	Complete bool   `json:"complete"` // every failure was played
	Planned  int    `json:"planned"`  // failures

	Cluster  Cluster   `json:"cluster"`
	Findings []Finding `json:"findings"` // the worst first
	Failures []Result  `json:"failures"` // all that were played
	Depends  []string  `json:"notSimulated"`
	Limits   []Limit   `json:"limits"` // of the databases' models; with these a table that passes is marked OPEN
	caveats  []string  // see Row.Caveats
	Assumed  []string  `json:"assumed"`
	Unused   []string  `json:"unusedAcceptances"`

	Bugs defect.List `json:"bugs,omitempty"` // the items that have no result

	Detailed bool `json:"-"` // the text tells everything
}

// Result is a failure with its cost.
type Result struct {
	Failure
	Cost   Cost     `json:"cost"`
	Causes []string `json:"causes"` // the ids of findings
}

// Finding is one cause, with the failures in which it does harm.
type Finding struct {
	ID       string `json:"id"`
	Says     string `json:"says"`
	Cost     Cost   `json:"cost"`             // whether it is accepted or not
	Latent   bool   `json:"wouldNotComeBack"` // it takes no failure of a machine: a restart or an eviction is enough
	Accepted string `json:"accepted,omitempty"`
	Cases    []Case `json:"cases"` // the worst first
}

// Case is the harm of a cause in one failure.
type Case struct {
	Failure
	harm.Harm
}

// New groups rows, in any order and possibly not all. A row that is there twice counts once.
func New(rows []Row, accepted []Acceptance) (*Table, error) {
	rows = inOrder(rows)
	if slices.ContainsFunc(rows, func(r Row) bool { return r.Plan != rows[0].Plan }) {
		return nil, errors.New("the results are of different snapshots or options; run all shards with the same file and flags")
	}
	if rows = slices.CompactFunc(rows, func(a, b Row) bool { return a.Number == b.Number }); len(rows) == 0 || rows[0].Cluster == nil {
		return nil, errors.New("the row about the cluster itself is missing; it is in the results of shard 0")
	}
	t := &Table{Cluster: *rows[0].Cluster, Planned: rows[0].Of - 1, Complete: len(rows) == rows[0].Of}
	for _, row := range rows {
		t.Bugs.Add(row.Bugs...)
		t.Complete = t.Complete && !row.unplayed
	}
	t.group(rows, accepted)
	t.Cluster.Stranded, t.Cluster.Broken = nil, slices.Clone(t.Cluster.Broken)
	var ids []string
	t.Passed = t.conclusive()
	for i := range t.Cluster.Broken {
		b := &t.Cluster.Broken[i]
		b.Accepted, ids = reasonFor(b.id(), accepted), append(ids, b.id())
		t.Passed = t.Passed && b.Accepted != ""
	}
	for _, f := range t.Findings {
		t.Passed, ids = t.Passed && f.Accepted != "", append(ids, f.ID)
	}
	for _, a := range accepted {
		if t.Complete && !slices.ContainsFunc(ids, a.covers) {
			t.Unused = append(t.Unused, a.pattern)
		}
	}
	t.Assumed, t.Verdict = t.assumed(), t.mark()+"  "+t.summary()
	return t, nil
}

// conclusive reports whether every failure was played, on a dump that has what they depend on.
func (t *Table) conclusive() bool {
	return t.Complete && len(t.Bugs) == 0 && len(t.Cluster.Doubts) == 0
}

func (b *Broken) id() string {
	return broken + ":" + cmp.Or(b.Of.Namespace, "node") + "/" + b.Of.Name
}

// latentKinds are the causes that need no failure of a machine.
var latentKinds = []harm.Kind{harm.BudgetNever, harm.SeveralBudgets, harm.NoController, harm.StrandedVolume, harm.DataNotKept}

// group makes the findings and the results.
func (t *Table) group(rows []Row, accepted []Acceptance) {
	cases := map[string][]Case{}
	for _, h := range t.Cluster.Stranded {
		cases[h.Cause.ID()] = []Case{{Failure{Kind: Nothing}, h}}
	}
	for _, h := range rows[0].Harms {
		if id := h.Cause.ID(); h.Effect == harm.LosesData { // nothing else would show it
			cases[id] = append(cases[id], Case{Failure{Kind: Nothing}, h})
		}
	}
	for _, row := range rows[1:] {
		if row.unplayed {
			continue
		}
		result := Result{Failure: row.Failure, Cost: Harmless}
		for _, h := range row.Harms {
			if happensAnyway(&h, rows[0].Harms) {
				continue
			}
			id, cost := h.Cause.ID(), costOf(&h)
			if reasonFor(id, accepted) != "" {
				cost = Accepted
			}
			result.Cost = costs[min(cost.rank(), result.Cost.rank())]
			cases[id], result.Causes = append(cases[id], Case{row.Failure, h}), append(result.Causes, id)
		}
		for _, l := range row.Limits {
			if !slices.ContainsFunc(t.Limits, func(o Limit) bool { return o.Database == l.Database && o.Situation == l.Situation }) {
				t.Limits = append(t.Limits, l)
			}
		}
		t.Failures, t.Depends = append(t.Failures, result), append(t.Depends, row.Depends...)
		t.caveats = append(t.caveats, row.Caveats...)
	}
	t.caveats = slices.Compact(slices.Sorted(slices.Values(append(t.caveats, t.Cluster.Caveats...))))
	t.Depends = slices.Compact(slices.Sorted(slices.Values(t.Depends)))
	for id, all := range cases {
		slices.SortStableFunc(all, func(a, b Case) int { return a.weight() - b.weight() })
		latent := slices.Contains(latentKinds, all[0].Cause.Kind) || slices.ContainsFunc(all, func(c Case) bool { return c.Kind == Restart })
		t.Findings = append(t.Findings, Finding{id, all[0].Cause.String(), costOf(&all[0].Harm), latent, reasonFor(id, accepted), all})
	}
	slices.SortFunc(t.Findings, func(a, b Finding) int {
		return cmp.Or(a.Cases[0].weight()-b.Cases[0].weight(), len(b.Cases)-len(a.Cases), cmp.Compare(a.ID, b.ID))
	})
}

// weight is lower for worse harm.
func (c *Case) weight() int {
	if c.Lasts {
		return 2 * costOf(&c.Harm).rank()
	}
	return 2*costOf(&c.Harm).rank() + 1
}

// happensAnyway reports whether a workload suffers as much without any failure, such as from a node that has just died.
func happensAnyway(h *harm.Harm, anyway []harm.Harm) bool {
	return slices.ContainsFunc(anyway, func(a harm.Harm) bool {
		return a.Cause.Of == h.Cause.Of && a.Cause.Pod == h.Cause.Pod && a.Effect == h.Effect && (a.Cause.Kind == h.Cause.Kind || a.Effect.Outage())
	})
}

// JSON writes the table as one document. The error is that of w.
func (t *Table) JSON(w io.Writer) error { return jsonout.Document(w, t) }

// WriteRows writes a file of results: one line for each row that was played, in the order of the plan. The error is that of w.
func WriteRows(w io.Writer, rows []Row) error {
	for _, row := range inOrder(rows) {
		if row.unplayed {
			continue
		}
		if err := jsonout.Line(w, row); err != nil {
			return err
		}
	}
	return nil
}

// inOrder sorts rows by their numbers. If a shard was run again, a row without bugs comes first.
func inOrder(rows []Row) []Row {
	return slices.SortedStableFunc(slices.Values(rows), func(a, b Row) int {
		return cmp.Or(a.Number-b.Number, len(a.Bugs)-len(b.Bugs))
	})
}

// ReadRows reads a file of results. It skips lines that are no JSON objects, since the log of a pod has warnings too.
func ReadRows(r io.Reader) (rows []Row, err error) {
	text, err := source.Load(r, source.MaxResultBytes)
	if err != nil {
		return nil, err
	}
	number := 0
	for line := range bytes.Lines(text) {
		if number++; line[0] != '{' {
			continue
		}
		var row Row
		if err := json.Unmarshal(line, &row); err != nil || row.Plan == "" || row.Number < 0 || row.Number >= row.Of {
			return nil, fmt.Errorf("line %d is not a whole result of sim check --from; run its shard again", number)
		}
		rows = append(rows, row)
	}
	return rows, nil
}
