package trace

import (
	"fmt"
	"strconv"

	"statefulsim/controller/kubectl/cmdline"
)

// The typed data of events about members of databases.
type (
	// Address is the address of a raft peer that opens its log.
	Address string
	// Term is the term of a raft peer.
	Term uint64
	// Applied is the index of the last entry that a raft peer has applied.
	Applied uint64
	// Leader is the leader that a raft peer follows.
	Leader struct {
		Pod  string
		Term uint64
	}
	// Timeline is the state with which an instance of a replicated database becomes the primary.
	Timeline struct {
		Timeline uint64
		Entries  int
	}
	// Primary is the primary that an instance of a replicated database follows.
	Primary struct {
		Pod      string
		Timeline uint64
	}
	// Entries is the number of entries in a log.
	Entries int
	// Lost describes the loss of a set's primary, or that its operator cannot reach it.
	Lost struct {
		Pod, Why string
		Cause    LossCause
		Operator bool // the operator replaced the primary
	}
	// Discarded is the number of entries that a member gives up because its leader lacks them.
	Discarded int
	// Deed is what a member does, without its subject: "takes the leader lock".
	Deed string
	// Object is the object of the event's verb: "a new cluster".
	Object string
	// HookWaits says that the preStop hook of a member waits for the copies of its data.
	HookWaits struct{}
	// Bootstrapped says that a member that joins a ring has got the data of its ranges.
	Bootstrapped struct{}
	// Repaired says that a member of a ring has finished a repair.
	Repaired struct{}
	// MarkedDown is the pod that a member takes for dead.
	MarkedDown string
	// NoCandidate is why an operator promotes no replica. The zero value says that it does.
	NoCandidate struct {
		Why     string
		Nearest string // of the replicas that are too far behind, the one that lacks least; "" if that is not the reason
	}
	// Promoted is the pod that becomes the primary.
	Promoted string
)

// LossCause is how a primary came to take no more writes.
type LossCause uint8

// The causes that are told apart; 0 stands for all others.
const (
	LossReplaced LossCause = iota + 1 // another member became the primary
	LossShutdown
	LossStepDown
	LossLease // it could not renew its lease
)

// The losses that several databases have in common.
var (
	LostToShutdown = Lost{Why: "it received SIGTERM", Cause: LossShutdown}
	LostToStepDown = Lost{Why: "it stepped down", Cause: LossStepDown}
)

func (n NoCandidate) String() string { return n.Why }
func (d Deed) String() string        { return "it " + string(d) }
func (o Object) String() string      { return string(o) }
func (a Address) String() string     { return string(a) }
func (t Term) String() string        { return "term " + Number(uint64(t)) }
func (a Applied) String() string     { return "applied " + Number(uint64(a)) }
func (l Leader) String() string      { return l.Pod + " in term " + Number(l.Term) }
func (t Timeline) String() string {
	return "timeline " + Number(t.Timeline) + ", " + Entries(t.Entries).String()
}
func (p Primary) String() string  { return p.Pod + " in timeline " + Number(p.Timeline) }
func (l Lost) String() string     { return l.Pod + ": " + l.Why }
func (p Promoted) String() string { return string(p) }

func (n Entries) String() string {
	if n == 1 {
		return "1 entry"
	}
	return fmt.Sprint(int(n)) + " entries"
}

// Number returns an unsigned number as text.
func Number(n uint64) string { return strconv.FormatUint(n, 10) }

// Trouble is why a member of a database serves no clients, or why its process gives up. It is immutable.
type Trouble struct {
	Role string // only in the event with which the member takes a role: that role, with its term

	Says     string   // in a few words; those of the software, if it has any: "member has already been bootstrapped"
	Rule     string   // the rule of the software behind it, in full sentences; "" if it is just that too few members answer
	Source   string   // where the software has that rule
	Alone    bool     // it serves clients all the same, outside its group
	Remedies []Remedy // what a person has to do, the best first; none if it ends by itself once the faults are over
}

// Unready is the error of a probe that fails although the member serves.
type Unready struct{ Trouble *Trouble }

func (u Unready) Error() string { return u.Trouble.Says }

// Remedy is something that a person can do about a trouble.
type Remedy struct {
	Action Action  // what a person does; it has no runbook if the steps are only commands of kubectl
	Steps  []Order // what stands for it in the simulation, in this order. Commands for members are in the model's own shorthand, and never printed
	Note   string  // what it does, or what to check first
	Loses  bool    // it can lose acknowledged writes

	Fallback bool // it is for the case that none of the others helps
}

// Action is a remedy as a value. Its runbook makes the text for the user's pods of it.
type Action struct {
	Runbook string // the id of a profile, and the name of a runbook there: "etcd/replace-member"
	Roles   Roles
	Given   map[string]string // other values that the runbook needs
}

// Roles are the pods of an action, by the part that they play. Each action has a Subject.
type Roles map[string][]string

// Subject is the role of the pod that an action is about, and whose settings its runbook reads.
const Subject = "member"

// Order is a command of the database for the member in a pod or, without a pod, a kubectl command.
type Order struct {
	Pod, Command string
	Kubectl      cmdline.Command // what it does if it has no pod

}

// String returns what it says, or "" for no trouble.
func (t *Trouble) String() string {
	if t == nil {
		return ""
	}
	return t.Says
}
