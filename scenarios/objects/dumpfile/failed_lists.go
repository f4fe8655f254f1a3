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
	problem  source.Problem
	suspects []kinds.Kind // two if a namespace has the name of a kind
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
		what := "the bundle's collector could not list " + about
		r.failedToList(source.Problem{Pos: source.Pos{File: file}, What: what, Cure: collectAgain}, about)
	}
}

// readStatus takes the response that an API server sends instead of a list.
func (r *Reader) readStatus(i item) error {
	p := source.Problem{Pos: i.pos, What: "this is an error of the API server instead of objects", Cure: collectAgain}
	if text(i.json, "status") != "Failure" || r.failedToList(p, text(i.json, "details", "kind")) {
		return r.spend(0)
	}
	return r.skip(p)
}

// readEmpty takes an empty file among others. Collectors write either KIND/NAMESPACE.json or NAMESPACE/KIND.json.
func (r *Reader) readEmpty(file string) error {
	p := source.Problem{Pos: source.Pos{File: file}, What: "the file is empty",
		Cure: "collect the file again, or delete it if the cluster has no such objects"}
	stem, _, _ := strings.Cut(path.Base(file), ".")
	if r.failedToList(p, stem, path.Base(path.Dir(file))) {
		return r.spend(0)
	}
	return r.skip(p)
}

// failedToList notes the simulated kinds that some words stand for, and reports whether there are any.
func (r *Reader) failedToList(p source.Problem, words ...string) bool {
	list := failedList{problem: p}
	for _, word := range words {
		if kind, is := registered(kindCalled(word)); is {
			list.suspects = append(list.suspects, kind)
		}
	}
	if len(list.suspects) > 0 {
		r.failedLists = append(r.failedLists, list)
	}
	return len(list.suspects) > 0
}

func (r *Reader) noteFailedLists(d *lang.Dump) {
	for _, list := range r.failedLists {
		for _, kind := range list.suspects {
			noteUnreadable(d, kind, 1)
		}
		d.Skipped = append(d.Skipped, list.problem)
	}
}
