package autoscaler

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/internal/rig"
	"statefulsim/controller/store"
)

// pool is a node group. New nodes are Ready at once.
type pool struct {
	*rig.Rig
	t        *testing.T
	nodes    []string
	min, max int
}

func (p *pool) Groups() []Group {
	return []Group{{Name: "pool", Size: len(p.nodes), Min: p.min, Max: p.max, Nodes: p.nodes, Template: node("new")}}
}

func (p *pool) Add(_ string, nodes int) {
	for range nodes {
		p.join("added-" + string(rune('a'+len(p.nodes))))
	}
}

func (p *pool) join(name string) {
	p.nodes = append(p.nodes, name)
	p.Create(p.t, node(name))
}

func (p *pool) Remove(node string) {
	p.nodes = slices.DeleteFunc(slices.Clone(p.nodes), func(n string) bool { return n == node })
	require.NoError(p.t, p.API().Delete(store.Key{Kind: store.Node, Name: node}, store.DeleteOptions{}))
}

func node(name string) *corev1.Node {
	n := rig.Node(name, "zone")
	if n.Labels == nil {
		n.Labels = map[string]string{}
	}
	n.Status.Allocatable = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("4"), corev1.ResourceMemory: resource.MustParse("16Gi"), corev1.ResourcePods: resource.MustParse("110")}
	return n
}

// pod returns a pod of a set that requests some CPUs.
func pod(name, node, cpu string, change ...func(*corev1.Pod)) *corev1.Pod {
	p := rig.Pod(name, node)
	p.Labels = map[string]string{"app": name}
	p.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "StatefulSet", Name: "set", UID: "1", Controller: new(true)}}
	p.Spec.Containers[0].Resources.Requests = corev1.ResourceList{corev1.ResourceCPU: resource.MustParse(cpu)}
	if node == "" {
		p.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodScheduled, Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable}}
	}
	for _, c := range change {
		c(p)
	}
	return p
}

func newPool(t *testing.T, min, max int, nodes ...string) *pool {
	p := &pool{t: t, min: min, max: max}
	p.Rig = rig.New(New(Options{Unneeded: 10 * time.Minute, DelayAfterAdd: 10 * time.Minute}, p, func(string, int) int { return 0 }))
	for _, name := range nodes {
		p.join(name)
	}
	return p
}

// Nodes are added for pods that fit on none: as many as these pods fill, up to the maximum. A pod that would fit on no new node
// adds none.
func TestGrows(t *testing.T) {
	p := newPool(t, 1, 3, "a")
	p.Create(t, pod("big", "", "5"))
	p.Advance(time.Minute)
	require.Equal(t, []string{"a"}, p.nodes)
	require.Contains(t, p.Transcript(), "pod didn't trigger scale-up: 1 Insufficient cpu")
	for _, name := range []string{"one", "two", "three", "four", "five", "six"} {
		p.Create(t, pod(name, "", "3"))
	}
	p.Advance(11 * time.Second)
	require.Len(t, p.nodes, 3)
	require.Contains(t, p.Transcript(), "pod triggered scale-up: [{pool 1->3 (max: 3)}]")
	p.Advance(5 * time.Minute)
	require.Len(t, p.nodes, 3, "the pods are still pending, and there may be no more nodes")
	require.Contains(t, p.Transcript(), "pod didn't trigger scale-up: 1 max node group size reached")
}

// A node that has not been needed for ten minutes is removed: at once if it is empty, otherwise when its pods have gone. One
// node remains.
func TestShrinks(t *testing.T) {
	p := newPool(t, 1, 3, "a", "b", "c")
	p.Create(t, pod("busy", "a", "3"))
	p.Create(t, pod("idle", "b", "500m"))
	p.Advance(9 * time.Minute)
	require.Len(t, p.nodes, 3)
	p.Advance(2 * time.Minute)
	require.Equal(t, []string{"a", "b"}, p.nodes)
	pending, found := store.Get[*corev1.Pod](p.API().View(), "default", "idle")
	require.True(t, found && pending.DeletionTimestamp != nil, "it is evicted")
	require.NoError(t, p.API().Delete(store.KeyOf(pending), store.DeleteOptions{GracePeriodSeconds: new(int64)}))
	p.Advance(time.Minute)
	require.Equal(t, []string{"a"}, p.nodes)
	p.Advance(time.Hour)
	require.Equal(t, []string{"a"}, p.nodes)
}

// What prevents the removal of a node.
func TestKeeps(t *testing.T) {
	annotated := func(key, value string) func(*corev1.Pod) {
		return func(p *corev1.Pod) { p.Annotations = map[string]string{key: value} }
	}
	emptyDir := func(p *corev1.Pod) {
		p.Spec.Volumes = append(p.Spec.Volumes, corev1.Volume{Name: "scratch", VolumeSource: corev1.VolumeSource{EmptyDir: &corev1.EmptyDirVolumeSource{}}})
	}
	alone := func(p *corev1.Pod) { p.OwnerReferences = nil }
	for name, c := range map[string]struct {
		pod   *corev1.Pod
		stays bool
	}{
		"a pod that can move":             {pod("x", "a", "1"), false},
		"half of the CPUs":                {pod("x", "a", "2"), false},
		"more than half of them":          {pod("x", "a", "2100m"), true},
		"a controller of its own kind":    {pod("x", "a", "1", func(p *corev1.Pod) { p.OwnerReferences[0].Kind = "Database" }), true},
		"safe-to-evict: false":            {pod("x", "a", "1", annotated(safeToEvict, "false")), true},
		"local storage":                   {pod("x", "a", "1", emptyDir), true},
		"local storage that is worthless": {pod("x", "a", "1", emptyDir, annotated(safeLocalVolume, "scratch")), false},
		"local storage that may go":       {pod("x", "a", "1", emptyDir, annotated(safeToEvict, "true")), false},
		"no controller":                   {pod("x", "a", "1", alone), true},
		"no other node":                   {pod("x", "a", "1", func(p *corev1.Pod) { p.Spec.NodeSelector = map[string]string{"disk": "a"} }), true},
		"a budget":                        {pod("budgeted", "a", "1"), true},
		"a priority that is too low":      {pod("x", "a", "1", alone, func(p *corev1.Pod) { p.Spec.PriorityClassName = "worthless" }), false},
	} {
		p := newPool(t, 0, 3, "a", "b")
		rig.Change(t, p.Rig, "", "a", func(n *corev1.Node) { n.Labels["disk"] = "a" })
		p.Create(t, &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "budget"},
			Spec: policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "budgeted"}}}})
		p.Create(t, &schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: "worthless"}, Value: -11})
		p.Create(t, pod("other", "b", "2"))
		p.Create(t, c.pod)
		view, now := p.API().View(), p.API().Now
		a, _ := store.Get[*corev1.Node](view, "", "a")
		stays := utilization(a, view, now) > usedEnough || budgetsOf(view).keep(movable("a", view, now), now) != "" || !fitWithout([]*corev1.Node{a}, view, now)
		require.Equal(t, c.stays, stays, name)
	}
}

// If a budget refuses an eviction for two minutes, the node stays. If it allows none when the evictions are about to begin, there are none.
func TestGivesUp(t *testing.T) {
	for allowed, want := range map[int32]string{
		1: "failed to drain and delete node: Failed to drain node /a, due to following errors: [failed to evict pod default/y within allowed timeout",
		0: `failed to drain and delete node: GetPodsToMove for "a" returned error: not enough pod disruption budget to move default/x`,
	} {
		p := newPool(t, 0, 3, "a", "b")
		p.Create(t, pod("other", "b", "2"))
		budget := &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "budget"},
			Spec:   policyv1.PodDisruptionBudgetSpec{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "x"}}},
			Status: policyv1.PodDisruptionBudgetStatus{DisruptionsAllowed: 1, ObservedGeneration: 1}}
		p.Create(t, budget)
		for _, name := range []string{"x", "y"} {
			p.Create(t, pod(name, "a", "500m", func(pod *corev1.Pod) { pod.Labels = map[string]string{"app": "x"} }))
		}
		p.Advance(10*time.Minute + time.Second)
		marked, _ := store.Get[*corev1.Node](p.API().View(), "", "a")
		require.True(t, tainted(marked, removalTaint))
		rig.Change(t, p.Rig, "default", "budget", func(b *policyv1.PodDisruptionBudget) { b.Status.DisruptionsAllowed = allowed })
		p.Advance(3 * time.Minute)
		marked, _ = store.Get[*corev1.Node](p.API().View(), "", "a")
		require.False(t, tainted(marked, removalTaint))
		require.Equal(t, []string{"a", "b"}, p.nodes)
		require.Contains(t, p.Transcript(), want)
	}
}

// A node that is not Ready is removed after twenty minutes.
func TestRemovesBrokenNodes(t *testing.T) {
	p := newPool(t, 1, 3, "a", "b")
	p.Advance(time.Hour)
	require.Len(t, p.nodes, 1)
	p = newPool(t, 1, 3, "a", "b")
	p.Create(t, pod("busy", "b", "3"))
	p.Advance(9 * time.Minute)
	rig.Change(t, p.Rig, "", "a", func(n *corev1.Node) { n.Status.Conditions[0].Status = corev1.ConditionUnknown })
	p.Advance(10 * time.Minute)
	require.Len(t, p.nodes, 2)
	p.Advance(20 * time.Minute)
	require.Equal(t, []string{"b"}, p.nodes)
}

// A node whose pods cannot move is looked at again after five minutes. While a node is unneeded, a taint makes the scheduler prefer
// others.
func TestRecheck(t *testing.T) {
	p := newPool(t, 1, 3, "a", "b")
	p.Create(t, pod("busy", "b", "3"))
	p.Create(t, pod("bare", "a", "1", func(p *corev1.Pod) { p.OwnerReferences = nil }))
	taints := func() (keys []string) {
		a, _ := store.Get[*corev1.Node](p.API().View(), "", "a")
		for _, taint := range a.Spec.Taints {
			keys = append(keys, taint.Key+":"+string(taint.Effect))
		}
		return keys
	}
	p.Advance(time.Minute)
	require.NoError(t, p.API().Delete(store.Key{Kind: store.Pod, Namespace: "default", Name: "bare"}, store.DeleteOptions{GracePeriodSeconds: new(int64)}))
	p.Advance(3 * time.Minute)
	require.Empty(t, taints())
	p.Advance(2 * time.Minute)
	require.Equal(t, []string{candidateTaint + ":PreferNoSchedule"}, taints())
	p.Create(t, pod("more", "a", "3"))
	p.Advance(20 * time.Second)
	require.Empty(t, taints())
}
