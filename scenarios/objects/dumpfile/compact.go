package dumpfile

import (
	"encoding/json"
	"fmt"
	"iter"
	"strings"

	"statefulsim/scenarios/source"
)

// This file looks into valid JSON without blanks. That is many times faster than decoding it.

// span is a part of a text.
type span struct{ from, to int }

func (s span) in(text string) string { return text[s.from:s.to] }

// end returns the end of the value that begins at an index.
func end(text string, at int) int {
	for depth := 0; at < len(text); at++ {
		switch c := text[at]; c {
		case '"':
			for at++; text[at] != '"'; at++ {
				if text[at] == '\\' {
					at++
				}
			}
		case '{', '[':
			depth++
		case '}', ']', ',', ':':
			if depth == 0 {
				return at
			} else if c == '}' || c == ']' {
				depth--
			}
		}
	}
	return at
}

// members iterates over an object or an array; other values have none. A key is as it is written between its quotes.
func members(text string) iter.Seq2[string, span] {
	return func(yield func(string, span) bool) {
		if text == "" || text[0] != '{' && text[0] != '[' {
			return
		}
		for at := 1; at < len(text)-1; {
			key, to := "", end(text, at)
			if text[0] == '{' {
				key, at = text[at+1:to-1], to+1
				to = end(text, at)
			}
			if !yield(key, span{at, to}) {
				return
			}
			at = to + 1
		}
	}
}

// field returns the JSON at a path, or "".
func field(text string, path ...string) string {
	if len(path) == 0 {
		return text
	}
	for key, value := range members(text) {
		if key == path[0] {
			return field(value.in(text), path[1:]...)
		}
	}
	return ""
}

// text returns the string at a path, or "".
func text(of string, path ...string) (s string) {
	value := field(of, path...)
	if strings.HasPrefix(value, `"`) && !strings.Contains(value, `\`) {
		return value[1 : len(value)-1]
	} else if value != "" {
		_ = json.Unmarshal([]byte(value), &s) // it may be no string
	}
	return s
}

// edited returns an object with other values. "" removes one.
func edited(object string, edit func(key, value string) string) string {
	if !strings.HasPrefix(object, "{") {
		return object
	}
	var all []string
	for key, value := range members(object) {
		if now := edit(key, value.in(object)); now != "" {
			all = append(all, `"`+key+`":`+now)
		}
	}
	return "{" + strings.Join(all, ",") + "}"
}

// exceededLimit describes the limit of a document that a value exceeds, or returns "". Looking into the value takes time
// for each level, and decoding it takes memory for each of its parts.
func exceededLimit(text string) string {
	for at, depth, commas := 0, 0, 0; at < len(text); at++ {
		switch text[at] {
		case '"':
			at = end(text, at) - 1
		case '{', '[':
			if depth++; depth > source.MaxDepth {
				return fmt.Sprintf("it is nested more than %d deep", source.MaxDepth)
			}
		case '}', ']':
			depth--
		case ',':
			if commas++; commas > source.MaxNodes {
				return fmt.Sprintf("it has more than %d values", source.MaxNodes)
			}
		}
	}
	return ""
}

// forest has the trees of short values, so that the kinds, labels and owners which objects repeat are built once.
type forest map[string]*source.Node

// tree returns a value as package redact takes it.
func (f forest) tree(value string) *source.Node {
	const longestShared, mostShared = 256, 10_000
	if len(value) > longestShared {
		return f.newTree(value)
	}
	n := f[value]
	if n == nil {
		if n = f.newTree(value); len(f) >= mostShared {
			clear(f)
		}
		f[value] = n
	}
	return n
}

func (f forest) newTree(value string) *source.Node {
	n := &source.Node{Kind: source.Float, Text: value, Size: 1}
	switch value[0] {
	case '"':
		n.Kind, n.Text = source.String, text(value)
	case 't', 'f':
		n.Kind = source.Bool
	case 'n':
		n.Kind = source.Null
	case '[':
		n.Kind, n.Text = source.Sequence, ""
	case '{':
		n.Kind, n.Text = source.Mapping, ""
	}
	for key, member := range members(value) {
		if n.Values = append(n.Values, f.tree(member.in(value))); n.Kind == source.Mapping {
			n.Keys = append(n.Keys, source.Key{Name: text(`"` + key + `"`)})
		}
	}
	return n
}
