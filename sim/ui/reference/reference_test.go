package reference

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/alerts/verdict"
	"statefulsim/sim/check"
	"statefulsim/sim/check/against"
	"statefulsim/sim/check/survey"
	"statefulsim/sim/explore"
	"statefulsim/sim/internal/propose"
	"statefulsim/sim/rehearse"
	"statefulsim/sim/view/report"
	"statefulsim/sim/whatif/failures"
)

// Every entry says something, is found by its kind and name alone, and refers only to what exists.
func TestEntries(t *testing.T) {
	book := Load()
	for e := range book.All() {
		answer := book.Ask(e.Ref().String())
		if assert.Equal(t, ByName, answer.Match, e.Ref()) && assert.Len(t, answer.Entries, 1, e.Ref()) {
			assert.Equal(t, e.Ref(), answer.Entries[0].Ref())
		}
		if e.Kind != Metric && e.Kind != Kubectl && e.Kind != Database { // those can be clear from their names
			assert.NotEmpty(t, e.Text, "%s needs a meaning in data/notes.yaml", e.Ref())
		}
		for _, ref := range e.See {
			assert.True(t, ref.Name == "" || book.Has(ref), "%s refers to %s", e.Ref(), ref)
		}
		if e.Kind == Target {
			_, err := lang.ParseTarget(e.Example)
			assert.NoError(t, err, e.Ref())
		}
	}
	for _, c := range Chapters() {
		assert.NotEmpty(t, book.List(c.Kind), c.Kind)
		assert.FileExists(t, "../../../docs/"+c.Page)
	}
}

func TestTheLanguageIsComplete(t *testing.T) {
	book := Load()
	for _, name := range lang.ProcessNames() {
		assert.Equal(t, ByName, book.Ask("database", name).Match, name)
	}
	for _, k := range lang.ProcessKinds {
		for _, option := range k.OptionNames() {
			assert.True(t, book.Has(Ref{Option, k.Name + "." + option}), option)
		}
	}
	for _, key := range lang.StepForm.Names() {
		assert.True(t, book.Has(Ref{Key, "steps." + key}) != book.Has(Ref{Fault, key}), key)
	}
	for _, name := range lang.Breakable {
		assert.True(t, book.Has(Ref{Invariant, name}), name)
	}
	for _, name := range []string{lang.AskReplicas, lang.AskStorage, lang.AskPrimary, lang.AskFenced, lang.AskPaused, lang.AskStopped,
		lang.AskSchedule, lang.AskBackup, lang.AskDelete, lang.RunsAnnotation} {
		assert.True(t, book.Has(Ref{Annotation, name}), name)
	}
	assert.Equal(t, lang.Topics, book.Ask("teaches").Entries[0].Values)
}

// Whichever name of a database one knows, it leads to all options.
func TestEveryDatabaseHasItsOptions(t *testing.T) {
	book := Load()
	for _, name := range lang.ProcessNames() {
		kind := lang.DefaultProcess(name).Is()
		parts := refsOf(book.Ask("database", name).Entries[0].Parts)
		for _, option := range kind.OptionNames() {
			assert.Contains(t, parts, Ref{Option, kind.Name + "." + option}, name)
		}
	}
	assert.Equal(t, []string{"2888", "3888"}, book.Ask("database zookeeper").Entries[0].Ports)
}

// The entries of a JSON document name all keys of its type, and no others.
func TestOutputs(t *testing.T) {
	book := Load()
	for name, document := range map[string]any{"run": report.Document{}, "alerts-verdict": verdict.Verdict{}, "diff": report.Comparison{},
		"rehearse": rehearse.Report{}, "check": check.Card{}, "against": against.Report{}, "repository": survey.Report{},
		"failures": failures.Table{}, "explore": explore.Result{}} {
		var has, explained []string
		for _, field := range reflect.VisibleFields(reflect.TypeOf(document)) {
			if key, _, _ := strings.Cut(field.Tag.Get("json"), ","); key != "" && key != "-" {
				has = append(has, key)
			}
		}
		for _, e := range book.Ask("output", name).Entries[0].Parts {
			if explained = append(explained, e.Keys...); len(e.Keys) == 0 {
				explained = append(explained, strings.TrimPrefix(e.Name, name+"."))
			}
		}
		assert.ElementsMatch(t, has, explained, "data/output.yaml, %s", name)
	}
}

func TestProposals(t *testing.T) {
	db := propose.Object{Name: "db"}
	rules := append(propose.ForSet(propose.Set{Object: db, Replicas: 3, Claims: []string{"data"}}, propose.Labels{}),
		propose.Gone(db, propose.Labels{}), propose.Stopped(db, time.Hour, propose.Labels{}))
	var proposed []Ref
	for _, r := range rules {
		proposed = append(proposed, Ref{Proposal, strings.TrimPrefix(r.Alert, "Db")})
	}
	assert.ElementsMatch(t, slices.Compact(proposed), refsOf(Load().List(Proposal)))
}

func TestAsk(t *testing.T) {
	book := Load()
	for question, want := range map[string]struct {
		match Match
		some  []Ref
	}{
		"faults":                   {ByKind, []Ref{{Fault, "kill"}}},
		"option":                   {ByKind, []Ref{{Option, "etcd.onStart"}}},
		"dns":                      {ByName, []Ref{{Fault, "dns"}, {Drill, "dns"}, {Latency, "dns"}, {Key, "cluster.dns"}}},
		"OOMKILL":                  {ByName, []Ref{{Fault, "oomKill"}}},
		"electionTimeout":          {ByName, []Ref{{Option, "raft.electionTimeout"}, {Option, "etcd.electionTimeout"}}},
		"runs.memory.grows":        {ByName, []Ref{{Key, "runs.memory.grows"}}},
		"zookeeper.tickTime":       {ByName, []Ref{{Option, "zab.tickTime"}}},
		"kafka commands":           {ByName, []Ref{{Behaviour, "kafka.commands"}}},
		"min.insync.replicas":      {ByName, []Ref{{Behaviour, "kafka.settings"}}},
		"run.seed":                 {ByName, []Ref{{Output, "run.scenario"}}},
		"pause-reconciliation":     {BySearch, []Ref{{Operator, "strimzi"}}},
		"kubectl rollout":          {ByName, []Ref{{Kubectl, "rollout undo"}}},
		"rule 11":                  {ByName, []Ref{{Rule, "volumes"}}},
		"3.2":                      {ByName, []Ref{{Rule, "3.2"}}},
		"kube_hpa_status_replicas": {ByName, []Ref{{Metric, "kube_hpa_status_replicas"}}},
		"sigkill warning":          {BySearch, []Ref{{Fault, "kill"}}},
		"rule condemned":           {BySearch, []Ref{{Rule, "3.2"}}},
		"kil":                      {Nothing, []Ref{{Fault, "kill"}}},
		"fault partiton":           {Nothing, []Ref{{Fault, "partition"}}},
		"fualts":                   {Nothing, []Ref{{Kind: Fault}}},
	} {
		answer := book.Ask(question)
		assert.Equal(t, want.match, answer.Match, question)
		assert.Subset(t, append(refsOf(answer.Entries), answer.Also...), want.some, question)
	}
	assert.Equal(t, Contents, book.Ask(" ").Match)
	assert.Contains(t, book.Ask("drill").Also, Ref{Key, "drill"})
	assert.Equal(t, BySearch, book.Search("kill").Match)
}

func TestTextFitsTheWidth(t *testing.T) {
	book := Load()
	for _, question := range []string{"", "fault", "etcd", "clients", "quorum majority"} {
		for line := range strings.Lines(book.Ask(question).Text(60)) {
			if !strings.HasPrefix(strings.TrimSpace(line), "https://") { // an address stays whole
				assert.LessOrEqual(t, utf8.RuneCountInString(strings.TrimSuffix(line, "\n")), 60, line)
			}
		}
	}
}

// What the manual tells its readers to look up exists. Words in capitals stand for any name.
func TestThePagesAskForWhatExists(t *testing.T) {
	book := Load()
	command, placeholder := regexp.MustCompile("`sim\\s+explain\\s+([^`]*)`"), regexp.MustCompile(`\b[A-Z]{3,}\b|(^| )--`)
	pages, err := filepath.Glob("../../../docs/*.md")
	require.NoError(t, err)
	deeper, err := filepath.Glob("../../../docs/*/*.md")
	require.NoError(t, err)
	asked := 0
	for _, page := range append(append(pages, deeper...), "../../../README.md") {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, found := range command.FindAllStringSubmatch(string(text), -1) {
			if !placeholder.MatchString(found[1]) {
				asked++
				// A search would hide that a name is gone.
				answer := book.Ask(found[1])
				searches := found[1] == "rule force delete" && answer.Match == BySearch
				assert.True(t, answer.Match == ByName || answer.Match == ByKind || searches, "%s: %s", page, found[0])
			}
		}
	}
	require.Positive(t, asked)
}
