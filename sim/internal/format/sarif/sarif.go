// Package sarif writes findings in SARIF 2.1.0, which code hosts and editors show at their file and line. It writes the properties that GitHub's
// code scanning reads.
package sarif

import (
	"crypto/sha256"
	"fmt"
	"io"
	"net/url"
	"slices"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/view/jsonout"
)

// Levels of a finding.
const (
	Error   = "error"
	Warning = "warning"
	Note    = "note"
)

// Log is what one run of the program found.
type Log struct {
	Version    string // of the program
	Verdict    string
	Unfinished bool // somebody interrupted the run
	Findings   []Finding
	Bugs       defect.List
}

// Rule is a kind of finding.
type Rule struct {
	ID    string // never changes: hosts keep their alerts by it
	Level string // the usual one
	Title string // one sentence
	When  string // what makes it apply
	Why   string // why that matters
}

// Finding is one thing to look at.
type Finding struct {
	Rule    Rule
	Level   string
	Message []Paragraph // the first one says it all, since some viewers show no more
	At      Location
	About   string // tells it from the other findings of its rule, however lines move: an object and a field, never a line or a figure
}

// Location is a place in a file.
type Location struct {
	File         string // with slashes, from the root of the repository
	Line, Column int    // from 1; 0 is not known
}

// object is an object of JSON. Its keys are written in the order of the alphabet.
type object = map[string]any

const schema = "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json"

// Write writes the log as one document. The error is that of w.
func (l Log) Write(w io.Writer) error {
	var ids []string
	rules, results, seen := []object{}, []object{}, map[string]int{}
	for _, f := range l.Findings {
		if !slices.Contains(ids, f.Rule.ID) {
			ids, rules = append(ids, f.Rule.ID), append(rules, f.Rule.object())
		}
		hash := fmt.Sprintf("%.8x", sha256.Sum256([]byte(f.Rule.ID+"\x00"+f.About)))
		seen[hash]++
		results = append(results, object{
			"ruleId": f.Rule.ID, "ruleIndex": slices.Index(ids, f.Rule.ID), "level": f.Level, "message": message(f.Message), "locations": []object{f.At.object()},
			"partialFingerprints": object{"primaryLocationLineHash": fmt.Sprintf("%s:%d", hash, seen[hash])}, // the only key that GitHub reads
		})
	}
	return jsonout.Document(w, object{"$schema": schema, "version": "2.1.0", "runs": []object{{
		"tool":        object{"driver": object{"name": "sim", "version": l.Version, "rules": rules}},
		"invocations": []object{l.invocation()},
		"columnKind":  "unicodeCodePoints",
		"properties":  object{"verdict": l.Verdict},
		"results":     results,
	}}})
}

// invocation has the bugs as notifications, because they are about the tool and not about the user's files.
func (l Log) invocation() object {
	invocation := object{"executionSuccessful": !l.Unfinished && len(l.Bugs) == 0}
	var notifications []object
	for _, entry := range l.Bugs.Entries() {
		text := defect.Title + ": " + entry
		notifications = append(notifications, object{"level": Error, "message": message([]Paragraph{{Text: text}})})
	}
	if notifications != nil {
		invocation["toolExecutionNotifications"] = notifications
	}
	return invocation
}

func (r Rule) object() object {
	return object{
		"id": r.ID, "defaultConfiguration": object{"level": r.Level}, "properties": object{"tags": []string{"reliability"}},
		"shortDescription": description(r.Title), "fullDescription": description(r.When), "help": message([]Paragraph{{Text: r.When}, {Text: r.Why}}),
	}
}

// object names the first line if none is known, since GitHub wants one.
func (at Location) object() object {
	region := object{"startLine": max(at.Line, 1)}
	if at.Line > 0 && at.Column > 0 {
		region["startColumn"] = at.Column
	}
	uri := url.URL{Path: at.File}
	return object{"physicalLocation": object{"artifactLocation": object{"uri": uri.String(), "uriBaseId": "%SRCROOT%"}, "region": region}}
}
