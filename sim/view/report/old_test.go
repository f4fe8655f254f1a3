package report

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/invariants"
)

func TestOldReadsAndPartsAreTold(t *testing.T) {
	rec := crash()
	rec.Failovers[0].Part = "shard 2"
	for _, at := range []time.Duration{61 * time.Second, 64 * time.Second} {
		rec.Old = append(rec.Old, invariants.OldRead{Operation: invariants.Operation{Client: 1, Call: at}, Missed: invariants.Operation{Return: 60 * time.Second}})
	}
	var text, markdown, json strings.Builder
	require.NoError(t, Text(&text, rec, Options{Details: true}))
	require.NoError(t, JSON(&json, rec, Context{}))
	var m Markdown
	m.Add(rec, Context{})
	require.NoError(t, m.Write(&markdown))
	for _, out := range []string{text.String(), markdown.String()} {
		require.Regexp(t, `reader read an old value 2 times, from 61\S* s to 64\S* s, up to 4 s after a newer one was acknowledged`, out)
		require.Contains(t, out, "Failover of shard 2 of mysql")
	}
	require.Contains(t, json.String(), `"behindSeconds": 4`)
	require.Contains(t, json.String(), `"part": "shard 2"`)
}
