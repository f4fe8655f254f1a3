package sim_test

import (
	"go/ast"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A layer is a box in the diagram of docs/architecture.md. Its packages may import each other, and all layers below it.
type layer struct {
	name  string
	dirs  []string // a package belongs to the layer that lists its nearest directory
	below []*layer
}

var (
	kubernetes = &layer{name: "Kubernetes", dirs: []string{"controller"}}
	hardware   = &layer{name: "links, disks and Raft", dirs: []string{"network", "volume", "raftnode"}}
	language   = &layer{name: "the language", below: []*layer{kubernetes}, dirs: []string{"scenarios"}}

	recording = &layer{name: "the recording", below: []*layer{language, hardware}, dirs: []string{
		"sim/record", "sim/trace", "sim/invariants", "sim/alerts/verdict", "sim/engine/defect", "sim/view/jsonout",
		"sim/internal/apiserver", "sim/internal/database/release", "sim/internal/format", "sim/internal/jobs",
		"sim/internal/kubecmd", "sim/internal/kubeevents", "sim/internal/measure", "sim/internal/snapshot",
		"sim/internal/fix",
	}}
	views = &layer{name: "the views", below: []*layer{recording}, dirs: []string{
		"sim/view", "sim/why", "sim/ui/command", "sim/ui/session",
	}}
	virtualTime = &layer{name: "the engine", below: []*layer{recording}, dirs: []string{
		"sim/engine", "sim/internal/core",
	}}
	programs = &layer{name: "the programs in pods", below: []*layer{virtualTime}, dirs: []string{
		"sim/internal/workload", "sim/internal/database", "sim/internal/script",
	}}
	recognition = &layer{name: "the recognition of software", below: []*layer{programs}, dirs: []string{
		"sim/check/rules", "sim/check/software", "sim/whatif/workloads",
	}}
	clusters = &layer{name: "the cluster", below: []*layer{recognition}, dirs: []string{
		"sim/internal/cluster", "sim/internal/loaded",
	}}
	runs = &layer{name: "the world", below: []*layer{clusters}, dirs: []string{"sim"}}

	commands = &layer{name: "the commands", below: []*layer{runs, views}, dirs: []string{
		"sim/alerts", "sim/check", "sim/explore", "sim/rehearse", "sim/serve", "sim/simtest", "sim/whatif",
		"sim/why/cure", "sim/why/diagnose", "sim/ui/inputs/kind", "sim/internal/browser", "sim/internal/propose",
		"sim/internal/fix/try",
	}}
	interfaces = &layer{name: "the user interfaces", below: []*layer{commands}, dirs: []string{"sim/ui", "docs"}}
	frontEnds  = &layer{name: "the programs", below: []*layer{interfaces}, dirs: []string{"cmd", "tui"}}
)

// andBelow returns the layer and all that it may import.
func (l *layer) andBelow() []*layer {
	all := []*layer{l}
	for _, lower := range l.below {
		all = append(all, lower.andBelow()...)
	}
	return all
}

func layerOf(pkg string) (found *layer) {
	nearest := ""
	for _, l := range frontEnds.andBelow() {
		for _, dir := range l.dirs {
			if isIn(pkg, dir) && len(dir) > len(nearest) {
				found, nearest = l, dir
			}
		}
	}
	return found
}

// isIn reports whether a package is in one of the directories, or below one.
func isIn(pkg string, dirs ...string) bool {
	return slices.ContainsFunc(dirs, func(dir string) bool { return strings.HasPrefix(pkg+"/", dir+"/") })
}

// ownImports returns what each package imports from this module.
func ownImports(t *testing.T) map[string][]string {
	imports := map[string][]string{}
	eachFile(t, func(pkg, _ string, parsed *ast.File) {
		for _, spec := range parsed.Imports {
			own, is := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "statefulsim/")
			if is && !slices.Contains(imports[pkg], own) {
				imports[pkg] = append(imports[pkg], own)
			}
		}
	})
	return imports
}

func TestImportsRunDownward(t *testing.T) {
	for pkg, imports := range ownImports(t) {
		from := layerOf(pkg)
		require.NotNil(t, from, "%s is in no layer", pkg)
		for _, imported := range imports {
			if to := layerOf(imported); !slices.Contains(from.andBelow(), to) {
				t.Errorf("%s (%s) imports %s, which is not below it", pkg, from.name, imported)
			}
		}
	}
}

// Controllers meet only at the API server, and databases only on the network. They share no code but these libraries.
func TestImportsBetweenSiblings(t *testing.T) {
	imports := ownImports(t)
	for parent, shared := range map[string][]string{
		"controller/": {
			"store", "kinds", "api/admission", "addon/velero/v1", "condition", "identity", "imageref", "internal",
			"lazy", "slim", "words", "volumebinding/pv", "scheduler", "endpoints", "kubectl/cmdline",
		},
		"controller/addon/":      {},
		"sim/internal/database/": {"member", "mysqld", "release", "single", "partitions/layout", "partitions/quorum"},
	} {
		for pkg := range imports {
			from, isChild := strings.CutPrefix(pkg, parent)
			own, _, _ := strings.Cut(from, "/")
			for _, imported := range imports[pkg] {
				if to, isSibling := strings.CutPrefix(imported, parent); isChild && isSibling {
					assert.True(t, isIn(to, own) || isIn(to, shared...), "%s imports %s", pkg, imported)
				}
			}
		}
	}
	assert.Empty(t, imports["controller/statefulset"], "users are promised that it imports nothing else")
	assert.Empty(t, imports["network"])
	assert.Equal(t, []string{"volume/files"}, imports["raftnode"])
	assert.Equal(t, []string{"volume/files"}, imports["volume"])
}

func TestImportsOfTesting(t *testing.T) {
	eachFile(t, func(pkg, file string, parsed *ast.File) {
		for _, spec := range parsed.Imports {
			if spec.Path.Value == `"testing"` {
				assert.Contains(t, []string{"sim/engine", "sim/simtest"}, pkg, "%s imports testing outside tests", file)
			}
		}
	})
}

// These rules hold for all that a package brings with it, not only for its own imports.
func TestWhatPackagesDependOn(t *testing.T) {
	imports := ownImports(t)
	dependencies := func(pkg string) []string {
		all := []string{pkg}
		for i := 0; i < len(all); i++ {
			for _, next := range imports[all[i]] {
				if !slices.Contains(all, next) {
					all = append(all, next)
				}
			}
		}
		return all[1:]
	}
	// Every database needs workload, so none of them comes with a view either.
	engine := []string{"sim", "sim/engine", "sim/internal/cluster", "sim/internal/workload", "raftnode"}
	const parser, kubectl = "scenarios/lang/parser", "controller/kubectl"
	for view, without := range map[string][]string{
		"sim/view/story": {parser, kubectl}, "sim/view/inspect": {parser, kubectl}, "sim/why": {parser, kubectl}, "sim/view/narration": {parser, kubectl},
		"sim/view/report": {parser, kubectl}, "sim/view/report/html": {parser, kubectl}, "sim/view/describe": {parser}, "sim/ui/session": nil, "tui": nil,
	} {
		all := dependencies(view)
		require.Contains(t, all, "sim/record", view)
		for _, other := range slices.Concat(engine, without) {
			assert.NotContains(t, all, other, view)
		}
	}
	// Package why needs more, since it asks the controllers for their own rules, and so do the views that import it.
	for _, view := range []string{"sim/view/story", "sim/view/inspect"} {
		assert.LessOrEqual(t, len(dependencies(view)), 27, "%s depends on %v", view, dependencies(view))
	}
}
