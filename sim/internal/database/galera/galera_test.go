package galera

import (
	"flag"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 12, "how many seeds TestShaken tries")

// cluster is a lab with a client, whose members serve.
type cluster struct {
	*lab.Lab
	t      *testing.T
	client *lab.Client
}

func start(t *testing.T, setup lab.Setup, own lang.GaleraSettings) cluster {
	t.Helper()
	setup.New, setup.Process, setup.Dir = New, lang.DefaultProcess("galera"), t.TempDir()
	setup.Process.Own = own
	c := cluster{Lab: lab.New(setup), t: t}
	t.Cleanup(c.Close)
	c.recovers()
	c.client = c.Add(lab.Client{Every: 500 * time.Millisecond})
	c.Run(3 * time.Second)
	return c
}

func usual(t *testing.T) cluster { return start(t, lab.Setup{}, lang.GaleraSettings{}) }

func (c cluster) recovers() {
	c.t.Helper()
	require.True(c.t, c.Until(3*time.Minute, c.Whole), "seed %d\n%s", c.Seed, c.Story(trace.Normal))
}

func (c cluster) writes(i int) error {
	_, err := c.Ask(i, workload.Write{Key: "k", Value: c.Now().String()})
	return err
}

// quit returns why a member has last ended itself.
func (c cluster) quit(i int) (why *trace.Trouble) {
	c.t.Helper()
	for _, e := range c.Events {
		if e.Verb == trace.VerbHalt && e.Name == lab.Name(i) {
			why = e.Data.(*trace.Trouble)
		}
	}
	require.NotNil(c.t, why, c.Story(trace.Normal))
	return why
}

func (c cluster) follow(r trace.Remedy) {
	c.t.Helper()
	for _, step := range r.Steps {
		require.NoError(c.t, c.Admin(int(step.Pod[len(step.Pod)-1]-'0'), step.Command))
	}
}

func TestShaken(t *testing.T) {
	for seed := range *seeds {
		c := start(t, lab.Setup{Seed: seed, Members: 2 + int(seed%4)}, lang.GaleraSettings{Begins: lang.BeginsOperator, FlushLog: lang.FlushCommit})
		other := c.Add(lab.Client{At: 1, Every: 300 * time.Millisecond})
		c.Shake(12, 20*time.Second)
		c.Run(30 * time.Second)
		c.recovers()
		c.client.End()
		other.End()
		require.NoError(t, c.writes(0), "seed %d\n%s", seed, c.Story(trace.Normal))
		c.Run(3 * time.Second)
		require.Empty(t, c.Breaches("", ""), "seed %d\n%s", seed, c.Story(trace.Normal))
		for i := range c.Members {
			require.Equal(t, c.State(0).Digest, c.State(i).Digest, "seed %d", seed)
		}
		c.Close()
	}
}

func TestAnyDeathStopsAllWrites(t *testing.T) {
	for told, pause := range map[string]float64{"": 6.5, "wsrep_provider_options=gcache.size=1G; evs.suspect_timeout=PT30S": 31.5} {
		c := start(t, lab.Setup{Told: told}, lang.GaleraSettings{})
		from := c.Now()
		c.Kill(2)
		c.Run(time.Minute)
		require.InDelta(t, pause, c.client.Gap(from).Seconds(), 1)
	}
}

func TestQuorumCountsFromTheLastView(t *testing.T) {
	c := start(t, lab.Setup{Members: 5}, lang.GaleraSettings{})
	for _, i := range []int{4, 3, 2} {
		c.Kill(i)
		c.Run(10 * time.Second)
	}
	require.NoError(t, c.writes(0), "two of five are left")
	c.Stop(1)
	require.NoError(t, c.writes(0), "one that leaves in order counts half")
	c.Start(1)
	c.Run(10 * time.Second)
	c.Kill(1)
	c.Run(10 * time.Second)
	require.ErrorIs(t, c.writes(0), errNotReady)
	_, err := c.Ask(0, workload.Read{Key: "k"})
	require.ErrorIs(t, err, errNotReady)

	remedy := c.State(0).Trouble.Remedies[0]
	require.Equal(t, []trace.Order{{Pod: "db-0", Command: pcBootstrap}}, remedy.Steps)
	require.Equal(t, "mariadb-galera/make-primary", remedy.Action.Runbook)
	c.follow(remedy)
	require.NoError(t, c.writes(0))
}

func TestPartitionHeals(t *testing.T) {
	c := usual(t)
	c.Cut(0)
	c.Run(20 * time.Second)
	require.Equal(t, "non-Primary", c.State(0).Role)
	require.Empty(t, c.State(0).Trouble.Remedies)
	require.NoError(t, c.writes(1))
	c.Cut(1)
	c.Run(20 * time.Second)
	require.Error(t, c.writes(2))
	c.Heal()
	c.recovers()
	require.Empty(t, c.Lost())
}

func TestRecoveryNeedsEveryMember(t *testing.T) {
	c := usual(t)
	c.PowerOff(c.All()...)
	c.Start(0, 1)
	c.Run(2 * time.Minute)
	require.Equal(t, "non-Primary", c.State(0).Role)
	require.Equal(t, c.State(0).Trouble.Remedies[0], c.State(1).Trouble.Remedies[0], "both name the same member")
	require.ErrorContains(t, c.Admin(0, pcBootstrap), "has not opened its port")
	c.Start(2)
	c.recovers()
	require.Empty(t, c.Lost())

	c = start(t, lab.Setup{Told: "pc.recovery=false"}, lang.GaleraSettings{})
	c.Kill(c.All()...)
	c.Start(c.All()...)
	c.Run(time.Minute)
	require.Equal(t, "failed to reach primary view", c.quit(0).Says)
}

// stopUpwards stops all members, so that the last ordinal has the most.
func (c cluster) stopUpwards() {
	for _, i := range c.All() {
		c.Stop(i)
		c.Run(3 * time.Second)
	}
}

func TestOrderlyStopNeedsTheLastMember(t *testing.T) {
	c := usual(t)
	c.stopUpwards()
	c.Start(c.All()...)
	c.Run(time.Minute)
	remedies := c.quit(0).Remedies
	require.ErrorContains(t, c.Admin(0, newCluster), unsafeToBootstrap)
	require.Equal(t, []trace.Order{{Pod: "db-2", Command: newCluster}}, remedies[0].Steps)
	c.follow(remedies[0])
	c.Start(c.All()...)
	c.recovers()
	require.Empty(t, c.Lost())
}

func TestWrongMemberBegins(t *testing.T) {
	c := usual(t)
	c.stopUpwards()
	c.client.End()
	c.Start(0)
	c.Run(time.Minute)
	second := c.quit(0).Remedies[1]
	require.True(t, second.Loses)
	c.follow(second)
	c.Start(2)
	c.Run(10 * time.Second)
	require.Contains(t, c.quit(2).Says, "reversing history")
	c.follow(c.quit(2).Remedies[0])
	c.Start(1)
	c.Run(10 * time.Second)
	c.follow(c.quit(1).Remedies[0])
	c.recovers()
	require.NotEmpty(t, c.Lost())
}

func TestFirstOrdinalAlwaysBegins(t *testing.T) {
	c := start(t, lab.Setup{Script: "mariadbd --wsrep-new-cluster"}, lang.GaleraSettings{})
	c.Stop(0)
	c.Start(0)
	c.Run(5 * time.Second)
	require.Equal(t, unsafeToBootstrap, c.quit(0).Says)
	c.follow(c.quit(0).Remedies[0])
	c.recovers()

	c.Kill(0)
	c.Empty(0)
	c.Start(0)
	c.Run(30 * time.Second)
	require.Equal(t, []string{"db-0"}, c.State(0).Voters, "with an empty volume it begins a second cluster")
	require.Equal(t, []string{"db-1", "db-2"}, c.State(1).Voters)
}

func TestScriptTrustsSafeToBootstrap(t *testing.T) {
	c := start(t, lab.Setup{}, lang.GaleraSettings{Begins: lang.BeginsLast})
	c.stopUpwards()
	c.Start(c.All()...)
	c.recovers()
	require.Empty(t, c.Lost())
}

func TestTransfers(t *testing.T) {
	for told, kind := range map[string]string{"": "IST", "gcache.size=4K": "SST"} {
		c := start(t, lab.Setup{Told: told}, lang.GaleraSettings{})
		c.Stop(2)
		c.Run(10 * time.Second)
		c.Events = nil
		c.Start(2)
		c.recovers()
		require.Contains(t, c.Story(trace.Normal), kind)
	}
}

func TestLazyLogLosesWritesInABlackout(t *testing.T) {
	for told, loses := range map[string]bool{"": false, "innodb_flush_log_at_trx_commit=2": true} {
		c := start(t, lab.Setup{Told: told}, lang.GaleraSettings{})
		require.NoError(t, c.writes(1))
		c.PowerOff(c.All()...)
		c.Start(c.All()...)
		c.recovers()
		require.Equal(t, loses, len(c.Lost()) > 0)
	}
}

func TestWhoBegins(t *testing.T) {
	for script, begins := range map[string]string{
		"mariadbd --wsrep_cluster_address=gcomm://db-0.db,db-1.db # not --wsrep-new-cluster":    lang.BeginsPerson,
		"MARIADB_GALERA_CLUSTER_ADDRESS=gcomm://db MARIADB_GALERA_CLUSTER_BOOTSTRAP=no run.sh":  lang.BeginsAlone,
		"export MARIADB_GALERA_CLUSTER_BOOTSTRAP=yes; run.sh":                                   lang.BeginsFirst,
		"peer-finder -on-start=/on-start.sh -service=db":                                        lang.BeginsAlone,
		"[ $HOSTNAME = db-0 ] && ! mariadb -h db -e 'SELECT 1' && mariadbd --wsrep-new-cluster": lang.BeginsFirstAlone,
		"(: </dev/tcp/db/4567) || mariadbd --wsrep-new-cluster":                                 lang.BeginsFirstAlone,
		"grep -q 'safe_to_bootstrap: 1' grastate.dat && mysqld --wsrep-new-cluster":             lang.BeginsLast,
		"sed -i 's/safe_to_bootstrap: 0/safe_to_bootstrap: 1/' x; galera_new_cluster":           lang.BeginsFirst,
	} {
		require.Equal(t, begins, whoBegins(lab.Setup{Script: script}.Settings(0), &corev1.Pod{}), script)
	}
	second := lab.Setup{Script: `[[ ${HOSTNAME##*-} -eq 1 ]] && export MARIADB_GALERA_CLUSTER_BOOTSTRAP=yes; run.sh`}
	require.Equal(t, 1, founder(second.Settings(2), 3).Ordinal)
	operated := &corev1.Pod{Spec: corev1.PodSpec{InitContainers: []corev1.Container{{Image: "ghcr.io/mariadb-operator/mariadb-operator:0.38"}}}}
	require.Equal(t, lang.BeginsOperator, whoBegins(second.Settings(0), operated))
}

func TestCommandsRefuse(t *testing.T) {
	c := usual(t)
	require.ErrorContains(t, c.Admin(1, "nodetool status"), "galera_new_cluster")
	require.ErrorContains(t, c.Admin(1, newCluster), "already")
	require.ErrorContains(t, c.Admin(1, discardState), "Primary")
}

func TestNobodyIsSafeAfterACrashOfAll(t *testing.T) {
	for _, told := range []string{"wsrep-new-cluster=true", "MARIADB_GALERA_CLUSTER_BOOTSTRAP=yes"} {
		c := start(t, lab.Setup{Told: told}, lang.GaleraSettings{})
		require.Contains(t, c.Story(trace.Headline), "begins: first, inferred from the manifest")
		c.client.End()
		c.Run(time.Second)
		c.Kill(c.All()...)
		c.Start(0)
		c.Run(5 * time.Second)
		require.Contains(t, c.quit(0).Rule, "No member with data has safe_to_bootstrap: 1")
		require.Equal(t, trace.Action{Runbook: "mariadb-galera/bootstrap", Roles: trace.Roles{trace.Subject: {"db-0"}},
			Given: map[string]string{"begins": lang.BeginsFirst}}, c.quit(0).Remedies[0].Action)
	}
}

func TestNobodyBootstrapsWhenAllVolumesAreLost(t *testing.T) {
	c := usual(t)
	c.Kill(c.All()...)
	for _, i := range c.All() {
		c.Empty(i)
	}
	c.Start(c.All()...)
	c.Run(time.Minute)
	require.Equal(t, "failed to reach primary view", c.quit(0).Says)
	c.follow(c.quit(0).Remedies[0])
	c.Start(1, 2)
	c.recovers()
}

func TestAScriptThatBootstrapsOnAnEmptyVolume(t *testing.T) {
	c := start(t, lab.Setup{Script: "[ -d /data/mysql ] || set -- --wsrep-new-cluster; exec mariadbd $@",
		Spec: corev1.Container{VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/data"}}}}, lang.GaleraSettings{})
	c.Stop(0)
	c.Start(0)
	c.recovers()
	c.Kill(0)
	c.Empty(0)
	c.Start(0)
	c.Run(30 * time.Second)
	require.Equal(t, []string{"db-0"}, c.State(0).Voters)
	require.Equal(t, []string{"db-1", "db-2"}, c.State(1).Voters)
}
