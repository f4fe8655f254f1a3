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
	for _, name := range all {
		moveBack(old[name], current[name])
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

// moveBack finds the types that a package used to define, and now has as aliases of types in other packages. It makes
// each a type of the package again. Otherwise apidiff would report the type as replaced, together with every function
// that mentions it, and would never compare its fields and methods.
func moveBack(old, current *types.Package) {
	for _, name := range old.Scope().Names() {
		was, wasType := old.Scope().Lookup(name).(*types.TypeName)
		if !wasType || !was.Exported() || was.IsAlias() {
			continue
		}
		if moved := aliasTarget(current.Scope().Lookup(name)); moved != nil && moved.Pkg() != current {
			// Every use of the type points to this object, so it is changed in place.
			*moved = *types.NewTypeName(moved.Pos(), current, name, moved.Type())
		}
	}
}

// subject returns the name of the declaration that a change is about: T for "(*T).Method: removed".
func subject(change apidiff.Change) string {
	return strings.FieldsFunc(change.Message, func(r rune) bool { return strings.ContainsRune("(*).:[", r) })[0]
}

// aliasTargets returns the types that a package exports under an alias.
func aliasTargets(p *types.Package) (targets []*types.TypeName) {
	for _, name := range p.Scope().Names() {
		if target := aliasTarget(p.Scope().Lookup(name)); target != nil {
			targets = append(targets, target)
		}
	}
	return targets
}

// aliasTarget returns the defined type that an exported alias stands for, and nil for any other object.
func aliasTarget(obj types.Object) *types.TypeName {
	alias, isType := obj.(*types.TypeName)
	if !isType || !alias.Exported() || !alias.IsAlias() {
		return nil
	}
	if named, is := types.Unalias(alias.Type()).(*types.Named); is && named.Obj().Pkg() != nil {
		return named.Obj()
	}
	return nil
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
