package limits

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"statefulsim/scenarios/lang"
)

func TestTableIsWellFormed(t *testing.T) {
	for name, m := range table() {
		assert.Equal(t, name, lang.DefaultProcess(name).Name(), "a file is named for a kind or a preset")
		assert.True(t, lang.DefaultProcess(name).Stores(), name)
		assert.Subset(t, Situations, m.Covers, name)
		for s, lack := range m.Lacks {
			assert.Contains(t, Situations, s, name)
			assert.NotContains(t, m.Covers, s, name)
			assert.NotEmpty(t, lack.Source, "%s, %s", name, s)
			assert.NotEmpty(t, lack.Real, "%s, %s", name, s)
			assert.False(t, strings.HasSuffix(lack.Real, "."), "%s, %s: a clause has no full stop", name, s)
			assert.LessOrEqual(t, len(lack.Real), 200, "%s, %s: it stands by a headline", name, s)
		}
	}
}

func TestEachDatabaseHasAVocabulary(t *testing.T) {
	for name := range vocabularies() {
		assert.Equal(t, name, lang.DefaultProcess(name).Name(), "an entry is named for a kind or a preset")
	}
	for _, name := range []string{"zookeeper", "mongodb", "cassandra", "scylla", "opensearch", "mysql-semisync"} {
		assert.NotEmpty(t, vocabularyOf(lang.DefaultProcess(name)).Changes, name)
	}
}

func TestWhatIsNotCoveredIsNotSimulated(t *testing.T) {
	unlisted := lang.Process{Kind: "paxos", Preset: "other"}
	_, lacks := Lacks(unlisted, Hung)
	assert.False(t, lacks, "a situation that is not usual counts only where it is listed")
	_, lacks = Lacks(lang.DefaultProcess(lang.Plain), AllEmpty)
	assert.False(t, lacks, "no database")
	_, lacks = Lacks(lang.DefaultProcess(lang.Raft), Downgrade)
	assert.True(t, lacks)
}
