package report

import (
	"io"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/record"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// SchemaVersion is the version of Document. It increases when a key is removed or changes its meaning, but not for a new key.
const SchemaVersion = 1

// Document is the JSON report. Its keys are a stable interface. Durations and times are in seconds; times count from the start of the run, in
// virtual time. Lists are never null.
type Document struct {
	SchemaVersion  int           `json:"schemaVersion"`
	Scenario       string        `json:"scenario"`           // its name
	Variant        string        `json:"variant"`            // which of the runs of its file; "" if there is only one
	Seed           uint64        `json:"seed"`               // may need all 64 bits
	Verdict        string        `json:"verdict"`            // "pass" or "fail"
	Interrupted    bool          `json:"interrupted"`        // the user stopped the run: the rest is incomplete, and the verdict is "fail"
	VirtualSeconds float64       `json:"virtualSeconds"`     // the virtual length of the run
	RecoveredAt    float64       `json:"recoveredAtSeconds"` // since when everything was healthy again, for a scenario with recovers; otherwise 0
	WallSeconds    float64       `json:"wallSeconds"`        // the real time that it took; the only key that varies between runs
	Events         int           `json:"events"`             // lines of the trace
	TraceSHA256    string        `json:"traceSHA256"`        // of the output of --trace
	Narrated                     // the outcome and the moments
	Expectations   []Expectation `json:"expectations"` // in the order of the scenario
	Violations     []Violation   `json:"violations"`   // in order of time
	Broken         []Violation   `json:"broken"`       // the same for those that the scenario declares in breaks
	Doubles        []Double      `json:"doubles"`      // in the order in which they began
	SplitBrains    []SplitBrain  `json:"splitBrains"`  // likewise
	Failovers      []Failover    `json:"failovers"`    // in order of time
	Clients        []Client      `json:"clients"`      // in the order of the scenario
	Pods           []Pod         `json:"pods"`         // those that exist at the end, by namespace and name
	Reproduce      string        `json:"reproduce"`    // a command for a shell

	// Clusters and Links are present if the scenario has the key clusters. Pods, failovers and the like then have the key cluster.
	Clusters []string `json:"clusters,omitempty"`
	Links    []Link   `json:"links,omitempty"`

	// Alerts is present if the run was judged by alerting rules.
	Alerts *verdict.Verdict `json:"alerts,omitempty"`

	// Cutovers is present if the writes of a database moved between sets that follow each other.
	Cutovers []Cutover `json:"cutovers,omitempty"`

	// OldReads is present if clients read old values.
	OldReads []OldReads `json:"oldReads,omitempty"`

	// Databases is present if any cut their data into parts.
	Databases []Database `json:"databases,omitempty"`

	// Bugs is present if a bug in sim has ended the run. The verdict is then "fail", and nothing was measured.
	Bugs defect.List `json:"bugs,omitempty"`

	// Forgotten is the number of trace lines that the recording of a long run omits: see record.Recording.
	Forgotten int `json:"forgotten,omitempty"`

	// Runs and DistinctTraces are present if the scenario was run more than once with the seed. The rest is from the first run.
	Runs           int `json:"runs,omitempty"`
	DistinctTraces int `json:"distinctTraces,omitempty"`
}

// Expectation is the verdict on an expectation of the scenario.
type Expectation struct {
	Name      string  `json:"name"`
	Verdict   string  `json:"verdict"` // "pass" or "fail", or "open" if the run was interrupted before it was decided
	AtSeconds float64 `json:"atSeconds"`
	Message   string  `json:"message"` // if it failed: the decisive values
}

// Violation is an invariant that did not hold.
type Violation struct {
	Cluster   string  `json:"cluster,omitempty"`
	Invariant string  `json:"invariant"`
	AtSeconds float64 `json:"atSeconds"`
	Message   string  `json:"message"`
}

// Double is a pod that ran twice: two processes of one identity at the same time.
type Double struct {
	Cluster      string    `json:"cluster,omitempty"`
	Pod          string    `json:"pod"` // prefixed by its namespace unless that is "default"
	Container    string    `json:"container"`
	Nodes        [2]string `json:"nodes"` // of the first process, and of the second one
	FromSeconds  float64   `json:"fromSeconds"`
	UntilSeconds float64   `json:"untilSeconds"`
	BeganSeq     int       `json:"beganSeq"` // of the event that started the second process
	ApartSeq     int       `json:"apartSeq"` // of the event that cut off the first node; 0 if there was none
	EndedSeq     int       `json:"endedSeq"` // of the event that ended one process; 0 if both were still running
}

// Failover is the loss of a primary.
type Failover struct {
	Cluster         string  `json:"cluster,omitempty"`
	Set             string  `json:"set"`            // name of the StatefulSet
	Part            string  `json:"part,omitempty"` // of its data, if its kind divides that
	AtSeconds       float64 `json:"atSeconds"`
	Cause           string  `json:"cause"`
	CauseSeq        int     `json:"causeSeq"`        // the number of that event in the trace
	OldPrimary      string  `json:"oldPrimary"`      // a pod
	NewPrimary      string  `json:"newPrimary"`      // a pod; "" if none took over
	Phases          []Phase `json:"phases"`          // those that were reached, in order
	Recovered       bool    `json:"recovered"`       // all phases were reached
	RecoverySeconds float64 `json:"recoverySeconds"` // the sum of the phases; 0 if it did not recover
	EndedBy         string  `json:"endedBy"`         // what ended it before it recovered, such as the loss of the next primary; "" if nothing did
	LostWrites      int     `json:"lostWrites"`      // acknowledged, but missing at the end
}

// Phase is a phase of a failover. It begins when the previous one ended.
type Phase struct {
	Name    string  `json:"name"`
	Seconds float64 `json:"seconds"`
	Seq     int     `json:"seq"` // the number of the event in the trace that ended it
}

// Client counts the results of a client's operations.
type Client struct {
	Name         string `json:"name"`
	Acknowledged int    `json:"acknowledged"`
	Failed       int    `json:"failed"`
	Unknown      int    `json:"unknown"`       // sent but not answered, so they may have taken effect
	Lost         int    `json:"lost"`          // acknowledged, but missing at the end
	Old          int    `json:"old,omitempty"` // reads that missed an acknowledged write
}

// Pod is a pod at the end of the run.
type Pod struct {
	Cluster   string `json:"cluster,omitempty"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Node      string `json:"node"`
	Zone      string `json:"zone"`
	Phase     string `json:"phase"`
	Status    string `json:"status"` // as in kubectl get pods: "Running", "Terminating", "CrashLoopBackOff"
	Ready     bool   `json:"ready"`
	Restarts  int32  `json:"restarts"`
	Revision  string `json:"revision"`
	Volume    string `json:"volume"`
	Role      string `json:"role"` // "primary", "replica" or ""
}

// JSON writes the report as JSON: one Document. The error is that of w.
func JSON(w io.Writer, rec *record.Recording, c Context) error {
	return jsonout.Document(w, document(rec, narrated(rec), c))
}

func document(rec *record.Recording, n *narration.Narration, c Context) *Document {
	return &Document{
		SchemaVersion: SchemaVersion, Scenario: rec.Scenario.Name, Variant: rec.Scenario.Variant, Seed: rec.Seed,
		Verdict: passOrFail(rec.Passed() && !c.Interrupted), Interrupted: rec.Interrupted || c.Interrupted,
		VirtualSeconds: rec.Virtual.Seconds(), RecoveredAt: rec.RecoveredAt.Seconds(), WallSeconds: rec.Wall.Seconds(), Events: rec.Total(), Forgotten: rec.Total() - len(rec.Events), TraceSHA256: rec.Hash,
		Expectations: each(rec.Expectations, expectation), Violations: each(rec.Violations, violation),
		Broken: each(rec.Broken, violation), Doubles: each(rec.Doubles, double), SplitBrains: each(rec.SplitBrains, splitBrain),
		Failovers: each(rec.Failovers, failover), Clients: each(rec.Clients, client), Pods: each(rec.Pods, func(p record.PodState) Pod { return pod(rec, &p) }),
		Clusters: each(rec.Scenario.Clusters, func(c lang.Site) string { return c.Name }), Links: each(rec.Links, link),
		Narrated: narratedOf(n), Alerts: rec.Alerts, Cutovers: each(rec.Cutovers, cutover), OldReads: oldReads(rec), Databases: Databases(rec), Reproduce: c.Reproduce, Runs: c.Runs, DistinctTraces: c.DistinctTraces,
	}
}

// each maps a list. The result is never nil, so that it is never null in JSON.
func each[A, B any](all []A, f func(A) B) []B {
	mapped := make([]B, len(all))
	for i := range all {
		mapped[i] = f(all[i])
	}
	return mapped
}

func passOrFail(passed bool) string { return map[bool]string{true: "pass", false: "fail"}[passed] }

func expectation(o record.Outcome) Expectation {
	word := passOrFail(o.Passed)
	if o.Open {
		word = "open"
	}
	return Expectation{Name: o.Name, Verdict: word, AtSeconds: o.At.Seconds(), Message: o.Message}
}

func violation(v record.Violation) Violation {
	return Violation{Cluster: v.Cluster, Invariant: v.Invariant, AtSeconds: v.At.Seconds(), Message: v.Message}
}

func double(d record.Double) Double {
	return Double{Cluster: d.Cluster, Pod: d.Pod, Container: d.Container, Nodes: d.Nodes, FromSeconds: d.From.Seconds(), UntilSeconds: d.Until.Seconds(),
		BeganSeq: d.Began, ApartSeq: d.Apart, EndedSeq: d.Ended}
}

func failover(f record.Failover) Failover {
	var recovery time.Duration
	if f.Recovered {
		recovery = f.Recovery
	}
	return Failover{
		Cluster: f.Cluster, Set: f.Set, Part: f.Part, AtSeconds: f.At.Seconds(), Cause: f.Cause, CauseSeq: f.CauseSeq, OldPrimary: f.OldPrimary, NewPrimary: f.NewPrimary,
		Phases: each(f.Phases, phase), Recovered: f.Recovered, RecoverySeconds: recovery.Seconds(), EndedBy: f.EndedBy, LostWrites: f.LostWrites,
	}
}

func phase(p record.Phase) Phase { return Phase{Name: p.Name, Seconds: p.Took.Seconds(), Seq: p.Seq} }

func client(c record.ClientResult) Client { return Client(c) }

func pod(rec *record.Recording, p *record.PodState) Pod {
	return Pod{Cluster: p.Cluster, Status: story.StatusAtEnd(rec, p), Namespace: p.Namespace, Name: p.Name, Node: p.Node, Zone: p.Zone, Phase: p.Phase, Ready: p.Ready, Restarts: p.Restarts,
		Revision: p.Revision, Volume: p.Volume, Role: p.Role}
}
