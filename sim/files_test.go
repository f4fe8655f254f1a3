package sim_test

import (
	"go/ast"
	"path/filepath"
	"regexp"
	"testing"
)

var (
	inASimulation = regexp.MustCompile(`^(sim/internal/cluster|sim/internal/core|sim/internal/workload|raftnode|network|volume$)`)
	notInABrowser = regexp.MustCompile(`^(volume/temporary(_linux)?\.go|sim/internal/database/member/lab/.*)$`)
	touchesDisk   = regexp.MustCompile(`^(os\.|filepath\.(Glob|Walk|EvalSymlinks))`)
)

// A browser has no disk, so what runs in a simulation reaches its files through package volume/files.
func TestSimulationsDoNotTouchTheDisk(t *testing.T) {
	eachFile(t, func(pkg, file string, parsed *ast.File) {
		if !inASimulation.MatchString(pkg) || notInABrowser.MatchString(filepath.ToSlash(file)) {
			return
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			if use, is := n.(*ast.SelectorExpr); is {
				if x, is := use.X.(*ast.Ident); is && touchesDisk.MatchString(x.Name+"."+use.Sel.Name) {
					t.Errorf("%s uses %s.%s; use package volume/files", file, x.Name, use.Sel.Name)
				}
			}
			return true
		})
	})
}
