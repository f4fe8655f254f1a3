package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// Nothing is stuck in a database of any kind that is healthy. One without members is explained, and so is the way back.
func TestEveryKindIsExplained(t *testing.T) {
	for _, kind := range lang.ProcessKinds {
		if !story.Reports(lang.DefaultProcess(kind.Name)) {
			continue
		}
		t.Run(kind.Name, func(t *testing.T) {
			rec := setting{process: kind.Name, policy: "Parallel", class: "-", length: "170s", steps: "{at: 120s, crashLoop: web-0 and web-1 and web-2}"}.run(t)
			require.Empty(t, said(why.At(rec, seconds(119))))
			requireFinding(t, why.At(rec, rec.Virtual), expected{object: "StatefulSet web", rule: "web", because: "crashLoop", cure: "fix Pod web-"})
		})
	}
}

func TestMembersAreExplained(t *testing.T) {
	const loseVolume = "{at: 30s, kubectl: delete pvc data-web-2 --wait=false}, {at: 31s, kubectl: delete pod web-2}"
	const readd = ", {at: 60s, admin: {target: web-1, command: etcdctl member remove web-2}}, {at: 70s, admin: {target: web-1, command: etcdctl member add web-2}}"
	for _, c := range []struct {
		name, about string
		setting     setting
		says        []string
	}{
		{"a member that exits", "web-2", setting{process: "etcd", policy: "Parallel", length: "70s", steps: loseVolume},
			[]string{"The member in web-2 exits each time it starts: member has already been bootstrapped. The cluster remembers", "rule: etcd.io/",
				"# make web-2 a new member", "tried in the simulation: web-2 serves"}},
		{"a member that was added again", "web-2", setting{process: "etcd", policy: "Parallel", length: "130s", steps: loseVolume + readd + ", {at: 75s, kubectl: delete pod web-2}"},
			[]string{"fix:\n    # make web-2 a new member", "tried in the simulation: web-2 serves", "Set initial-cluster-state to existing"}},
		{"a member that was added again during its back-off", "web-2", setting{process: "etcd", policy: "Parallel", length: "200s", steps: loseVolume + strings.Replace(readd, "70s", "199s", 1)},
			[]string{"fix:\n    # make web-2 a new member", "tried in the simulation: web-2 serves"}},
		{"voters that a scale-down took", "sts/web", setting{process: "etcd", policy: "Parallel", length: "90s", steps: "{at: 30s, kubectl: scale sts web --replicas=1}"},
			[]string{"1 of 3 members answers (2 needed); missing: web-1, web-2. With replicas: 1 the set no longer creates web-1, web-2",
				"kubectl scale statefulset web --replicas=3   # tried", "# go on with web-0 as the only member", "DANGER: this can lose acknowledged writes"}},
		{"a deadlock under OrderedReady", "web-0", setting{process: "{process: etcd, ready: leader}", length: "60s"},
			[]string{"This is a deadlock", "A leader needs 2 of 3 members", "kubectl create -f web-new.yaml   # tried: web-0 is Ready"}},
		{"names that are hidden", "web-0", setting{process: "{process: etcd, ready: leader}", policy: "Parallel", publish: "false", length: "60s"},
			[]string{"only for Ready pods", `"publishNotReadyAddresses":true}}'   # tried: web-0 is Ready`}},
		{"a Ready pod that serves nobody", "web-2", setting{process: "etcd", policy: "Parallel", length: "90s", steps: "{at: 30s, partition: {from: web-2, to: web-0 and web-1}}"},
			[]string{"Pod web-2: serves nobody", "etcdserver: no leader. No readiness probe reports that", "and the other members   # tried: web-2 serves"}},
		{"Ready pods without a leader", "sts/web", setting{process: "etcd", policy: "Parallel", length: "90s",
			steps: "{at: 30s, partition: {from: web-2, to: web-0 and web-1}}, {at: 30s, partition: {from: web-0, to: web-1}}"},
			[]string{"StatefulSet web: no leader", "1 of 3 members answers web-0 (2 needed)", "between the members   # tried: web serves"}},
		{"a lock in the API server", "sts/web", setting{process: "patroni", length: "130s", steps: "{at: 60s, stop: kube-apiserver}"},
			[]string{"cannot renew the leader lock", "# bring the API server back   # tried: web serves"}},
		{"statements for several pods", "sts/web", setting{process: "sentinel", length: "260s", steps: "{at: 60s, for: 10s, crash: every node}"},
			[]string{"the addresses have changed", "forget the primary with SENTINEL REMOVE", "; tried in the simulation: web serves"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			c.setting.class = "-"
			answer := answered(t, c.setting.run(t), c.about)
			for _, says := range c.says {
				require.Contains(t, answer, says)
			}
		})
	}
}

// A ring has no leader, and its pods stay Ready while clients fail. Whether it is stuck depends on what they ask for.
func TestRingThatLacksCopies(t *testing.T) {
	ring := func(level string) *sim.Recording {
		text := setting{process: "cassandra", class: "-", length: "260s", steps: "{at: 200s, partition: {from: web-2, to: web-0 and web-1}}"}.yaml()
		scenario, err := scenarios.Parse("test.yaml", []byte(text+"clients: [{name: app, writes: web, from: 190s, rate: 1, consistency: "+level+"}]"), nil)
		require.NoError(t, err)
		return play(t, scenario)
	}
	answer := answered(t, ring("ALL"), "svc/web")
	for _, says := range []string{"StatefulSet web: fails requests", "are available for the ranges of web-0, web-1, web-2", "as web-0 sees it, 2 of 3 copies answer (3 needed); missing: web-2",
		"# tried: web serves its clients"} {
		require.Contains(t, answer, says)
	}
	require.Empty(t, said(why.At(ring("ONE"), seconds(260))))
}

// Members that wait for a person are not on their way, even if a majority of them runs.
func TestMembersThatNeedAPerson(t *testing.T) {
	runs, err := scenarios.Load("galera-nobody-begins", scenarios.Choice{Variants: []string{"bug"}})
	require.NoError(t, err)
	rec := play(t, runs[0])
	findings := why.At(rec, rec.Virtual)
	require.Contains(t, strings.Join(said(findings), "\n"), "although 2 of its 3 members run; missing: ledger-0")
	for _, f := range findings {
		require.True(t, f.Forever, "%s: until %s", f.Object, f.Until)
	}
}
