package cluster

import (
	"errors"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/lifecycle"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// addLifecycle starts the operator that looks after sets, if the scenario gives one to any.
func (c *Cluster) addLifecycle() {
	c.real.last = map[store.Key]*reading{}
	c.Foresee(c.Scenario.Others, "")
	if !slices.Contains(lang.Operators(c.Scenario.Runs), lang.LifecycleOperator) {
		return
	}
	unwatched := slices.DeleteFunc(store.Kinds(), func(kind store.Kind) bool { return slices.Contains(lifecycle.Watched, kind) })
	operator := c.AddComponent(lang.LifecycleOperator, unwatched...)
	operator.Add(lang.LifecycleOperator, func() Reconciler { return lifecycle.New(lifecycleHost{operatorPlane{operator}}, c.Scenario) })
	c.Store.Webhook = func(api *store.Client, w store.Write) error {
		return lifecycle.Admit(c.Scenario.Runs, api, w, c.Actor == lang.LifecycleOperator)
	}
}

// lifecycleHost implements lifecycle.Host.
type lifecycleHost struct{ operatorPlane }

// commandTimeout is how long the operator waits for a command of a database.
const commandTimeout = 2 * time.Minute

func (h lifecycleHost) Tell(e trace.Event) int { return h.cluster.Tell(e) }

// call lets the server of a pod do something, once a request has crossed the network.
func (h lifecycleHost) call(pod *corev1.Pod, kind string, timeout time.Duration, done workload.Reply, do func(*Process, workload.Reply)) {
	c := h.cluster
	c.request(c.controlPlane, c.AddressOf(pod), kind, timeout, done, func(s *Sandbox, answer workload.Reply) {
		switch p := s.Processes[s.Main]; {
		case !s.Up() || p != nil && len(p.hangs) > 0:
		case p == nil || !p.booted || s.Runs.Stores() && !p.Program.(workload.Member).Running():
			answer(nil, workload.ErrRefused)
		default:
			do(p, answer)
		}
	})
}

func (h lifecycleHost) Ask(pod *corev1.Pod, done func(workload.MemberState, error)) {
	h.call(pod, "status", workload.Timeout, func(answer any, err error) {
		state, _ := answer.(workload.MemberState)
		done(state, err)
	}, func(p *Process, answer workload.Reply) {
		if !p.Sandbox.Runs.Stores() {
			answer(nil, nil)
			return
		}
		answer(p.State(), nil)
	})
}

func (h lifecycleHost) Promote(heir, primary *corev1.Pod, done func(error)) {
	h.call(heir, "take over", workload.Timeout, func(_ any, err error) { done(err) }, func(p *Process, answer workload.Reply) {
		next, can := p.Program.(workload.Heir)
		members := h.cluster.MembersOf(p.Sandbox.Set)
		switch at := slices.IndexFunc(members, func(m *Process) bool { return m.Sandbox.Pod.UID == primary.UID }); {
		case !can:
			answer(nil, lifecycle.ErrNoHandOver)
		case at < 0 || !members[at].State().Leads:
			answer(nil, errors.New(primary.Name+" is not the primary any more"))
		default:
			answer(nil, next.TakeOver(members[at].Program.(workload.Member)))
		}
	})
}

func (h lifecycleHost) Administer(pod *corev1.Pod, command string, done func(error)) {
	h.call(pod, "command", commandTimeout, func(_ any, err error) { done(err) }, func(p *Process, answer workload.Reply) {
		p.administer(order{command, func(err error) { answer(nil, err) }})
	})
}
