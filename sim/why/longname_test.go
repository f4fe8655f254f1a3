package why_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// A set whose name is too long for the labels of its pods needs another name.
func TestLongName(t *testing.T) {
	name := strings.Repeat("long-", 10) + "name"
	scenario, err := scenarios.Parse("test.yaml", []byte(`{for: 2m, manifests: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: `+name+`}, spec: {serviceName: "", selector: {matchLabels: {app: web}},
 template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "web:1"}]}}}}]}`), nil)
	require.NoError(t, err)
	rec := play(t, scenario)
	found := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"StatefulSet " + name, "0/1 ready", "which leaves 52 for the name. This name has 54.", "", "", "# tried: " + name[:52] + "-0 is Ready"})
}
