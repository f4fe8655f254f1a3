// Command api compares the promised Go packages of two copies of the repository, and fails if a change is incompatible.
package main

import (
	"errors"
	"fmt"
	"go/types"
	"log"
	"os"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

// promised are the packages that docs/example/README.md offers, and the package of the events in a Recording.
var promised = []string{
	"statefulsim/controller/statefulset",
	"statefulsim/scenarios",
	"statefulsim/sim",
	"statefulsim/sim/record",
	"statefulsim/sim/simtest",
	"statefulsim/sim/trace",
}

func main() {
	log.SetFlags(0)
	if len(os.Args) != 3 {
		log.Fatal("usage: api RELEASED-DIRECTORY CURRENT-DIRECTORY")
	}
	changes, err := incompatible(os.Args[1], os.Args[2], promised)
	if err != nil {
		log.Fatal(err)
	}
	if len(changes) > 0 {
		log.Fatalf("These changes break programs that use the released packages:\n%s", strings.Join(changes, "\n"))
	}
}

// incompatible returns the changes that can break a program that imports the named packages.
func incompatible(oldDir, newDir string, names []string) ([]string, error) {
	old, err := load(oldDir, names)
	if err != nil {
		return nil, err
	}
	// apidiff does not look into a type of another package, so it would miss a field that scenarios.Scenario has lost.
	all, aliased := slices.Clone(names), map[string]bool{}
	for _, p := range old {
		for _, target := range aliasTargets(p) {
			all = append(all, target.Pkg().Path())
			aliased[target.Pkg().Path()+"."+target.Name()] = true
		}
	}
	slices.Sort(all)
	all = slices.Compact(all)
	old, oldErr := load(oldDir, all)
	current, newErr := load(newDir, all)
	if err := errors.Join(oldErr, newErr); err != nil {
		return nil, err
	}
	var found []string
	for _, name := range all {
		for _, change := range apidiff.Changes(old[name], current[name]).Changes {
			isPromised := slices.Contains(names, name) || aliased[name+"."+subject(change)]
			if isPromised && !change.Compatible {
				found = append(found, name+": "+change.Message)
			}
		}
	}
	return found, nil
}

// subject returns the name of the declaration that a change is about: T for "(*T).Method: removed".
func subject(change apidiff.Change) string {
	return strings.FieldsFunc(change.Message, func(r rune) bool { return strings.ContainsRune("(*).:[", r) })[0]
}

// aliasTargets returns the types that a package exports under an alias.
func aliasTargets(p *types.Package) (targets []*types.TypeName) {
	for _, name := range p.Scope().Names() {
		alias, isType := p.Scope().Lookup(name).(*types.TypeName)
		if !isType || !alias.Exported() || !alias.IsAlias() {
			continue
		}
		if named, is := types.Unalias(alias.Type()).(*types.Named); is && named.Obj().Pkg() != nil {
			targets = append(targets, named.Obj())
		}
	}
	return targets
}

func load(dir string, names []string) (map[string]*types.Package, error) {
	loaded, err := packages.Load(&packages.Config{Dir: dir, Mode: packages.NeedName | packages.NeedTypes}, names...)
	if err != nil {
		return nil, err
	}
	byName := map[string]*types.Package{}
	for _, p := range loaded {
		if len(p.Errors) > 0 {
			return nil, fmt.Errorf("cannot load %s in %s: %w", p.PkgPath, dir, p.Errors[0])
		}
		byName[p.PkgPath] = p.Types
	}
	return byName, nil
}
