package parser

import (
	"cmp"
	"io/fs"
	"slices"

	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
)

// reader turns the tree of a scenario file into a Scenario and collects the problems that it finds.
type reader struct {
	objects.Reader
	text     *source.Text // the scenario file
	scenario *lang.Scenario
	from     *lang.Dump // the cluster that the key from names
	known    names
	sites    map[string]*site            // by cluster; nil without the key clusters
	hub      []*source.Node              // the manifests of the hub after the steps so far; nil if there is none
	named    map[string][]lang.Manifest  // the files that commands name
	figures  map[string]*condition.Value // the expressions in the texts of a lesson
}

// newReader returns a reader for one run of the scenario file t.
func newReader(t *source.Text, fsys fs.FS, run *variants.Run, secrets *redact.Table) *reader {
	return &reader{Reader: objects.Reader{ScenarioFile: t.File, FS: fsys, Run: run, Secrets: secrets}, text: t,
		scenario: &lang.Scenario{File: t.File, Variant: run.Variant, Secrets: secrets}, named: map[string][]lang.Manifest{}, figures: map[string]*condition.Value{}}
}

// readRun reads one run, with stand-ins for its secrets unless it is served.
func readRun(t *source.Text, fsys fs.FS, run *variants.Run) *reader {
	secrets := redact.New()
	if given, is := fsys.(*objects.Given); is {
		secrets = given.Secrets()
	}
	first := newReader(t, fsys, run, nil)
	if n := run.Root.Get("from"); n != nil {
		if first.from = first.readDump(n); first.from == nil { // every name would be unknown
			return first
		}
		secrets = cmp.Or(first.from.Secrets, secrets) // a manifest with the cluster's password must not start a rollout
	}
	if run.Root.TextAt("served") == "true" {
		secrets = nil
	}
	for {
		r := newReader(t, fsys, run, secrets)
		r.from, r.Warnings = first.from, slices.Clone(first.Warnings)
		if r.read(run.Root); !secrets.OutOfDate() { // it has seen all files then, so this ends
			return r
		}
	}
}

// fits returns whether n is a mapping, and reports each key that the form does not have as a problem.
func (r *reader) fits(n *source.Node, s *lang.Form) bool { return r.Mapping(n, s.What, s.Names()...) }
