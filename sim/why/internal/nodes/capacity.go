package nodes

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/stuck"
)

// Reachable lists the nodes on which all of a pod's volumes can be used.
func Reachable(s *Snapshot, pod *corev1.Pod) (nodes []*corev1.Node) {
	for node := range store.All[*corev1.Node](s.View) {
		if len(Unreachable(s, pod, node)) == 0 {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// HeldOff completes a finding about a pod whose volumes can be used on some nodes, with what keeps it from these.
func HeldOff(s *Snapshot, f *Finding, pod *corev1.Pod, nodes []*corev1.Node) {
	var names, refused, reasons []string
	for _, node := range nodes {
		names = append(names, node.Name)
		if why := Refusals(s, pod, node); len(why) > 0 {
			refused, reasons = append(refused, node.Name), append(reasons, strings.Join(why, "; "))
		}
	}
	refused, reasons = together(refused, reasons)
	for i := range reasons {
		reasons[i] = refused[i] + ": " + reasons[i]
	}
	f.Rule = fmt.Sprintf("%s needs the volume of its claim, which can be used only on %s. ", pod.Name, strings.Join(names, ", "))
	if len(reasons) == 0 {
		f.Rule += "Other scheduling rules keep the pod off."
		return
	}
	f.Rule += "The scheduler does not place the pod there (" + strings.Join(reasons, "; ") + ")."
	f.Source = inspect.Scheduling.Source
}

// RoomCure has the commands that may open one of some nodes to a pod, or give it another one.
func RoomCure(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	cure, before, nodes := schedulingCures(s, pod, nodes)
	set := s.SetOf(pod)
	if set == nil {
		return slices.Concat(cure, labelCure(s, pod, nodes), smallerJob(s, pod, nodes), NewNodeCure(s, pod))
	}
	apart := makeRoomCure(s, pod, nodes)
	if apart == nil { // else nothing has to change in the set
		cure = append(cure, moveCure(s, pod, nodes)...)
		apart = apartCure(s, set, pod, nodes)
	}
	honor := honorCure(s, set, pod, nodes)
	fitting := slices.Concat(honor, tolerationCure(set, pod, nodes), labelCure(s, pod, nodes), apart,
		portCure(s, set, pod, nodes))
	for _, node := range nodes {
		if uneven(s, pod, node) != nil {
			for _, wish := range spreadCure(set, pod) {
				wish.Fallback = honor != nil
				fitting = append(fitting, wish)
			}
		}
		if len(Shortage(s, pod, node)) > 0 {
			fitting = slices.Concat(fitting, stuck.UndoRollout(s, set, pod), contentCure(s, set, pod, nodes),
				fewerCure(s, set, pod))
		}
	}
	for _, c := range fitting {
		if _, scales := c.Scaling(); c.Typed() && !scales { // with fewer pods no node has to be opened
			c = c.After(before...)
		}
		if !stuck.Among(cure, c) {
			cure = append(cure, c)
		}
	}
	return append(cure, NewNodeCure(s, pod)...)
}

// fewerCure lets a set be content with the places that it has. Under OrderedReady it deletes none of its pods while one below them is not Ready
// (pkg/controller/statefulset/stateful_set_control.go:updateStatefulSet), and afterwards it would delete one that is healthy.
func fewerCure(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod) []Cure {
	placed := placed(s, set)
	switch {
	case placed == 0:
		return []Cure{stuck.Manual("lower the requests in the template")}
	case !stuck.Parallel(set) && identity.Ordinal(pod)-identity.Start(set) < placed:
		return nil
	}
	return []Cure{stuck.Typed(kubecmd.On(set).Scale(placed), "as many as fit")}
}

// contentCure lets a set of one container a pod ask for what the emptiest node has left.
func contentCure(s *Snapshot, set *appsv1.StatefulSet, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	ops := SmallerRequests(s, pod, nodes, "/spec/template")
	if ops == "" || SmallerRequests(s, &corev1.Pod{Spec: set.Spec.Template.Spec}, nodes, "") == "" { // the template may be corrected already
		return nil
	}
	c := frugal(s, stuck.Typed(loosened(set, pod, ops), askForLess, stuck.OthersWait(set)), set)
	asked, free := Requested(pod, corev1.ResourceMemory), mostFree(s, nodes, corev1.ResourceMemory)
	if peak, _ := s.Rec.Scenario.Runs.Of(set).Memory.Peak(); free.Cmp(asked) < 0 && free.Value() < peak {
		c.Fallback, c.Note = true, "the process uses more than that and is among the first to be killed when the node runs low on memory; "+c.Note
	}
	return []Cure{c}
}

const askForLess = "what the emptiest node has free, if that is enough for the pod"

// frugal is a cure by which pods ask for less. They may need what they ask for, and a trial shows that only if the scenario says how much memory they use: one
// whose process uses none runs anywhere. The set is nil for a Job, of which that is never known.
func frugal(s *Snapshot, c Cure, set *appsv1.StatefulSet) Cure {
	if set != nil {
		if use := s.Rec.Scenario.Runs.Of(set).Memory; use.Start > 0 || use.Grows > 0 {
			return c
		}
	}
	c.SkipTrial()
	c.Stays = true
	c.Note = "only if the pod uses less than it requests; that is unknown here, so not tried; " + c.Note
	return c
}

// SmallerRequests is a JSON patch that lets the one container of a template ask for what the emptiest node has left; "" if that does not help.
func SmallerRequests(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node, template string) string {
	var ops []string
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		asked, most := Requested(pod, name), mostFree(s, nodes, name)
		if most.IsZero() || len(pod.Spec.Containers) != 1 {
			return ""
		}
		if asked.Cmp(most) > 0 {
			ops = append(ops, fmt.Sprintf(`{"op":"replace","path":"%s/spec/containers/0/resources/requests/%s","value":"%s"}`, template, name, most.String()))
		}
	}
	return strings.Join(ops, ",")
}

// mostFree is what the emptiest of some nodes has left of a resource.
func mostFree(s *Snapshot, nodes []*corev1.Node, name corev1.ResourceName) (most resource.Quantity) {
	for _, node := range nodes {
		if free := free(s, node, name); free.Cmp(most) > 0 {
			most = free
		}
	}
	return most
}

// spreadCure makes wishes of the spread rules of a set's template.
func spreadCure(set *appsv1.StatefulSet, pod *corev1.Pod) []Cure {
	var ops []string
	for i, c := range set.Spec.Template.Spec.TopologySpreadConstraints {
		if c.WhenUnsatisfiable == corev1.DoNotSchedule {
			ops = append(ops, fmt.Sprintf(`{"op":"replace","path":"/spec/template/spec/topologySpreadConstraints/%d/whenUnsatisfiable","value":"ScheduleAnyway"}`, i))
		}
	}
	if len(ops) == 0 {
		return nil
	}
	return []Cure{stuck.Typed(loosened(set, pod, strings.Join(ops, ",")), "the constraint is then a preference: pods still go where there are fewer, if possible", stuck.OthersWait(set))}
}

// loosened changes a set's template, and lets a pod that waits be created again from it.
func loosened(set *appsv1.StatefulSet, pod *corev1.Pod, ops string) kubecmd.Line {
	add, _ := stuck.NewTemplateAtOnce(set)
	return kubecmd.On(set).Edit(ops + add).Then(kubecmd.On(pod).Delete())
}

// smallerJob lets a CronJob ask for what the emptiest node has left. The template of a Job cannot be changed, and so another one takes its place.
func smallerJob(s *Snapshot, pod *corev1.Pod, nodes []*corev1.Node) []Cure {
	job, cron := s.JobOf(pod)
	if cron == nil {
		return nil
	}
	ops := SmallerRequests(s, pod, nodes, "/spec/jobTemplate/spec/template")
	if ops == "" {
		return nil
	}
	return []Cure{frugal(s, stuck.Typed(stuck.Rescheduled(cron, ops, job.Name), askForLess), nil)}
}
