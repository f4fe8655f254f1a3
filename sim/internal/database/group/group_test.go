package group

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

func form(t *testing.T, setup lab.Setup, own lang.GroupSettings) cluster {
	t.Helper()
	setup.New, setup.Process, setup.Dir = New, lang.DefaultProcess("group-replication"), t.TempDir()
	setup.Process.Own = own
	c := cluster{Lab: lab.New(setup), t: t}
	t.Cleanup(c.Close)
	c.recovers()
	c.client = c.Add(lab.Client{Every: 500 * time.Millisecond})
	c.Run(3 * time.Second)
	return c
}

func told(t *testing.T, text string) cluster {
	return form(t, lab.Setup{Told: text}, lang.GroupSettings{})
}

func (c cluster) recovers() {
	c.t.Helper()
	require.True(c.t, c.Until(6*time.Minute, c.Whole), "seed %d\n%s", c.Seed, c.Story(trace.Normal))
}

func (c cluster) writes(i int) error {
	_, err := c.Ask(i, workload.Write{Key: "k", Value: c.Now().String()})
	return err
}

// follow does what the trouble of a member advises first.
func (c cluster) follow(i int) {
	c.t.Helper()
	require.NotEmpty(c.t, c.State(i).Trouble.Remedies, c.Story(trace.Normal))
	for _, step := range c.State(i).Trouble.Remedies[0].Steps {
		require.NoError(c.t, c.Admin(int(step.Pod[len(step.Pod)-1]-'0'), step.Command))
	}
	c.Run(10 * time.Second)
}

func TestShaken(t *testing.T) {
	for seed := range *seeds {
		c := form(t, lab.Setup{Seed: seed, Members: 2 + int(seed%4)}, lang.GroupSettings{Begins: lang.BeginsOperator})
		c.Shake(12, 40*time.Second)
		c.client.End()
		c.Run(30 * time.Second)
		c.recovers()
		require.NoError(t, c.writes(c.Leader()), "seed %d\n%s", seed, c.Story(trace.Normal))
		c.Run(3 * time.Second)
		require.Empty(t, c.Breaches("", ""), "seed %d\n%s", seed, c.Story(trace.Normal))
		for i := range c.Members {
			require.Equal(t, c.State(0).Digest, c.State(i).Digest, "seed %d", seed)
		}
		c.Close()
	}
}

// The thread that expels looks at a suspicion at once, and then every 15 s.
func TestExpulsionComesInSteps(t *testing.T) {
	for timeout, seconds := range map[string]float64{"0": 6, "1": 21, "5": 21, "14": 21, "20": 36} {
		c := told(t, "loose-group-replication-member-expel-timeout="+timeout)
		from := c.Now()
		c.Kill(0)
		c.Run(time.Minute)
		require.InDelta(t, seconds, c.client.Gap(from).Seconds(), 1.5, timeout)
	}
}

func TestNextPrimary(t *testing.T) {
	for text, next := range map[string]int{"": 1, "[ $HOSTNAME = db-2 ] && w=70; mysqld --group_replication_member_weight=${w:-50}": 2} {
		c := form(t, lab.Setup{Script: text}, lang.GroupSettings{})
		c.Stop(0)
		require.Equal(t, next, c.Leader())
		c.Start(0)
		c.recovers()
		require.NoError(t, c.Member(0).(workload.Heir).TakeOver(c.Member(next)))
		c.Run(time.Second)
		require.NoError(t, c.writes(0))
		require.Empty(t, c.Lost())
	}
}

func TestMinorityBlocksAndRejoins(t *testing.T) {
	for text, rejoins := range map[string]bool{"": true, "group_replication_autorejoin_tries=0": false} {
		c := told(t, text)
		c.Cut(0)
		c.Run(time.Minute)
		require.ErrorIs(t, c.writes(0), workload.ErrTimeout)
		require.NoError(t, c.writes(1))
		c.Heal()
		c.Run(20 * time.Second)
		if require.Equal(t, rejoins, c.Whole()); !rejoins {
			require.ErrorIs(t, c.writes(0), errReadOnly)
			c.follow(0)
			c.recovers()
		}
		require.Empty(t, c.Lost())
	}
}

func TestAutoRejoinEnds(t *testing.T) {
	c := told(t, "group_replication_unreachable_majority_timeout=10\ngroup_replication_exit_state_action=ABORT_SERVER")
	c.client.End()
	c.Cut(0)
	c.Run(12 * time.Minute)
	require.Equal(t, failed, c.State(0).Role)
	c.Run(2 * time.Minute)
	require.Nil(t, c.Member(0))
}

func TestNobodyBeginsAfterAllWereKilled(t *testing.T) {
	c := told(t, "super_read_only=ON")
	c.Kill(0)
	c.Run(30 * time.Second)
	c.Kill(1, 2)
	c.Start(0, 1)
	c.Run(2 * time.Minute)
	require.ErrorIs(t, c.writes(0), errReadOnly)
	require.ErrorContains(t, c.Admin(1, reboot), "not all members are reachable")
	c.Start(2)
	c.Run(2 * time.Second)
	require.ErrorContains(t, c.Admin(0, reboot), "has transactions that db-0 lacks")
	c.follow(0)
	c.recovers()
	require.Empty(t, c.Lost())
}

func TestServersTakeWritesAlone(t *testing.T) {
	c := told(t, "")
	c.Kill(0, 1)
	c.Start(0, 1)
	c.Run(50 * time.Second)
	require.ErrorIs(t, c.writes(1), errReadOnly)
	c.Run(20 * time.Second)
	require.NoError(t, c.writes(1))
	require.Contains(t, c.State(1).Trouble.Says, "takes writes alone")

	require.ErrorContains(t, c.Admin(2, forceMembers+"'db-1.db:33061,db-2.db:33061'"), "not a member that db-2 can reach")
	c.follow(2)
	require.Equal(t, 2, c.Leader())
	require.Equal(t, "mysql/clone", c.State(1).Trouble.Remedies[0].Action.Runbook)
	require.NoError(t, c.Admin(1, start))
	c.Run(10 * time.Second)
	require.Contains(t, c.State(1).Trouble.Says, "more executed transactions")
	c.follow(1)
	require.Equal(t, "SECONDARY", c.State(1).Role)
	require.NotEmpty(t, c.Lost())
}

func TestFirstOrdinalBegins(t *testing.T) {
	for begins, groups := range map[string]int{lang.BeginsFirst: 2, lang.BeginsFirstAlone: 1} {
		c := form(t, lab.Setup{}, lang.GroupSettings{Begins: begins})
		c.Stop(0)
		c.Start(0)
		c.Run(20 * time.Second)
		require.True(t, c.State(1).Leads)
		require.Equal(t, groups == 2, c.State(0).Leads)
	}
}

func TestWhoBegins(t *testing.T) {
	for text, begins := range map[string]string{
		"mysqld --loose-group_replication_bootstrap_group=OFF":                                                             lang.BeginsPerson,
		"mysqld --loose-group-replication-bootstrap-group=ON":                                                              lang.BeginsFirst,
		`mysql -e "SELECT * FROM replication_group_members" || mysql -e "SET GLOBAL group_replication_bootstrap_group=ON"`: lang.BeginsFirstAlone,
	} {
		require.Equal(t, begins, whoBegins(lab.Setup{Script: text}.Settings(0), &corev1.Pod{}), text)
	}
}

func TestForcingBringsAllBack(t *testing.T) {
	c := told(t, "super_read_only=ON")
	c.Kill(1, 2)
	c.Run(20 * time.Second)
	require.Equal(t, []trace.Order{{Pod: "db-0", Command: forceMembers + "'db-0'"}, {Pod: "db-0", Command: unforce}}, c.State(0).Trouble.Remedies[0].Steps)
	c.Start(1, 2)
	c.Run(2 * time.Minute)
	c.follow(0)
	require.True(t, c.Until(time.Minute, c.Whole), c.Story(trace.Normal))
}

func TestOneServerBeginsAloneOnlyIfOthersAreMissing(t *testing.T) {
	c := told(t, "super_read_only=ON")
	c.Kill(c.All()...)
	c.Start(0, 1)
	c.Run(10 * time.Second)
	require.Equal(t, 3, len(c.State(0).Trouble.Remedies)+len(c.State(1).Trouble.Remedies), "both name the reboot, and one of them itself")
	c.Start(2)
	c.Run(10 * time.Second)
	for i := range c.Members {
		require.Len(t, c.State(i).Trouble.Remedies, 1)
	}
}

func TestAnEmptyServerJoinsOnlyIfSomethingSetsItUp(t *testing.T) {
	const script = `mysql -e "CHANGE REPLICATION SOURCE TO SOURCE_USER='r' FOR CHANNEL 'group_replication_recovery'"`
	for text, joins := range map[string]bool{"": false, script: true} {
		c := form(t, lab.Setup{Script: text, Spec: corev1.Container{Image: "mysql:9.6"}}, lang.GroupSettings{})
		c.Stop(2)
		c.Empty(2)
		c.Start(2)
		if require.Equal(t, joins, c.Until(3*time.Minute, c.Whole)); !joins {
			require.Contains(t, c.State(2).Trouble.Says, "credentials")
			c.follow(2)
			c.recovers()
		}
		require.Empty(t, c.Lost())
	}
}

func TestNobodyBootstrapsWhenAllVolumesAreLost(t *testing.T) {
	c := told(t, "super_read_only=ON")
	c.Kill(c.All()...)
	for _, i := range c.All() {
		c.Empty(i)
	}
	c.Start(c.All()...)
	c.Run(3 * time.Minute)
	require.ErrorIs(t, c.writes(0), errReadOnly)
	require.Equal(t, "mysql/bootstrap-empty", c.State(0).Trouble.Remedies[0].Action.Runbook)
}
