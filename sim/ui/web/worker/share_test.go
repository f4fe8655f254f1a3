package worker

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestALinkHasNoSecret(t *testing.T) {
	const set = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {selector: {matchLabels: {app: db}},
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "postgres:16", env: [{name: A, value: b}]}]}}}}`
	const scenario = "for: 60s\nmanifests: [db.yaml]\n"
	const secret = "manifests: [db.yaml, {apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {a: \"${a}\"}}]\n"
	patch := order{At: 30e6, Line: `kubectl patch sts db -p '{spec: {template: {spec: {containers: [{name: db, env: [{name: PGPASSWORD, value: Planted4}]}]}}}}'`}
	for name, s := range map[string]spec{
		"Secret":  {Files: map[string]string{"a.yaml": "for: 60s\nvars: {a: Planted1}\n" + secret}},
		"setting": {Files: map[string]string{"a.yaml": "for: 60s\nvars: {a: x}\n" + secret}, Set: []string{"vars.a=Planted2"}},
		"unused":  {Files: map[string]string{"a.yaml": scenario, "other.yaml": "# PGPASSWORD=Planted3 psql\n"}},
		"command": {Files: map[string]string{"a.yaml": scenario}, Commands: []order{patch}},
	} {
		t.Run(name, func(t *testing.T) {
			s.Main, s.Files["db.yaml"] = "a.yaml", set
			given := valueOf[shared](t, "share", ofSpec{s})
			require.True(t, given.Rewritten)
			require.NotContains(t, string(marshalled(given)), "Planted")
			require.Equal(t, valueOf[outcome](t, "summary", ofSpec{s}).Hash, valueOf[outcome](t, "summary", ofSpec{given.Spec}).Hash)
		})
	}
	plain := spec{Main: "a.yaml", Files: map[string]string{"a.yaml": "# my comment\n" + scenario, "db.yaml": set}}
	require.Equal(t, plain.Files, valueOf[shared](t, "share", ofSpec{plain}).Spec.Files)

	plain.Files["a.yaml"] = "for: [\npassword: Planted5\n"
	answer := string(Call("share", marshalled(ofSpec{plain}), nil))
	require.Contains(t, answer, "correct it first")
	require.NotContains(t, answer, "Planted")
}
