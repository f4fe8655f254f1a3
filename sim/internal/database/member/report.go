package member

import (
	"fmt"
	"reflect"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// report tells the trace and the host how the member's state has changed.
func (n *Node) report() {
	was, is := n.state, n.protocol.Status()
	n.state = is
	if host, audits := n.Host.(workload.Auditor); audits {
		host.Acted()
	}
	stands := is.SameStanding(&was)
	if !stands || is.Trouble != nil || n.protocol.Busy() || n.Host.Disk().Delay() > 0 {
		n.Host.Stir()
	}
	if stands && is.Seeks == was.Seeks && is.LastIndex == was.LastIndex && is.Commit == was.Commit && is.Applied == was.Applied && is.Owes == was.Owes &&
		reflect.DeepEqual(is.Trouble, was.Trouble) { // its remedies can change while its words stay
		return
	}
	n.Host.Changed()
	n.tellChange(&was, &is)
	if n.Options.Leads() {
		n.because(func() { n.stand(&was, &is) })
	}
	if is.Trouble.String() != was.Trouble.String() {
		n.Host.Health(n.last)
	}
}

// tellChange records the most important change.
func (n *Node) tellChange(was, is *workload.MemberState) {
	turn := ""
	if word := n.Options.Is().Turn; word != "" && is.Term > 0 {
		turn = " in " + word + " " + trace.Number(is.Term)
	}
	level := trace.Headline
	if was.Role == "" && !is.Leads {
		level = trace.Normal
	}
	switch {
	case is.Role != was.Role && is.Trouble != nil:
		trouble := *is.Trouble
		trouble.Role = is.Role + turn
		n.TellFact(level, trace.VerbBecome, "", trouble.Role+": "+trouble.Says, &trouble)
	case is.Role != was.Role:
		n.Tell(level, trace.VerbBecome, "", is.Role+turn)
	case is.Leader != was.Leader && is.Leader != "" && !is.Leads:
		n.TellFact(trace.Normal, trace.VerbFollow, trace.ReasonLeader, is.Leader+turn, trace.Leader{Pod: is.Leader, Term: is.Term})
	case is.Trouble != nil && is.Trouble.Says != was.Trouble.String():
		n.tell(trace.Event{Verb: trace.VerbRefuse, Data: is.Trouble, Level: trace.Normal})
	case is.Trouble == nil && was.Trouble != nil:
		n.Tell(trace.Normal, trace.VerbServe, "", is.Role+turn)
	}
}

// stand reports whether the member is the primary: a leader without trouble.
func (n *Node) stand(was, is *workload.MemberState) {
	primary := is.Leads && is.Trouble == nil
	switch {
	case !n.primary || primary:
	case n.Host.Stopping():
		n.Host.Lost(workload.Whole, trace.LostToShutdown)
	case is.Leads:
		n.Host.Lost(workload.Whole, trace.Lost{Why: is.Trouble.Says})
	default:
		n.Host.Lost(workload.Whole, trace.LostToStepDown)
	}
	if is.Seeks && !was.Seeks {
		n.Host.Missed(workload.Whole, n.last)
	}
	if primary && !is.Unchosen && (!n.primary || was.Unchosen || is.Term != was.Term) {
		n.Host.Serves(workload.Whole, n.last)
	}
	n.primary = primary
	n.Host.TakesWrites(workload.Whole, primary, n.last)
	n.relabel()
}

// role returns the value for the pod's role label, or "" while the member has no leader.
func (n *Node) role() string {
	switch {
	case n.primary:
		return workload.PrimaryRole
	case n.state.Leader != "" && !n.state.Leads:
		return workload.ReplicaRole
	}
	return ""
}

// mislabelled reports whether the pod's role label has to change.
func (n *Node) mislabelled() bool {
	role := n.role()
	return role != "" && !n.Labelling.Shows(n.Host.Labels(), role)
}

// relabel updates the pod's role label after a delay, like an agent that checks the database regularly and patches its own pod.
func (n *Node) relabel() {
	if n.labelling || !n.mislabelled() {
		return
	}
	n.labelling = true
	n.Host.Because(n.last, trace.ActorAgent+"/"+n.ID, func() {
		n.Host.After(n.Host.Latency("roleLabel", n.ID), func() {
			if n.Host.Ended() {
				return
			}
			if n.mislabelled() {
				n.patchLabel(n.role())
			}
			n.Host.After(workload.Retry, func() { // the patch may have been lost
				n.labelling = false
				n.relabel()
			})
		})
	})
}

func (n *Node) patchLabel(role string) {
	n.Host.Call("label", func(api *store.Client) func() {
		live, ok := store.Get[*corev1.Pod](api.View(), n.Pod.Namespace, n.Pod.Name)
		if !ok || live.UID != n.Pod.UID {
			return nil
		}
		update := live.DeepCopy()
		n.Labelling.Set(update.Labels, role)
		if _, err := api.Update(update); err != nil {
			panic(fmt.Errorf("labelling pod %s: %w", n.ID, err))
		}
		return nil
	})
}
