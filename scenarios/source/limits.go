package source

import (
	"errors"
	"fmt"
	"strings"
)

// The limits of a file. Real manifests stay far below them. They protect against malicious files.
const (
	MaxBytes         = 8 << 20
	MaxManifestBytes = 64 << 20  // for a file of manifests, since a dump of a whole cluster is large
	MaxResultBytes   = 512 << 20 // for a file that --results wrote
	MaxTokens        = 100_000   // YAML tokens in one document: the parser's time is quadratic in the number of a mapping's keys
	MaxDepth         = 100       // nested mappings and sequences
	MaxAliases       = 10_000    // in one document
	MaxNodes         = 1_000_000 // in one document, with aliases expanded; a long text counts as several
	MaxProblems      = 100       // of one sort in a file: each takes time to tell
)

// Memory grows with these numbers rather than with bytes. A file of MaxManifestBytes stays below them even if it
// consists of the smallest valid objects.
const (
	MaxDocuments  = 2_000_000
	MaxFileValues = 8_000_000
	MaxLines      = 16_000_000
)

const UsualSize = "a scenario or a manifest is a few hundred lines" // the cure for a file above the limits

func (p Place) overLimit(what string) Problem {
	problem := p.Problem(what, UsualSize)
	problem.OverLimit = true
	return problem
}

// weight is how many nodes a text counts for besides its own, so that aliases cannot multiply a long one.
func weight(text string) int { return len(text) / (2 * MaxManifestBytes / MaxNodes) }

var (
	tooManyValues    = fmt.Sprintf("the document has more than %d values when its aliases are expanded", MaxNodes)
	errTooManyValues = errors.New(tooManyValues)
)

// hasTooManyValues reports whether a document exceeds MaxNodes even before its aliases are expanded.
func hasTooManyValues(document string) bool {
	if len(document) <= MaxNodes {
		return false
	}
	values, _ := count(document)
	return values > MaxNodes
}

// exceededLimit describes the limit on lines, documents or values that a file exceeds, or returns "". A file that may
// have more bytes than a manifest, as a session may, can have more values in proportion.
func exceededLimit(content string, mostBytes int) string {
	if len(content) <= MaxDocuments {
		return ""
	}
	mostValues := MaxFileValues * max(mostBytes/MaxManifestBytes, 1)
	switch values, documents := count(content); {
	case documents > MaxDocuments:
		return fmt.Sprintf("the file has more than %d documents", MaxDocuments)
	case values > mostValues:
		return fmt.Sprintf("the file has more than %d values", mostValues)
	case strings.Count(content, "\n") > MaxLines:
		return fmt.Sprintf("the file has more than %d lines", MaxLines)
	}
	return ""
}

// LargeText is the number of bytes above which the parsed input outweighs all else that a command keeps.
const LargeText = 2 << 20

// OnLargeInput is called by a reader that is about to keep much in memory. A program may set it at its start, to tune
// the garbage collector; a library must not.
var OnLargeInput = func() {}
