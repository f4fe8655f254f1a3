package worker

import (
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestADroppedDumpBecomesAScenario(t *testing.T) {
	dropped := func(name string, data []byte) droppedCopy {
		return checkValue[droppedCopy](t, "copyDropped", checkOrder{Files: []droppedFile{{name, data, false}}})
	}
	assert.Zero(t, dropped("db.yaml", []byte(checkedSet)), "manifests are for the check")

	data, err := os.ReadFile("../../../whatif/testdata/clusters/5-drain-data-b1/before.yaml.gz")
	require.NoError(t, err)
	made := dropped("prod.yaml.gz", data)
	s := spec{Main: made.Main, Files: map[string]string{made.Main: made.Text}}
	o, err := s.load()
	require.NoError(t, err)
	assert.Equal(t, "prod-copy", o.Name)
	assert.NotEmpty(t, o.From.Objects)

	link, err := share(ofSpec{s}, func(any) {})
	require.NoError(t, err)
	shared, err := link.Spec.load()
	require.NoError(t, err)
	assert.Equal(t, o.From.Objects, shared.From.Objects)
}
