package standby

import (
	"fmt"
	"maps"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/replicated"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/client"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// cutOver plans an operator's move to the set. The order, the check before it, the time limit and the undo are those of
// Amazon RDS (docs.aws.amazon.com/AmazonRDS/latest/UserGuide/blue-green-deployments-switching.html).
func (s *side) cutOver(a scenarios.CutOver, p *procedure) ([]task, error) {
	old := s.db.inCharge
	if err := s.mayTakeOver(old); err != nil {
		return nil, err
	}
	services, err := s.servicesOf(old, a.Service)
	if err != nil {
		return nil, err
	}
	p.undo = func(why error) []task { return s.undoMove(old, p.timeout, why) }
	promotion := s.takeWrites(record.WithToken)
	last := len(promotion) - 1
	commit := func() error { // the new set may have taken writes, so there is no way back
		p.due = 0
		return nil
	}
	tasks := slices.Concat(old.stopWrites(s), []task{s.catchUp(old)}, promotion[:last], []task{commit},
		promotion[last:])
	for _, service := range services {
		tasks = append(tasks, s.take(service, old))
	}
	return append(tasks, old.letGo(services)...), nil
}

// mayTakeOver checks that the set follows the one in charge, before any write is refused.
func (s *side) mayTakeOver(old *side) error {
	switch head := s.head(); {
	case s == old:
		return fmt.Errorf("%s is in charge already", s)
	case old.stance().Follows():
		return fmt.Errorf("%s is demoted already: promote %s", old, s)
	case head == nil || head.Standing().Link != trace.ReasonFollowing:
		return fmt.Errorf("%s does not get the writes of %s, so the move does not begin", s, old)
	}
	return nil
}

func (s *side) undoMove(old *side, timeout time.Duration, why error) (tasks []task) {
	s.tell(trace.ReasonUndone, "has not taken over within "+words.Span(timeout)+", so the move is undone")
	if old.stance().Follows() {
		tasks = old.takeWrites(record.Undone)
	}
	return append(tasks, func() error {
		return fmt.Errorf("%w after %s: %s", trace.ErrMoveUndone, words.Span(timeout), why.Error())
	})
}

// servicesOf returns the Services to switch from an old set to this one: the named one, or those of clients. Those of
// another cluster stay.
func (s *side) servicesOf(old *side, name string) (all []store.Key, err error) {
	home := old.key().Namespace
	if s.in != old.in || s.key().Namespace != home {
		if name != "" {
			err = fmt.Errorf("a Service of %s cannot select the pods of %s, which are elsewhere: remove "+
				"service, and move the clients", old, s)
		}
		return nil, err
	}
	set, there := store.Get[*appsv1.StatefulSet](s.in.cluster.Store.View(), home, old.key().Name)
	for service := range store.In[*corev1.Service](s.in.cluster.Store.View(), home) {
		used := slices.ContainsFunc(s.db.all.clients.Using(s.in.cluster), func(c *client.Client) bool {
			return c.Service() == store.KeyOf(service)
		})
		if there && selects(service, set) &&
			(service.Name == name || name == "" && used && service.Name != set.Spec.ServiceName) {
			all = append(all, store.KeyOf(service))
		}
	}
	if name != "" && all == nil {
		return nil, fmt.Errorf("no Service named %s selects the pods of %s", words.Quoted(name), old)
	}
	return all, nil
}

// selects reports whether a Service selects the pods of a set, in whatever role.
func selects(service *corev1.Service, set *appsv1.StatefulSet) bool {
	selector := maps.Clone(service.Spec.Selector)
	delete(selector, workload.RoleLabel)
	return len(selector) > 0 && labels.SelectorFromSet(selector).Matches(labels.Set(set.Spec.Template.Labels))
}

// take switches a Service to the set: the labels of the old set's pods give way to the selector of the new one.
func (s *side) take(key store.Key, old *side) task {
	return func() (err error) {
		api := s.in.cluster.API()
		service, there := store.Get[*corev1.Service](api.View(), key.Namespace, key.Name)
		set, exists := store.Get[*appsv1.StatefulSet](api.View(), key.Namespace, s.key().Name)
		if !there || !exists {
			return fmt.Errorf("%s takes the writes, but it or the Service %s was deleted", s, key.Name)
		}
		update := service.DeepCopy()
		maps.DeleteFunc(update.Spec.Selector, func(label, value string) bool {
			return label != workload.RoleLabel && set.Spec.Template.Labels[label] != value
		})
		update.Spec.Selector = labels.Merge(update.Spec.Selector, set.Spec.Selector.MatchLabels)
		s.in.cluster.Because(s.in.cluster.Cause, replicated.OperatorName, func() {
			if _, err = api.Update(update); err == nil {
				s.in.cluster.Tell(trace.Event{
					Verb: trace.VerbBecome, Kind: trace.KindSide, Name: s.name(), Reason: trace.ReasonSwitched,
					Level:  trace.Headline,
					Detail: "is selected by the Service " + key.Name + " now, instead of " + old.Set,
					Data:   trace.Switched(key.Name),
				})
			}
		})
		if err != nil {
			return notYet(err.Error())
		}
		return nil
	}
}

// proxiesLearn is how long the operator gives the nodes to learn of new endpoints. It is an assumption.
const proxiesLearn = 3 * cluster.MinSyncPeriod

// letGo ends the connections to the set once the Services no longer lead to it. It goes on for a while, since nodes
// learn that at different times.
func (s *side) letGo(services []store.Key) []task {
	var until time.Duration
	return []task{func() error {
		if slices.ContainsFunc(services, s.behind) {
			return notYet("a Service still leads to " + s.String())
		}
		until = s.in.cluster.Now() + proxiesLearn
		s.tell(trace.ReasonClosed, "ends the connections of its clients")
		return nil
	}, func() error {
		for _, p := range s.in.cluster.MembersOf(s.key()) {
			s.db.all.clients.Disconnect(s.in.cluster, p)
		}
		if s.in.cluster.Now() < until {
			return notYet("the nodes may not know of the switch")
		}
		return nil
	}}
}

// behind reports whether a Service that no longer selects the set's pods still has some of them as endpoints.
func (s *side) behind(key store.Key) bool {
	view := s.in.cluster.Store.View()
	service, there := store.Get[*corev1.Service](view, key.Namespace, key.Name)
	set, exists := store.Get[*appsv1.StatefulSet](view, key.Namespace, s.key().Name)
	if !there || !exists || selects(service, set) {
		return false
	}
	isOwn := func(pod string) bool {
		set, _ := identity.OfName(pod)
		return set == s.key().Name
	}
	for slice := range store.ControlledBy[*discoveryv1.EndpointSlice](view, service.UID) {
		if slices.ContainsFunc(cluster.ReadyPods(slice), isOwn) {
			return true
		}
	}
	return false
}
