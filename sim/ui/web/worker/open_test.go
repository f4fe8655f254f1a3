package worker

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/simtest/heavy"
)

type checked struct {
	Runs               []listed
	Problems, Warnings []problem
	Files              []struct {
		Path    string
		Library bool
	}
	Steps []struct {
		Line, LastLine int
		At             int64
	}
}

func opening(t *testing.T, files map[string]string) checked {
	t.Helper()
	return valueOf[checked](t, "open", ofSpec{spec{Main: "a.yaml", Files: files}})
}

// between cuts a text as JavaScript does.
func between(text string, from, until *point) (before, within, after string) {
	all := utf16.Encode([]rune(strings.ReplaceAll(text, "\r\n", "\n")))
	return string(utf16.Decode(all[:from.Offset])), string(utf16.Decode(all[from.Offset:until.Offset])), string(utf16.Decode(all[until.Offset:]))
}

const beginning = "title: 主库 😀\nfor: 1m\nmanifests: [manifests/mysql.yaml]\nruns: {mysql: raft}\n"

func TestFixesCureTheirProblems(t *testing.T) {
	for wrong, text := range map[string]string{
		"stepz":               beginning + "stepz: [{at: 1s, kill: mysql-0}]",
		"kil":                 beginning + "steps: [{at: 1s, kil: mysql-0}]",
		"mysq":                beginning + "steps: [{at: 1s, kill: the primary of mysq}]",
		"finaly":              beginning + `expect: [{name: "😀 没有丢失 😀", finaly: "true"}]`,
		"readyReplcas":        beginning + `expect: [{name: 😀, finally: "'😀库' != '' && set.mysql.readyReplcas == 3"}]`,
		"rafft":               strings.NewReplacer("raft", "'rafft'", "\n", "\r\n").Replace(beginning),
		"titel":               "\ufeff" + strings.Replace(beginning, "title", "titel", 1),
		"manifests/mysq.yaml": strings.Replace(beginning, "mysql.yaml", "mysq.yaml", 1),
	} {
		t.Run(wrong, func(t *testing.T) {
			found := opening(t, map[string]string{"a.yaml": text}).Problems
			found = slices.DeleteFunc(found, func(p problem) bool { return p.Fix == nil })
			require.NotEmpty(t, found)
			before, within, after := between(text, found[0].Fix.Start, found[0].Fix.End)
			assert.Equal(t, wrong, within)
			assert.Equal(t, units(before[strings.LastIndex(before, "\n")+1:]), found[0].Start.Column)
			assert.Empty(t, opening(t, map[string]string{"a.yaml": before + found[0].Fix.Text + after}).Problems)
		})
	}
}

func TestFixesKeepValues(t *testing.T) {
	for _, typed := range []string{"maxUnavailable;1", "maxUnavailable 1", "maxUnavailable=1", "maxUnavailable1", "maxUnavailable一"} {
		text := "for: 1m\nmanifests:\n- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}, spec: {" + typed + ", selector: {}}}\n"
		found := opening(t, map[string]string{"a.yaml": text}).Problems
		require.NotEmpty(t, found, typed)
		for _, p := range found {
			assert.Nil(t, p.Fix, typed)
		}
	}
}

func TestFullWidthPunctuationIsNamedAndFixed(t *testing.T) {
	const budget = "for: 1m\nmanifests:\n- manifests/mysql.yaml\n- apiVersion: policy/v1\n  kind: PodDisruptionBudget\n  metadata: {name: db}\n  spec:"
	for _, c := range []struct{ before, typed, meant, mark string }{
		{budget, " {maxUnavailable： 1, selector: {}}", " {maxUnavailable: 1, selector: {}}", "："},
		{budget, "\n    maxUnavailable：1\n    selector: {}", "\n    maxUnavailable: 1\n    selector: {}", "："},
		{budget, "\n    selector: {}\n    maxUnavailable：1", "\n    selector: {}\n    maxUnavailable: 1", "："},
		{beginning, "steps：\n- {at: 1s, kill: mysql-0}", "steps:\n- {at: 1s, kill: mysql-0}", "："},
		{beginning, "steps: [{at：1s，kill：mysql-0}] # 注意：a，b", "steps: [{at: 1s, kill: mysql-0}] # 注意：a，b", "："},
		{beginning, "steps: [{at: 1s, kill: “mysql-0”}]", `steps: [{at: 1s, kill: "mysql-0"}]`, "“"},
		{beginning, "steps: 【{at: １s, kill: ‘mysql-0’}】", `steps: [{at: 1s, kill: 'mysql-0'}]`, "【"},
		{beginning, "expect: [{name: 好，很好，finally: 'true'}]", "expect: [{name: 好，很好, finally: 'true'}]", "，"},
	} {
		found := opening(t, map[string]string{"a.yaml": c.before + c.typed}).Problems
		found = slices.DeleteFunc(found, func(p problem) bool { return p.Fix == nil })
		require.Len(t, found, 1, c.typed)
		assert.Contains(t, found[0].What, "'"+c.mark+"' is a full-width character")
		before, _, after := between(c.before+c.typed, found[0].Fix.Start, found[0].Fix.End)
		assert.Equal(t, c.before+c.meant, before+found[0].Fix.Text+after)
		assert.Empty(t, opening(t, map[string]string{"a.yaml": c.before + c.meant}).Problems)
	}
	for _, prose := range []string{"title: 主库崩溃：Pod（一个）没了，怎么办？", `{name: "a：b", why: it’s the “big” one}`, "at: 1s # a：b"} {
		assert.Empty(t, fullWidth(prose), prose)
	}
}

func TestProblemsHaveRanges(t *testing.T) {
	mysql := string(library()["manifests/mysql.yaml"].Data)
	for marked, files := range map[string]map[string]string{
		"{at: 1s}":  {"a.yaml": beginning + "steps:\n- {at: 1s} # 库"},
		"very soon": {"a.yaml": beginning + `expect: [{name: "😀 库", at: very soon, that: "true"}] # 😀`},
		"-3":        {"a.yaml": beginning, "manifests/mysql.yaml": strings.Replace(mysql, "replicas: 3", "replicas: -3 # 库", 1)},
	} {
		found := opening(t, files).Problems
		require.NotEmpty(t, found)
		_, within, _ := between(files[found[0].File], found[0].Start, found[0].End)
		assert.Equal(t, marked, within)
		assert.Nil(t, found[0].Fix)
		assert.Equal(t, found, errorOf(t, "run", string(marshalled(ofSpec{spec{Main: "a.yaml", Files: files}}))).Problems)
	}
	assert.Nil(t, opening(t, map[string]string{"a.yaml": ""}).Problems[0].Start)
}

// Whatever the user has typed so far, the editor gets ranges within the text.
func TestOpenWhileTyping(t *testing.T) {
	whole := []rune(beginning + "steps:\n  - {at: 1s, kill: \"mysql-0\"}\n")
	for n := range whole {
		text := string(whole[:n])
		for _, p := range opening(t, map[string]string{"a.yaml": text}).Problems {
			if p.Start != nil && p.File == "a.yaml" {
				assert.True(t, p.Start.Offset <= p.End.Offset && p.End.Offset <= units(text), text)
			}
		}
	}
}

func TestOpenListsFilesAndSteps(t *testing.T) {
	o := opening(t, map[string]string{"a.yaml": beginning + "steps:\n  - at: 20s\n    kill: mysql-0\n\n  - {when: 'true', kill: mysql-1}\nexpect: [finally: 'true']"})
	assert.Equal(t, `[{"Path":"a.yaml","Library":false},{"Path":"manifests/mysql.yaml","Library":true}]`, string(marshalled(o.Files)))
	assert.Equal(t, `[{"Line":6,"LastLine":7,"At":20000000},{"Line":9,"LastLine":9,"At":-1}]`, string(marshalled(o.Steps)))
}

// The page names a built-in scenario in its command, so it must load the same.
func TestLibraryLoadsAsOnTheCommandLine(t *testing.T) {
	for i, s := range scenarios.All() {
		if !heavy.Sample(i) {
			continue
		}
		f, err := folderOf(nil)
		require.NoError(t, err)
		ours, err := scenarios.LoadFS(f, s.Name+".yaml", scenarios.Choice{})
		require.NoError(t, err)
		theirs, err := scenarios.Find(s.Name)
		require.NoError(t, err)
		for run := range theirs {
			assert.Len(t, ours[run].Objects, len(theirs[run].Objects), s.Name)
			assert.Len(t, ours[run].Warnings, len(theirs[run].Warnings), s.Name)
		}
	}
}
