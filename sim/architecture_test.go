package sim_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// waits lists the packages that may start goroutines or wait on time.
var waits = map[string]bool{"raftnode": true, "sim/engine": true, "sim/explore": true, "sim/serve": true, "sim/serve/launch": true, "sim/simtest": true, "cmd/sim": true,
	"sim/whatif/capture": true, "sim/engine/fleet": true, "cmd/sim/internal/guard": true}

// Only the packages in waits start goroutines or wait on time.
func TestOnlyRaftAndEngineWait(t *testing.T) {
	eachFile(t, func(pkg, file string, parsed *ast.File) {
		if waits[pkg] {
			return
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			if _, ok := n.(*ast.GoStmt); ok {
				t.Errorf("%s starts a goroutine", file)
			}
			call, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			if x, ok := call.X.(*ast.Ident); ok && x.Name == "time" {
				switch call.Sel.Name {
				case "Sleep", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick":
					t.Errorf("%s waits: time.%s", file, call.Sel.Name)
				case "Now", "Since", "Until":
					if file != filepath.Join("sim", "internal", "world", "run.go") { // it measures the wall time
						t.Errorf("%s reads the clock: time.%s", file, call.Sel.Name)
					}
				}
			}
			return true
		})
	})
}

// ownJSON lists the files that encode JSON which is no result for other programs, with what it is.
var ownJSON = map[string]string{
	"sim/whatif/capture/tree.go":  "objects",
	"sim/view/jsonout/jsonout.go": "the results themselves", "sim/engine/fleet/fleet.go": "answers of workers", "sim/serve/client.go": "requests",
	"sim/why/internal/backups/rerun.go": "a patch", "sim/ui/workshop/drills.go": "manifests", "sim/ui/web/internal/manual/scenarios.go": "a link",
}

// Results are written by package jsonout, so that no list is null.
func TestResultsAreWrittenInOnePlace(t *testing.T) {
	eachFile(t, func(pkg, file string, parsed *ast.File) {
		if !strings.HasPrefix(pkg, "sim") && !strings.HasPrefix(pkg, "cmd/sim") || ownJSON[filepath.ToSlash(file)] != "" {
			return
		}
		for n := range ast.Preorder(parsed) {
			if call, ok := n.(*ast.SelectorExpr); ok && types.ExprString(call) == "json.NewEncoder" {
				t.Errorf("%s encodes JSON by itself: use package jsonout", file)
			}
		}
	})
}

// eachFile calls f for every Go file of the module that is not a test.
func eachFile(t *testing.T, f func(pkg, file string, parsed *ast.File)) {
	t.Helper()
	files, err := parsedFiles()
	require.NoError(t, err)
	require.Greater(t, len(files), 50)
	for _, file := range slices.Sorted(maps.Keys(files)) {
		f(path.Dir(file), filepath.FromSlash(file), files[file])
	}
}

var parsedFiles = sync.OnceValues(func() (map[string]*ast.File, error) {
	root, files := os.DirFS(".."), map[string]*ast.File{}
	return files, fs.WalkDir(root, ".", func(file string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && file != "." {
			if _, err := fs.Stat(root, path.Join(file, "go.mod")); err == nil {
				return fs.SkipDir // a separate module
			}
		}
		if err != nil || d.IsDir() || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(root, file)
		if err == nil {
			files[file], err = parser.ParseFile(token.NewFileSet(), file, source, parser.SkipObjectResolution)
		}
		return err
	})
})
