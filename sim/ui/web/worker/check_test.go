package worker

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/check"
)

// checkedSet has a probe that kills a slow start, so that a check has advice to try, something stuck, and a fix.
const checkedSet = `apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: db
          image: ours:1.0
          readinessProbe: {tcpSocket: {port: 80}}
          livenessProbe: {tcpSocket: {port: 80}}
`

const checkedRules = `groups:
  - name: db
    rules:
      - {alert: DbDown, expr: kube_statefulset_status_replicas_ready == 0, for: 1m}
`

// checkCall makes a call of a check, and returns its value or else its error.
func checkCall[V any](t *testing.T, name string, args any) (value V, wrong *failure) {
	t.Helper()
	var answer struct {
		Value V
		Error *failure
	}
	require.NoError(t, json.Unmarshal(Call(name, marshalled(args), nil), &answer))
	return answer.Value, answer.Error
}

func checkValue[V any](t *testing.T, name string, args any) V {
	t.Helper()
	value, wrong := checkCall[V](t, name, args)
	require.Nil(t, wrong)
	return value
}

// asThePage does all tasks, those of a round from the last to the first. It replaces the worker before each round, and looks at the card after each task.
func asThePage(t *testing.T, a *checkArgs) (last checkState, stages []string) {
	t.Helper()
	for {
		inquiries = nil
		state := checkValue[checkState](t, "check", a)
		if len(state.Tasks) == 0 {
			return state, slices.Compact(stages)
		}
		stages = append(stages, state.Stage)
		order := a.Order
		if state.Order != nil {
			order = *state.Order
		}
		for len(a.Answers) <= state.Step {
			a.Answers = append(a.Answers, nil)
		}
		for _, task := range slices.Backward(state.Tasks) {
			found := checkValue[json.RawMessage](t, "checkTask", checkTaskArgs{order, task})
			a.Answers[state.Step] = append(a.Answers[state.Step], taskAnswer{task, found})
			checkValue[checkState](t, "check", checkArgs{Order: a.Order, Answers: a.Answers, Stop: task%2 == 0})
		}
	}
}

// asTheCommand reads the files from a disk, and does the tasks in their order. It returns the card, and the search for its fix.
func asTheCommand(t *testing.T, order checkOrder) (*check.Card, func() *check.Fix) {
	t.Helper()
	t.Chdir(t.TempDir())
	var names []string
	for _, f := range order.Files {
		require.NoError(t, os.MkdirAll(filepath.Dir(f.Name), 0o777))
		require.NoError(t, os.WriteFile(f.Name, f.Data, 0o666))
		names = append(names, strings.Split(f.Name, "/")[0])
	}
	files, err := scenarios.GiveManifests(names, true, nil)
	require.NoError(t, err)
	r := check.Request{Options: check.Options{Seed: 1, Drills: order.Drills}, Watching: check.Watching{Given: check.TakeRules(files)}}
	search := check.Search{Check: func(ctx context.Context, files *scenarios.Given, drills []string) (*check.Card, error) {
		b, err := r.Suite(ctx, files)
		require.NoError(t, err)
		work := b.Schedule(drills)
		for open := work.Open(); len(open) > 0; open = work.Open() {
			found, err := b.Try(ctx, open[0])
			require.NoError(t, err)
			require.NoError(t, work.Take(open[0], found))
		}
		return work.Card(), nil
	}}
	card, err := search.Check(t.Context(), files, nil)
	require.NoError(t, err)
	return card, func() *check.Fix {
		fix, err := search.Fix(t.Context(), files, card)
		require.NoError(t, err)
		return fix
	}
}

func cardAsJSON(t *testing.T, card *check.Card) string {
	t.Helper()
	var text strings.Builder
	require.NoError(t, card.JSON(&text))
	return text.String()
}

// sheetWords returns the words of a sheet in their order, with the signs that the text has before notes.
func sheetWords(s *check.Sheet) []string {
	all := []string{s.Mark, s.Verdict}
	for _, section := range s.Sections {
		all = append(all, section.Title)
		for _, item := range section.Items {
			all = append(append(all, item.Mark, item.Text, item.Tag), item.Cells...)
			if item.Drill != nil { // the text has this if drills are chosen
				all = append(all, item.Drill.What)
			}
			for _, detail := range item.Below {
				all = append(all, map[string]string{"note": "# "}[detail.Kind]+detail.Text, detail.Tag)
			}
		}
	}
	return strings.Fields(strings.Join(all, " "))
}

const oneLine = 1 << 20 // a width at which nothing is wrapped

func TestCheckGivesTheWholeCardOfTheCommand(t *testing.T) {
	a := checkArgs{Format: "json", Order: checkOrder{Drills: []string{"slow-start", "node-lost"}, Files: []droppedFile{
		{"k8s/README.md", []byte("# not: [a manifest"), true}, {"k8s/db/set.yaml", []byte(checkedSet), true}, {"k8s/rules.yml", []byte(checkedRules), true}}}}
	want, _ := asTheCommand(t, a.Order)
	state, stages := asThePage(t, &a)
	assert.Equal(t, []string{"drills", "advice", "cures"}, stages)
	got := checkValue[checkDocument](t, "checkSave", a).Text
	assert.Equal(t, cardAsJSON(t, want), got)
	for _, ofAStage := range []string{`"proved": true`, "# tried: ", `"alerts": {`} {
		assert.Contains(t, got, ofAStage)
	}
	assert.Equal(t, "sim check k8s/ -R --drills slow-start,node-lost", state.Command)

	onPage := strings.NewReplacer("add -v", "tick “Show everything”", "-v says", "“Show everything” says", "-v lists", "“Show everything” lists")
	for _, detailed := range []bool{false, true} {
		var text strings.Builder
		want.Detailed, a.Detailed = detailed, detailed
		require.NoError(t, want.Text(&text, oneLine))
		assert.Equal(t, strings.Fields(onPage.Replace(text.String())), sheetWords(checkValue[checkState](t, "check", a).Card))
	}
}

func TestCheckFindsTheFixOfTheCommand(t *testing.T) {
	a := checkArgs{Format: "json", Fix: true, Order: checkOrder{Drills: []string{"slow-start"}, Files: []droppedFile{{Name: "db.yaml", Data: []byte(checkedSet)}}}}
	want, search := asTheCommand(t, a.Order)
	want.Fix = search()
	state, _ := asThePage(t, &a)
	assert.Equal(t, cardAsJSON(t, want), checkValue[checkDocument](t, "checkSave", a).Text)
	require.Len(t, state.Fixed, 1)
	assert.Contains(t, string(state.Fixed[0].Data), "startupProbe:")
	assert.Equal(t, want.Fix.Files[0].After, state.Fixed[0].Data)
	var text strings.Builder
	require.NoError(t, want.Fix.Text(&text, oneLine, false))
	assert.Equal(t, strings.Fields(text.String()), sheetWords(state.Fix))
}

func TestCheckGrowsDrillByDrill(t *testing.T) {
	a := checkArgs{Answers: [][]taskAnswer{nil}, Order: checkOrder{Drills: []string{"kill", "delete"}, Files: []droppedFile{{Name: "db.yaml", Data: []byte(checkedSet)}}}}
	var state checkState
	for task, pending := range [][]string{{"kill", "delete"}, {"delete"}, {"delete"}} { // each drill hits two pods
		a.Answers[0] = append(a.Answers[0], taskAnswer{task, checkValue[json.RawMessage](t, "checkTask", checkTaskArgs{a.Order, task})})
		state = checkValue[checkState](t, "check", a)
		assert.Equal(t, pending, state.Pending)
		assert.Empty(t, state.Card.Verdict)
		rows := slices.DeleteFunc(state.Card.Sections[0].Items, func(item check.Item) bool { return item.Drill == nil })
		assert.Len(t, rows, 3-len(pending), "start and the finished drills")
	}
	assert.Equal(t, []check.Runner{{Set: "db", Process: "plain"}}, state.Sets)
	assert.Equal(t, []string{"db=raft", "db=replicated", "db=plain"}, state.Card.Sections[1].Items[0].Runs)

	a.Stop = true
	assert.Contains(t, checkValue[checkState](t, "check", a).Card.Verdict, "interrupted after 3 of 4 runs")
	a.Answers[0] = append(a.Answers[0], a.Answers[0][0])
	_, wrong := checkCall[checkState](t, "check", a)
	require.NotNil(t, wrong)
	assert.Equal(t, "task 0 is not open", wrong.What)
}

func TestCheckedDrillCanBeWatched(t *testing.T) {
	order := checkOrder{Seed: "7", Drills: []string{"kill"}, Files: []droppedFile{{Name: "db.yaml", Data: []byte(checkedSet)}}}
	watched := checkValue[watchedDrill](t, "checkWatch", checkWatchArgs{order, "kill", "db-1"})
	assert.Contains(t, watched.Spec.Files["check-kill.yaml"], "kill: db-1")
	type step struct{ At int64 }
	played := checkValue[struct {
		Summary struct{ Seed string }
		Steps   []step
	}](t, "run", watched)
	assert.Equal(t, "7", played.Summary.Seed)
	assert.Equal(t, []step{{watched.At}}, played.Steps)

	order.Drills = []string{"node-upgrade"} // which may take hours, and here takes minutes
	watched = checkValue[watchedDrill](t, "checkWatch", checkWatchArgs{Order: order, Drill: "node-upgrade"})
	assert.Regexp(t, `(?m)^for: \d+m\d+s$`, watched.Spec.Files[watched.Spec.Main])
}

func TestCheckRefusesAsTheCommandDoes(t *testing.T) {
	file := func(name, text string) []droppedFile {
		return []droppedFile{{name, []byte(text), strings.Contains(name, "/")}}
	}
	set := file("db.yaml", checkedSet)
	for says, order := range map[string]checkOrder{
		"which manifests?": {},
		"chart: this is a Helm chart, whose templates":       {Files: file("chart/Chart.yaml", "name: db")},
		"src: no file in this directory ends in .yaml":       {Files: file("src/main.go", "")},
		"a.yaml: the given manifests contain no StatefulSet": {Files: file("a.yaml", strings.Split(checkedSet, "---")[0])},
		"a.png:1:4: the file contains a control character":   {Files: file("a.png", "PNG\x00")},
		"a.yaml:11:":                                                {Files: file("a.yaml", strings.Replace(checkedSet, "replicas: 2", "replicas: {{ .Values.n }}", 1))},
		"there is no drill \"kil\"":                                 {Files: set, Drills: []string{"kil"}},
		"--runs bd=raft: there is no StatefulSet":                   {Files: set, Runs: []string{"bd=raft"}},
		"make no more than 1000 nodes":                              {Files: set, Zones: 100, NodesPerZone: 11},
		"the seed is a whole number":                                {Files: set, Seed: "-1"},
		"there are no alerting rules to judge: name them with --al": {Files: append(file("am.yaml", "route: {receiver: a}\nreceivers: [{name: a}]\n"), set...), Drills: []string{"start"}},
	} {
		_, wrong := checkCall[checkState](t, "check", checkArgs{Order: order})
		require.NotNil(t, wrong, says)
		assert.False(t, wrong.Bug, says)
		if len(wrong.Problems) > 0 {
			wrong.What = wrong.Problems[0].Text
		}
		assert.Contains(t, wrong.What, says)
	}
}

func TestUploadInUTF16(t *testing.T) {
	assert.Equal(t, "é\n", checkValue[string](t, "decode", droppedFile{Name: "a.yaml", Data: []byte("\xff\xfe\xe9\x00\r\x00\n\x00")}))
}

func TestDroppedScenarioIsToldFromManifests(t *testing.T) {
	files := []droppedFile{{"db.yaml", []byte(checkedSet), false}, {"rules.yaml", []byte(checkedRules), false}, {"k8s/try.yaml", []byte("for: 1m\n"), true}}
	assert.Empty(t, checkValue[string](t, "checkDropped", checkOrder{Files: files}))
	files = append(files, droppedFile{"try.yaml", []byte("# mine\nfor: 1m\nmanifests: [db.yaml]\n"), false})
	assert.Equal(t, "try.yaml", checkValue[string](t, "checkDropped", checkOrder{Files: files}))
}
