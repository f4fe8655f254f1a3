package failures

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
)

func TestAssumedVolumesDoNotPass(t *testing.T) {
	d := read(t, "testdata/one-zone.yaml.gz")
	d.Objects = slices.DeleteFunc(d.Objects, func(obj store.Object) bool { return store.KindOf(obj) == store.PersistentVolume })
	table := tableOf(t, rowsOf(t, d, Options{Seed: 1}), "*=known")
	assert.False(t, table.Passed)
	assert.Regexp(t, "^OPEN  Cannot tell for sure: the dump has no PersistentVolume", table.Verdict)
}

func TestRefusedBudgetsDoNotPass(t *testing.T) {
	d := read(t, "testdata/one-zone.yaml.gz")
	d.Gaps = []lang.Gap{{Kind: store.PodDisruptionBudget, Refused: true}}
	var metrics strings.Builder
	assert.NoError(t, tableOf(t, rowsOf(t, d, Options{Seed: 1}), "*=known").Metrics(&metrics))
	assert.Regexp(t, `sim_check_passed\S+ 0`, metrics.String())
	assert.Regexp(t, `sim_check_complete\S+ 0`, metrics.String())
}
