package reference

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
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
		assert.FileExists(t, "../../docs/"+c.Page)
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
	assert.Equal(t, lang.Topics, book.Ask("teaches").Entries[0].Values)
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
			assert.LessOrEqual(t, utf8.RuneCountInString(strings.TrimSuffix(line, "\n")), 60, line)
		}
	}
}

// What the manual tells its readers to look up exists. Words in capitals stand for any name.
func TestThePagesAskForWhatExists(t *testing.T) {
	book := Load()
	command, placeholder := regexp.MustCompile("`sim\\s+explain\\s+([^`]*)`"), regexp.MustCompile(`\b[A-Z]{3,}\b|(^| )--`)
	pages, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	deeper, err := filepath.Glob("../../docs/*/*.md")
	require.NoError(t, err)
	asked := 0
	for _, page := range append(append(pages, deeper...), "../../README.md") {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, found := range command.FindAllStringSubmatch(string(text), -1) {
			if !placeholder.MatchString(found[1]) {
				asked++
				assert.NotEqual(t, Nothing, book.Ask(found[1]).Match, "%s: %s", page, found[0])
			}
		}
	}
	require.Positive(t, asked)
}
