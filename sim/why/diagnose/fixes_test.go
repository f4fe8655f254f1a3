package diagnose_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/scenarios/lang"
)

func TestTheRescueOfAClaimCanBePasted(t *testing.T) {
	d := cluster(t, "before")
	for claim := range lang.Dumped[*corev1.PersistentVolumeClaim](d) {
		if claim.Name == "data-orders-0" {
			claim.DeletionTimestamp, claim.Finalizers = &metav1.Time{Time: d.Taken}, []string{"kubernetes.io/pvc-protection"}
		}
	}
	text := why(t, d, "data-orders-0")
	assert.Regexp(t, `fix:\n +kubectl --context \S+ get statefulset orders -n data -o yaml > orders-saved.yaml && .* apply -f orders-saved.yaml -n data +# tried: .*nothing lost`, text)
	rescue, _, _ := strings.Cut(text, "only if you can afford to lose data")
	assert.NotContains(t, rescue, "starts empty")
}

func TestARestartIsNoProvenFixForOOMKilled(t *testing.T) {
	for limit, want := range map[string]string{"0": "It has no memory limit", "2Gi": `(?s)its limit, 2Gi \(OOMKilled\).*fix:\n +# raise the memory limit`} {
		d := cluster(t, "before")
		pod := named[*corev1.Pod](d, "orders-1")
		pod.Spec.Containers[0].Resources.Limits = corev1.ResourceList{corev1.ResourceMemory: resource.MustParse(limit)}
		condition.Pod(&pod.Status, corev1.PodReady).Status = corev1.ConditionFalse
		c := &pod.Status.ContainerStatuses[0]
		c.Ready, c.RestartCount, c.State = false, 40, corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
		c.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "OOMKilled", FinishedAt: metav1.NewTime(d.Taken)}
		text := why(t, d, "orders-1")
		assert.Regexp(t, want, text)
		assert.Regexp(t, `delete pod orders-1 .* only if what fails in data/orders-1 does not recur in a new pod \(assumed`, text)
	}
}
