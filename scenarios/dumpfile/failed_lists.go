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
	at   source.Pos
	kind kinds.Kind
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
		r.failedToList(about, source.Pos{File: file})
	}
}

// readStatus takes the response that an API server sends instead of a list.
func (r *Reader) readStatus(i item) error {
	if text(i.json, "status") != "Failure" {
		return r.spend(0)
	}
	r.failedToList(text(i.json, "details", "kind"), i.pos)
	return r.skip(source.Problem{Pos: i.pos, What: "this is an error of the API server instead of objects", Cure: collectAgain})
}

// readEmpty takes an empty file among others. Collectors name a file or its folder after the kind.
func (r *Reader) readEmpty(file string) error {
	at := source.Pos{File: file}
	stem, _, _ := strings.Cut(path.Base(file), ".")
	byFolder, byName := r.failedToList(path.Base(path.Dir(file)), at), r.failedToList(stem, at)
	if byFolder || byName {
		return nil
	}
	return r.skip(source.Problem{Pos: at, What: "the file is empty", Cure: "if it should have objects, " + collectAgain})
}

// failedToList notes the kind that a word stands for, and reports whether that is a simulated kind.
func (r *Reader) failedToList(word string, at source.Pos) bool {
	kind, is := registered(kindCalled(word))
	if is {
		r.failedLists = append(r.failedLists, failedList{at, kind})
	}
	return is
}

func (r *Reader) noteFailedLists(d *lang.Dump) {
	for _, list := range r.failedLists {
		noteUnreadable(d, list.kind, 1)
		what := list.kind.GroupResource().Resource + ", because this file is empty or has an error in their place"
		d.Skipped = append(d.Skipped, source.Problem{Pos: list.at, What: what, Cure: collectAgain})
	}
}
