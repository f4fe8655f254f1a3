package dumpfile

import (
	"bytes"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// errorsSuffix ends the name of the file in which a support bundle says why it could not list a kind
// (replicatedhq/troubleshoot pkg/collect/cluster_resources.go).
const errorsSuffix = "-errors.json"

// failedList is a kind that the collector of a bundle could not list, in some namespaces or in all.
type failedList struct {
	file string
	kind kinds.Kind
}

// kindOfErrors returns the simulated kind whose errors a file has.
func kindOfErrors(file string) (kinds.Kind, bool) {
	stem, hasErrors := strings.CutSuffix(file, errorsSuffix)
	_, below, _ := strings.Cut(stem, "cluster-resources/")
	if isNamespace := strings.Contains(below, "/"); !hasErrors || isNamespace {
		return 0, false
	}
	return registered(kindOfFile(stem + ".json"))
}

// readErrors takes the start of a list or a map of messages. They are not kept, because they name users and hosts.
func (r *Reader) readErrors(file string, kind kinds.Kind, start []byte) {
	if hasMessage := bytes.ContainsRune(start, '"'); hasMessage {
		r.failedLists = append(r.failedLists, failedList{file, kind})
	}
}

func (r *Reader) noteFailedLists(d *lang.Dump) {
	for _, list := range r.failedLists {
		noteUnreadable(d, list.kind, 1)
		d.Skipped = append(d.Skipped, source.Problem{
			Pos:  source.Pos{File: list.file},
			What: "the " + list.kind.GroupResource().Resource + " that the collector of the bundle could not list",
			Cure: "fix the errors that this file names and collect the bundle again, or use sim snapshot",
		})
	}
}
