package shards

import (
	"errors"
	"flag"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member/lab"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

var seeds = flag.Uint64("seeds", 6, "how many seeds TestShaken runs")

// service starts five servers with the keys 1 to 8 in four shards. db-0 manages, and the first three are the store.
func service(t *testing.T, seed uint64, copies int) *lab.Lab {
	t.Helper()
	p := lang.DefaultProcess("shards")
	own := lang.Settings[lang.Partitions](&p)
	own.Copies, own.Parts, own.Shards.Keys, own.Shards.Lease = copies, 4, 8, 5*time.Second
	p.Own, p.Data = own, 200<<20
	l := lab.New(lab.Setup{New: New, Process: p, Members: 5, Seed: seed, Dir: t.TempDir()})
	t.Cleanup(l.Close)
	settled(t, l)
	return l
}

func at(l *lab.Lab, i int) *Member {
	m, _ := l.Member(i).(*Member)
	return m
}

func running(l *lab.Lab) (all []*Member) {
	for i := range l.Members {
		if m := at(l, i); m != nil && m.Running() {
			all = append(all, m)
		}
	}
	return all
}

// settled waits until each shard is intact and at home.
func settled(t *testing.T, l *lab.Lab) {
	t.Helper()
	require.True(t, l.Until(3*time.Minute, func() bool {
		var states []workload.MemberState
		for _, m := range running(l) {
			state := m.State()
			state.Pod = m.ID
			states = append(states, state)
		}
		parts := record.Survey(states, nil)
		for _, p := range parts {
			if p.Health != record.Intact {
				return false
			}
		}
		return len(parts) > 0 && l.Whole()
	}), "seed %d\n%s", l.Seed, l.Story(trace.Normal))
}

// watch checks the invariants of shards ten times a second.
func watch(l *lab.Lab) {
	var judges []invariants.Judge
	for _, i := range invariants.Invariants() {
		if i.Name == "one-owner-per-key" || i.Name == "every-key-has-a-shard" {
			judges = append(judges, i.New())
		}
	}
	var look func()
	look = func() {
		step := &invariants.Step{}
		for _, m := range running(l) {
			o := invariants.RangeOwner{Pod: m.ID}
			o.Keys, o.Mapped, o.Served = m.Ranges()
			step.Owners = append(step.Owners, o)
		}
		for _, judge := range judges {
			l.Broken = append(l.Broken, judge(step)...)
		}
		l.After(100*time.Millisecond, look)
	}
	look()
}

// tell gives a command to a member, and does not wait for it.
func tell(l *lab.Lab, i int, command string) {
	if m := at(l, i); m != nil {
		m.Host.Awake(func() { m.Administer(command, func(error) {}) })
	}
}

func TestShaken(t *testing.T) {
	for seed := range *seeds {
		l := service(t, seed, 1+int(seed%3))
		watch(l)
		l.Add(lab.Client{Every: 100 * time.Millisecond, Spreads: true})
		l.Add(lab.Client{Every: 100 * time.Millisecond, Spreads: true, Reads: true})
		for i := range 20 {
			command := "move " + strconv.Itoa(1+i*3%8) + " " + lab.Name((i+int(seed))%5)
			if i%7 == 6 {
				command = "split " + strconv.Itoa(2+i/7*2)
			}
			l.After(time.Duration(i)*2*time.Second, func() { tell(l, i%5, command) })
		}
		l.Shake(20, 12*time.Second)
		l.Run(10 * time.Second)
		settled(t, l)
		require.Empty(t, l.Breaches("", ""), "seed %d\n%s", seed, l.Story(trace.Normal))
	}
}

func put(t *testing.T, l *lab.Lab, i int, value string) {
	t.Helper()
	_, err := l.Ask(i, workload.Write{Key: "k7", Value: value})
	require.NoError(t, err)
}

func holds(t *testing.T, l *lab.Lab, i int, value string) {
	t.Helper()
	answer, err := l.Ask(i, workload.Read{Key: "k7"})
	require.NoError(t, err)
	require.Equal(t, workload.Value{Value: value, Found: true}, answer)
}

func TestAMoveEndsWithMovedAndADeletion(t *testing.T) {
	l := service(t, 1, 1)
	put(t, l, 3, "a")
	require.NoError(t, l.Admin(0, "move 7 db-4"))
	l.Run(time.Second)
	holds(t, l, 4, "a")
	_, err := l.Ask(3, workload.Read{Key: "k7"})
	require.Equal(t, workload.Elsewhere{IP: at(l, 4).IP}, err)
	require.Empty(t, at(l, 3).History())
	require.EqualValues(t, 2, at(l, 0).atlas.find(7).Epoch)
}

func TestTheTargetDiesWhileItFollows(t *testing.T) {
	l := service(t, 1, 1)
	put(t, l, 3, "a")
	tell(l, 0, "move 7 db-4")
	require.True(t, l.Until(time.Minute, func() bool { return len(at(l, 4).History()) > 0 }))
	l.PowerOff(4)
	for i := range 30 {
		began := l.Now()
		put(t, l, 3, strconv.Itoa(i))
		require.Less(t, l.Now()-began, 50*time.Millisecond)
		l.Run(500 * time.Millisecond)
	}
	s := at(l, 0).atlas.find(7)
	require.Equal(t, []any{"db-3", uint64(1), move{}}, []any{s.Owner.Pod, s.Epoch, s.Move})
}

// sealedSource runs a move of the last shard until its source holds requests, while the target lacks a write.
func sealedSource(t *testing.T, l *lab.Lab, target int) {
	t.Helper()
	put(t, l, 3, "a")
	l.SlowDisk(target, 200*time.Millisecond)
	tell(l, 0, "move 7 "+lab.Name(target))
	require.True(t, l.Until(time.Minute, func() bool { return len(at(l, target).History()) > 0 }))
	l.Run(100 * time.Millisecond)
	put(t, l, 3, "b")
	require.True(t, l.Until(time.Minute, at(l, 3).server.tenureOf(7).sealed))
}

func TestTheSourceDiesUnderItsSeal(t *testing.T) {
	l := service(t, 1, 1)
	sealedSource(t, l, 4)
	l.PowerOff(3)
	l.Run(time.Minute)
	_, err := l.Ask(4, workload.Read{Key: "k7"})
	require.EqualError(t, err, "the owner of keys 7-8 is down")
	l.Start(3)
	l.Run(10 * time.Second)
	holds(t, l, 4, "b")

	l = service(t, 1, 2)
	sealedSource(t, l, 1)
	l.PowerOff(3)
	l.Run(15 * time.Second)
	holds(t, l, 1, "b") // from the replica on db-4
}

func TestASourceServesAgainIfItsMoveStalls(t *testing.T) {
	l := service(t, 1, 1)
	sealedSource(t, l, 4)
	l.PowerOff(4, 0)
	put(t, l, 3, "c")
	require.Empty(t, l.Breaches("", ""))
}

func TestAMapTenMovesOldCostsOneRoundTrip(t *testing.T) {
	l := service(t, 1, 1)
	put(t, l, 3, "a")
	for _, to := range []int{4, 0, 1, 2, 4, 0, 1, 2, 4, 1} {
		require.NoError(t, l.Admin(0, "move 7 "+lab.Name(to)))
	}
	l.Run(time.Second)
	_, err := l.Ask(3, workload.Read{Key: "k7"})
	moved, _ := errors.AsType[workload.Elsewhere](err)
	require.Equal(t, at(l, 1).IP, moved.IP)
	holds(t, l, 1, "a")
}

func TestALostVolumeNeedsAPerson(t *testing.T) {
	l := service(t, 1, 1)
	put(t, l, 3, "a")
	l.Kill(3)
	l.Empty(3)
	l.Start(3)
	l.Run(time.Minute)
	step := l.State(3).Trouble.Remedies[0].Steps[0]
	require.Equal(t, trace.Order{Pod: "db-0", Command: "assign 7 db-3"}, step)
	require.NoError(t, l.Admin(0, step.Command))
	settled(t, l)
	require.Len(t, l.Lost(), 1)
}

func TestServersRefuseTheMapOfANewStore(t *testing.T) {
	l := service(t, 1, 1)
	put(t, l, 3, "a")
	l.Kill(0, 1, 2)
	for i := range 3 {
		l.Empty(i)
	}
	l.Start(0, 1, 2)
	l.Run(time.Minute)
	require.Equal(t, otherMap, l.State(3).Trouble)
	require.Empty(t, l.Lost())
}

func TestCommands(t *testing.T) {
	l := service(t, 1, 4)
	put(t, l, 3, "a")
	require.NoError(t, l.Admin(0, "split 8"))
	require.Equal(t, "keys 7-7", at(l, 0).PartOf("k7"))
	require.NoError(t, l.Admin(0, "drain db-3"))
	l.Run(time.Second)
	require.Empty(t, at(l, 3).History())
	for command, says := range map[string]string{
		"drain db-4": "too few servers", "move 7 db-3": "undrain it first", "move 9 db-1": "is not a key", "move 1 web-0": "is no server",
		"assign 7 db-2": "has a living copy", "merge": "is not simulated", "": "is not simulated",
	} {
		require.ErrorContains(t, l.Admin(0, command), says, command)
	}
	require.NoError(t, l.Admin(0, "undrain db-3"))
	l.Run(20 * time.Second)
	holds(t, l, 3, "a")
}
