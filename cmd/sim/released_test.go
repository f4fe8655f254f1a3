package main

import (
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/reference"
)

// This is not -update, so that rewriting expected outputs cannot change a promise.
var release = flag.Bool("release", false, "add what this version offers to the lists in "+releasedDir)

const releasedDir = "testdata/released"

// offers is a set of facts on which users' scripts can depend, such as "sim run --seed".
type offers map[string]bool

func (o offers) add(words ...string) { o[strings.Join(words, " ")] = true }

// keepPromises fails if a line of a released list is no longer offered. With -release the list grows; it never shrinks.
func (o offers) keepPromises(t *testing.T, list string) {
	t.Helper()
	file := filepath.Join(releasedDir, list+".txt")
	text, err := os.ReadFile(file)
	if !*release {
		require.NotEmpty(t, text, "%s: %v", file, err)
	}
	for line := range strings.Lines(string(text)) {
		if promise := strings.TrimSpace(line); !o[promise] {
			t.Errorf("%s: a release offered %q, and this version does not", file, promise)
		}
	}
	if *release && !t.Failed() {
		lines := strings.Join(slices.Sorted(maps.Keys(o)), "\n") + "\n"
		require.NoError(t, os.WriteFile(file, []byte(lines), 0o644))
	}
}

func TestReleasedCommands(t *testing.T) {
	root := command()
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	found := offers{}
	found.addCommand("sim", root)
	found.keepPromises(t, "commands")
}

func (o offers) addCommand(typed string, cmd *cobra.Command) {
	o.add(typed)
	addFlag := func(f *pflag.Flag) {
		if f.Name == "worker" { // only sim itself passes it
			return
		}
		value := ""
		if f.NoOptDefVal == "" {
			value = " VALUE"
		}
		o.add(typed, "--"+f.Name+value)
		if f.Shorthand != "" {
			o.add(typed, "-"+f.Shorthand, "means", "--"+f.Name)
		}
	}
	cmd.LocalFlags().VisitAll(addFlag)
	cmd.InheritedFlags().VisitAll(addFlag)
	for _, sub := range cmd.Commands() {
		for _, name := range append([]string{sub.Name()}, sub.Aliases...) {
			o.addCommand(typed+" "+name, sub)
		}
	}
}

// The reference is made from the simulator's own tables, so it has the faults, drills, advice, metrics and keys that exist.
func TestReleasedNames(t *testing.T) {
	onlyHeadings := []reference.Kind{
		reference.Term, reference.Behaviour, reference.Assumption, reference.Component, reference.Limit, reference.Rule,
	}
	found := offers{}
	for e := range reference.Load().All() {
		if slices.Contains(onlyHeadings, e.Kind) {
			continue
		}
		found.add(string(e.Kind), e.Name)
		for _, part := range slices.Concat(e.Values, e.Flags, e.Keys) {
			found.add(string(e.Kind), e.Name, part)
		}
	}
	found.keepPromises(t, "names")
}

func TestReleasedLibrary(t *testing.T) {
	found := offers{}
	for _, s := range scenarios.All() {
		runs, err := scenarios.Find(s.Name)
		require.NoError(t, err)
		found.add("scenario", s.Name)
		for _, run := range runs {
			if run.Variant != "" {
				found.add("scenario", s.Name, run.Variant)
			}
		}
	}
	for _, name := range lessons.Names() {
		found.add("lesson", name)
	}
	found.keepPromises(t, "library")
}

// These ids appear in JSON, in metrics or after --accept, and no table lists them. They are the constants of a type.
func TestReleasedIDs(t *testing.T) {
	found := offers{}
	for _, ids := range []struct{ of, dir, typeName string }{
		{"cause", "sim/whatif/harm", "Kind"},
		{"effect", "sim/whatif/harm", "Effect"},
		{"change", "sim/whatif/harm", "ChangeKind"},
		{"failure", "sim/whatif/failures", "Kind"},
		{"cost", "sim/whatif/failures", "Cost"},
		{"what-if", "sim/whatif/ask", "Kind"},
		{"loss", "sim/internal/measure", "LossKind"},
		{"block", "sim/whatif", "Block"},
		{"finding", "sim/check", "FindingKind"},
		{"basis", "sim/check", "Basis"},
		{"source", "sim/check/repo", "Kind"},
		{"disturbance", "sim/serve/search", "Kind"},
	} {
		values := constantsOf(t, filepath.Join("../..", ids.dir), ids.typeName)
		require.NotEmpty(t, values, "has the type %s left %s?", ids.typeName, ids.dir)
		for _, value := range values {
			found.add(ids.of, value)
		}
	}
	found.keepPromises(t, "ids")
}

// constantsOf returns the literals that a package declares with a type.
func constantsOf(t *testing.T, dir, typeName string) (values []string) {
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	require.NoError(t, err)
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		for node := range ast.Preorder(file) {
			spec, isValue := node.(*ast.ValueSpec)
			if !isValue || len(spec.Values) == 0 {
				continue
			}
			declared, isNamed := spec.Type.(*ast.Ident)
			literal, isLiteral := spec.Values[0].(*ast.BasicLit)
			if isNamed && isLiteral && declared.Name == typeName {
				values = append(values, literal.Value)
			}
		}
	}
	return values
}
