package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// cardOf is the card of a manifest, with some drills.
func cardOf(t *testing.T, manifest string, drills ...string) *Card {
	t.Helper()
	return card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: drills})
}

// Some databases stop when their disk is full, and do not go on by themselves once there is room. Cassandra closes its port then, so a probe of it helps.
func TestFullDiskStopsServer(t *testing.T) {
	for _, c := range []struct{ main, verdict, advises string }{
		{`image: "cassandra:5", env: [{name: CASSANDRA_SEEDS, value: db-0.db}], ports: [{containerPort: 9042}]`, No, "tcpSocket: {port: 9042}"},
		{`image: "cassandra:5", env: [{name: CASSANDRA_SEEDS, value: db-0.db}], ports: [{containerPort: 9042}], livenessProbe: {tcpSocket: {port: 9042}}`, Yes, ""},
		{`image: "elasticsearch:7.3.0", env: [` + lone + `]`, No, ""},
		{`image: "elasticsearch:7.17.0", env: [` + lone + `]`, Yes, ""},
		{`image: "postgres:17"`, Yes, ""},
	} {
		image, _, _ := strings.Cut(strings.TrimPrefix(c.main, `image: "`), ":")
		home := map[string]string{"cassandra": "/var/lib/cassandra", "elasticsearch": "/usr/share/elasticsearch/data", "postgres": "/var/lib/postgresql/data"}[image]
		got := cardOf(t, strings.NewReplacer("port: 1000", "port: 9042", "mountPath: /data", "mountPath: "+home).Replace(memberOf("1", c.main)), "disk-full")
		require.Equal(t, c.verdict, got.Results[1].Verdict, "%s: %s", c.main, got.Results[1].Reason)
		for _, a := range got.Advice {
			if a.Rule == "no-liveness" && c.advises != "" {
				require.Contains(t, a.YAML, c.advises)
				require.Contains(t, a.Proof, "disk-full")
				c.advises = ""
			}
		}
		require.Empty(t, c.advises)
	}
}
