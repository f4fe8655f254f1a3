// Package kind tells scenarios from manifests. It looks only at keys, so that a file with mistakes still goes to the
// reader that can explain them.
package kind

import (
	"io/fs"
	"os"
	"path"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// Kind is what an argument of a command names.
type Kind int

// The kinds of arguments.
const (
	Other     Kind = iota // a file that is unreadable, or has neither a scenario nor manifests
	Missing               // no file and no built-in scenario has the name
	Scenario              // a file, or a built-in scenario
	Manifests             // a file
	Directory
	Pipe // it can be read only once, so its reader has to call OfText
)

// Of returns what a name stands for. A file or directory hides a built-in scenario of the same name.
func Of(name string) Kind {
	info, err := os.Stat(name)
	switch {
	case name == objects.Stdin:
		return Pipe
	case err != nil && BuiltIn(name):
		return Scenario
	case err != nil:
		return Missing
	case info.IsDir():
		return Directory
	case !info.Mode().IsRegular():
		return Pipe
	}
	data, err := source.ReadFile(name, source.MaxBytes) // the beginning is enough
	if err != nil {
		return Other
	}
	return OfText(data)
}

// BuiltIn reports whether the library has a scenario of this name.
func BuiltIn(name string) bool {
	_, err := fs.Stat(scenarios.Library(), name+".yaml")
	return err == nil && path.Dir(name) == "." // subdirectories hold manifests
}

const (
	scenarioKeys = `for|manifests|steps|runs|clusters?|variants|lesson`
	manifestKeys = `apiVersion|kind`
)

var (
	topKey      = lazy.Regexp(`(?m)^\w+:`)
	lengthKey   = lazy.Regexp(`(?m)^for:`)
	scenarioKey = lazy.Regexp(`(?m)^(` + scenarioKeys + `):`)
	manifestKey = lazy.Regexp(`(?m)^(` + manifestKeys + `):`)

	// nestedKey also matches the key of alerting rules, which have a "for" of their own further down.
	nestedKey = lazy.Regexp(`(?m)^(?:[^#\n]*?[ \t{,])??["']?(?:(` + scenarioKeys + `)|(` + manifestKeys +
		`)|groups)["']? *:`)
)

// OfText returns Scenario, Manifests or Other.
func OfText(data []byte) Kind {
	data = source.ToUTF8(data)
	switch {
	case !topKey.Match(data):
		return byFirstKey(data)
	case manifestKey.Match(data) && !lengthKey.Match(data):
		return Manifests
	case scenarioKey.Match(data):
		return Scenario
	}
	return Other
}

// byFirstKey decides about JSON, and about YAML that is indented or in flow style.
func byFirstKey(data []byte) Kind {
	switch key := nestedKey.FindSubmatch(data); {
	case key != nil && key[1] != nil:
		return Scenario
	case key != nil && key[2] != nil:
		return Manifests
	}
	return Other
}
