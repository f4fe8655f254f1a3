package replicated

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// Instance is a program: an instance of a replicated database. One instance of a set is the primary, which accepts writes; the others are
// replicas, which stream its log. An instance gets its role from the set's Lease when it starts, and later from the operator; it decides
// nothing itself.
type Instance struct {
	replaying bool // it has the full copy of an archive, and fetches the log
	workload.Self
	host    workload.Host
	all     *Instances
	options scenarios.Replication

	log     *journal // nil until it has booted
	told    leadership
	primary bool  // it has become the primary
	halted  error // why it cannot take the assigned role
	seeking bool  // it is asking the API server for the primary
	opened  bool  // it accepts writes, according to its last report
	cause   int   // the event that gave it its role

	stopping bool // it has received SIGTERM
	yielding bool // it is handing over to another instance without stopping
	life     int  // counts its changes of role: callbacks for an earlier role are ignored

	// Of a primary.
	streams  []*waitingStream // replicas that wait for entries
	resizing int              // the number of replicas that it is writing to the Lease, or 0
	has      map[int]int      // how many entries each replica has, by ordinal
	pending  []pendingWrite   // writes that wait for replicas, oldest first
	relaxed  bool             // semiSync: no replica had a write in time, so it continues without one
	archive  archive          // a replica knows what its primary has archived

	// Of a replica.
	caughtUp bool // it has caught up with its primary at least once since it started
	behind   bool // its stream is broken

	// If its database has several sets.
	follower *follower      // of a head
	shipper  *shipper       // of a primary or a head
	pulls    []*waitingPull // other sets that wait for entries
}

// Actor returns the actor of the instance's events.
func (i *Instance) Actor() string { return "database/" + i.ID }

// over reports whether the role with this number is over: the instance has ended, or has another role.
func (i *Instance) over(life int) bool { return i.host.Ended() || i.life != life }

// Boot opens the log and asks for the primary.
func (i *Instance) Boot() {
	disk := i.host.Disk()
	err := disk.OpenFault()
	var log *journal
	if err == nil {
		log, err = openJournal(disk.Dir())
	}
	if err != nil {
		i.die(err)
		return
	}
	disk.Open()
	i.log = log
	if host, audits := i.host.(workload.Auditor); audits {
		log.changed = host.Acted
	}
	if i.options.Archive != "" {
		i.readArchive()
	}
	unwritable := disk.Fault(true)
	if i.piledUp() {
		unwritable = volume.ErrFull
	}
	if unwritable != nil && i.panics() {
		i.die(unwritable)
		return
	}
	i.all.started = append(i.all.started, i)
	i.host.Opened()
	i.tell(trace.Event{Verb: trace.VerbOpen, Data: trace.Entries(len(log.entries)), Level: trace.Normal})
	i.host.Because(i.cause, i.Actor(), i.seek)
}

// tell records an event of the instance, which becomes the cause of what follows.
func (i *Instance) tell(e trace.Event) {
	e.Kind, e.Name = trace.KindInstance, i.ID
	i.cause = i.host.Tell(e)
	i.host.Changed()
}

// die ends the process because it cannot use its disk.
func (i *Instance) die(err error) {
	if i.all.refused(err) != nil {
		panic(fmt.Errorf("volume of %s: %w", i.ID, err)) // the error is the host's, so the result of the simulation would be wrong
	}
	i.host.Tell(trace.Event{Verb: trace.VerbFail, Kind: trace.KindInstance, Name: i.ID, Reason: trace.ReasonDiskFailed,
		Detail: err.Error(), Data: trace.Failed{Err: err}, Level: trace.Headline})
	code := int32(1)
	if errors.Is(err, volume.ErrFull) && i.Options.Operator.KeepsFullPrimary() {
		code = lang.NoSpaceExitCode
	}
	i.host.Exit(trace.ReasonDiskFailed, code, trace.Headline)
}

// synced calls do after the duration of a synced write, and then calls then, unless the process has ended or its role has changed by then.
func (i *Instance) synced(do func() error, then func()) {
	life, disk := i.life, i.host.Disk()
	disk.Synced(func() {
		if i.over(life) {
			return
		}
		err := disk.Fault(true)
		if err == nil {
			err = do()
		}
		if err != nil {
			i.die(err)
			return
		}
		i.host.Changed()
		then()
	})
}

// Why an instance does not have its assigned role, or rejects a request.
var (
	errBereft   = errors.New("its data is gone, and it starts empty") // no other instance can have the data
	errStale    = errors.New("a newer order has already arrived")
	errStopping = errors.New("the database system is shutting down")
	errYielding = errors.New("it is handing over to another instance")
	errFenced   = errors.New("its lease has run out")
	errUntold   = errors.New("the operator has not assigned it a role yet")
	errRecovers = errors.New("it is recovering from the archive")
	errNoStream = errors.New("has not caught up with the primary yet")
)

// Ready returns nil for a primary that accepts writes, and for a replica that has caught up with its primary at least once.
func (i *Instance) Ready() error {
	switch {
	case i.halted != nil:
		return i.halted
	case i.stopping:
		return errStopping
	case i.primary && i.yielding:
		return errYielding
	case i.primary && i.fenced():
		return errFenced
	case i.primary && !i.log.state.Member:
		return errNoCopy
	case i.primary, i.caughtUp:
		return nil
	case i.told.timeline == 0:
		return errUntold
	case i.Recovery() != workload.Recovered:
		return errRecovers
	}
	return errNoStream
}

// Lacks returns "", since Ready reports all problems.
func (i *Instance) Lacks() string { return "" }

// Serve answers clients, other instances and the operator.
func (i *Instance) Serve(request any, answer workload.Reply) {
	i.host.Because(i.host.Causing(), i.Actor(), func() { i.handle(request, answer) })
}

func (i *Instance) handle(request any, answer workload.Reply) {
	switch request := request.(type) {
	case workload.Write:
		i.write(request, answer)
	case workload.Read:
		i.read(request, answer)
	case follow:
		i.feed(request, answer)
	case pull:
		i.supply(request, answer)
	case piece:
		i.sendPiece(request, answer)
	case order:
		i.accept(request, func(err error) { answer(nil, err) })
	case poll:
		i.report(request, answer)
	case handOver:
		if i.opened || i.heads() && !i.yielding {
			i.yield(request.to)
		}
		answer(nil, nil)
	default:
		answer(nil, workload.ErrForeign)
	}
}

func (i *Instance) read(request workload.Read, answer workload.Reply) {
	if !request.Stale && !i.opened && !i.heads() {
		answer(nil, workload.ErrNotPrimary)
		return
	}
	if i.lacks(request.Key) {
		answer(nil, workload.ErrNoTable)
		return
	}
	value, found := i.log.newest(request.Key)
	answer(workload.Value{Value: value, Found: found}, nil)
}

// Stop shuts the instance down in order: a primary accepts no more writes, flushes its log, and hands over through the operator.
func (i *Instance) Stop(ended func()) {
	i.stopping = true
	i.stand(trace.LostToShutdown)
	if i.primary {
		i.acknowledge() // scaling down may end most instances at once, so the remaining ones must be enough
	}
	i.host.After(i.host.Latency("processStop", i.Container), func() {
		if i.host.Ended() {
			return
		}
		if i.primary {
			i.handOver("", ended)
			return
		}
		ended()
	})
}

// handOverTimeout is how long a primary that shuts down waits for the operator.
const handOverTimeout = 10 * time.Second

// handOver asks the operator for a successor, preferably the heir. It calls then when there is one, or after a timeout.
func (i *Instance) handOver(heir string, then func()) {
	over := i.host.After(handOverTimeout, then)
	i.host.Ask("hand over", func(reply func(func())) {
		i.all.operator.handOver(i.Set, i.Pod.Name, heir, func() {
			reply(func() {
				if over.Cancel() && !i.host.Ended() {
					then()
				}
			})
		})
	})
}

// Kill ends the instance at once.
func (i *Instance) Kill() {
	if i.log == nil {
		return
	}
	i.opened = false
	i.host.Died()
	if err := cmp.Or(i.log.close(), i.host.Disk().Close()); err != nil {
		panic(fmt.Errorf("file system of container %s: %w", i.Container, err))
	}
}

// Running reports whether the instance has booted and not ended.
func (i *Instance) Running() bool { return i.log != nil && !i.host.Ended() }

// History returns all values written to each register, oldest first.
func (i *Instance) History() map[string][]string { return i.log.values() }

// ListLogs implements workload.Lister.
func (i *Instance) ListLogs(inv *workload.Inventory) {
	workload.List(inv, i.log.entries, (*entry).effect)
}

func (e *entry) effect() workload.Entry {
	return workload.Entry{Key: e.Key, Value: e.Value, Past: e.Past, Drops: e.Drops}
}

// Survivors returns the log of the primary or, without one, the most advanced log: by a later primary, or with more entries of the same one.
func (i *Instance) Survivors(members []workload.Member, primary workload.Member) map[string][]string {
	return workload.Furthest(members, primary, func(a, b workload.Member) bool {
		x, y := a.(*Instance).log, b.(*Instance).log
		return cmp.Or(cmp.Compare(x.last().Timeline, y.last().Timeline), cmp.Compare(len(x.entries), len(y.entries))) > 0
	})
}

// State returns its role, and how long its log is.
func (i *Instance) State() workload.MemberState {
	n := uint64(len(i.log.entries))
	s := workload.MemberState{Role: workload.ReplicaRole, Leads: i.opened, Term: i.told.timeline, LastIndex: n, Commit: n, Applied: n}
	if i.primary {
		s.Role = workload.PrimaryRole
	}
	if i.told.holder != "" {
		s.Leader = trace.Name(i.Pod.Namespace, i.told.holder)
	}
	if err := i.Ready(); err != nil {
		s.Trouble = &trace.Trouble{Says: err.Error()}
	}
	return s
}

// halt records why the instance cannot take its assigned role.
func (i *Instance) halt(why error) {
	if i.halted == nil || i.halted.Error() != why.Error() {
		i.tell(trace.Event{Verb: trace.VerbHalt, Reason: trace.ReasonHalted, Detail: why.Error(), Data: trace.Failed{Err: why}, Level: trace.Headline})
	}
	i.halted = why
	i.host.Health(i.cause)
}

func diverged(extra int, primary string) error {
	return fmt.Errorf("%s of its log are missing in that of the primary %s", trace.Entries(extra), primary)
}
