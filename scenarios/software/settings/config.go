// Package settings reads what a server would be configured with, from the manifests alone.
//
// It works in two steps. Pod.Starts follows a container's command, through its scripts and those of the init containers, to the programs that
// they run and the files that they leave. Where a condition cannot be decided it follows both branches, so the result is a list of ways.
// Dialect.Read then parses the flags, variables and files of the server in one way, in the order in which the software applies them.
//
// Packages waits and handlers ask the same reader about waits, probes and hooks, with Pod.Try. The models of
// databases ask it through Script.
//
// The package knows no software. Dialects come from package profile.
package settings

import (
	"slices"
	"strings"
)

// Hidden stands for text that only a real run would tell, such as the output of a command or a value in a Secret that is not in the manifests.
const Hidden = "…"

// PodIP stands for the pod's own address. It is one that RFC 5737 reserves for examples.
const PodIP = "192.0.2.1"

// Known reports whether a text has no Hidden part.
func Known(text string) bool { return !strings.Contains(text, Hidden) }

// Ground is how a fact is known.
type Ground string

const (
	Read     Ground = "read"     // the manifests set it
	Default  Ground = "default"  // nothing sets it
	Answered Ground = "answered" // the user has said so
	Unknown  Ground = "unknown"  // something that cannot be read may set it
)

// Via is how a setting reaches a server.
type Via string

const (
	ViaFlag     Via = "flag"
	ViaVariable Via = "variable"
	ViaFile     Via = "file"
)

// Origin is where a setting is written.
type Origin struct {
	Via       Via    `json:"via,omitempty"`
	Name      string `json:"name,omitempty"`      // of the flag or the variable, or the path of the file
	Container string `json:"container,omitempty"` // whose command, variables or script have it
	Object    Ref    `json:"object,omitzero"`     // that has the text; zero if the pod template has it
	Key       string `json:"key,omitempty"`       // in that object
	Line      int    `json:"line,omitempty"`      // in the file, from 1
}

// Ref names a ConfigMap or a Secret in the pod's namespace.
type Ref struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
}

func (r Ref) String() string { return r.Kind + " " + r.Name }

// Fact is the value of a setting, and how it is known.
type Fact struct {
	Value  string `json:"value"` // of an unknown fact, the likeliest one
	Ground Ground `json:"ground"`
	From   Origin `json:"from,omitzero"`
	Why    string `json:"why,omitempty"` // it is unknown, as a clause
}

// Entry is one place that sets something.
type Entry struct {
	Key   string // as Normal returns it; the keys of nested blocks are joined by dots
	Value string
	From  Origin
}

// Gap is a source of settings that cannot be read.
type Gap struct {
	Why  string   // as a clause
	Keys []string // the only settings that it can have; nil if it can have any
}

// Config is all that a server is configured with in one way of starting.
type Config struct {
	Entries  []Entry // a later one overrides an earlier one
	Gaps     []Gap
	Files    []string // those that the server reads
	Operands []string // the arguments that are no flags
	Args     []string // all arguments
	Env      Env

	// Entrypoint reports whether a script of the image starts the server, rather than a command in the manifests.
	Entrypoint bool
	Named      bool // the command names the server's program

	Way *Way

	failure string // why the files that scripts have written may be unfinished, as a clause
}

// Normal returns the one spelling of a name: --election-timeout, ELECTION_TIMEOUT and election.timeout are the same setting.
func Normal(name string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return r == '-' || r == '_' || r == '.' }), ".")
}

func normals(names []string) []string {
	all := make([]string, len(names))
	for i, name := range names {
		all[i] = Normal(name)
	}
	return all
}

// All returns the entries that set one of some names of a setting.
func (c *Config) All(names ...string) (all []Entry) {
	keys := normals(names)
	for _, e := range c.Entries {
		if slices.Contains(keys, e.Key) {
			all = append(all, e)
		}
	}
	return all
}

// Get returns the value that the server uses. A value that can be read counts even if a gap could override it: only an absence is in doubt.
func (c *Config) Get(names ...string) Fact {
	all := c.All(names...)
	if len(all) == 0 {
		return c.absent(normals(names))
	}
	return c.fact(all[len(all)-1])
}

func (c *Config) fact(e Entry) Fact {
	if c.failure != "" && e.From.Via == ViaFile {
		if file, _ := c.Way.Files.Open(e.From.Name); file != nil && file.written {
			return Fact{Value: e.Value, Ground: Unknown, From: e.From, Why: c.failure}
		}
	}
	if !Known(e.Value) {
		return Fact{Value: e.Value, Ground: Unknown, From: e.From, Why: "its value is known only when the pod runs"}
	}
	return Fact{Value: e.Value, Ground: Read, From: e.From}
}

func (c *Config) absent(keys []string) Fact {
	for _, gap := range c.Gaps {
		if gap.Keys == nil || slices.ContainsFunc(keys, func(key string) bool { return slices.Contains(gap.Keys, key) }) {
			return Fact{Ground: Unknown, Why: gap.Why}
		}
	}
	return Fact{Ground: Default}
}

// List returns the items of a setting that is repeated, or has commas or spaces between them. The last source that has it replaces the others.
func (c *Config) List(names ...string) (items []string, _ Fact) {
	fact := c.Get(names...)
	for _, e := range c.All(names...) {
		if e.From.Via == fact.From.Via && e.From.Name == fact.From.Name {
			items = append(items, Items(e.Value)...)
		}
	}
	return items, fact
}

// Items splits a value that is a list, with or without brackets and quotes.
func Items(value string) []string {
	if strings.HasPrefix(value, "[") && strings.HasSuffix(value, "]") {
		value = value[1 : len(value)-1]
	}
	return strings.FieldsFunc(value, func(r rune) bool { return strings.ContainsRune(", \t\n\"'", r) })
}

// Under returns the entries in a block, with their keys from there on.
func (c *Config) Under(block string) (all []Entry) {
	prefix := Normal(block) + "."
	for _, e := range c.Entries {
		if key, is := strings.CutPrefix(e.Key, prefix); is {
			all = append(all, Entry{key, e.Value, e.From})
		}
	}
	return all
}

// Label returns the label of the last block of a kind: "raft" for storage "raft" { … }.
func (c *Config) Label(block string) Fact {
	all := c.Under(block)
	if len(all) == 0 {
		return c.absent([]string{Normal(block)})
	}
	last := all[len(all)-1]
	last.Value, _, _ = strings.Cut(last.Key, ".")
	return c.fact(last)
}

// On reads a value that is yes or no, in the spellings of any software. known is false if it is neither.
func On(value string) (on, known bool) {
	switch strings.ToLower(value) {
	case "1", "on", "true", "yes", "y":
		return true, true
	case "0", "off", "false", "no", "n":
		return false, true
	}
	return false, false
}
