// Package fixes has the changes to a real cluster that both the table of failures and the plan for an upgrade choose
// from. Those decide when to try a fix, and how to word it.
package fixes

import (
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/fix"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/measure"
)

// Controller is a StatefulSet or a Deployment. The controllers of other workloads are not simulated.
type Controller struct {
	Object   store.Object
	Pod      *corev1.PodSpec
	Selector *metav1.LabelSelector
}

// ControllerOf returns the controller of a workload, or nil.
func ControllerOf(of measure.Ref, view *store.View) *Controller {
	if set, there := store.Get[*appsv1.StatefulSet](view, of.Namespace, of.Name); there && of.Kind == "StatefulSet" {
		return &Controller{set, &set.Spec.Template.Spec, set.Spec.Selector}
	}
	if d, there := store.Get[*appsv1.Deployment](view, of.Namespace, of.Name); there && of.Kind == "Deployment" {
		return &Controller{d, &d.Spec.Template.Spec, d.Spec.Selector}
	}
	return nil
}

// SecondReplica scales a workload that has one pod.
func (c *Controller) SecondReplica() fix.Fix {
	return undoable(kubecmd.On(c.Object).Scale(2), kubecmd.On(c.Object).Scale(1))
}

// Spread replaces the topology spread constraints, which restarts all pods.
func (c *Controller) Spread(constraints []corev1.TopologySpreadConstraint) fix.Fix {
	with := func(all []corev1.TopologySpreadConstraint) fields {
		return fields{"template": fields{"spec": fields{"topologySpreadConstraints": all}}}
	}
	return patchSpec(c.Object, with(constraints), with(c.Pod.TopologySpreadConstraints))
}

// Protect creates a PDB that lets one pod be down.
func (c *Controller) Protect(name string) fix.Fix {
	pdb := &policyv1.PodDisruptionBudget{
		TypeMeta:   metav1.TypeMeta{APIVersion: "policy/v1", Kind: "PodDisruptionBudget"},
		ObjectMeta: metav1.ObjectMeta{Namespace: c.Object.GetNamespace(), Name: name},
		Spec:       policyv1.PodDisruptionBudgetSpec{Selector: c.Selector, MaxUnavailable: new(intstr.FromInt32(1))},
	}
	// The simulated kubectl creates PDBs only from files, so it gets the same one in that way.
	create := lang.Kubectl{
		Line: cmdline.Line([]string{"create", "pdb", name, "-n", pdb.Namespace, "--max-unavailable=1",
			"--selector=" + metav1.FormatLabelSelector(c.Selector)}),
		Do:    cmdline.Apply{Verb: "create", Namespace: pdb.Namespace, Files: []string{name}},
		Files: map[string][]lang.Manifest{name: {{Object: pdb}}},
	}
	f := undoable(kubecmd.Written(create), kubecmd.On(pdb).Delete())
	f.Steps[0].Files = create.Files
	return f
}

// fields are a part of a JSON merge patch, in which nil removes a field.
type fields map[string]any

func patchSpec(obj store.Object, is, was fields) fix.Fix {
	merge := func(spec fields) kubecmd.Line {
		document, _ := json.Marshal(fields{"spec": spec}) // it is plain data
		return kubecmd.On(obj).Merge(string(document))
	}
	return undoable(merge(is), merge(was))
}

func undoable(do, undo kubecmd.Line) fix.Fix {
	return fix.Fix{Steps: []fix.Step{{Line: do}}, Undo: []fix.Step{{Line: undo}}}
}
