package check

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
)

// The manual's twenty lines give a new software a card, with advice that can be accepted by its id.
func TestManualAddsSoftware(t *testing.T) {
	page, err := os.ReadFile("../../docs/software.md")
	require.NoError(t, err)
	_, text, _ := strings.Cut(string(page), "```yaml\n")
	text, _, _ = strings.Cut(text, "```")
	require.LessOrEqual(t, strings.Count(text, "\n"), 20)
	catalogue, err := profile.Builtin().With(fstest.MapFS{"ledger.yaml": {Data: []byte(text)}}, "profiles")
	require.NoError(t, err)

	files := fstest.MapFS{"m.yaml": {Data: []byte(memberOf("1", "image: 'acme/ledger:2.1', args: [--sync=false]"))}}
	o := Options{Drills: []string{"kill"}, Software: catalogue, Accept: []string{"ledger-unsynced=a test system"}}
	c := card(t, files, "m.yaml", o)
	require.Contains(t, strings.Join(c.Assumed, "\n"), "Ledger")
	at := slices.IndexFunc(c.Advice, func(a Advice) bool { return a.Rule == "ledger-unsynced" })
	require.GreaterOrEqual(t, at, 0)
	require.Contains(t, c.Advice[at].YAML, "--sync=true")
	require.Equal(t, "a test system", c.Advice[at].Accepted)
	require.True(t, slices.ContainsFunc(c.Advice, func(a Advice) bool { return strings.Contains(a.What, "/var/lib/ledger") }), "the volume is elsewhere")
}

// Only what a team's profile says about replication can fail the card.
func TestProfileOnReplication(t *testing.T) {
	const ledger = "name: Ledger\nrecognise: {images: [ledger]}\nimages: [{name: ours, match: [acme/ledger]}]\n"
	files := fstest.MapFS{"m.yaml": {Data: []byte(memberOf("3", "image: 'acme/ledger:2.1'"))}}
	for modes, separate := range map[string]bool{"": false, "modes: [{name: alone, shape: separate}]": true} {
		catalogue, err := profile.Builtin().With(fstest.MapFS{"ledger.yaml": {Data: []byte(ledger + modes)}}, "profiles")
		require.NoError(t, err)
		c := card(t, files, "m.yaml", Options{Drills: []string{"start"}, Software: catalogue})
		require.Equal(t, separate, slices.ContainsFunc(c.Advice, func(a Advice) bool { return a.Rule == "separate-databases" }), modes)
		require.Equal(t, !separate, slices.ContainsFunc(c.Questions, func(q Question) bool { return q.Name == askRuns }), modes)
	}
	_, err := profile.Builtin().With(fstest.MapFS{"ledger.yaml": {Data: []byte(ledger + "modes: [{name: a, shap: separate}]")}}, "profiles")
	require.ErrorContains(t, err, `line 4: there is no key "shap": did you mean "shape"?`)
}

// No operator is assumed to relabel pods that their own set selects by that label.
func TestRoleInTheSelectorStays(t *testing.T) {
	manifest := `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db, annotations: {statefulsim/run: plain}},
  spec: {selector: {matchLabels: {role: replica}}, template: {metadata: {labels: {app: db, role: replica}}, spec: {containers: [
    {name: db, image: "redis:7.4", args: [--replicaof, elsewhere, "6379"]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: writes}, spec: {selector: {app: db, role: primary}, ports: [{port: 6379}]}}`
	files := fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}
	c := card(t, files, "m.yaml", Options{Drills: []string{"start"}})
	require.Equal(t, Yes, c.Results[0].Verdict, c.Results[0].Reason)
	require.Empty(t, c.Questions)

	base, err := newBaseScenario(files, "check", []string{"m.yaml"}, Options{})
	require.NoError(t, err)
	require.Empty(t, base.WantsPrimary(&base.Sets[0]))
	require.Contains(t, fmt.Sprint(base.warnings), `did you mean "runs"?`, "a mistyped annotation is named")
}

func TestUnknownSoftwareOnAnEmptyDirIsNoPass(t *testing.T) {
	manifest := `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}},
  spec: {volumes: [{name: v, emptyDir: {}}], containers: [{name: db, image: "acme/db:1", volumeMounts: [{name: v, mountPath: /store}]}]}}}}`
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"start"}})
	require.Len(t, c.Questions, 1)
	require.Equal(t, "May db lose what it writes to /store?", c.Questions[0].Asks)
	require.True(t, strings.HasPrefix(c.Verdict, "OPEN"), c.Verdict)
}
