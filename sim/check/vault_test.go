package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// Vault starts sealed, and is no use until a person has unsealed it: no drill in which it restarts ends by itself.
func TestSealedAfterDrills(t *testing.T) {
	heavy.Test(t)
	const vault, asks = "image: 'hashicorp/vault:1.20', args: [server]", ", readinessProbe: {exec: {command: [vault, status]}}"
	for _, c := range []struct{ replicas, main, drill, verdict string }{
		{"3", vault, "kill", ByHand},
		{"3", vault, "node-cut", Yes},
		{"3", vault, "all-killed", No},
		{"1", vault, "kill", No},
		{"3", vault + asks, "update", ByHand}, // the next pod waits until this one is unsealed
		{"3", vault, "update", No},
		{"3", vault, "scale", ByHand}, // which is about one pod
		{"3", vault + ", env: [{name: VAULT_SEAL_TYPE, value: transit}]", "kill", Yes},
	} {
		manifest := strings.NewReplacer("REPLICAS", c.replicas, "MAIN", c.main).Replace(keeping)
		b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, ".", []string{"m.yaml"}, usual(Options{Drills: []string{c.drill}}))
		require.NoError(t, err)
		result, err := b.Run(context.Background(), 0)
		require.NoError(t, err)
		require.Equal(t, c.verdict, result.Verdict, "%+v: %s", c, result.Reason)
		require.Equal(t, c.verdict != Yes, strings.Contains(result.Reason, "sealed"), "%+v: %s", c, result.Reason)
		require.Equal(t, strings.Contains(c.main, "SEAL_TYPE"), b.baseline.Verdict == Yes)
	}
}

// No probe that is advised fails while Vault waits for a person.
func TestProbesOfSealedServers(t *testing.T) {
	const server = `image: "hashicorp/vault:1.20", args: [server], ports: [{containerPort: 8200}]`
	for _, c := range []struct{ main, severity, asks string }{
		{server + `, livenessProbe: {exec: {command: [vault, status]}}`, "must", "tcpSocket:"},
		{server + `, livenessProbe: {exec: {command: [vault, status]}}, env: [{name: VAULT_SEAL_TYPE, value: transit}]`, "should", "tcpSocket"},
		{server + `, livenessProbe: {httpGet: {path: "/v1/sys/health?standbyok=true", port: 8200}}, env: [{name: VAULT_LOCAL_CONFIG, value: 'listener "tcp" {tls_disable = 1}'}]`, "must", "sealedcode=204&uninitcode=204"},
		{server + `, livenessProbe: {httpGet: {path: "/v1/sys/health", port: 8200}}, env: [{name: VAULT_SEAL_TYPE, value: transit}]`, "must", "tcpSocket"}, // which kills each standby
		{server + `, livenessProbe: {httpGet: {path: "/v1/sys/health?standbyok=true&sealedcode=204&uninitcode=204", port: 8200}}`, "", ""},
		{server + `, readinessProbe: {exec: {command: [vault, status]}}`, "", ""},
	} {
		severity, yaml := "", ""
		for _, a := range advised(t, strings.Replace(asking, "CONTAINER", c.main, 1), "") {
			if a.Rule == "probe-kills-healthy" {
				severity, yaml = a.Severity, a.YAML
			}
			if a.Rule != "no-readiness" {
				require.NotContains(t, a.YAML, "vault, status", a.Rule)
			}
		}
		require.Equal(t, c.severity, severity, c.main)
		require.Contains(t, yaml, c.asks, c.main)
	}
}

// Without args the image runs a server for development, which no volume helps.
func TestDefaultCommandOfImage(t *testing.T) {
	tips := tipsOf(t, memberOf("1", `image: "hashicorp/vault:1.20", livenessProbe: {httpGet: {path: /v1/sys/health, port: 8200}}`))
	require.Contains(t, tips["no-data-volume"].What, "the default of its image, -dev")
	require.Empty(t, tips["no-data-volume"].YAML)
	require.NotContains(t, tips, "sealed-after-restart")
	require.NotContains(t, tips, "probe-kills-healthy")
}
