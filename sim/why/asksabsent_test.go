package why_test

import (
	"testing"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// Members of etcd that are healthy fail with the one that is away if their probes ask all of them. They are healthy again once each asks only itself.
func TestProbesOfAllMembers(t *testing.T) {
	rec := setting{raft: true, policy: "Parallel", class: "-", length: "500s", steps: "{at: 150s, name: fewer, kubectl: scale sts/web --replicas=2}",
		container: `ports: [{containerPort: 2379}]
          livenessProbe: {exec: {command: [etcdctl, "--endpoints=web-0.web:2379,web-1.web:2379,web-2.web:2379", endpoint, health]}, initialDelaySeconds: 30}`}.run(t)
	findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
	requireFinding(t, why.Together(findings), expected{"Pod web-0", "", "web-2 is unavailable, so the healthy members fail too: they keep restarting.", "", "the step fewer",
		`"livenessProbe":{"exec":null,"tcpSocket":{"port":2379}}`})
}
