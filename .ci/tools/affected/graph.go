package main

import (
	"maps"
	"path"
	"slices"
	"strings"
)

const (
	// slowMarker is the package with which a test says that it is slow.
	slowMarker = "statefulsim/sim/simtest/heavy"
	// manualTester is the package whose tests run the commands of the README and of the other pages.
	manualTester = "statefulsim/cmd/sim"
)

// builds has the dependencies that Go cannot see: the programs that a package or its tests build with "go build".
var builds = map[string][]string{
	"statefulsim/sim/ui/web":          {"statefulsim/cmd/web", "statefulsim/sim/ui/web/worker"}, // cmd/web imports it only for js
	"statefulsim/sim/internal/prose":  {"statefulsim/cmd/sim"},
	"statefulsim/cmd/sim/consistency": {"statefulsim/cmd/sim"},
	"statefulsim/conformance/served":  {"statefulsim/cmd/sim"},
}

// pkg is a package of this repository.
type pkg struct {
	name                 string // the import path
	module, dir          string // relative to the root
	imports, testImports []string
	embeds               []string // relative to dir
}

// graph has the packages by import path.
type graph map[string]*pkg

// affected returns the packages of a module whose tests depend on a changed file.
func (g graph) affected(module string, changed []string) (found []*pkg) {
	code, tests := map[*pkg]bool{}, map[*pkg]bool{}
	for _, file := range changed {
		g.mark(file, code, tests)
	}
	for _, name := range slices.Sorted(maps.Keys(g)) {
		p := g[name]
		if p.module == module && (tests[p] || g.testsUse(p, code)) {
			found = append(found, p)
		}
	}
	return found
}

// mark notes the packages whose code a file is a part of, and those that use it only in their tests.
func (g graph) mark(file string, code, tests map[*pkg]bool) {
	dir, base := path.Dir(file), path.Base(file)
	aboveTestdata, _, isTestdata := strings.Cut(file, "/testdata/")
	for _, p := range g {
		isRequirement := (base == "go.mod" || base == "go.sum") && dir == p.module
		inside, isInside := strings.CutPrefix(file, p.dir+"/")
		if isRequirement || isInside && slices.Contains(p.embeds, inside) {
			code[p] = true
		}
		// Tests also read the testdata of the packages above them.
		if isTestdata && strings.HasPrefix(p.dir+"/", aboveTestdata+"/") {
			tests[p] = true
		}
	}
	switch {
	case isTestdata:
	case path.Ext(file) == ".md":
		tests[g[manualTester]] = true
	case strings.HasSuffix(file, "_test.go"):
		tests[g.nearest(dir)] = true
	default: // also a deleted file, and one that is built only for another system
		code[g.nearest(dir)] = true
	}
}

// nearest returns the package in a directory or the closest one above it, or nil.
func (g graph) nearest(dir string) *pkg {
	for ; dir != "."; dir = path.Dir(dir) {
		for _, p := range g {
			if p.dir == dir {
				return p
			}
		}
	}
	return nil
}

func (g graph) hasSlowTests(p *pkg) bool {
	return g.testsUse(p, map[*pkg]bool{g[slowMarker]: true})
}

// testsUse reports whether the test program of p contains one of some packages.
func (g graph) testsUse(p *pkg, some map[*pkg]bool) bool {
	seen := map[string]bool{}
	var reaches func(name string) bool
	reaches = func(name string) bool {
		imported, isOurs := g[name]
		if !isOurs || seen[name] {
			return false
		}
		seen[name] = true
		return some[imported] || slices.ContainsFunc(imported.imports, reaches)
	}
	return some[p] || slices.ContainsFunc(slices.Concat(p.imports, p.testImports), reaches)
}
