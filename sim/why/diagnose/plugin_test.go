package diagnose_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/whatif/capture"
)

const (
	sketch = `containers: [{name: ebs-plugin, image: "aws-ebs-csi-driver:v1.43.0"}]`
	// A plugin that only its directories give away. Its sidecar comes first.
	unknown = `volumes: [{name: socket, hostPath: {path: /var/lib/kubelet/plugins/ebs.csi.aws.com/}},
      {name: registry, hostPath: {path: /var/lib/kubelet/plugins_registry/}}], containers: [
      {name: side, image: "side:1", volumeMounts: [{name: socket, mountPath: /csi}, {name: registry, mountPath: /registration}]},
      {name: ebs-plugin, image: "own:1", volumeMounts: [{name: socket, mountPath: /csi}]}]`

	crashes  = `{at: 2m, crashLoop: "pods with app=ebs-csi-node"}`
	deletes  = `{at: 3m, kubectl: delete pod db-0 --wait=false}`
	scales   = `{at: 3m, kubectl: scale sts/db --replicas=2}`
	notFound = "driver name ebs.csi.aws.com not found in the list of registered CSI drivers"
)

func TestANodePluginThatIsDown(t *testing.T) {
	for name, c := range map[string]struct{ plugin, steps, stuck, says, fix string }{
		"no unmount": {sketch, crashes + "," + deletes, "db-0: Terminating", "Unmounter.TearDownAt failed to get CSI client: " + notFound, "fix what makes"},
		"no mount":   {sketch, crashes + "," + scales, "db-1: ContainerCreating", "failed to create newCsiDriverClient: " + notFound, "fix what makes"},
		"registered": {unknown, crashes + "," + scales, "db-1: ContainerCreating",
			"dial unix /var/lib/kubelet/plugins/ebs.csi.aws.com/csi.sock: connect: connection refused", "fix what makes"},
		"deleted": {unknown, `{at: 2m, kubectl: delete ds ebs-csi-node -n kube-system},` + deletes, "db-0: Terminating", notFound, "kubectl apply"},
		"kept off": {sketch, `{at: 2m, kubectl: 'patch ds ebs-csi-node -n kube-system -p ''{"spec":{"template":{"spec":{"nodeSelector":{"a":"b"}}}}}'''},` +
			deletes, "db-0: Terminating", notFound, "kubectl replace"},
		"hung": {sketch, `{at: 2m, hang: "pods with app=ebs-csi-node"},` + deletes, "db-0: Terminating", "DeadlineExceeded", "delete pod ebs-csi-node.*nothing lost; restarts the node plugin\n.*find out why"},
		"forced": {sketch, crashes + `, {at: 170s, kubectl: cordon NODE}, {at: 3m, kubectl: delete pod db-0 --force --grace-period=0}`,
			"db-0: ContainerCreating", "reports the volume as in use", "fix what makes"},
	} {
		t.Run(name, func(t *testing.T) {
			text := file(t, "node-plugin", sketch, c.plugin)
			pod, _ := store.Get[*corev1.Pod](end(play(t, text, 1)), "default", "db-0")
			rec := play(t, text+"steps: ["+strings.ReplaceAll(c.steps, "NODE", pod.Spec.NodeName)+"]", 1)
			_, about, found := strings.Cut(answer(t, rec), "Pod "+c.stuck)
			require.True(t, found)
			assert.Contains(t, about, "its node plugin, DaemonSet kube-system/ebs-csi-node")
			assert.Contains(t, about, c.says)
			assert.Regexp(t, "fix:\n.*"+c.fix+`.*# tried: db-\d is Ready`, about)
		})
	}
}

func end(rec *sim.Recording) *store.View { return rec.Frames[len(rec.Frames)-1].Store }

func TestTheStoryOfANodePlugin(t *testing.T) {
	story := func(steps string, replaced ...string) string {
		return told(t, play(t, file(t, "node-plugin", replaced...)+"steps: ["+steps+"]", 1))
	}
	down := story(crashes + "," + deletes)
	headline, _, _ := strings.Cut(down, "\n")
	assert.Contains(t, headline, "db-0 is stuck Terminating: the storage driver's DaemonSet kube-system/ebs-csi-node is down")
	assert.Contains(t, story(crashes), "2 pods of the DaemonSet kube-system/ebs-csi-node are still in CrashLoopBackOff")
	assert.Contains(t, story(deletes), "db-0 is Ready again")
	assert.Contains(t, story(`{at: 2m, for: 90s, crashLoop: "pods with app=ebs-csi-node"},`+deletes), "db-0 is Ready again")
	assert.Contains(t, story(`{at: 2m, for: 30s, reboot: the node of db-0}`, sketch, unknown), "db-0 is Ready again")

	other := story(crashes+","+deletes, "aws-ebs-csi-driver", "aws-efs-csi-driver")
	assert.Contains(t, other, "db-0 is Ready again")
	assert.NotContains(t, other, "Not simulated")
	assert.Contains(t, story(crashes+","+deletes, "aws-ebs-csi-driver", "own"), "Not simulated: the DaemonSet kube-system/ebs-csi-node")
}

// snapshotOf returns what sim snapshot would keep of the end of a run.
func snapshotOf(rec *sim.Recording) *lang.Dump {
	view := end(rec)
	first, _ := store.Get[*corev1.Namespace](view, "", "default")
	d := &lang.Dump{Name: "dump", Version: "1.37", Taken: first.CreationTimestamp.Add(rec.Virtual)}
	for _, kind := range kinds.All() {
		d.Objects = slices.AppendSeq(d.Objects, view.Objects(kind))
	}
	return capture.Scrub(d)
}

func TestANodePluginInASnapshot(t *testing.T) {
	of := func(steps string) string {
		rec := play(t, file(t, "node-plugin", sketch, unknown, "for: 8m", "for: 20m", "clients:", "#")+"steps: ["+steps+"]", 1)
		text := why(t, snapshotOf(rec))
		t.Log(text)
		return text
	}
	assert.Contains(t, of(deletes), "nothing is stuck")
	assert.Regexp(t, `Pod db-0: Terminating.*\n.*DaemonSet kube-system/ebs-csi-node. Its pod on \S+ is down`, of(crashes+","+deletes))
	assert.Regexp(t, `Pod db-1: ContainerCreating.*\n.*DaemonSet kube-system/ebs-csi-node. Its pod on \S+ is down`, of(crashes+","+scales))
}

func TestARestartLoopThatASnapshotCatchesReady(t *testing.T) {
	for runs, want := range map[time.Duration]string{10: "Pod data/orders-1: in a restart loop", 300: "nothing is stuck"} {
		d := cluster(t, "before")
		pod, ago := named[*corev1.Pod](d, "orders-1"), func(s time.Duration) metav1.Time { return metav1.NewTime(d.Taken.Add(-s * time.Second)) }
		pod.CreationTimestamp, condition.Pod(&pod.Status, corev1.PodReady).LastTransitionTime = ago(3600), ago(runs)
		last := &corev1.ContainerStateTerminated{ExitCode: 3, Reason: "Error", StartedAt: ago(400), FinishedAt: ago(310)}
		pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: "main", RestartCount: 12, Ready: true,
			State:                corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: ago(runs)}},
			LastTerminationState: corev1.ContainerState{Terminated: last}}}
		assert.Contains(t, why(t, d), want)
	}
}
