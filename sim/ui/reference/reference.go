// Package reference has what `sim explain` and the site's reference show: one Entry for each fault, drill, scenario key and so on.
//
// Entries are made from the tables that the simulator itself uses, so a new fault or option appears here by itself. The directory data
// adds what those tables lack:
//
//	notes.yaml   further paragraphs for their entries, among them the meanings of the fields that conditions read
//	entries.yaml entries that have no table in the code, such as targets
//	term.yaml    the glossary, which is also that of the manual, and the words of cards and reports
//	profile-keys.yaml the keys of profiles, which TestProfileKeys writes from the comments of their types
//	rules.yaml   the rules of Kubernetes, each with its source and its tests
//	KIND.yaml    the entries of a kind that are only text, in the short form of outline.go
//
// Nothing is read or built before Load is called.
package reference

import (
	"bytes"
	"embed"
	"fmt"
	"iter"
	"slices"
	"strings"

	"statefulsim/scenarios/software/profile"

	"go.yaml.in/yaml/v3"
)

// Kind says what an entry is about.
type Kind string

// The kinds of entries.
const (
	Fault     Kind = "fault"
	Target    Kind = "target"
	Kubectl   Kind = "kubectl"
	Key       Kind = "key"
	Condition Kind = "condition"
	Latency   Kind = "latency"
	Gate      Kind = "gate"
	Database  Kind = "database"
	Option    Kind = "option"
	Drill     Kind = "drill"
	Advice    Kind = "advice"
	Metric    Kind = "metric"
	Failure   Kind = "failure"
	Rule      Kind = "rule"
	Limit     Kind = "limit"

	Behaviour  Kind = "behaviour"
	Operator   Kind = "operator"
	Annotation Kind = "annotation"
	Assumption Kind = "assumption"
	Change     Kind = "change"
	Proposal   Kind = "proposal"
	Invariant  Kind = "invariant"
	Component  Kind = "component"
	Parameter  Kind = "parameter"
	Tool       Kind = "tool"
	Output     Kind = "output"
	Term       Kind = "term"
	Software   Kind = "software"
	Profile    Kind = "profile"
)

// Chapter describes a kind.
type Chapter struct {
	Kind   Kind   `json:"kind"`
	Plural string `json:"-"`
	About  string `json:"about"`
	Page   string `json:"page"` // of the manual, which introduces the kind
}

// OfDatabases reports whether the entries of the kind are parts of those of databases.
func (c Chapter) OfDatabases() bool { return c.Kind == Option || c.Kind == Behaviour }

// Chapters returns all kinds, in the order in which they are shown.
func Chapters() []Chapter {
	return []Chapter{
		{Term, "terms", "the glossary, and the words of cards and reports", "concepts.md"},
		{Fault, "faults", "what a step of a scenario can break", "faults.md"},
		{Target, "targets", "how a fault names pods, machines and places", "faults.md"},
		{Kubectl, "commands", "the kubectl commands that a step can run", "kubectl.md"},
		{Key, "keys", "the keys of a scenario file", "scenarios.md"},
		{Condition, "conditions", "the facts and functions that conditions read", "conditions.md"},
		{Invariant, "invariants", "what must hold in every run", "model.md"},
		{Latency, "latencies", "how long things take in the cluster", "latencies.md"},
		{Gate, "gates", "the feature gates of Kubernetes that change the simulation", "scenarios.md"},
		{Database, "databases", "what can run in pods, with its presets and options", "databases.md"},
		{Software, "software", "what sim check recognises in pods, and how it simulates that", "databases.md"},
		{Profile, "profiles", "the keys, facts, shapes and functions with which a profile describes a software", "software.md"},
		{Option, "options", "the options of databases", "databases.md"},
		{Behaviour, "behaviours", "what each database does, the settings and probes that it reads, and its commands", "databases.md"},
		{Operator, "operators", "the database operators whose resources are read", "operators.md"},
		{Annotation, "annotations", "the annotations by which a manifest speaks to sim", "operators.md"},
		{Tool, "tools", "the programs that backup scripts can run", "backup-jobs.md"},
		{Drill, "drills", "the failures that sim check plays", "check-advice.md"},
		{Advice, "advice", "what sim check recommends", "check-advice.md"},
		{Assumption, "assumptions", "what sim check assumes where manifests are silent", "check-assumptions.md"},
		{Change, "changes", "what sim check --against counts as worse, besides drills and advice", "pull-requests.md"},
		{Proposal, "proposals", "the alerting rules that sim check proposes", "alerts.md"},
		{Metric, "metrics", "the metrics that alerting rules can read, by where they come from", "metrics.md"},
		{Failure, "failures", "what alerts are expected to tell of", "conditions.md"},
		{Component, "components", "how each part of a cluster is modelled, and what it leaves out", "model.md"},
		{Parameter, "parameters", "the parameters of a StorageClass, and the types of disks", "model.md"},
		{Rule, "rules", "how Kubernetes behaves, with sources and tests", "rules.md"},
		{Output, "outputs", "the keys of what commands write for programs", "outputs.md"},
		{Limit, "limits", "how large scenarios, scripts, pages and served clusters can be", "scenarios.md"},
	}
}

func chapterOf(kind Kind) Chapter {
	all := Chapters()
	return all[slices.IndexFunc(all, func(c Chapter) bool { return c.Kind == kind })]
}

// Entry explains one name. It has only the fields that apply to it.
type Entry struct {
	Kind    Kind     `json:"kind"`
	Name    string   `json:"name"`              // unique within its kind: "kill", "clients.rate"
	Aliases []string `json:"aliases,omitempty"` // other names that find it: "rate"
	In      string   `json:"in,omitempty"`      // the name of the entry that it is a part of
	Context string   `json:"context,omitempty"` // the first paragraph of that entry
	Text    []string `json:"text"`              // paragraphs

	Type     string   `json:"type,omitempty"`
	Values   []string `json:"values,omitempty"`
	Required bool     `json:"required,omitempty"`
	Default  string   `json:"default,omitempty"`
	Usage    string   `json:"usage,omitempty"`
	Flags    []string `json:"flags,omitempty"`
	Example  string   `json:"example,omitempty"`

	Lasts     *bool  `json:"lasts,omitempty"` // of a fault: until it is healed
	ChaosMesh string `json:"chaosMesh,omitempty"`

	Family     string   `json:"family,omitempty"` // of a database
	HasPrimary *bool    `json:"hasPrimary,omitempty"`
	Levels     []string `json:"consistencyLevels,omitempty"`
	Sets       []string `json:"sets,omitempty"`  // of a preset: the options that differ from the defaults of its kind
	Ports      []string `json:"ports,omitempty"` // that its members use for each other

	Reads  []string `json:"reads,omitempty"`  // of an operator: the kinds of its resources
	Pauses []string `json:"pauses,omitempty"` // the annotations and labels that pause it

	Severity string `json:"severity,omitempty"`
	Varies   string `json:"severityVaries,omitempty"` // when a card shows another severity, as words that follow this one
	ShownBy  string `json:"shownBy,omitempty"`        // the drill that shows why advice is given

	Keys []string `json:"keys,omitempty"` // of an output: all that the entry explains, if they are several

	Versions map[string]string `json:"versions,omitempty"` // of a gate: its state in each version of Kubernetes
	Images   []string          `json:"images,omitempty"`   // of software or an exporter: how their names end

	NotModelled string   `json:"notModelled,omitempty" yaml:"notModelled"`
	Source      string   `json:"source,omitempty"`
	Tests       []string `json:"tests,omitempty"` // "DIRECTORY:TestName", or a golden file

	Page  string  `json:"page,omitempty"` // of the manual, which says more
	See   []Ref   `json:"see,omitempty"`
	Parts []Entry `json:"parts,omitempty"` // the fields of a fault, the options of a database, the rules of a section
}

// Ref names an entry or, without a name, a kind.
type Ref struct {
	Kind Kind   `json:"kind"`
	Name string `json:"name,omitempty"`
}

// Ref returns what names the entry.
func (e *Entry) Ref() Ref { return Ref{e.Kind, e.Name} }

// Book has all entries.
type Book struct{ Entries []Entry }

//go:embed data
var data embed.FS

// Load builds the book. Its sources are constant, so a mistake in them is a bug, and panics.
func Load() *Book { return LoadWith(profile.Builtin()) }

// LoadWith builds the book with the software of a catalogue.
func LoadWith(software *profile.Catalogue) *Book {
	b := &Book{slices.Concat(terms(), faults(), commands(), keys(), facts(), latencies(), gates(), databases(), programs(software), profileFormat(),
		drills(), advice(), ownAdvice(software), metrics(), limits(), invariantsOfRuns(), operators(), read[[]Entry]("entries.yaml"), rules())}
	for _, kind := range []Kind{Annotation, Tool, Assumption, Change, Proposal, Component, Parameter, Output, Limit} {
		b.Entries = append(b.Entries, outlineOf(kind).entries(kind, "")...)
	}
	notes := read[map[Kind]map[string]string]("notes.yaml")
	for e := range b.All() {
		if note, has := notes[e.Kind][e.Name]; has {
			e.Text = append(e.Text, strings.Split(strings.TrimSpace(note), "\n")...)
			delete(notes[e.Kind], e.Name)
		}
		for i := range e.Parts {
			e.Parts[i].In, e.Parts[i].Context = e.Name, e.lead()
		}
	}
	for kind, left := range notes {
		for name := range left {
			panic(fmt.Sprintf("notes.yaml: there is no %s %s", kind, name))
		}
	}
	return b
}

func read[T any](file string) (content T) {
	text, err := data.ReadFile("data/" + file)
	if err == nil {
		decoder := yaml.NewDecoder(bytes.NewReader(text))
		decoder.KnownFields(true)
		err = decoder.Decode(&content)
	}
	if err != nil {
		panic(fmt.Sprintf("%s: %v", file, err))
	}
	return content
}

// All yields every entry, each before its parts.
func (b *Book) All() iter.Seq[*Entry] {
	return func(yield func(*Entry) bool) { walk(b.Entries, yield) }
}

// Has reports whether the book has an entry.
func (b *Book) Has(ref Ref) bool {
	for e := range b.All() {
		if e.Ref() == ref {
			return true
		}
	}
	return false
}

func walk(entries []Entry, yield func(*Entry) bool) bool {
	for i := range entries {
		if !yield(&entries[i]) || !walk(entries[i].Parts, yield) {
			return false
		}
	}
	return true
}

// lead returns the first paragraph.
func (e *Entry) lead() string {
	if len(e.Text) == 0 {
		return ""
	}
	return e.Text[0]
}

// part returns the entry of a key or field within another, which its bare name finds too.
func part(kind Kind, within, name string, text ...string) Entry {
	if within == "" {
		return Entry{Kind: kind, Name: name, Text: paragraphs(text...)}
	}
	return Entry{Kind: kind, Name: within + "." + name, Aliases: []string{name}, Text: paragraphs(text...)}
}

// paragraphs turns clauses into sentences, and leaves out the empty ones.
func paragraphs(clauses ...string) (text []string) {
	for _, clause := range clauses {
		if clause != "" {
			text = append(text, strings.ToUpper(clause[:1])+strings.TrimSuffix(clause[1:], ".")+".")
		}
	}
	return text
}
