package reference

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// rulesOf has the number of rules in each section of the table, so that none gets lost.
var rulesOf = []int{9, 4, 8, 12, 4, 5, 10, 4, 6, 9, 12, 24, 13, 6, 21, 28, 15, 10, 15, 11, 9, 6, 7, 11, 15, 5, 4, 26, 11, 6, 8}

// Every rule is in the table once, with its source, and with an existing test or the reason why it is not simulated.
func TestRules(t *testing.T) {
	rows := rulesByNumber(t)
	tests := map[string]map[string]bool{}
	for section, many := range rulesOf {
		for n := 1; n <= many; n++ {
			number := fmt.Sprintf("%d.%d", section, n)
			row, ok := rows[number]
			if !ok {
				t.Errorf("the table has no rule %s", number)
				continue
			}
			delete(rows, number)
			require.NotEmpty(t, row.Says, number)
			require.NotEmpty(t, row.Source, number)
			require.True(t, (row.NotModelled == "") != (len(row.Tests) == 0), "rule %s needs either tests or notModelled", number)
			for _, test := range row.Tests {
				if !exists(t, test, tests) {
					t.Errorf("rule %s refers to the test %s, which does not exist", number, test)
				}
			}
		}
	}
	require.Empty(t, rows, "rules outside of the sections")
}

func rulesByNumber(t *testing.T) map[string]rule {
	rows := map[string]rule{}
	for _, s := range read[[]section]("rules.yaml") {
		for _, r := range s.Rules {
			require.NotContains(t, rows, r.Number)
			require.True(t, strings.HasPrefix(r.Number, s.Number+"."), "rule %s is in section %s", r.Number, s.Number)
			rows[r.Number] = r
		}
	}
	return rows
}

// exists reports whether a test or a golden file exists. A test is written as the directory of its package, a colon, and the name of the test
// or of a subtest that is a literal in the package's tests.
func exists(t *testing.T, test string, known map[string]map[string]bool) bool {
	dir, name, isTest := strings.Cut(test, ":")
	if !isTest {
		_, err := os.Stat(filepath.Join("../../..", filepath.FromSlash(test)))
		return err == nil
	}
	if known[dir] == nil {
		known[dir] = testsIn(t, filepath.Join("../../..", filepath.FromSlash(dir)))
	}
	function, sub, nested := strings.Cut(name, "/")
	return known[dir][function] && (!nested || known[dir]["/"+sub])
}

// testsIn returns the names of a package's tests, and each string literal in its test files with a leading slash, since some are names of
// subtests.
func testsIn(t *testing.T, dir string) map[string]bool {
	found := map[string]bool{}
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	require.NoError(t, err)
	for _, file := range files {
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
		require.NoError(t, err)
		ast.Inspect(parsed, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				if n.Recv == nil && strings.HasPrefix(n.Name.Name, "Test") {
					found[n.Name.Name] = true
				}
			case *ast.BasicLit:
				if text, err := strconv.Unquote(n.Value); n.Kind == token.STRING && err == nil {
					found["/"+text] = true
				}
			}
			return true
		})
	}
	return found
}
