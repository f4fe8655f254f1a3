// Package verdict holds the answer to "would anybody have been told?" as plain data. Package alerts fills it in, and viewers read nothing else.
//
// Its texts come from users' rules, so a viewer has to escape them.
package verdict

import (
	"slices"
	"time"
)

// Threshold is how long a Service has to be down to count as a failure. Nobody needs to be woken for less.
const Threshold = 10 * time.Second

// Verdict says what the alerting rules would have done in a run. Its times count from the beginning of the run, and may lie after its end.
type Verdict struct {
	Sources    []string `json:"sources"`          // the files that have the rules
	Rules      int      `json:"rules"`            // alerting rules; recording rules do not count
	Judged     int      `json:"judged"`           // those of them that were evaluated
	NotJudged  []Rule   `json:"notJudged"`        // they read series that this run does not have, so their silence means nothing
	CannotFire []Rule   `json:"cannotFire"`       // they would be silent in a real cluster, too
	Always     []string `json:"always,omitempty"` // alerts that fire before anything happens, such as Watchdog; they are in no other list

	Fired    []Alert   `json:"fired"`    // by FiredAt
	Pending  []Alert   `json:"pending"`  // those that were pending and never fired, by PendingAt
	False    []Alert   `json:"false"`    // those of Fired that count, although nothing failed
	Failures []Failure `json:"failures"` // by From
	Pages    []Page    `json:"pages"`    // by At

	Alertmanager string   `json:"alertmanager,omitempty"` // the file of its configuration; "": its defaults
	From         Time     `json:"fromSeconds"`            // the world before this instant is taken to have been steady
	Until        Time     `json:"untilSeconds"`           // the last instant that was judged
	RanOn        bool     `json:"ranOn"`                  // the time after the run was simulated; otherwise its last state was held
	Assumptions  []string `json:"assumptions"`            // sentences
	Warnings     []string `json:"warnings,omitempty"`     // sentences: rules that could not be read or failed when they were evaluated

	General []string `json:"-"` // the warnings as clauses that hold for any run: without instants and lines

	Halved *Verdict `json:"halved,omitempty"` // the verdict with each for halved; nil unless that was asked for
}

// Rule is an alerting rule about which there is something to say.
type Rule struct {
	Alert   string   `json:"alert"`
	Metrics []string `json:"metrics,omitempty"` // those that are missing
	Why     string   `json:"why,omitempty"`     // one clause

	Unmatched bool `json:"unmatched,omitempty"` // the run has all its metrics, but no series with the labels that it selects
}

// Alert is one alert from the time at which it became pending until it went away.
type Alert struct {
	Alert    string            `json:"alert"`
	Severity string            `json:"severity"`
	Labels   map[string]string `json:"labels"`
	Text     string            `json:"text"`              // the first line of its summary or description
	Cluster  string            `json:"cluster,omitempty"` // whose Prometheus has it; "" in a run with only one
	Object   string            `json:"object,omitempty"`  // the name of what its labels point at: "mysql-0", "node-2"
	Counts   bool              `json:"counts"`            // its name and severity are meant for people: it is not Watchdog, info or none

	For        Time  `json:"forSeconds"`
	PendingAt  Time  `json:"pendingAtSeconds"`
	PendingFor Time  `json:"pendingForSeconds"` // until it fired or went away
	FiredAt    *Time `json:"firedAtSeconds"`
	PagedAt    *Time `json:"pagedAtSeconds"`
	ResolvedAt *Time `json:"resolvedAtSeconds"` // nil if it lasted as long as was judged

	After    *Time  `json:"afterSeconds,omitempty"` // from the beginning of the failure before it until it fired; nil if there was none
	Tells    bool   `json:"tells"`                  // it points at what failed
	NotPaged string `json:"notPaged,omitempty"`     // why it fired and reached nobody, as one clause

	Reason *Reason `json:"reason,omitempty"` // why it fired; only those in False have it
}

// Kind is a kind of failure.
type Kind string

// The kinds of failures.
const (
	Outage     Kind = "outage"      // clients had no success for Threshold or longer
	LostWrites Kind = "lost writes" // acknowledged writes are missing at the end
	SplitBrain Kind = "split brain"
	NoPrimary  Kind = "no primary" // a failover did not end
	Gone       Kind = "gone"       // a set was scaled to zero or deleted, and stayed so
	PodDown    Kind = "pod down"   // a pod stayed unwell or missing
	NodeDown   Kind = "node down"  // likewise, a node
	NoBackup   Kind = "no backup"  // a schedule has had no success for two of its periods
	BadBackup  Kind = "bad backup" // a Job is Complete, and its copy is empty or incomplete
)

// Failure is something that went wrong. Somebody is told of it when an alert that points at it fires, and paged when such an alert reaches a person.
type Failure struct {
	Kind      Kind   `json:"kind"`
	What      string `json:"what"`   // one clause: "mysql took no writes for 54.5 s"
	Object    string `json:"object"` // the name of the set, the node or the schedule; for a pod that of its set
	Namespace string `json:"namespace,omitempty"`
	Cluster   string `json:"cluster,omitempty"`
	Hurts     bool   `json:"hurtsClients"`
	From      Time   `json:"fromSeconds"`
	Until     *Time  `json:"untilSeconds"` // nil if it did not end

	OnAndOff bool `json:"onAndOff,omitempty"` // it is several outages in a row, and What has the longest

	ToldBy     string `json:"toldBy"` // the first alert that counts, points at it and fired after it began; "" if there is none
	ToldAfter  *Time  `json:"toldAfterSeconds"`
	PagedBy    string `json:"pagedBy,omitempty"` // the first such alert that reached a person
	PagedAfter *Time  `json:"pagedAfterSeconds"`
	Late       bool   `json:"toldWhenOver"` // ToldBy fired only after Until
	Unsaid     bool   `json:"unsaid"`       // no metric shows this kind of failure: ToldBy fired, but it did not say this
	Unknown    bool   `json:"unknown"`      // no judged rule told of it, and some rules were not judged

	Elsewhere *Alert `json:"elsewhere,omitempty"` // the first alert that fired meanwhile and points elsewhere, if that was before ToldBy
	Closest   *Alert `json:"closest,omitempty"`   // if nobody was told: the pending alert that came closest to firing
	Note      string `json:"note"`                // all this as one clause: "KubePodNotReady: pending 1.5 of 15 min", "nothing was even pending"
}

// Told reports whether an alert pointed at the failure, however late. See also Unsaid.
func (f *Failure) Told() bool { return f.ToldBy != "" }

// Silence says in a clause how far a failure got that paged nobody.
func (f *Failure) Silence() string {
	switch {
	case f.Unknown:
		return "it is unknown whether anybody was told"
	case f.Told():
		return "nobody was paged"
	}
	return "nobody was told"
}

// Page is a notification that reaches a person.
type Page struct {
	At       Time     `json:"atSeconds"`
	Receiver string   `json:"receiver"`
	Via      string   `json:"via"`    // the kinds of its integrations: "PagerDuty (pager) and mail"
	Alerts   []string `json:"alerts"` // the names of those that fire, sorted, each once
	Cluster  string   `json:"cluster,omitempty"`
}

// To names the receiver, and how it reaches people: "on-call via PagerDuty (pager)".
func (p Page) To() string {
	if p.Via == "" {
		return p.Receiver
	}
	return p.Receiver + " via " + p.Via
}

// Hurt returns the failures that hurt clients. A nil Verdict has none.
func (v *Verdict) Hurt() []Failure {
	if v == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(v.Failures), func(f Failure) bool { return !f.Hurts })
}

// Unpaged returns the failures that hurt clients, and for which no alert is known to have reached a person. The flag --alerts-must fails if there
// are any.
func (v *Verdict) Unpaged() []Failure {
	return slices.DeleteFunc(v.Hurt(), func(f Failure) bool { return f.PagedAfter != nil })
}
