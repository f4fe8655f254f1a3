package elastic

import (
	"flag"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 7, "how many seeds shake the cluster")

func start(t *testing.T, preset string, s lab.Setup) *lab.Lab {
	t.Helper()
	s.New, s.Process, s.Dir = New, lang.DefaultProcess(preset), t.TempDir()
	l := lab.New(s)
	t.Cleanup(l.Close)
	turns(t, l, green, time.Minute)
	return l
}

func server(l *lab.Lab, i int) *Server {
	s, _ := l.Member(i).(*Server)
	return s
}

// master returns the number of the master with the latest state, or -1.
func master(l *lab.Lab) int {
	best := -1
	for i := range l.Members {
		if s := server(l, i); s != nil && s.reign != nil && (best < 0 || s.applied.stamp().after(server(l, best).applied.stamp())) {
			best = i
		}
	}
	return best
}

func turns(t *testing.T, l *lab.Lab, c colour, within time.Duration) {
	t.Helper()
	l.Run(time.Second)
	if !l.Until(within, func() bool { m := master(l); return m >= 0 && server(l, m).applied.Filled && server(l, m).health == c }) {
		t.Fatalf("it does not turn %s\n%s", colours[c], l.Story(trace.Normal))
	}
}

// keyOn returns a key whose primary is on a member.
func keyOn(l *lab.Lab, i int) string {
	for n, part := range l.State(i).Parts {
		if part.Leader == lab.Name(i) {
			return "k" + trace.Number(uint64(n))
		}
	}
	return ""
}

func write(l *lab.Lab, at int, key string) error {
	_, err := l.Ask(at, workload.Write{Key: key, Value: l.Now().String()})
	return err
}

func TestShaken(t *testing.T) {
	for seed := range *seeds {
		l := start(t, []string{"elasticsearch", "opensearch"}[seed%2], lab.Setup{Seed: seed, Members: []int{3, 5, 2, 4, 1, 3, 7}[seed%7]})
		w := l.Add(lab.Client{Every: 700 * time.Millisecond, Spreads: true})
		l.Shake(25, 80*time.Second)
		l.Run(70 * time.Second)
		turns(t, l, green, 5*time.Minute)
		w.End()
		for i := range l.Members {
			require.NoError(t, write(l, i, "k1"), "seed %d", seed)
		}
		require.Empty(t, l.Breaches("", ""), "seed %d", seed)
		l.Close()
	}
}

func TestASilentNodeHoldsWritesFor32Seconds(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{})
	m, began := master(l), l.Now()
	w := l.Add(lab.Client{At: m, Stays: true, Waits: true, Timeout: time.Minute})
	l.PowerOff((m + 1) % 3)
	l.Run(50 * time.Second)
	require.InDelta(t, 32, w.Gap(began).Seconds(), 1.5)
	require.Empty(t, w.Errors)
}

func TestABrokenConnectionCountsAtOnce(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{})
	m, began := master(l), l.Now()
	w := l.Add(lab.Client{At: (m + 1) % 3, Stays: true, Waits: true})
	l.Kill(m)
	l.Run(10 * time.Second)
	require.Less(t, w.Gap(began), time.Second)
}

func TestWithoutAMaster(t *testing.T) {
	for preset, takes := range map[string]bool{"elasticsearch": false, "opensearch": true} {
		l := start(t, preset, lab.Setup{Told: "index.number_of_replicas=0"})
		key := keyOn(l, 0)
		l.Kill(1, 2)
		l.Run(2 * time.Second)
		require.Equal(t, takes, write(l, 0, key) == nil, preset)
		_, err := l.Ask(0, workload.Read{Key: key})
		require.NoError(t, err, preset)
	}
}

func TestOpenSearchNeedsAManagerOnceACopyFails(t *testing.T) {
	l := start(t, "opensearch", lab.Setup{})
	key := keyOn(l, 0)
	l.Kill(1, 2)
	require.Error(t, write(l, 0, key))
}

func TestAWriteWaitsAMinuteForAPrimaryAndAReadDoesNot(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{Told: "index.number_of_replicas=0"})
	key := keyOn(l, 2)
	l.Kill(2)
	turns(t, l, red, 5*time.Second)
	_, err := l.Ask(0, workload.Read{Key: key})
	require.EqualError(t, err, noShard)
	w := l.Add(lab.Client{Stays: true, Timeout: 2 * time.Minute, Every: time.Second})
	l.Run(59 * time.Second)
	require.Empty(t, w.Errors)
	l.Run(20 * time.Second)
	require.Positive(t, w.Errors[noPrimary])
	l.Start(2)
	turns(t, l, green, 5*time.Second)
}

func TestDelayedAllocation(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{})
	l.Kill(2)
	l.Run(50 * time.Second)
	l.Start(2)
	turns(t, l, green, 3*time.Second)
	require.NotContains(t, l.Story(trace.Normal), "full copy")

	l.Kill(2)
	left := l.Now()
	turns(t, l, green, 5*time.Minute)
	require.InDelta(t, 60+512/40.0, (l.Now() - left).Seconds(), 2, "each of the others fetches half of 1Gi at 40 MB/s")
	l.Start(2)
	l.Run(time.Minute)
	require.Len(t, server(l, 2).store.all, 4, "the shards move back")
}

func TestAllocationCanBeSwitchedOff(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{})
	require.NoError(t, l.Admin(0, `PUT _cluster/settings {"persistent": {"cluster.routing.allocation.enable": "primaries"}}`))
	l.Kill(2)
	l.Start(2)
	l.Run(5 * time.Second)
	require.EqualError(t, l.Admin(0, "_cluster/health?wait_for_status=green&timeout=3m"), "timed out: the cluster is yellow, with 3 nodes")
	require.NoError(t, l.Admin(0, `PUT _cluster/settings {"persistent": {"cluster.routing.allocation.enable": null}}`))
	require.NoError(t, l.Admin(0, "GET /_cluster/health?wait_for_status=green"))
}

func TestVotersShrinkButNotBelowThree(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{Members: 5})
	for _, i := range []int{4, 3, 2} {
		l.Kill(i)
		l.Run(5 * time.Second)
		require.Len(t, server(l, master(l)).applied.Voters, 3)
	}
	l.Kill(1)
	l.Run(5 * time.Second)
	require.Equal(t, -1, master(l))
}

func TestAStaleCopyLeadsOnlyByForce(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{Members: 5, Told: "index.number_of_shards=1"})
	l.Kill(1)
	require.NoError(t, write(l, 2, "k0"))
	l.Kill(0)
	l.Start(1)
	l.Run(2 * time.Minute)
	turns(t, l, red, time.Second)
	require.Empty(t, l.Lost(), "the write is still on a disk")
	force := `POST _cluster/reroute {"commands": [{"allocate_stale_primary": {"index": "docs", "shard": 0, "node": "db-1"`
	require.ErrorContains(t, l.Admin(2, force+"}}]}"), "accept_data_loss")
	require.NoError(t, l.Admin(2, force+`, "accept_data_loss": true}}]}`))
	turns(t, l, green, 2*time.Minute)
	require.Len(t, l.Lost(), 1)
}

func TestTheLastMasterFoundsANewCluster(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{Told: "index.number_of_replicas=2\ncluster.initial_master_nodes=db-0,db-1,db-2"})
	require.NoError(t, write(l, 0, "k0"))
	l.Kill(1, 2)
	l.Empty(1)
	l.Empty(2)
	l.Told = "cluster.initial_master_nodes=[]"
	l.Start(1, 2)
	l.Run(time.Minute)
	remedies := l.State(0).Trouble.Remedies
	require.Len(t, remedies, 1)
	require.Equal(t, []string{"db-0"}, remedies[0].Action.Roles["masters"], "the empty nodes have no state to compare")
	require.NoError(t, l.Admin(0, remedies[0].Steps[0].Command))
	require.False(t, l.Whole(), "the tool has stopped the node")
	l.Start(0)
	turns(t, l, green, 2*time.Minute)
	require.Empty(t, l.Lost())
}

func TestBadCommands(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{Members: 1})
	for command, says := range map[string]string{
		"GET _cat/thread_pool": "is not simulated", "": "is not simulated", "PUT docs": "already exists", "DELETE logs": "no such index", "PUT logs {": "no JSON",
		"_cluster/health?wait_for_status=blue": "green, yellow or red", `PUT docs/_settings {"number_of_shards": 2}`: "final",
		`PUT _cluster/settings {"persistent": {"cluster.routing.allocation.enable": "some"}}`: "illegal value",
		"POST _cluster/voting_config_exclusions?node_names=db-0":                              "timed out",
	} {
		require.ErrorContains(t, l.Admin(0, command), says, command)
	}
}

func TestRoles(t *testing.T) {
	for told, want := range map[string]roles{
		"": {true, true, true}, "node.roles=\n": {}, "node.roles: [ cluster_manager ]": {Master: true}, "node.roles: data_hot, ingest": {Hot: true},
		"NODE_MASTER=false\nNODE_DATA=true": {false, true, true}, "node.data: false": {Master: true},
		"ELASTICSEARCH_IS_DEDICATED_NODE=no\nELASTICSEARCH_NODE_ROLES=master": {true, true, true},
		"ELASTICSEARCH_IS_DEDICATED_NODE=yes\nELASTICSEARCH_NODE_TYPE=master": {Master: true},
	} {
		require.Equal(t, want, rolesOf("", lab.Setup{Told: told}.Settings(0)), told)
	}
}

func TestProbes(t *testing.T) {
	get := func(path string) corev1.ProbeHandler {
		return corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Path: path}}
	}
	sh := func(text string) corev1.ProbeHandler {
		return corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: []string{"sh", "-c", text}}}
	}
	tcp := func(port int32) corev1.ProbeHandler {
		return corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(port)}}
	}
	const waits = "localhost:9200/_cluster/health?wait_for_status="
	for want, probes := range map[question][]corev1.ProbeHandler{
		{worst: red}:          {get("/"), get("/_cluster/health?local=true"), tcp(9200), sh("curl " + waits + "green"), sh("/opt/bitnami/scripts/elasticsearch/healthcheck.sh")},
		{true, red, false}:    {get("/_cluster/health"), tcp(8080), sh("/scripts/readiness-port-script.sh")},
		{true, yellow, false}: {sh("curl -sf " + waits + "yellow")},
		{true, green, false}:  {get("/_cluster/health?wait_for_status=green"), sh("curl localhost:9200/_cat/health | grep green")},
		{true, green, true}:   {sh("[ -f /tmp/started ] || curl --fail " + waits + "green && touch /tmp/started")},
	} {
		for _, p := range probes {
			require.Equal(t, want, questionOf(&corev1.Probe{ProbeHandler: p}, lab.Setup{Told: "readiness.port=8080"}.Settings(0)), "%v", p)
		}
	}
}

func TestAProbeMustHeedTheAnswer(t *testing.T) {
	const url = "localhost:9200/_cluster/health?wait_for_status=green&timeout=1s"
	for command, heeds := range map[string]bool{
		"sh -c test -f /ok || { curl 'URL' && touch /ok; }":      false,
		"sh -c test -f /ok || { curl --fail URL && touch /ok; }": false,
		"sh -c curl -s 'URL' && rm -f /tmp/x":                    false,
		"sh -c curl -f 'URL' || true":                            false,
		"sh -c wget -qO- URL":                                    false,
		"sh -c test -f /ok || { curl -sf 'URL' && touch /ok; }":  true,
		"sh -c curl \"URL\" \\\n -sf >/dev/null 2>&1":            true,
		"sh -c curl -f " + strings.ReplaceAll(url, "&", `\&`):    true,
		"curl -f URL": true,
		`sh -c [ "$(curl -o x -w '%{http_code}' "URL")" = 200 ]`: true,
		`sh -c curl 'URL' | jq -e '.timed_out == false'`:         true,
		`sh -c http() { curl "$2" "$1"; }; http "URL" "--fail"`:  true,
	} {
		words := strings.SplitN(strings.ReplaceAll(command, "URL", url), " ", 3)
		probe := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{Exec: &corev1.ExecAction{Command: words}}}
		require.Equal(t, heeds, heedsAnswer(lab.Setup{}.Settings(0).Probe(probe)), command)
	}
}

func TestAWriteWaitsAMinuteForAMaster(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{})
	l.Kill(1, 2)
	l.Run(time.Second)
	w := l.Add(lab.Client{Stays: true, Timeout: 2 * time.Minute, Every: time.Second})
	l.Run(59 * time.Second)
	require.Empty(t, w.Errors)
	l.Run(5 * time.Second)
	require.Positive(t, w.Errors[noMasterBlock])
	require.Equal(t, []string{"db-0", "db-1", "db-2"}, l.State(0).Voters)
	require.Equal(t, 2, l.State(0).Needs)
}

func TestANodeRecoversTwoShardsAtATime(t *testing.T) {
	l := start(t, "elasticsearch", lab.Setup{Told: "index.number_of_shards=18"})
	l.Kill(2)
	l.Run(61 * time.Second)
	s := server(l, master(l))
	require.Equal(t, map[string]int{server(l, 0).self.Disk: 2, server(l, 1).self.Disk: 2}, s.allocator(s.applied).incoming)
}

func TestTheVersionBarrier(t *testing.T) {
	for _, c := range []struct {
		fork           bool
		cluster, joins release
		refused        bool
	}{{false, 71300, 71200, false}, {false, 71400, 71300, true}, {false, 71000, 60800, true}, {true, 21900, 21800, false}, {true, 30000, 21900, true}, {false, 81700, 81800, false}} {
		s := &Server{settings: settings{fork: c.fork, release: c.cluster}}
		require.Equal(t, c.refused, s.tooOld(c.joins, &state{Nodes: []node{{Release: c.cluster}}}), "%+v", c)
	}
}

func TestTheReplicaOnTheNewestNodeIsPromoted(t *testing.T) {
	a := &allocator{state: &state{Nodes: []node{{Disk: "old", Release: 81700}, {Disk: "new", Release: 81800}}}}
	sh := &shard{Copies: []placed{{Disk: "old", Stage: started, InSync: true}, {Disk: "new", Stage: started, InSync: true}}}
	a.findPrimary(ref{}, &index{}, sh)
	require.Equal(t, "new", sh.Primary)
}

func TestEmptyNodesBootstrapAgainOnlyIfListed(t *testing.T) {
	for told, again := range map[string]bool{"": false, "cluster.initial_cluster_manager_nodes=db-0,db-1,db-2": true} {
		l := start(t, "opensearch", lab.Setup{Told: told, Spec: corev1.Container{Image: "opensearchproject/opensearch:3.5.0"}})
		l.Kill(l.All()...)
		for _, i := range l.All() {
			l.Empty(i)
		}
		l.Start(l.All()...)
		l.Run(time.Minute)
		require.Equal(t, again, master(l) >= 0, told)
		if !again {
			require.Equal(t, "opensearch/bootstrap", l.State(0).Trouble.Remedies[0].Action.Runbook)
		}
	}
}
