package parser

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// workload is an object that creates pods.
type workload struct {
	lang.Backend
	kind, name, namespace string
	labels                map[string]string // of its pods
}

func (w *workload) String() string { return w.kind + " " + words.Quoted(w.name) }

// reached reports whether a Service selects pods of the workload. Only a StatefulSet gives each of them a label with its name.
func (w *workload) reached(service *corev1.Service) bool {
	pod, named := service.Spec.Selector[appsv1.StatefulSetPodNameLabel]
	return w.namespace == service.Namespace && lang.LeadsTo(service, w.labels) && (!named || w.kind == "StatefulSet" && pod[:strings.LastIndex(pod, "-")+1] == w.name+"-")
}

// workloads returns the objects of the manifests that create pods.
func (r *reader) workloads() (all []workload) {
	for _, m := range r.Objects {
		var template *corev1.PodTemplateSpec
		w := workload{kind: m.Object.GetObjectKind().GroupVersionKind().Kind, name: m.Object.GetName(), namespace: m.Object.GetNamespace()}
		switch o := m.Object.(type) {
		case *appsv1.StatefulSet:
			template = &o.Spec.Template
			w.Database = r.scenario.Runs.Of(o).Stores()
		case *appsv1.Deployment:
			template = &o.Spec.Template
		case *appsv1.DaemonSet:
			template = &o.Spec.Template
		case *batchv1.Job:
			template, w.Ends = &o.Spec.Template, true
		case *batchv1.CronJob:
			template, w.Ends = &o.Spec.JobTemplate.Spec.Template, true
		default:
			continue
		}
		w.Spec, w.labels = &template.Spec, template.Labels
		all = append(all, w)
	}
	return all
}

// warnOfStrangers warns of Services and budgets whose selector matches pods that they are not meant for: those of a Job, or an exporter beside a database.
func (r *reader) warnOfStrangers() {
	all := r.workloads()
	for _, m := range r.Objects {
		switch o := m.Object.(type) {
		case *corev1.Service:
			r.warnOfService(m, o, all)
		case *policyv1.PodDisruptionBudget:
			r.warnOfBudget(m, o, all)
		}
	}
}

func (r *reader) warnOfService(m lang.Manifest, service *corev1.Service, all []workload) {
	var own, strange []workload
	var sets []lang.Backend
	for _, w := range all {
		if w.kind == "StatefulSet" && w.reached(service) {
			sets = append(sets, w.Backend)
		}
	}
	r.warnOfDatabases(m, service, all)
	port := lang.ClientPort(service, sets)
	for _, w := range all {
		others := slices.DeleteFunc(slices.Clone(sets), func(set lang.Backend) bool { return set.Spec == w.Spec })
		switch {
		case !w.reached(service):
		case w.kind == "StatefulSet" || w.Serves(port, others): // sets often share a Service by intention
			own = append(own, w)
		case port != nil && port.TargetPort.StrVal != "" && service.Spec.ClusterIP != corev1.ClusterIPNone && !w.Listens(port):
			// a pod without the port of that name is no endpoint for it
		default:
			strange = append(strange, w)
		}
	}
	if len(own) == 0 || len(strange) == 0 {
		return
	}
	comes := "fail, since nothing in them listens for its clients, as far as the manifests show"
	if !slices.ContainsFunc(strange, func(w workload) bool { return !w.Doubles(sets) }) {
		comes = "reach another server"
	}
	r.Warnings = append(r.Warnings, m.Problem("spec.selector", fmt.Sprintf("the Service leads to the pods of %s, and also to those of %s: connections that go there %s", named(own), named(strange), comes),
		tellApart(own, strange, service.Spec.Selector)))
}

// warnOfDatabases warns of a Service that leads to several databases, since each set is one by itself.
func (r *reader) warnOfDatabases(m lang.Manifest, service *corev1.Service, all []workload) {
	var databases []*appsv1.StatefulSet
	if _, one := service.Spec.Selector[appsv1.StatefulSetPodNameLabel]; one {
		return
	}
	for _, m := range r.Objects {
		set, is := m.Object.(*appsv1.StatefulSet)
		if is && set.Namespace == service.Namespace && r.scenario.Runs.Of(set).Stores() && lang.LeadsTo(service, set.Spec.Template.Labels) {
			databases = append(databases, set)
		}
	}
	set := lang.DatabaseOf(service, databases)
	if set == nil {
		return
	}
	var own, others []workload
	for _, w := range all {
		switch {
		case w.kind != "StatefulSet" || !w.Database || !w.reached(service):
		case w.name == set.Name:
			own = append(own, w)
		default:
			others = append(others, w)
		}
	}
	r.Warnings = append(r.Warnings, m.Problem("spec.selector", fmt.Sprintf("the Service leads to the database of %s, and also to that of %s: connections that go there fail", named(own), named(others)),
		tellApart(own, others, service.Spec.Selector)))
}

// warnOfBudget warns of a budget that counts the pods of others as if they could stand in for those of a StatefulSet. Jobs have no scale, so that a budget
// which needs one allows no evictions while a Job runs (pkg/controller/disruption/disruption.go:getExpectedPodCount).
func (r *reader) warnOfBudget(m lang.Manifest, budget *policyv1.PodDisruptionBudget, all []workload) {
	selector, err := metav1.LabelSelectorAsSelector(budget.Spec.Selector)
	if err != nil {
		return
	}
	var own, strange []workload
	for _, w := range all {
		switch {
		case w.namespace != budget.Namespace || !selector.Matches(labels.Set(w.labels)):
		case w.kind == "StatefulSet":
			own = append(own, w)
		default:
			strange = append(strange, w)
		}
	}
	if len(own) == 0 || len(strange) == 0 {
		return
	}
	counted := budget.Spec.MinAvailable != nil && budget.Spec.MinAvailable.Type == 0
	what := ""
	switch {
	case counted:
		what = "each of them that is Ready allows one more eviction of the others"
	case slices.ContainsFunc(strange, func(w workload) bool { return w.Ends || w.kind == "DaemonSet" }):
		what = "those have no scale, so the budget allows no eviction while one exists"
	default:
		return
	}
	r.Warnings = append(r.Warnings, m.Problem("spec.selector", fmt.Sprintf("the budget is for the pods of %s, and also for those of %s: %s", named(own), named(strange), what),
		tellApart(own, strange, budget.Spec.Selector.MatchLabels)))
}

func named(all []workload) string {
	names := make([]string, len(all))
	for i := range all {
		names[i] = all[i].String()
	}
	return words.And(names)
}

// tellApart returns how a selector matches only its own pods: by a label that they alone have, or else by another value for the others.
func tellApart(own, strange []workload, selector map[string]string) string {
	labelsOf := func(all []workload) (each []map[string]string) {
		for _, w := range all {
			each = append(each, w.labels)
		}
		return each
	}
	if key, value := lang.Apart(labelsOf(own), labelsOf(strange)); key != "" {
		return "add " + words.Printable(key+": "+value) + " to the selector"
	}
	if len(selector) == 0 {
		return "give them different labels"
	}
	return "give the pods of " + named(strange) + " another value of the label " + words.Printable(lang.FirstLabel(selector))
}
