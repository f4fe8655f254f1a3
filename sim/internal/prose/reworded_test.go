package prose

import (
	"encoding/json"
	"flag"
	"fmt"
	"go/ast"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

var manifests = flag.String("manifests", "", "check each entry of this `directory` too, with both programs")

func TestRewordedBuild(t *testing.T) {
	heavy.Test(t)
	f, err := module()
	require.NoError(t, err)
	library, err := filepath.Glob(filepath.Join(f.root, "scenarios", "*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, library)
	dir := t.TempDir()
	plain, reworded := filepath.Join(dir, "plain.exe"), filepath.Join(dir, "reworded.exe")
	for _, args := range [][]string{{"-o", plain}, {"-o", reworded, "-overlay", f.overlay(t, dir, quoted(t, library))}} {
		out, err := exec.Command("go", slices.Concat([]string{"build", "-C", f.root}, args, []string{"./cmd/sim"})...).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	story, err := exec.Command(reworded, "run", "primary-crash").Output()
	require.NoError(t, err, "%s", story)
	require.Contains(t, string(story), "mysql-0 si ydaeR niaga.")

	compare := func(args ...string) {
		t.Run(args[0]+"/"+filepath.Base(args[1]), func(t *testing.T) {
			t.Parallel()
			require.Equal(t, findings(t, plain, args), findings(t, reworded, args))
		})
	}
	for _, scenario := range library {
		compare("run", scenario)
	}
	for _, name := range []string{"mysql.yaml", "postgres.yaml", "redis.yaml", "kafka", "zookeeper", "mysql-backup"} {
		compare("check", filepath.Join(f.root, "scenarios", "manifests", name))
	}
	if *manifests != "" {
		entries, err := os.ReadDir(*manifests)
		require.NoError(t, err)
		for _, entry := range entries {
			compare("check", filepath.Join(*manifests, entry.Name()))
		}
	}
}

var quote = regexp.MustCompile(`(?:contains\(|With\(|(?:message|trouble) == |fails: )"([^"]+)"|(?:fails|words): ([^"].*?)(?:, kubectl|}|\n)`)

// quoted returns the phrases that scenarios look for in a message, as users may: each run of three words, since a message has several parts.
func quoted(t *testing.T, scenarios []string) (phrases []string) {
	for _, scenario := range scenarios {
		text, err := os.ReadFile(scenario)
		require.NoError(t, err)
		for _, found := range quote.FindAllStringSubmatch(string(text), -1) {
			words := strings.Fields(found[1] + found[2])
			for i := 0; len(words) > 1 && i < max(1, len(words)-2); i++ {
				phrases = append(phrases, strings.Join(words[i:min(i+3, len(words))], " "))
			}
		}
	}
	return phrases
}

// overlay writes the files with their sentences reworded, and returns the file that tells the go command of them.
func (f *flow) overlay(t *testing.T, dir string, quotes []string) string {
	files, count := map[string][]byte{}, 0
	for _, source := range slices.Backward(f.sources) { // so that the offsets of the others stay
		literal := source.(*ast.BasicLit)
		from, to := f.fset.Position(literal.Pos()), f.fset.Position(literal.End())
		text, err := strconv.Unquote(literal.Value)
		require.NoError(t, err)
		isQuoted := slices.ContainsFunc(quotes, func(quote string) bool { return strings.Contains(text, quote) })
		if isQuoted || languages.MatchString(f.file(literal.Pos())) || f.becomesCode(source, map[node]bool{}) {
			continue
		}
		if files[from.Filename] == nil {
			files[from.Filename], err = os.ReadFile(from.Filename)
			require.NoError(t, err)
		}
		files[from.Filename] = slices.Replace(files[from.Filename], from.Offset, to.Offset, []byte(strconv.Quote(rewordProse(text)))...)
		count++
	}
	t.Logf("%d of %d English literals are reworded; the others are code, or quoted by scenarios", count, len(f.sources))
	require.Greater(t, count, len(f.sources)*8/10)
	replace := map[string]string{}
	for name, content := range files {
		replace[name] = filepath.Join(dir, fmt.Sprint(len(replace), ".go"))
		require.NoError(t, os.WriteFile(replace[name], content, 0o600))
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "overlay.json"), overlay, 0o600))
	return filepath.Join(dir, "overlay.json")
}

// becomesCode reports whether text is used as a name, parsed or searched for, in the function that has it or in one that it is handed to.
func (f *flow) becomesCode(n node, seen map[node]bool) bool {
	if seen[n] {
		return false
	}
	seen[n] = true
	if f.isCode(n) || f.needles[n] {
		return true
	}
	return !isField(n) && slices.ContainsFunc(slices.Concat(f.next[n], f.into[n]), func(next node) bool { return f.becomesCode(next, seen) })
}

var (
	tokens = regexp.MustCompile(`\S+`)
	word   = regexp.MustCompile(`^(\(?)(\pL+)([.,:;)]*)$`)
)

var comments = regexp.MustCompile(`(?m)(^| )# .*$`)

// rewordProse rewords a sentence, or only the comments of a piece of YAML or of a script.
func rewordProse(text string) string {
	if comments.MatchString(text) {
		return comments.ReplaceAllStringFunc(text, reword)
	}
	return reword(text)
}

// reword writes each word backwards. Verbs of a format, names, flags and numbers stay.
func reword(text string) string {
	return tokens.ReplaceAllStringFunc(text, func(token string) string {
		parts := word.FindStringSubmatch(token)
		if parts == nil {
			return token
		}
		letters := []rune(parts[2])
		slices.Reverse(letters)
		return parts[1] + string(letters) + parts[3]
	})
}

// findings runs a command, and returns its exit code and its JSON, a line for each value, without the wording.
func findings(t *testing.T, program string, args []string) []string {
	cmd := exec.Command(program, append(args, "--format", "json")...)
	out, _ := cmd.Output()
	require.NotNil(t, cmd.ProcessState)
	all := []string{fmt.Sprint("exit code ", cmd.ProcessState.ExitCode())}
	for decoder := json.NewDecoder(strings.NewReader(string(out))); decoder.More(); {
		var document any
		require.NoError(t, decoder.Decode(&document))
		all = flatten(all, "", document)
	}
	return all
}

var (
	varies  = regexp.MustCompile(`\.(wallSeconds|traceSHA256)$`) // a trace has sentences
	letters = regexp.MustCompile(`\pL+`)
)

func flatten(lines []string, path string, value any) []string {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			lines = flatten(lines, path+"."+key, value[key])
		}
	case []any:
		for i, element := range value {
			lines = flatten(lines, fmt.Sprintf("%s[%d]", path, i), element)
		}
	case string:
		if !varies.MatchString(path) {
			lines = append(lines, path+" "+letters.ReplaceAllStringFunc(strings.ToLower(value), eitherWay))
		}
	default:
		if !varies.MatchString(path) {
			lines = append(lines, fmt.Sprint(path, " ", value))
		}
	}
	return lines
}

// eitherWay returns the same for a word and for its rewording.
func eitherWay(word string) string { return min(word, reword(word)) }
