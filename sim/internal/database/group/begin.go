package group

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// How long a start script looks for a group, and how many ticks an operator waits before it acts. Both are assumptions.
const (
	scriptPatience = 2 * time.Second
	operatorTicks  = 30
)

// The commands.
const (
	start        = "START GROUP_REPLICATION"
	bootstrap    = "SET GLOBAL group_replication_bootstrap_group=ON; START GROUP_REPLICATION"
	forceMembers = "SET GLOBAL group_replication_force_members="
	unforce      = forceMembers + "''"
	await        = "mysqladmin --wait ping"
	reboot       = "dba.rebootClusterFromCompleteOutage()"
	clone        = "CLONE INSTANCE"
)

// rejoin is START GROUP_REPLICATION from MySQL Shell or an operator.
type rejoin struct{}

// Start does what the configuration and the start script say. A person sets up each new server, but does not come back after a restart.
func (s *Server) Start() {
	first, fresh := s.ID == s.first, s.last.Group == 0
	if first && fresh {
		s.Tell(trace.Headline, trace.VerbLog, "", "has this rule for who begins a group: "+s.beginner)
	}
	switch {
	case s.inGroup() || s.attempt != 0:
	case first && s.begins == lang.BeginsFirst:
		s.bootstrap()
		s.TellFact(trace.Normal, trace.VerbLog, "", bootstrapsBlindly, s.secondGroup())
	case first && s.begins == lang.BeginsFirstAlone:
		s.startReplication()
		s.After(scriptPatience, func() {
			if !s.found && s.attempt != 0 {
				s.bootstrap()
			}
		})
	case first && s.isNew():
		s.bootstrap()
	case fresh && mysqld.Remembered(s.Node, func(old *Server) bool { return old.ID == s.ID && old.wasMember() }):
		s.startEmptied()
	case s.startsOnBoot || fresh:
		s.startReplication()
	default:
		s.writable = !s.readOnly
	}
	s.advise()
}

func (s *Server) wasMember() bool { return s.last.Group != 0 }

// isNew reports whether the first group is yet to be bootstrapped. An operator does that again when all volumes are lost; a person does not.
func (s *Server) isNew() bool {
	return s.those(func(f *Server) bool { return f.wasMember() || f.inGroup() }) == nil &&
		(s.begins == lang.BeginsOperator || !mysqld.Remembered(s.Node, (*Server).wasMember))
}

// startEmptied starts a server that has lost its volume, and with that what a person had set up on it.
func (s *Server) startEmptied() {
	switch {
	case s.setsUp:
	case s.plainImage:
		s.unprepared, s.writable = true, !s.startsOnBoot && !s.readOnly
		return
	default:
		s.Tell(trace.Headline, trace.VerbSkip, trace.ReasonUndecided,
			"it joins with an empty volume; a real server does so only if its image sets the credentials for distributed recovery")
	}
	s.startReplication()
}

func (s *Server) fellows() []*Server {
	return slices.SortedFunc(slices.Values(mysqld.Fellows[*Server](s.Node)), func(a, b *Server) int { return cmp.Compare(a.ID, b.ID) })
}

// bootstrap begins a group of one. MySQL checks neither whether another one exists, nor whether another server has more.
func (s *Server) bootstrap() {
	s.exit(offline)
	s.stopReplication()
	now, number := s.Host.Now(), s.last.Number+1
	for _, f := range s.fellows() {
		number = max(number, f.last.Number+1) // only so that the trace counts views on
	}
	s.state, s.writable, s.end = online, false, s.table.End()
	s.TellFact(trace.Headline, trace.VerbBootstrap, "", "", trace.Object("a new group"))
	s.install(view{now, number, number, s.ID, []node{{s.ID, now, s.weight, s.IP}}})
}

// survey is what MySQL Shell or an operator finds when it connects to every server.
type survey struct {
	best    *Server // the most advanced one; among equals the first, so that all name the same
	running int
	grouped bool // some server is in a group
	works   bool // the processes of a majority of some view still run
}

func (s *Server) survey() survey {
	all, found := s.fellows(), survey{best: s}
	for _, f := range all {
		if cmp.Or(f.compare(found.best), cmp.Compare(found.best.ID, f.ID)) > 0 {
			found.best = f
		}
		if !f.Running() {
			continue
		}
		found.running++
		alive := 0
		for _, other := range all {
			if m, listed := f.view.find(other.ID); listed && other.Running() && other.is(m, f.view.Group) {
				alive++
			}
		}
		found.grouped, found.works = found.grouped || f.inGroup(), found.works || alive > len(f.voters)/2
	}
	return found
}

// is reports whether the server is still the member of a group that a view lists.
func (s *Server) is(m node, group stamp) bool {
	own, _ := s.view.find(s.ID)
	return s.attempt == m.Born || own == m && s.view.Group == group
}

// operate is the operator's turn for this pod. It starts the plugin on a server that has given up. If no group has a majority left and all pods
// run, it stops the plugin everywhere and reboots the group from the most advanced server.
func (s *Server) operate() {
	if s.unwell++; s.inGroup() && s.hasMajority() || s.begins != lang.BeginsOperator || s.ended != nil {
		s.unwell = 0
	}
	if s.unwell < operatorTicks {
		return
	}
	switch found := s.survey(); {
	case found.works && s.inGroup() && s.orphaned(), !found.works && s.inGroup() && found.running >= mysqld.Replicas(s.Node):
		s.exit(offline)
	case s.inGroup():
	case !found.grouped && found.running >= mysqld.Replicas(s.Node) && (found.best.compare(s) == 0 || s.Bug == bugRebootsFirst):
		s.Tell(trace.Headline, trace.VerbType, "", "the operator runs "+reboot)
		s.rebootHere()
	case found.works && s.attempt == 0 && !s.diverged:
		s.startReplication()
	}
}

// orphaned reports whether another server is in a later view without this one.
func (s *Server) orphaned() bool {
	return slices.ContainsFunc(s.fellows(), func(f *Server) bool {
		_, listed := f.view.find(s.ID)
		return f.Running() && f.view.Number > s.view.Number && !listed
	})
}

func (s *Server) rebootHere() {
	s.bootstrap()
	for _, f := range s.fellows() {
		if f != s && f.Running() && !f.unprepared {
			s.SendAt(f.IP, rejoin{})
		}
	}
}

// Command runs a statement of SQL, or a call of MySQL Shell.
func (s *Server) Command(command string, done func(error)) {
	var err error
	switch typed := workload.Typed(command); {
	case command == await:
	case typed.Sends("*force_members") && typed.Value("force_members") == "":
		// The manual requires this after a forced view. The model keeps the list only until that view is installed.
	case typed.Sends("*force_members"):
		err = s.force(typed.Value("force_members"))
	case typed.Sends("rebootClusterFromCompleteOutage"):
		err = s.rebootCluster(typed.Sends("force", "--force"))
	case !bootstraps(typed) && !strings.EqualFold(command, start) && !strings.EqualFold(command, clone):
		err = s.Unknown(command, start, bootstrap, forceMembers+"'POD,POD'", unforce, reboot, clone, await)
	case s.inGroup():
		err = errors.New("group replication is already running on " + s.ID)
	case bootstraps(typed):
		s.bootstrap()
	case strings.EqualFold(command, clone):
		s.table.Clear()
		s.startReplication()
	default:
		s.startReplication()
	}
	s.advise()
	done(err)
}

// force makes some members the whole group (manual: Handling a Network Partition and Loss of Quorum).
func (s *Server) force(addresses string) error {
	if s.state != online || s.hasMajority() {
		return errors.New("group_replication_force_members can only be set on an ONLINE member that cannot reach a majority")
	}
	var names []string
	for address := range strings.SplitSeq(addresses, ",") {
		pod := strings.FieldsFunc(address+".?", func(r rune) bool { return r == '.' || r == ':' })[0]
		name := trace.Name(s.Pod.Namespace, pod)
		if !slices.Contains(s.voters, name) || slices.Contains(s.missing, name) {
			return errors.New("'" + address + "' is not a member that " + s.ID + " can reach")
		}
		names = append(names, name)
	}
	if !slices.Contains(names, s.ID) {
		return errors.New("the list must include " + s.ID)
	}
	s.forced, s.proposal = names, nil
	s.propose()
	return nil
}

// rebootCluster makes the checks of MySQL Shell (its manual: Rebooting a Cluster from a Major Outage).
func (s *Server) rebootCluster(force bool) error {
	switch found := s.survey(); {
	case found.grouped:
		return errors.New("the cluster is not in a complete outage: a member is still in a group")
	case !force && found.running < mysqld.Replicas(s.Node):
		return errors.New("could not determine whether the cluster is completely OFFLINE: not all members are reachable; {force: true} overrides that")
	case !force && found.best.compare(s) > 0:
		return errors.New(found.best.ID + " has transactions that " + s.ID + " lacks: reboot the cluster from there")
	}
	s.rebootHere()
	return nil
}

// TakeOver is group_replication_set_as_primary.
func (s *Server) TakeOver(primary workload.Member) error {
	old, is := primary.(*Server)
	if !is || s.state != online || old.view.Group != s.view.Group {
		return errors.New(s.ID + " is not an ONLINE member of a group with a primary")
	}
	old.Later(func() {
		old.heir = s.ID
		old.propose()
	})()
	return nil
}
