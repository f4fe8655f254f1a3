package cluster

import (
	"encoding/json"
	"reflect"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/source"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/internal/database/lifecycle"
	"statefulsim/sim/trace"
)

// realResources passes changes of real operators' resources on to the sets that stand for them.
type realResources struct {
	keys []store.Key // of the resources and their companions
	last map[store.Key]*reading
}

// reading is what was passed on last.
type reading struct {
	*operated.Database
	budgets []*policyv1.PodDisruptionBudget
}

// Foresee notes the resources of real operators among some manifests, which a command may put into a namespace.
func (c *Cluster) Foresee(manifests []lang.Manifest, namespace string) {
	for _, m := range manifests {
		if n := m.Source(); n != nil && m.MadeFor == nil && operated.Knows(n) {
			if key := c.keyIn(m, namespace); !slices.Contains(c.real.keys, key) {
				c.real.keys = append(c.real.keys, key)
			}
		}
	}
}

func (c *Cluster) keyIn(m lang.Manifest, namespace string) store.Key {
	key := store.KeyOf(apiserver.Served(c.Scenario, m))
	if namespace != "" {
		key.Namespace = namespace
	}
	return key
}

// LeftToOperator reports whether an object of a file stands for a resource that exists already, so that only its operator may write it.
func (c *Cluster) LeftToOperator(m lang.Manifest, namespace string) bool {
	if m.MadeFor == nil {
		return false
	}
	view, key := c.Store.View(), c.keyIn(m, namespace)
	_, there := view.Object(key)
	return (there || key.Kind == store.PodDisruptionBudget) && slices.ContainsFunc(c.real.keys, func(of store.Key) bool {
		obj, is := view.Object(of)
		return is && of.Name == m.MadeFor.Name && of.Namespace == key.Namespace && obj.GetObjectKind().GroupVersionKind().Kind == m.MadeFor.Operator.Kind
	})
}

// Operate passes on what has changed in the resources since an earlier view.
func (c *Cluster) Operate(before *store.View) {
	now := c.Store.View()
	changed := func(key store.Key) bool {
		old, _ := before.Object(key)
		obj, _ := now.Object(key)
		return old != obj
	}
	if !slices.ContainsFunc(c.real.keys, changed) {
		return
	}
	c.Because(c.Cause, lang.LifecycleOperator, func() {
		c.eachDatabase(before, func(last *reading, d *operated.Database) {
			for _, said := range lifecycle.PassOn(c.API(), c.Scenario.Runs, last.Database, d) {
				c.tellOfResource(last.Database, said)
			}
			if lifecycle.Usable(d) {
				last.Database = d
				c.fitBudgets(last)
			}
		})
	})
}

// Scaled implements lifecycle.Host.
func (h lifecycleHost) Scaled() {
	c := h.cluster
	c.eachDatabase(c.Store.View(), func(last *reading, _ *operated.Database) { c.fitBudgets(last) })
}

// eachDatabase reads each resource that was in an earlier view too.
func (c *Cluster) eachDatabase(before *store.View, do func(last *reading, now *operated.Database)) {
	for _, key := range c.real.keys {
		d := c.readDatabase(c.Store.View(), key)
		if d == nil {
			delete(c.real.last, key)
			continue
		}
		if c.real.last[key] == nil {
			old := c.readDatabase(before, key)
			if old == nil || !lifecycle.Usable(old) {
				continue
			}
			c.real.last[key] = &reading{old, old.BudgetsAt(nil)}
		}
		do(c.real.last[key], d)
	}
}

// readDatabase returns nil unless the view has a resource with that key which describes a database.
func (c *Cluster) readDatabase(view *store.View, key store.Key) *operated.Database {
	n := manifestIn(view, key)
	if n == nil || operated.Of(n) == nil {
		return nil
	}
	var around []*source.Node
	for _, other := range c.real.keys {
		if companion := manifestIn(view, other); companion != nil {
			around = append(around, companion)
		}
	}
	homes := map[string]string{}
	for _, m := range c.Scenario.Objects {
		switch o := m.Object.(type) {
		case *corev1.ConfigMap:
			if m.Source() != nil {
				around = append(around, m.Source())
			}
		case *appsv1.StatefulSet:
			if m.MadeFor == nil || o.Namespace != key.Namespace {
				homes[o.Name] = o.Namespace
			}
		}
	}
	return operated.Of(n).Read(n, around, func(set string) string { return homes[set] })
}

func manifestIn(view *store.View, key store.Key) *source.Node {
	obj, there := view.Object(key)
	if !there {
		return nil
	}
	document, _ := store.Document(obj) // the store has only what can be encoded
	text, _ := json.Marshal(document)
	return source.ParseManifest(source.NewText("", text), string(text), func(source.Problem) {})
}

func (c *Cluster) tellOfResource(d *operated.Database, text string) {
	c.Tell(trace.Event{Verb: trace.VerbRefuse, Kind: trace.KindOperator, Name: trace.Name(d.Namespace, d.Members[0].Set.Name), Reason: trace.TopicResource, Detail: text, Level: trace.Headline})
}

// fitBudgets gives a database the budgets for the pods that it has. A refused scale-down thus leaves them alone.
func (c *Cluster) fitBudgets(r *reading) {
	api, pods := c.API(), map[string]int{}
	for _, m := range r.Members {
		if set, there := store.Get[*appsv1.StatefulSet](api.View(), r.Namespace, m.Set.Name); there {
			if pods[set.Name] = identity.Replicas(set); lang.Paused(set.Annotations, lang.PausedChanges) {
				return
			}
		}
	}
	wanted := r.BudgetsAt(pods)
	for _, old := range r.budgets {
		if !c.written(old) && !slices.ContainsFunc(wanted, func(b *policyv1.PodDisruptionBudget) bool { return b.Name == old.Name }) {
			_ = api.Delete(store.KeyOf(old), store.DeleteOptions{}) // somebody else may have deleted it
		}
	}
	for _, budget := range wanted {
		var err error
		switch live, there := store.Get[*policyv1.PodDisruptionBudget](api.View(), budget.Namespace, budget.Name); {
		case c.written(budget):
		case !there:
			_, err = api.Create(budget.DeepCopy())
		case !reflect.DeepEqual(live.Spec, budget.Spec):
			live = live.DeepCopy()
			live.Spec = *budget.Spec.DeepCopy()
			_, err = api.Update(live)
		}
		if err != nil {
			c.tellOfResource(r.Database, "cannot write the budget "+budget.Name+": "+err.Error())
		}
	}
	r.budgets = wanted
}

// written reports whether the manifests have a budget of their own in place of an operator's.
func (c *Cluster) written(budget *policyv1.PodDisruptionBudget) bool {
	return slices.ContainsFunc(c.Scenario.Objects, func(m lang.Manifest) bool {
		own, is := m.Object.(*policyv1.PodDisruptionBudget)
		return is && m.MadeFor == nil && store.KeyOf(own) == store.KeyOf(budget)
	})
}
