package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// Whoever asks about a Service that leads clients to pods which still start is told that, with the field that does it.
func TestServiceThatLeadsToStartingPods(t *testing.T) {
	for _, c := range []struct {
		early string // of the Service for clients
		tells bool
	}{{"true", true}, {"false", false}} {
		rec := setting{start: "20s", steps: "{at: 100s, kill: web-0}", more: "- {apiVersion: v1, kind: Service, metadata: {name: front}, spec: {publishNotReadyAddresses: " + c.early + ", selector: {app: web}, ports: [{port: 80}]}}"}.run(t)
		about, err := why.Named(rec, seconds(105), "svc/front")
		require.NoError(t, err)
		found := cure.Prove(t.Context(), rec, seconds(105), why.Of(rec, seconds(105), about))
		require.Equal(t, "Pod web-0", found[0].Object)
		require.Equal(t, c.tells, strings.Contains(found[0].Details[0], "Service front still routes clients to the pod"), found[0].Details)
		require.Equal(t, c.tells, strings.Contains(strings.Join(why.Lines(found[0].Cure), "\n"), "kubectl patch service front"))
	}
}

// A Service that also leads to another database is told of before any client has come there.
func TestServiceOfTwoDatabases(t *testing.T) {
	const set = `
- {apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {tier: db}, ports: [{port: 5432}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: NAME}, spec: {serviceName: NAME, selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME, tier: db}}, spec: {containers: [{name: db, image: 'db:1'}]}}}}`
	rec := playWith(t, "for: 3m\nmanifests:"+strings.ReplaceAll(set, "NAME", "orders")+strings.ReplaceAll(set, "NAME", "users")+"\nruns: {orders: replicated, users: replicated}\n", nil)
	found := why.At(rec, rec.Virtual)
	require.Len(t, found, 2, said(found))
	requireFinding(t, found, expected{"Service users", "also routes to pods that do not serve its clients", "pod orders-0 of StatefulSet orders matches too", "", "", `'{"spec":{"selector":{"app":"users"}}}'`})
}
