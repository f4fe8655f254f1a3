package loaded_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
	"statefulsim/scenarios/objects/dumpfile/dumptest"
	"statefulsim/sim"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

const team = "team-0"

// small has the set db-0, with a pod on each of node-0 to node-2, and three pods of web-0 on the other nodes.
func small() *lang.Dump { return dumptest.Cluster(6, 6, 1) }

const web0 = "web-0-7c9d5b6f48-00000"

func ago(d time.Duration) metav1.Time { return metav1.NewTime(dumptest.Taken.Add(-d)) }

func recorded(t *testing.T, name string) *lang.Dump {
	data, err := os.ReadFile("../../whatif/testdata/clusters/" + name + ".yaml.gz")
	if err != nil {
		t.Fatal(err)
	}
	d, err := dumpfile.Parse(name, data)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func play(t testing.TB, d *lang.Dump, lasts time.Duration, steps ...string) *sim.Recording {
	t.Helper()
	s := scenarios.From(d, lasts)
	for _, text := range steps {
		more, err := scenarios.ParseStep(s, text)
		if err != nil {
			t.Fatal(err)
		}
		s.Steps = append(s.Steps, more...)
	}
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range rec.Violations {
		t.Errorf("%s: %s", v.Invariant, v.Message)
	}
	return rec
}

func end(rec *sim.Recording) *store.View { return rec.Frames[len(rec.Frames)-1].Store }

func named[T kinds.Object](d *lang.Dump, name string) (found T) {
	for obj := range lang.Dumped[T](d) {
		if obj.GetName() == name {
			found = obj
		}
	}
	return found
}

func without(d *lang.Dump, lacking ...kinds.Kind) *lang.Dump {
	d.Objects = slices.DeleteFunc(d.Objects, func(obj kinds.Object) bool { return slices.Contains(lacking, kinds.Of(obj)) })
	for _, kind := range lacking {
		d.Gaps = append(d.Gaps, lang.Gap{Kind: kind})
	}
	return d
}

func remove[T kinds.Object](d *lang.Dump, name string) {
	gone := kinds.Object(named[T](d, name))
	d.Objects = slices.DeleteFunc(d.Objects, func(obj kinds.Object) bool { return obj == gone })
}

// news returns the events of a run, but for those about leases.
func news(rec *sim.Recording) (all []string) {
	for _, e := range rec.Events {
		if e.Kind != store.Lease.String() {
			all = append(all, fmt.Sprintln(e.At, e.Actor, e.Verb, e.Kind, e.Name, e.Reason, e.Detail))
		}
	}
	return all
}

func wantRest(t *testing.T, rec *sim.Recording) {
	t.Helper()
	if all := news(rec); len(all) > 0 {
		t.Errorf("%d events:\n%s", len(all), strings.Join(all[:min(len(all), 8)], ""))
	}
	if len(rec.Agreement.Differences) > 0 {
		t.Error(rec.Agreement)
	}
}

// wantReady checks how many pods of a workload are Ready at the end.
func wantReady(t *testing.T, rec *sim.Recording, app string, want int) {
	t.Helper()
	ready := 0
	for pod := range store.In[*corev1.Pod](end(rec), team) {
		if pod.Labels["app"] == app && condition.PodReady(pod) && pod.DeletionTimestamp == nil {
			ready++
		}
	}
	if all := news(rec); ready != want {
		t.Errorf("%d pods of %s are Ready, want %d:\n%s", ready, app, want, strings.Join(all[max(len(all)-25, 0):], ""))
	}
}

// first returns when something first happened to an object, or -1.
func first(rec *sim.Recording, verb string, kind store.Kind, name string) time.Duration {
	for _, e := range rec.Events {
		if e.Verb == verb && e.Kind == kind.String() && (name == "" || e.Name == team+"/"+name) {
			return e.At.Truncate(time.Second)
		}
	}
	return -1
}

func TestAHealthyClusterRestsForAnHour(t *testing.T) {
	for _, d := range []*lang.Dump{small(), recorded(t, "5-drain-data-b1/before")} {
		wantRest(t, play(t, d, time.Hour))
	}
}

func TestADumpWithoutAKindRestsAndReplacesItsPods(t *testing.T) {
	for _, lacking := range [][]kinds.Kind{nil, {kinds.ReplicaSet}, {kinds.ReplicaSet, kinds.Deployment}, {kinds.Deployment}, {kinds.StatefulSet},
		{kinds.PersistentVolume}, {kinds.PersistentVolumeClaim}, {kinds.PersistentVolume, kinds.PersistentVolumeClaim, kinds.StorageClass}, {kinds.Node}} {
		t.Run(fmt.Sprint(lacking), func(t *testing.T) {
			d := without(small(), lacking...)
			wantRest(t, play(t, d, 6*time.Minute))
			rec := play(t, d, 3*time.Minute, "{at: 1s, kubectl: delete pod db-0-1 "+web0+" -n team-0}")
			wantReady(t, rec, "db-0", 3)
			wantReady(t, rec, "web-0", 3)
		})
	}
}

func TestAnyObjectMayBeMissing(t *testing.T) {
	for i := range small().Objects {
		d := small()
		d.Objects = slices.Delete(d.Objects, i, i+1)
		wantReady(t, play(t, d, 10*time.Minute), "web-0", 3)
	}
}

func TestObjectsThatNoServerWouldAcceptAreLeftOut(t *testing.T) {
	d := small()
	named[*appsv1.Deployment](d, "web-0").Spec.Selector = nil
	named[*corev1.Pod](d, web0).Spec.Containers = nil
	named[*corev1.PersistentVolume](d, named[*corev1.PersistentVolumeClaim](d, "data-db-0-0").Spec.VolumeName).Spec.Capacity = nil
	named[*corev1.PersistentVolumeClaim](d, "data-db-0-1").Status.Capacity = nil
	rec := play(t, d, 3*time.Minute)
	wantReady(t, rec, "web-0", 3)
	wantReady(t, rec, "db-0", 3)
}

func TestSchedulesAndAutoscalersDoNotActForThePast(t *testing.T) {
	d := small()
	d.Objects = append(d.Objects,
		&batchv1.CronJob{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "nightly", CreationTimestamp: ago(999 * time.Hour)},
			Spec: batchv1.CronJobSpec{Schedule: "30 * * * *", JobTemplate: batchv1.JobTemplateSpec{Spec: batchv1.JobSpec{Template: corev1.PodTemplateSpec{
				Spec: corev1.PodSpec{RestartPolicy: corev1.RestartPolicyNever, Containers: []corev1.Container{{Name: "main", Image: "busybox"}}}}}}}},
		&autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: metav1.ObjectMeta{Namespace: team, Name: "web-0"}, Spec: autoscalingv2.HorizontalPodAutoscalerSpec{
			MaxReplicas: 9, ScaleTargetRef: autoscalingv2.CrossVersionObjectReference{APIVersion: "apps/v1", Kind: "Deployment", Name: "web-0"}}})
	wantRest(t, play(t, d, 29*time.Minute))
	if at := first(play(t, d, 31*time.Minute), trace.VerbCreate, store.Job, ""); at != 30*time.Minute {
		t.Errorf("the first Job comes at %v", at)
	}
}

func setUnready(pod *corev1.Pod) *corev1.ContainerStatus {
	condition.Pod(&pod.Status, corev1.PodReady).Status = corev1.ConditionFalse
	pod.Status.ContainerStatuses[0].Ready = false
	return &pod.Status.ContainerStatuses[0]
}

// silence makes node-0, with the pod db-0-0, unreachable since some time.
func silence(d *lang.Dump, since time.Duration) {
	node := named[*corev1.Node](d, "node-0")
	condition.Node(&node.Status, corev1.NodeReady).Status = corev1.ConditionUnknown
	node.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoSchedule},
		{Key: corev1.TaintNodeUnreachable, Effect: corev1.TaintEffectNoExecute, TimeAdded: new(ago(since))}}
	condition.Pod(&named[*corev1.Pod](d, "db-0-0").Status, corev1.PodReady).Status = corev1.ConditionFalse
}

func TestASilentNodeStaysSilentUntilItIsHealed(t *testing.T) {
	d := small()
	silence(d, 200*time.Second)
	rec := play(t, d, 10*time.Minute)
	wantReady(t, rec, "db-0", 2)
	if at := first(rec, trace.VerbDelete, store.Pod, "db-0-0"); at != 100*time.Second {
		t.Errorf("the toleration ends at %v", at)
	}
	wantReady(t, play(t, d, 10*time.Minute, "{at: 3m, heal: all}"), "db-0", 3)
	wantReady(t, play(t, d, 10*time.Minute, "{at: 1s, heal: node-0}"), "db-0", 3)
}

func TestALostNodeOfARealControlPlaneStaysAsItIs(t *testing.T) {
	rec := play(t, recorded(t, "1-lose-data-c2/after"), 20*time.Minute)
	for _, e := range rec.Events {
		if e.Kind != store.Lease.String() && e.Verb != trace.VerbEvent {
			t.Error(e.At, e.Actor, e.Verb, e.Kind, e.Name, e.Detail)
		}
	}
}

func TestAForcedDetachGoesOn(t *testing.T) {
	d := small()
	silence(d, time.Hour)
	pod := named[*corev1.Pod](d, "db-0-0")
	source := named[*corev1.PersistentVolume](d, named[*corev1.PersistentVolumeClaim](d, "data-db-0-0").Spec.VolumeName)
	d.Objects = append(d.Objects, attachment(source.Name, "node-0"))
	pod.Spec.NodeName, pod.CreationTimestamp, pod.Status = "node-3", ago(4*time.Minute), corev1.PodStatus{Phase: corev1.PodPending}
	rec := play(t, d, 6*time.Minute)
	if at := first(rec, trace.VerbDelete, store.VolumeAttachment, ""); at != 2*time.Minute {
		t.Errorf("the volume is detached at %v", at)
	}
	wantReady(t, rec, "db-0", 3)
}

func TestWhatIsWrongWithAPodLastsUntilItIsReplaced(t *testing.T) {
	crash := &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "OOMKilled", StartedAt: ago(70 * time.Second), FinishedAt: ago(time.Minute)}
	waits := func(reason, message string) corev1.ContainerState {
		return corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: reason, Message: message}}
	}
	for name, spoil := range map[string]func(*corev1.Pod){
		"unready": func(pod *corev1.Pod) { setUnready(pod) },
		"crashing": func(pod *corev1.Pod) {
			s := setUnready(pod)
			s.RestartCount, s.LastTerminationState.Terminated, s.State = 9, crash, waits("CrashLoopBackOff", "back-off 5m0s restarting failed container")
		},
		"pulling": func(pod *corev1.Pod) {
			setUnready(pod).State, pod.Status.Phase = waits("ImagePullBackOff", "not found"), corev1.PodPending
		},
		"lacking a Secret": func(pod *corev1.Pod) {
			pod.Spec.Containers[0].Env[0].ValueFrom.SecretKeyRef.Name = "lost"
			setUnready(pod).State, pod.Status.Phase = waits("CreateContainerConfigError", `secret "lost" not found`), corev1.PodPending
		},
		"creating": func(pod *corev1.Pod) {
			setUnready(pod).State, pod.Status.Phase = waits("ContainerCreating", ""), corev1.PodPending
			pod.Status.PodIP, pod.Status.PodIPs = "", nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			const replace = "{at: 1s, kubectl: delete pod " + web0 + " -n team-0}"
			d := small()
			spoil(named[*corev1.Pod](d, web0))
			rec := play(t, d, 20*time.Minute)
			wantReady(t, rec, "web-0", 2)
			if pod, _ := store.Get[*corev1.Pod](end(rec), team, web0); name == "crashing" {
				// The back-off ends after four minutes, and each run takes ten seconds.
				if s := pod.Status.ContainerStatuses[0]; s.RestartCount < 12 || s.RestartCount > 13 || s.LastTerminationState.Terminated.Reason != "OOMKilled" {
					t.Errorf("status %v", s)
				}
			}
			wantReady(t, play(t, d, 3*time.Minute, replace), "web-0", 3)
			if name == "creating" || name == "lacking a Secret" {
				return
			}
			d = small()
			for pod := range lang.Dumped[*corev1.Pod](d) {
				if pod.Labels["app"] == "web-0" {
					spoil(pod)
				}
			}
			wantReady(t, play(t, d, 3*time.Minute, replace), "web-0", 0)
			wantReady(t, play(t, d, 3*time.Minute, "{at: 1s, kubectl: set image deployment/web-0 main=example.com/web-0:2 -n team-0}"), "web-0", 3)
		})
	}
}

func TestAContainerThatEndsAtOnceIsNeverReady(t *testing.T) {
	d := small()
	pod := named[*corev1.Pod](d, web0)
	s := setUnready(pod)
	pod.Spec.Containers[0].ReadinessProbe, s.RestartCount = nil, 2
	s.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	s.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, Reason: "Error", StartedAt: ago(time.Second), FinishedAt: ago(time.Second)}
	for _, frame := range play(t, d, 5*time.Minute).Frames {
		if pod, _ = store.Get[*corev1.Pod](frame.Store, team, web0); condition.PodReady(pod) {
			t.Fatal("it is Ready at", frame.At)
		}
	}
	if n := pod.Status.ContainerStatuses[0].RestartCount; n < 5 {
		t.Errorf("%d restarts", n)
	}
}

func TestPodsThatStartOrEndGoOn(t *testing.T) {
	d := small()
	starting := named[*corev1.Pod](d, web0)
	starting.Spec.Containers[0].ReadinessProbe.InitialDelaySeconds = 30
	setUnready(starting).State.Running.StartedAt = ago(5 * time.Second)
	for name, deadline := range map[string]time.Duration{"db-0-2": -20 * time.Second, "web-0-7c9d5b6f48-00001": time.Hour} {
		pod := named[*corev1.Pod](d, name)
		pod.DeletionTimestamp, pod.DeletionGracePeriodSeconds = new(ago(deadline)), new(int64(30))
	}
	rec := play(t, d, 3*time.Minute)
	wantReady(t, rec, "web-0", 3)
	wantReady(t, rec, "db-0", 3)
	if first(rec, trace.VerbRemove, store.Pod, "web-0-7c9d5b6f48-00001") >= 0 {
		t.Error("the pod that has been Terminating for an hour is gone")
	}
}

func TestNodesKeepTheirConditions(t *testing.T) {
	d := without(small(), kinds.Deployment, kinds.ReplicaSet)
	sick, full := named[*corev1.Node](d, "node-3"), named[*corev1.Node](d, "node-1")
	remove[*corev1.Pod](d, web0)
	*condition.Node(&sick.Status, corev1.NodeReady) = corev1.NodeCondition{Type: corev1.NodeReady, Status: corev1.ConditionFalse, Message: "PLEG is not healthy"}
	sick.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoSchedule}, {Key: corev1.TaintNodeNotReady, Effect: corev1.TaintEffectNoExecute}}
	condition.Node(&full.Status, corev1.NodeDiskPressure).Status = corev1.ConditionTrue
	full.Spec.Taints = []corev1.Taint{{Key: corev1.TaintNodeDiskPressure, Effect: corev1.TaintEffectNoSchedule}}
	wantRest(t, play(t, d, 11*time.Minute))
	view := end(play(t, d, 5*time.Minute, "{at: 1s, kubectl: delete pod db-0-1 -n team-0}", "{at: 1s, reboot: node node-3, for: 30s}"))
	full, _ = store.Get[*corev1.Node](view, "", "node-1")
	if sick, _ = store.Get[*corev1.Node](view, "", "node-3"); !condition.NodeReady(sick) {
		t.Error("a reboot has not mended the node")
	}
	if len(full.Status.VolumesInUse) > 0 || len(full.Spec.Taints) != 1 || condition.Node(&full.Status, corev1.NodeNetworkUnavailable) == nil {
		t.Errorf("after a new status the node is %v", full)
	}
}

func TestOtherControllersAreStoodInForAndNamed(t *testing.T) {
	d := without(small(), kinds.StatefulSet, kinds.ReplicaSet, kinds.Deployment)
	for pod := range lang.Dumped[*corev1.Pod](d) {
		owner := &pod.OwnerReferences[0]
		if owner.APIVersion, owner.Kind = "example.com/v1", "Flock"; pod.Labels["app"] == "db-0" {
			owner.Kind, pod.Spec.SchedulerName = "Database", "volcano"
		}
		pod.Spec.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: "example.com/registered"}}
		pod.Status.Conditions = append(pod.Status.Conditions, corev1.PodCondition{Type: "example.com/registered", Status: corev1.ConditionTrue})
	}
	named[*corev1.Node](d, "node-0").Labels["karpenter.sh/nodepool"] = "default"
	d.Version = "1.29"
	d.Objects = append(d.Objects, &kinds.Other{
		TypeMeta: metav1.TypeMeta{APIVersion: "admissionregistration.k8s.io/v1", Kind: "ValidatingWebhookConfiguration"}, ObjectMeta: metav1.ObjectMeta{Name: "guard"},
		Body: map[string]any{"webhooks": []any{map[string]any{"rules": []any{map[string]any{
			"operations": []any{"CREATE"}, "apiGroups": []any{""}, "resources": []any{"pods/eviction"}}}}}}})
	wantRest(t, play(t, d, time.Minute))
	rec := play(t, d, 4*time.Minute, "{at: 1s, kubectl: drain node-1}", "{at: 1s, kubectl: drain node-3}")
	wantReady(t, rec, "db-0", 3)
	wantReady(t, rec, "web-0", 3)
	if pod, _ := store.Get[*corev1.Pod](end(rec), team, "db-0-1"); pod == nil || pod.Spec.NodeName != "node-4" {
		t.Errorf("db-0-1 has not followed its volume: %v", pod)
	}
	var got []string
	for _, u := range rec.Agreement.Affecting(func(pod store.Key) bool { return pod.Name == "db-0-1" }, false) {
		got = append(got, u.Name)
	}
	if want := []string{"Database.example.com", "volcano", "guard", "1.29"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if all := rec.Agreement.Affecting(func(store.Key) bool { return false }, true); all[0].Kind != record.NodeAutoscaler {
		t.Errorf("for a Pending pod: %v", all)
	}
}

func TestDifferencesAreReported(t *testing.T) {
	d := small()
	named[*appsv1.StatefulSet](d, "db-0").Status.ReadyReplicas = 2
	waiting := named[*corev1.Pod](d, web0).DeepCopy()
	waiting.Name, waiting.UID, waiting.Labels, waiting.OwnerReferences = "gang", "gang", nil, nil
	waiting.Spec.NodeName, waiting.Spec.SchedulerName, waiting.Status = "", "volcano", corev1.PodStatus{Phase: corev1.PodPending}
	d.Objects = append(d.Objects, waiting)
	const want = "agrees with your cluster in 24 of 26 objects; 1 pod belongs to the scheduler volcano; " +
		"StatefulSet team-0/db-0 has status.readyReplicas 2, and would have 3"
	rec := play(t, d, 6*time.Minute)
	if got := rec.Agreement.String(); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if pod, _ := store.Get[*corev1.Pod](end(rec), team, "gang"); pod.Spec.NodeName != "" {
		t.Error("the pod that its own scheduler has not placed in a day has a node")
	}
}

func TestRunsFromOneDumpAreAlike(t *testing.T) {
	d := small()
	steps := []string{"{at: 1s, crash: zone zone-a, for: 7m}", "{at: 2s, kubectl: drain node-1}"}
	a, b := play(t, d, 10*time.Minute, steps...), play(t, d, 10*time.Minute, steps...)
	if a.Hash != b.Hash || a.Frames[0].Store != b.Frames[0].Store {
		t.Error("the second run has another trace, or another first view")
	}
	addresses := map[string]bool{}
	for pod := range store.All[*corev1.Pod](a.Frames[0].Store) {
		addresses[pod.Status.PodIP] = true
	}
	for pod := range store.All[*corev1.Pod](end(a)) {
		if pod.CreationTimestamp.After(d.Taken) && addresses[pod.Status.PodIP] {
			t.Errorf("%s has the address of a pod of the dump", pod.Name)
		}
	}
}

// BenchmarkLoad measures the first run from a dump, and BenchmarkBegin each later one.
func BenchmarkLoad(b *testing.B) {
	eachSize(b, func(b *testing.B, d *lang.Dump) {
		another := *d
		play(b, &another, time.Second)
	})
}

func BenchmarkBegin(b *testing.B) {
	eachSize(b, func(b *testing.B, d *lang.Dump) { play(b, d, time.Second) })
}

func eachSize(b *testing.B, do func(*testing.B, *lang.Dump)) {
	for _, times := range []int{1, 10} {
		b.Run(fmt.Sprint(300*times, "nodes"), func(b *testing.B) {
			d := dumptest.Cluster(300*times, 5000*times, 100*times)
			do(b, d)
			for b.Loop() {
				do(b, d)
			}
		})
	}
}

func attachment(volume, node string) *storagev1.VolumeAttachment {
	return &storagev1.VolumeAttachment{ObjectMeta: metav1.ObjectMeta{Name: "csi-" + node}, Status: storagev1.VolumeAttachmentStatus{Attached: true},
		Spec: storagev1.VolumeAttachmentSpec{Attacher: "ebs.csi.aws.com", NodeName: node, Source: storagev1.VolumeAttachmentSource{PersistentVolumeName: &volume}}}
}
