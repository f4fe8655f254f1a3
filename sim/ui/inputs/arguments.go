// Package inputs turns the arguments of a command into what the command needs: it reads and renders manifests, wraps
// them in a first scenario or a sandbox, and takes the manifests out of a scenario.
package inputs

import (
	"fmt"
	"slices"

	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/ui/inputs/kind"
)

// AreManifests reports whether the arguments of a command that runs scenarios are together the manifests of one
// workload. In doubt they are scenarios, and get the errors of scenarios. A single pipe counts as manifests until it
// has been read: see Workload.IsScenario.
func AreManifests(names []string) bool {
	some := isOnePipe(names)
	for _, name := range names {
		switch is := kind.Of(name); {
		case is == kind.Scenario, is == kind.Directory && kind.BuiltIn(name):
			return false
		case is == kind.Manifests, is == kind.Directory, name == objects.Stdin:
			some = true
		}
	}
	return some
}

// CheckUnmixed returns an error if the arguments name both a scenario and a file of manifests.
func CheckUnmixed(names []string) error {
	byKind := map[kind.Kind]string{}
	for _, name := range names {
		byKind[kind.Of(name)] = name
	}
	if scenario, manifest := byKind[kind.Scenario], byKind[kind.Manifests]; scenario != "" && manifest != "" {
		return fmt.Errorf("%q is a scenario and %q is a manifest: give either scenarios or manifests", scenario, manifest)
	}
	return nil
}

// CutObject splits the arguments of sim why into the name of an object, if there is one, and what is to be run.
func CutObject(args []string) (object, rest []string) {
	if len(args) < 2 || AreManifests(args[:1]) && !mayBeObject(args[0]) {
		return nil, args
	}
	return args[:1], args[1:]
}

// mayBeObject reports whether a path also reads as the name of an object. A directory often has its StatefulSet's name.
func mayBeObject(path string) bool { return source.IsName(path) && kind.Of(path) == kind.Directory }

// Arguments returns the words with which sim run and sim why read the same manifests again.
func (r *Reader) Arguments(names []string) []string {
	args := slices.Clone(names)
	if len(args) > 1 && mayBeObject(args[0]) {
		args[0] = "./" + args[0]
	}
	return append(args, r.Flags()...)
}

// Flags returns the flags that stand for the reader's settings.
func (r *Reader) Flags() (flags []string) {
	add := func(flag string, values ...string) {
		for _, value := range values {
			if value != "" {
				flags = append(flags, flag, value)
			}
		}
	}
	add("--values", r.Values...)
	add("--namespace", r.Namespace)
	add("--workload", r.Workload)
	add("--api-versions", r.APIVersions...)
	if r.Recursive {
		flags = append(flags, "--recursive")
	}
	if r.Download {
		flags = append(flags, "--download")
	}
	return flags
}
