package dumpfile

import (
	"bytes"
	"path"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// This file reads what a failed request leaves in a dump: a file of errors, a Status, or an empty file.
// The messages are not kept, because they name users and hosts.

const collectAgain = "collect these objects again, or use sim snapshot"

// failedList is a kind that could not be listed, in some namespaces or in all.
type failedList struct {
	problem source.Problem
	kind    kinds.Kind
}

// errorsFile matches the file in which a support bundle says why it could not list a kind. Versions of 2022 used "info"
// for PDBs (replicatedhq/troubleshoot pkg/collect/cluster_resources.go).
var errorsFile = lazy.Regexp(`cluster-resources/(?:([^/]+)-errors|(pdb|pod-disruption-budgets)-info)\.json$`)

// errorsAbout returns the word for the kind whose errors a file has.
func errorsAbout(file string) (word string, is bool) {
	if match := errorsFile.FindStringSubmatch(file); match != nil {
		return match[1] + match[2], true
	}
	return "", false
}

// readErrors takes the start of a list or a map of messages.
func (r *Reader) readErrors(file, about string, start []byte) {
	if hasMessage := bytes.ContainsRune(start, '"'); hasMessage {
		what := "the objects that the collector of the bundle could not list"
		r.failedToList(about, source.Problem{Pos: source.Pos{File: file}, What: what, Cure: collectAgain})
	}
}

// readStatus takes the response that an API server sends instead of a list.
func (r *Reader) readStatus(i item) error {
	p := source.Problem{Pos: i.pos, What: "this is an error of the API server instead of objects", Cure: collectAgain}
	if text(i.json, "status") != "Failure" || r.failedToList(text(i.json, "details", "kind"), p) {
		return r.spend(0)
	}
	return r.skip(p)
}

// readEmpty takes an empty file among others. Collectors write either KIND/NAMESPACE.json or NAMESPACE/KIND.json.
func (r *Reader) readEmpty(file string) error {
	p := source.Problem{Pos: source.Pos{File: file}, What: "the file is empty", Cure: "collect its objects again, or delete it if it has none"}
	word := path.Base(path.Dir(file))
	if _, kind := kindCalled(word); kind == "" {
		word, _, _ = strings.Cut(path.Base(file), ".")
	}
	if r.failedToList(word, p) {
		return nil
	}
	return r.skip(p)
}

// failedToList notes the kind that a word stands for, and reports whether that is a simulated kind.
func (r *Reader) failedToList(word string, p source.Problem) bool {
	kind, is := registered(kindCalled(word))
	if is {
		r.failedLists = append(r.failedLists, failedList{p, kind})
	}
	return is
}

func (r *Reader) noteFailedLists(d *lang.Dump) {
	for _, list := range r.failedLists {
		noteUnreadable(d, list.kind, 1)
		d.Skipped = append(d.Skipped, list.problem)
	}
}
