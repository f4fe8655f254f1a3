package lang_test

import (
	"fmt"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/scenarios"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
)

var someWords = []string{"a", "quorum", "it's", `"quoted"`, "a:", "b: c", "#", "- d", "{e}", "[f]", "${g}", "$${h}", "true", "12", "~", "null", "é", "<&>",
	"|", ">", "%", "@", "`", "!i", "*j", "&k", "?", ",", "---", `\`}

func drawWords(t *rapid.T, label string) string {
	return strings.Join(rapid.SliceOfN(rapid.SampledFrom(someWords), 0, 5).Draw(t, label), " ")
}

func drawDuration(t *rapid.T, label string, most time.Duration) time.Duration {
	return time.Duration(rapid.Int64Range(1, int64(most)).Draw(t, label))
}

// drawScenario draws a scenario for the MySQL of the embedded manifests.
func drawScenario(t *rapid.T) *scenarios.Scenario {
	s, err := scenarios.Parse("drawn.yaml", []byte("for: 10m\nmanifests: [manifests/mysql.yaml]\nruns: {mysql: raft}\nclients: [{name: writer, writes: mysql-primary}]\n"), scenarios.Library())
	require.NoError(t, err)
	s.Title, s.Teaches = drawWords(t, "title"), rapid.SampledFrom(append([]string{""}, lang.Topics...)).Draw(t, "teaches")
	var lines []string
	for i := range rapid.IntRange(0, 3).Draw(t, "lines") {
		lines = append(lines, drawWords(t, fmt.Sprint("line ", i)))
	}
	s.Why = strings.TrimSpace(strings.Join(lines, "\n"))
	if rapid.Bool().Draw(t, "links") {
		s.Links = []string{"https://example.com/a?b=c#d"}
	}
	if rapid.Bool().Draw(t, "recovers") {
		s.Recovers = drawDuration(t, "recovery", time.Hour)
	}
	s.Kubernetes.Version = rapid.SampledFrom(append([]string{""}, lang.Versions...)).Draw(t, "version")
	if rapid.Bool().Draw(t, "gate") {
		s.Kubernetes.Gates = map[string]bool{"MaxUnavailableStatefulSet": rapid.Bool().Draw(t, "on")}
	}
	drawCluster(t, s)
	drawProcess(t, s)
	drawClient(t, s)
	if rapid.Bool().Draw(t, "latency") {
		s.Latencies = map[string]scenarios.Distribution{"disk": scenarios.Constant(drawDuration(t, "disk", time.Second)), "watch": scenarios.Uniform(1, drawDuration(t, "watch", time.Second))}
	}
	drawSteps(t, s)
	drawExpectations(t, s)
	s.Breaks = rapid.SliceOfNDistinct(rapid.SampledFrom(scenarios.Breakable), 0, 3, rapid.ID).Draw(t, "breaks")
	return s
}

func drawCluster(t *rapid.T, s *scenarios.Scenario) {
	sizes := rapid.Custom(func(t *rapid.T) scenarios.Node {
		n := lang.DefaultNode
		n.CPU = rapid.SampledFrom([]string{"4", "500m", "8"}).Draw(t, "cpu")
		n.Memory = rapid.SampledFrom([]string{"16Gi", "1e9", "64Gi"}).Draw(t, "memory")
		n.Pods = rapid.SampledFrom([]int64{110, 3}).Draw(t, "pods")
		n.Disks = rapid.SampledFrom([]int64{0, 4}).Draw(t, "disks")
		switch rapid.IntRange(0, 5).Draw(t, "shutdown") {
		case 1:
			n.ShutdownGracePeriod, n.ShutdownGracePeriodCriticalPods = time.Minute, 20*time.Second
		case 2:
			n.ShutdownGracePeriod, n.ShutdownGracePeriodCriticalPods = 0, 0
		case 3:
			n.ShutdownGracePeriod = 20 * time.Second // with the default time for critical pods
		case 4:
			n.ShutdownGracePeriodCriticalPods = 0
		case 5:
			n.ShutdownGracePeriod, n.ShutdownGracePeriodCriticalPods = 0, 0
			n.ShutdownGracePeriodByPodPriority = "-5: 1m0s, 2000000000: 10s"
		}
		if rapid.Bool().Draw(t, "marked") {
			n.Labels, n.Taints = map[string]string{"disk": "ssd", "on": "true", "n": "1"}, []string{"a=b:NoSchedule", "c:NoExecute"}
		}
		return n
	})
	// node-a, zone-b and so on, to which drawn targets refer, always exist.
	var nodes []scenarios.Node
	each := rapid.IntRange(1, 2).Draw(t, "alike")
	size := sizes.Draw(t, "size")
	for _, zone := range lang.DefaultZones {
		for i := range each {
			n := size
			n.Name, n.Zone = lang.NodeName(zone, i+1, each), zone
			nodes = append(nodes, n)
		}
	}
	if each > 1 || rapid.Bool().Draw(t, "spare") {
		spare := sizes.Draw(t, "spare size")
		spare.Name, spare.Zone = "node-a", rapid.SampledFrom([]string{"", "zone-c"}).Draw(t, "spare zone")
		if each == 1 {
			spare.Name = "spare"
		}
		nodes = append(nodes, spare)
	}
	s.Cluster.Nodes = nodes
	s.Cluster.DNS.TTL = rapid.SampledFrom([]time.Duration{0, 5 * time.Second, 30 * time.Second}).Draw(t, "ttl")
}

func drawProcess(t *rapid.T, s *scenarios.Scenario) {
	p := scenarios.Process{Kind: scenarios.Raft}
	if rapid.Bool().Draw(t, "replicated") {
		p = lang.DefaultProcess(scenarios.Replicated)
		p.Replication.Mode = rapid.SampledFrom([]string{scenarios.Async, scenarios.Sync}).Draw(t, "mode")
		p.Replication.Failover = rapid.SampledFrom([]string{lang.FailoverAutomatic, lang.FailoverNever}).Draw(t, "failover")
		p.Replication.FailoverDelay = drawDuration(t, "delay", time.Minute)
		p.Replication.MaxLag = rapid.Int64Range(0, 10).Draw(t, "lag")
	} else {
		p.HeartbeatTimeout = time.Second + drawDuration(t, "heartbeat", time.Second)
		p.ElectionTimeout = p.HeartbeatTimeout
		p.Stays, p.PeersJSON = rapid.Bool().Draw(t, "stays"), rapid.Bool().Draw(t, "peersJSON")
		p.TrailingLogs = rapid.Uint64Range(1, 99).Draw(t, "trailing")
	}
	switch rapid.IntRange(0, 2).Draw(t, "memory") {
	case 1:
		p.Memory.Start = rapid.Int64Range(1, 1<<40).Draw(t, "uses")
	case 2:
		p.Memory = lang.Memory{Start: 200 << 20, Grows: rapid.Int64Range(1, 1<<40).Draw(t, "grows"), Every: drawDuration(t, "every", time.Minute)}
	}
	if rapid.Bool().Draw(t, "waits") {
		for _, address := range rapid.SliceOfN(rapid.SampledFrom([]string{"mysql:3306", "mysql-0.mysql"}), 0, 2).Draw(t, "for") {
			a, err := lang.ParseAddress(address)
			require.NoError(t, err)
			p.Waits = map[string]lang.Wait{"mysql": {For: append(p.Waits["mysql"].For, a)}}
		}
	}
	s.Runs = map[string]scenarios.Process{"mysql": p}
}

func drawClient(t *rapid.T, s *scenarios.Scenario) {
	c := &s.Clients[0]
	c.Writes, c.Stale, c.Reconnects = false, rapid.Bool().Draw(t, "stale"), rapid.Bool().Draw(t, "reconnects")
	c.Zone = rapid.SampledFrom([]string{"", "zone-b"}).Draw(t, "client zone")
	c.Rate = rapid.Float64Range(0.001, 1000).Draw(t, "rate")
	c.Retries, c.Keys = rapid.IntRange(0, 5).Draw(t, "retries"), rapid.IntRange(1, 9).Draw(t, "keys")
	c.From = drawDuration(t, "from", time.Minute)
	c.Until = c.From + drawDuration(t, "until", time.Minute)
}

func drawSteps(t *rapid.T, s *scenarios.Scenario) {
	s.Steps = []scenarios.Step{{Name: "cut", At: time.Second, Do: scenarios.Hold{From: mustTarget("mysql-0"), To: mustTarget("everything else")}}}
	for i := range rapid.IntRange(0, 3).Draw(t, "steps") {
		step := scenarios.Step{Name: fmt.Sprint("step ", i+2), At: drawDuration(t, "at", 10*time.Minute-1), Do: drawAction(t)}
		if k, is := step.Do.(scenarios.Kubectl); is && strings.HasPrefix(k.Line, "apply ") {
			continue // its files are read with it
		}
		if _, is := step.Do.(scenarios.Timers); is && s.Runs["mysql"].Kind != scenarios.Raft {
			continue // no peer has timers
		}
		step.Optional = needsFollower(step.Do)
		if rapid.Bool().Draw(t, "when") {
			step.At, step.After = 0, drawDuration(t, "after", time.Minute)
			step.When = mustCondition(t)
		}
		if _, is := step.Do.(scenarios.Reboot); is {
			step.For = lang.DefaultReboot
		}
		s.Steps = append(s.Steps, step)
		if k := lang.KindOf(step.Do); k != nil && k.Lasts && rapid.Bool().Draw(t, "for") {
			s.Steps[len(s.Steps)-1].For = drawDuration(t, "length", time.Minute)
		}
	}
	for i := range s.Steps[1:] {
		s.Steps[i+1].Name = fmt.Sprint("step ", i+2)
	}
}

func drawExpectations(t *rapid.T, s *scenarios.Scenario) {
	for range rapid.IntRange(0, 3).Draw(t, "expectations") {
		e := scenarios.Expectation{Mode: rapid.SampledFrom([]scenarios.Mode{scenarios.Finally, scenarios.AtInstant, scenarios.Always, scenarios.Never, scenarios.Eventually, scenarios.InOrder}).Draw(t, "mode")}
		switch e.Mode {
		case scenarios.AtInstant:
			e.At = drawDuration(t, "judged at", time.Minute)
		case scenarios.Always, scenarios.Eventually:
			e.Until = drawDuration(t, "judged until", time.Minute)
		case scenarios.Never:
			e.After, e.Within = []string{"cut"}, drawDuration(t, "within", time.Minute)
		}
		if e.Mode == scenarios.InOrder {
			e.Order = []*scenarios.Expr{mustCondition(t), mustCondition(t)}
		} else {
			e.That = mustCondition(t)
		}
		if e.Name = drawWords(t, "expectation"); e.Name == "" {
			e.Name = e.DefaultName()
		}
		s.Expect = append(s.Expect, e)
	}
}

func mustTarget(text string) scenarios.Target {
	target, err := scenarios.ParseTarget(text)
	if err != nil {
		panic(err)
	}
	return target
}

func mustCondition(t *rapid.T) *scenarios.Expr {
	e, err := condition.New(rapid.SampledFrom([]string{"now > 5", `pods.all(p, p.name != "it's" && p.ready)`, `sets.exists(s, s.name == 'a"b')`,
		"now > 1 &&\n  now < 9", `pods.exists(p, p.name == "${x}")`}).Draw(t, "condition"))
	require.NoError(t, err)
	return e
}
