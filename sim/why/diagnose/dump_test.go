package diagnose_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/sim"
	"statefulsim/sim/whatif"
	"statefulsim/sim/why/cure"
	"statefulsim/sim/why/diagnose"
)

func cluster(t *testing.T, name string) *lang.Dump {
	data, err := os.ReadFile("../../whatif/testdata/clusters/1-lose-data-c2/" + name + ".yaml.gz")
	require.NoError(t, err)
	d, err := dumpfile.Parse("dump.yaml", data)
	require.NoError(t, err)
	return d
}

func named[T interface {
	*corev1.Pod | *corev1.Node
	kinds.Object
}](d *lang.Dump, name string) T {
	for obj := range lang.Dumped[T](d) {
		if obj.GetName() == name {
			return obj
		}
	}
	return nil
}

func why(t *testing.T, d *lang.Dump, name ...string) string {
	rec, err := sim.Run(t.Context(), diagnose.From(d), sim.Options{Seed: 1})
	require.NoError(t, err)
	a, err := diagnose.LookAtDump(rec, name)
	require.NoError(t, err)
	a.Findings = cure.Prove(t.Context(), a.Recording(), a.At, a.Findings)
	var text strings.Builder
	require.NoError(t, a.Write(&text, 0))
	return text.String()
}

func TestAHealthyClusterHasOnlyNotes(t *testing.T) {
	text := why(t, cluster(t, "before"))
	assert.Contains(t, text, "nothing is stuck")
	assert.Contains(t, text, "the budgets data/locks, data/queue and data/search allow no eviction")
}

func TestASilentNode(t *testing.T) {
	d := cluster(t, "after")
	text := why(t, d, "queue-0")
	assert.Contains(t, text, "Pod data/queue-0: Terminating since 15:43:41. This will not resolve on its own.")
	assert.Contains(t, text, "the dump does not show whether its machine is off or only cut off")
	assert.Contains(t, text, "the fixes were tried as if data-c2 were off")
	assert.Regexp(t, "fix:\n +# bring data-c2 back.*# tried: data/queue-0 is Ready", text)
	assert.Regexp(t, "afford to lose data:\n.*Retain.*delete pvc.*data/data-queue-0 starts empty", text)
	assert.NotContains(t, text, "its machine is down")
	assert.NotContains(t, text, "because of")
	assert.NotContains(t, why(t, d), "agent", "a DaemonSet's pod goes with its node")
}

func TestACordonedNodeWithABudgetThatAllowsNothing(t *testing.T) {
	d := cluster(t, "before")
	named[*corev1.Node](d, "general-b1").Spec.Unschedulable = true
	text := why(t, d)
	assert.Contains(t, text, "general-b1 is cordoned and still has data/search-0")
	assert.Regexp(t, `kubectl --context \S+ patch .*search.* && kubectl --context \S+ drain general-b1 .*# tried: data/search-0 is evicted`, text)
}

func TestACrashLoop(t *testing.T) {
	d := cluster(t, "before")
	pod, since := named[*corev1.Pod](d, "orders-1"), metav1.NewTime(d.Taken.Add(-20*time.Second))
	pod.CreationTimestamp = metav1.NewTime(d.Taken.Add(-time.Hour))
	for _, of := range []corev1.PodConditionType{corev1.PodReady, corev1.ContainersReady} {
		c := condition.Pod(&pod.Status, of)
		c.Status, c.LastTransitionTime = corev1.ConditionFalse, metav1.NewTime(d.Taken.Add(-40*time.Minute))
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "main", RestartCount: 12,
		State:                corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}},
		LastTerminationState: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: 3, Reason: "Error", StartedAt: since, FinishedAt: since}}}}
	text := why(t, d)
	assert.Contains(t, text, "Pod data/orders-1: CrashLoopBackOff since "+d.Taken.Add(-40*time.Minute).UTC().Format(time.TimeOnly))
	assert.Contains(t, text, "has started 13 times")
	assert.Contains(t, text, "the copy does not run the programs of data/orders-1")
}

func TestAFullNode(t *testing.T) {
	d := cluster(t, "before")
	pod := named[*corev1.Pod](d, "orders-2")
	pod.Spec.NodeName, pod.Status = "", corev1.PodStatus{Phase: corev1.PodPending, Conditions: []corev1.PodCondition{{Type: corev1.PodScheduled,
		Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable, LastTransitionTime: pod.CreationTimestamp}}}
	named[*corev1.Node](d, "data-b1").Status.Allocatable[corev1.ResourceCPU] = resource.MustParse("400m")
	text := why(t, d)
	assert.Contains(t, text, "Pod data/orders-2: Pending since "+pod.CreationTimestamp.UTC().Format(time.TimeOnly))
	assert.Contains(t, text, "1 Insufficient cpu")
	assert.Contains(t, text, "but data/orders has 2 replicas instead of 3")
}

func TestABrokenRevision(t *testing.T) {
	d := cluster(t, "before")
	rec, err := whatif.Play(t.Context(), scenarios.From(d, time.Minute), steps(t, d,
		"{at: 1s, failPull: 'example.com/orders:2'}", "{at: 2s, kubectl: 'set image sts/orders -n data main=example.com/orders:2'}"), whatif.Options{Seed: 1})
	require.NoError(t, err)
	end, later := rec.Frames[len(rec.Frames)-1].Store, &lang.Dump{Name: "dump.yaml", Taken: d.Taken.Add(rec.Virtual).Truncate(time.Second)}
	for _, kind := range end.Watchable() {
		later.Objects = slices.AppendSeq(later.Objects, end.Objects(kind))
	}
	text := why(t, later)
	assert.Regexp(t, `Pod data/orders-2: \w*Image\w* since 15:41:`, text)
	assert.Regexp(t, `kubectl --context \S+ rollout undo statefulset/orders .*# tried: data/orders-2 is Ready`, text)
}

func steps(t *testing.T, d *lang.Dump, texts ...string) []scenarios.Step {
	s := scenarios.From(d, time.Minute)
	for _, text := range texts {
		more, err := scenarios.ParseStep(s, text)
		require.NoError(t, err)
		s.Steps = append(s.Steps, more...)
	}
	return s.Steps
}
