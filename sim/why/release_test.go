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

// An update to another major version leaves a database that cannot read its files. It runs again with the old image, and nothing is lost.
func TestOtherMajorVersion(t *testing.T) {
	yaml := setting{process: "replicated", replicas: "1", class: "-", length: "300s", steps: `{at: 80s, name: upgrade, kubectl: "set image sts/web web=postgres:17.2"}`}.yaml()
	scenario, err := scenarios.Parse("test.yaml", []byte(strings.Replace(yaml, "image: web:1", "image: postgres:16.4", 1)), nil)
	require.NoError(t, err)
	rec := play(t, scenario)
	found := cure.Prove(context.Background(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, found, expected{"Pod web-0", "", "from PostgreSQL 16", "", "the step upgrade", "rollout undo statefulset/web && kubectl delete pod web-0   # tried: web-0 is Ready"})
	require.Contains(t, strings.Join(found[0].Details, "\n"), "for PostgreSQL 17, dump the databases with 16")
}
