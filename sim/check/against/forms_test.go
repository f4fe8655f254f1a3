package against

import (
	"bytes"
	"encoding/xml"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/check"
	"statefulsim/sim/check/origin"
)

// One change of a chart, in each form. The text of a user stays text.
func TestForms(t *testing.T) {
	before := "---\n# Source: db/templates/set.yaml\n" + changed(t, database, "replicas: 3", "replicas: 1")
	after := changed(t, before, "periodSeconds: 2", "periodSeconds: 2, initialDelaySeconds: 60", "10Gi", "20Gi", "{name: data}\n", "{name: data, annotations: {note: \"<b>@all\\e\"}}\n")
	piped := &scenarios.Given{Files: []scenarios.GivenFile{{Name: "-", Piped: true, Data: []byte(after)}}}
	c, err := New(filesOf(before), piped, check.Options{Seed: 1, Drills: []string{"delete", "restart"}, Accept: []string{"restart=<b>@all\x1b"}})
	require.NoError(t, err)
	r := run(t, c)
	var text, comment, tests bytes.Buffer

	require.NoError(t, r.Text(&text, 200))
	require.Contains(t, text.String(), "\n    kubectl delete statefulset db --cascade=orphan\n\nAlso worse\n  - A deleted pod now stops writes for ")
	require.Contains(t, text.String(), "Cause: readinessProbe.initialDelaySeconds 60 added, db/templates/set.yaml.\n")
	require.NotContains(t, text.String(), "\x1b")

	require.NoError(t, r.Markdown(&comment))
	require.True(t, strings.HasPrefix(comment.String(), "### ❌ sim check: WORSE\n"))
	require.Contains(t, comment.String(), "60 added, `db/templates/set.yaml`.")
	require.Contains(t, comment.String(), "Accepted: &lt;b&gt;@<!-- -->all")
	require.Contains(t, comment.String(), "<details>")

	var alerts []string
	for _, f := range r.SARIF("1", origin.Around(t.TempDir())).Findings {
		alerts = append(alerts, f.Level+" "+f.Rule.ID+" "+f.At.File)
	}
	require.Equal(t, []string{"error immutable-field db/templates/set.yaml", "error worse/delete db/templates/set.yaml"}, alerts)

	require.NoError(t, r.JUnit(&tests))
	var read struct {
		Suite struct {
			Failures int `xml:"failures,attr"`
		} `xml:"testsuite"`
	}
	require.NoError(t, xml.Unmarshal(tests.Bytes(), &read))
	require.Equal(t, 2, read.Suite.Failures)
}
