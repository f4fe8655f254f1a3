package sim_test

import (
	"go/ast"
	"go/token"
	"go/types"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// readsOnItsOwn lists the packages and files that read or decode something other than a user's text, with what that is.
var readsOnItsOwn = map[string]string{
	"scenarios/source":        "is the reader",
	"controller/internal/rig": "golden files of tests",
	"raftnode":                "simulated disks",
	"volume":                  "simulated disks",
	"volume/files":            "simulated disks",
	"sim/internal/script":     "files of simulated containers",
	"sim/internal/database/replicated/recovery.go": "simulated backups",
	"scenarios/software/shell":                     "scripts, which are values of manifests",
	"cmd/sim/internal/guard/guard.go":              "the output of its own child process",
	"sim/engine/fleet/fleet.go":                    "the output of its own child process",
	"sim/check/repo/checkout.go":                   "the output of git",
	"sim/whatif/capture/client.go":                 "HTTP bodies",
	"sim/serve/limits.go":                          "HTTP bodies",
	"sim/serve/webhook_servers.go":                 "HTTP bodies",
	"sim/simtest/pod.go":                           "HTTP bodies",
	"sim/ui/web":                                   "the files of the site",
	"sim/ui/web/internal/manual":                   "embedded files",
	"sim/ui/web/worker/files.go":                   "embedded files",
	"sim/ui/web/wasm":                              "the Go toolchain",
	"sim/ui/web/worker/problems.go":                "positions as the browser's editor counts them",
}

// What a user wrote goes through package source, which knows encodings, byte order marks, line ends and size limits.
func TestOneReader(t *testing.T) {
	eachFile(t, func(pkg, file string, parsed *ast.File) {
		if readsOnItsOwn[pkg] != "" || readsOnItsOwn[filepath.ToSlash(file)] != "" || strings.HasPrefix(pkg, ".ci") {
			return
		}
		for _, declaration := range parsed.Decls {
			assert.Empty(t, ownReading(declaration), "%s: use source.Load, LoadFile, LoadFS, NewReader or ToUTF8", file)
		}
	})
}

// ownReading returns the expressions with which a declaration reads or decodes text by itself.
func ownReading(declaration ast.Decl) (found []string) {
	var buffers []string // they are fine around text that package source has decoded
	isDecoded := false
	for node := range ast.Preorder(declaration) {
		switch node := node.(type) {
		case *ast.BasicLit:
			text, _ := strconv.Unquote(node.Value)
			isMark := slices.Contains([]string{"\ufeff", "\xff\xfe", "\xfe\xff"}, text)
			isDecoder := text == "unicode/utf16" || strings.HasPrefix(text, "golang.org/x/text/encoding")
			if node.Kind == token.STRING && (isMark || isDecoder) {
				found = append(found, node.Value)
			}
		case *ast.CallExpr:
			switch name := types.ExprString(node.Fun); name {
			case "os.ReadFile", "fs.ReadFile", "io.ReadAll":
				found = append(found, name)
			case "bufio.NewScanner", "bufio.NewReader", "bufio.NewReaderSize":
				buffers = append(buffers, name)
			case "source.NewReader", "source.ToUTF8":
				isDecoded = true
			case "strings.ReplaceAll", "bytes.ReplaceAll":
				if strings.Contains(types.ExprString(node.Args[1]), `"\r\n"`) {
					found = append(found, types.ExprString(node))
				}
			}
		}
	}
	if isDecoded {
		return found
	}
	return append(found, buffers...)
}
