package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Labels that change with each release stand where nobody can change them. That of an interface stays.
func TestLabelsOfReleases(t *testing.T) {
	for _, c := range []struct{ label, yaml string }{
		{`version: "1.4.2"`, "selector:    # in place of the existing one\n  matchLabels: {app: db}"},
		{"app.kubernetes.io/version: v17.2", "matchLabels: {app: db}"},
		{"helm.sh/chart: db-12.1.0", "matchLabels: {app: db}"},
		{"version: v1", ""},
		{"tier: data-1.0", ""},
	} {
		manifest := strings.NewReplacer("REPLICAS", "1", "MAIN", "image: 'postgres:17'", "matchLabels: {app: db}", "matchLabels: {app: db, "+c.label+"}", "labels: {app: db}", "labels: {app: db, "+c.label+"}").Replace(keeping)
		a := found(t, manifest, "selector-changes")
		require.Equal(t, c.yaml != "", a != nil, c.label)
		if a != nil {
			require.Contains(t, a.YAML, c.yaml)
			require.Contains(t, a.Anew, "--cascade=orphan")
		}
	}
	inTemplate := strings.NewReplacer("REPLICAS", "1", "MAIN", "image: 'postgres:17'", "metadata: {name: data}", "metadata: {name: data, labels: {app: db, helm.sh/chart: db-12.1.0}}").Replace(keeping)
	a := found(t, inTemplate, "selector-changes")
	require.Equal(t, "spec.volumeClaimTemplates[0].metadata.labels", a.Path)
	require.NotContains(t, a.YAML, "chart")
}
