package reference

import (
	"flag"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
)

var update = flag.Bool("update", false, "write the glossary of docs/concepts.md again")

func TestGlossary(t *testing.T) {
	const file, begin, end = "../../../docs/concepts.md", "<!-- generated: glossary -->\n", "<!-- end -->"
	page, err := os.ReadFile(file)
	require.NoError(t, err)
	want, rest, _ := strings.Cut(string(page), begin)
	_, after, found := strings.Cut(rest, end)
	require.True(t, found, "%s lacks the block", file)
	want += begin
	for _, term := range read[vocabulary]("term.yaml").Glossary {
		name := strings.ToUpper(term.Name[:1]) + term.Name[1:]
		if term.Page != "" {
			name = "[" + name + "](" + term.Page + ")"
		}
		want += "- **" + name + "**: " + term.Means + "\n"
	}
	if want += end + after; *update {
		require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
		return
	}
	require.Equal(t, want, string(page), "run the test with -update")
}

// Each word in the tables and constants from which cards and reports are written is a term. The source is read, so a new word fails too.
func TestShownWordsAreTerms(t *testing.T) {
	shown := []string{"first", "then", "not tried", "card", "lucky placement", "stand-in", "redacted1", "redacted12", "Downtime:"}
	for dir, names := range map[string][]string{
		"../../internal/world/failover": {"phaseNames"},
		"../../check":                   {"Yes", "NotSimulated", "said", "signs"},
		"../../check/against":           {"signs"},
		"../../check/rules":             {"Must"},
		"../../view/narration":          {"Reproduced", "downtime", "label"},
	} {
		declared := declaredWords(t, dir)
		for _, name := range names {
			require.NotEmpty(t, declared[name], "%s declares no %s", dir, name)
			shown = append(shown, declared[name]...)
		}
	}
	book := Load()
	for _, word := range shown {
		if answer := book.Ask(word); assert.Equal(t, ByName, answer.Match, "%q needs a meaning in data/term.yaml", word) {
			assert.Equal(t, Term, answer.Entries[0].Kind, word)
		}
	}
	for _, e := range book.List(Term) {
		if e.Page != "" {
			assert.FileExists(t, "../../../docs/"+e.Page)
		}
	}
}

// declaredWords returns the strings of each function, and of each block of constants or variables by all its names. Of a map only the keys count.
func declaredWords(t *testing.T, dir string) map[string][]string {
	files, err := filepath.Glob(dir + "/*.go")
	require.NoError(t, err)
	declared := map[string][]string{}
	for _, file := range slices.DeleteFunc(files, func(file string) bool { return strings.HasSuffix(file, "_test.go") }) {
		parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		for node := range ast.Preorder(parsed) {
			switch decl := node.(type) {
			case *ast.FuncDecl:
				if decl.Recv == nil {
					declared[decl.Name.Name] = stringsIn(decl)
				}
			case *ast.GenDecl:
				for _, spec := range decl.Specs {
					if value, is := spec.(*ast.ValueSpec); is {
						declared[value.Names[0].Name] = append(declared[value.Names[0].Name], stringsIn(decl)...)
					}
				}
			}
		}
	}
	return declared
}

func stringsIn(node ast.Node) (all []string) {
	ast.Inspect(node, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.KeyValueExpr:
			all = append(all, stringsIn(n.Key)...)
			return false
		case *ast.BasicLit:
			if text, err := strconv.Unquote(n.Value); err == nil {
				all = append(all, text)
			}
		}
		return true
	})
	return all
}

func TestSoftwareSaysHowItIsSimulated(t *testing.T) {
	book := Load()
	for _, p := range profile.Builtin().All() {
		for _, name := range append([]string{p.Name}, p.Recognise.Images...) {
			if answer := book.Ask(name); answer.Match != ByKind {
				assert.Contains(t, refsOf(answer.Entries), Ref{Software, p.Name}, name)
			}
		}
	}
	for question, want := range map[string][]string{
		"postgresql":             {"one pod runs as `replicated,replication=async,failover=never`, several as `plain`", "run as `patroni`"},
		"mysql":                  {"run as `galera`", "run as `group-replication`"},
		"valkey":                 {"one pod runs as `redis`, several as `sentinel`", "`redis-cluster`"},
		"kafka":                  {"one pod or several run as `kafka`", "several pods run as `plain`"},
		"software elasticsearch": {"Mode `zen`, if `old`"},
		"vault":                  {"Pitfall `sealed-after-restart`", "Source: https://developer.hashicorp.com/vault/docs/concepts/seal", "Setting `port`"},
		"raft":                   {"The real library hashicorp/raft"},
	} {
		for _, text := range want {
			assert.Contains(t, book.Ask(question).Text(0), text, question)
		}
	}
}

func TestSeveritySaysThatItVaries(t *testing.T) {
	assert.Contains(t, Load().Ask("no-readiness").Text(0), "severity: must if a drill or the manifests prove the harm; otherwise should")
}
