package lifecycle

import (
	"slices"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
)

const managedBy = "app.kubernetes.io/managed-by"

// meta returns the metadata of an object that belongs to the set. It has no owner, because it must outlast a set that is created again.
func (p *pass) meta(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: p.key.Namespace, Name: name, Labels: map[string]string{managedBy: lang.LifecycleOperator, lang.MadeFor: p.key.Name}}
}

// budgets returns the budgets that the set should have. CloudNativePG has one for the primary, and from three instances on one for the replicas
// (pkg/specs/poddisruptionbudget.go). Moco lets half of the pods go, and has none for a single one (docs/reconcile.md).
func (p *pass) budgets() (all []*policyv1.PodDisruptionBudget) {
	n := identity.Replicas(p.set)
	if n == 0 || p.hasOwnBudget() {
		return nil
	}
	add := func(name, role string, spec policyv1.PodDisruptionBudgetSpec) {
		spec.Selector = p.set.Spec.Selector.DeepCopy()
		if role != "" {
			spec.Selector.MatchLabels = labels.Merge(spec.Selector.MatchLabels, labels.Set{workload.RoleLabel: role})
		}
		all = append(all, &policyv1.PodDisruptionBudget{ObjectMeta: p.meta(name), Spec: spec})
	}
	count := func(n int) *intstr.IntOrString { return new(intstr.FromInt(n)) }
	switch kind := p.options.Budget; {
	case kind == lang.BudgetOne:
		add(p.key.Name, "", policyv1.PodDisruptionBudgetSpec{MaxUnavailable: count(1)})
	case kind == lang.BudgetHalf && n > 1:
		add(p.key.Name, "", policyv1.PodDisruptionBudgetSpec{MaxUnavailable: count(n / 2)})
	case kind == lang.BudgetRoles && n > 2:
		add(p.key.Name, workload.ReplicaRole, policyv1.PodDisruptionBudgetSpec{MinAvailable: count(n - 2)})
		fallthrough
	case kind == lang.BudgetRoles || kind == lang.BudgetPrimary:
		add(p.key.Name+"-primary", workload.PrimaryRole, policyv1.PodDisruptionBudgetSpec{MinAvailable: count(1)})
	}
	return all
}

// hasOwnBudget reports whether somebody else's budget covers pods of the set. Kubernetes evicts no pod that has two.
func (p *pass) hasOwnBudget() bool {
	for budget := range store.In[*policyv1.PodDisruptionBudget](p.api.View(), p.key.Namespace) {
		selector, err := metav1.LabelSelectorAsSelector(budget.Spec.Selector)
		if err != nil || budget.Labels[lang.MadeFor] == p.key.Name {
			continue
		}
		for _, role := range []string{workload.PrimaryRole, workload.ReplicaRole} {
			if selector.Matches(labels.Merge(labels.Set{workload.RoleLabel: role}, p.set.Spec.Template.Labels)) {
				return true
			}
		}
	}
	return false
}

// applyBudgets creates, corrects and deletes the operator's budgets for the set. It leaves a name to whoever has taken it.
func (p *pass) applyBudgets(wanted []*policyv1.PodDisruptionBudget) (err error) {
	for budget := range store.In[*policyv1.PodDisruptionBudget](p.api.View(), p.key.Namespace) {
		stays := slices.ContainsFunc(wanted, func(w *policyv1.PodDisruptionBudget) bool { return w.Name == budget.Name })
		if err == nil && budget.Labels[lang.MadeFor] == p.key.Name && !stays {
			err = p.api.Delete(store.KeyOf(budget), store.DeleteOptions{})
		}
	}
	for _, budget := range wanted {
		switch old, there := store.Get[*policyv1.PodDisruptionBudget](p.api.View(), budget.Namespace, budget.Name); {
		case err != nil:
		case !there:
			_, err = p.api.Create(budget)
		case old.Labels[lang.MadeFor] == p.key.Name:
			_, err = p.api.Update(budget)
		}
	}
	return err
}
