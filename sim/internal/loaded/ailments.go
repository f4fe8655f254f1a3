package loaded

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/sim/record"
)

// Ailment is what is wrong with a container. The dump shows the symptom but not its cause, so it lasts as long as the pod.
type Ailment struct {
	Unready bool                             // it never gets ready or, as an init container, never ends
	Crash   *corev1.ContainerStateTerminated // how each of its runs ends; nil if they do not
}

// Ailments is what is wrong with the pods and claims of a dump.
type Ailments struct {
	own       map[run]Ailment         // of the dump's pods
	revisions map[revision]Ailment    // what all pods of a revision have; the zero value if one is well
	broken    map[family][]brokenSpec // the containers that no revision has been seen to run well
	view      *store.View

	pulls  map[string][]failedPull // by image
	pulled map[string]bool         // the images of containers that have started
	claims map[string]failedClaim  // by "namespace/name"
}

// run is a container of a pod.
type run struct {
	pod       types.UID
	container string
}

// family is a container of the pods of one workload, and revision the same for one of its templates.
type (
	family   struct{ namespace, workload, container string }
	revision struct {
		family
		hash string
	}
)

type brokenSpec struct {
	spec *corev1.Container
	Ailment
}

type failedPull struct {
	pod *corev1.Pod
	err error
}

type failedClaim struct {
	claim *corev1.PersistentVolumeClaim
	err   error
}

// After these times without progress, an init container and a new volume are taken to make none. These are assumptions.
const (
	longestInit      = 10 * time.Minute
	longestProvision = 5 * time.Minute
)

// revisionOf returns false for a pod without an owner.
func revisionOf(pod *corev1.Pod, container string) (revision, bool) {
	owner := metav1.GetControllerOfNoCopy(pod)
	if owner == nil {
		return revision{}, false
	}
	hash := cmp.Or(pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey], pod.Labels[appsv1.ControllerRevisionHashLabelKey])
	return revision{family{pod.Namespace, owner.Kind + "/" + strings.TrimSuffix(owner.Name, "-"+hash), container}, hash}, true
}

func statusesOf(pod *corev1.Pod) []corev1.ContainerStatus {
	return slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
}

// specOf returns the spec of a container, or nil, and whether it has to end before the others start.
func specOf(pod *corev1.Pod, name string) (spec *corev1.Container, init bool) {
	named := func(c corev1.Container) bool { return c.Name == name }
	if at := slices.IndexFunc(pod.Spec.Containers, named); at >= 0 {
		return &pod.Spec.Containers[at], false
	}
	if at := slices.IndexFunc(pod.Spec.InitContainers, named); at >= 0 {
		spec = &pod.Spec.InitContainers[at]
	}
	return spec, spec != nil && spec.RestartPolicy == nil
}

// Of returns what is wrong with a container. A new pod does as the dump's pods of its revision do: it is well if one of them is. One of
// another revision, as after a restart, has the ailment of a container that is the same in all that it runs with.
func (a *Ailments) Of(pod *corev1.Pod, container string) Ailment {
	if len(a.own) == 0 {
		return Ailment{}
	}
	spec, _ := specOf(pod, container)
	if found, is := store.Get[*corev1.Pod](a.view, pod.Namespace, pod.Name); is && found.UID == pod.UID {
		if was, _ := specOf(found, container); was.Image != spec.Image {
			return Ailment{}
		}
		if ailment, has := a.own[run{pod.UID, container}]; has || condition.PodReady(found) {
			return ailment
		}
	}
	of, _ := revisionOf(pod, container)
	if ailment, known := a.revisions[of]; known {
		return ailment
	}
	for _, b := range a.broken[of.family] {
		if runsAlike(b.spec, spec) {
			return b.Ailment
		}
	}
	return Ailment{}
}

func runsAlike(a, b *corev1.Container) bool {
	essence := func(c *corev1.Container) corev1.Container {
		return corev1.Container{Image: c.Image, Command: c.Command, Args: c.Args, Env: c.Env, EnvFrom: c.EnvFrom, Resources: c.Resources,
			ReadinessProbe: c.ReadinessProbe, LivenessProbe: c.LivenessProbe, StartupProbe: c.StartupProbe}
	}
	return equality.Semantic.DeepEqual(essence(a), essence(b))
}

// PullError returns why a node cannot pull an image: no node could, or the pod that could not is still there.
func (a *Ailments) PullError(image, node string, now *store.View) error {
	for _, f := range a.pulls[image] {
		if !a.pulled[image] || f.pod.Spec.NodeName == node && exists(f.pod, now) {
			return f.err
		}
	}
	return nil
}

// ProvisionError returns why a claim, named as "namespace/name", still gets no volume.
func (a *Ailments) ProvisionError(claim string, now *store.View) error {
	if f, failed := a.claims[claim]; failed && exists(f.claim, now) {
		return f.err
	}
	return nil
}

func exists(obj store.Object, view *store.View) bool {
	now, there := view.Object(store.KeyOf(obj))
	return there && now.GetUID() == obj.GetUID()
}

func (l *loader) readAilments() Ailments {
	a := Ailments{own: map[run]Ailment{}, revisions: map[revision]Ailment{}, broken: map[family][]brokenSpec{}, view: l.View,
		pulls: map[string][]failedPull{}, pulled: map[string]bool{}, claims: l.failedClaims()}
	starts := l.quickestStarts()
	var ill []func()
	for _, pod := range l.pods {
		for _, status := range statusesOf(pod) {
			spec, init := specOf(pod, status.Name)
			if spec == nil || condition.PodTerminal(pod) {
				continue
			}
			of, owned := revisionOf(pod, status.Name)
			ailment := diagnose(&status, spec, init, starts[of.family], l.Dump.Taken)
			switch waiting := status.State.Waiting; {
			case kubelet.CannotPull(waiting):
				a.pulls[spec.Image] = append(a.pulls[spec.Image], failedPull{pod, pullError(waiting)})
			case waiting == nil || status.RestartCount > 0:
				a.pulled[spec.Image] = true
			}
			switch {
			case !active(pod) && !status.Ready: // it is no longer meant to be
			case ailment != Ailment{}:
				a.own[run{pod.UID, status.Name}] = ailment
				ill = append(ill, func() {
					if _, known := a.revisions[of]; owned && !known {
						a.revisions[of], a.broken[of.family] = ailment, append(a.broken[of.family], brokenSpec{spec, ailment})
					}
				})
			case status.Ready && owned:
				a.revisions[of] = Ailment{}
			}
		}
	}
	for _, note := range ill { // now the revisions with a pod that is well are known
		note()
	}
	return a
}

// pullError returns the runtime's error in the kubelet's message, which has it after its own words while it backs off.
func pullError(waiting *corev1.ContainerStateWaiting) error {
	message := waiting.Message
	if _, own, has := strings.Cut(message, ": ErrImagePull: "); has {
		message = own
	}
	return errors.New(cmp.Or(message, waiting.Reason))
}

// diagnose returns what is wrong with a container. usual is how long the others of its workload took to get ready, at least.
func diagnose(status *corev1.ContainerStatus, spec *corev1.Container, init bool, usual time.Duration, now time.Time) Ailment {
	state, last := status.State, status.LastTerminationState.Terminated
	crashes := Ailment{Crash: cmp.Or(state.Terminated, last), Unready: spec.ReadinessProbe != nil}
	switch {
	case state.Waiting != nil && last != nil && !kubelet.CannotPull(state.Waiting) && status.RestartCount > 0 && state.Waiting.Reason != "PodInitializing":
		return crashes
	case state.Terminated != nil && last != nil && state.Terminated.ExitCode != 0:
		return crashes
	case record.ReadyBetweenCrashes(status, now):
		return Ailment{Crash: last}
	case state.Running == nil || status.Ready:
		return Ailment{}
	}
	age := now.Sub(state.Running.StartedAt.Time)
	switch {
	case last != nil && status.RestartCount > 2 && age <= last.FinishedAt.Sub(last.StartedAt.Time):
		return crashes // it is between two crashes
	case init:
		return Ailment{Unready: age > longestInit}
	}
	return Ailment{Unready: age >= max(2*usual, allowance(status, spec))}
}

// allowance returns for how long the probes of a container expect it not to be ready.
func allowance(status *corev1.ContainerStatus, spec *corev1.Container) time.Duration {
	if p := spec.StartupProbe; p != nil && status.Started != nil && !*status.Started {
		return time.Duration(p.InitialDelaySeconds+p.PeriodSeconds*p.FailureThreshold) * time.Second
	}
	if p := spec.ReadinessProbe; p != nil && p.InitialDelaySeconds > 0 {
		return time.Duration(p.InitialDelaySeconds+p.PeriodSeconds) * time.Second
	}
	return 0
}

// quickestStarts returns the shortest times from the start of a container until its pod was Ready.
func (l *loader) quickestStarts() map[family]time.Duration {
	starts := map[family]time.Duration{}
	for _, pod := range l.pods {
		for _, status := range pod.Status.ContainerStatuses {
			of, owned := revisionOf(pod, status.Name)
			if !owned || !condition.PodReady(pod) || status.State.Running == nil {
				continue
			}
			took := condition.ReadySince(pod).Sub(status.State.Running.StartedAt.Time)
			if least, known := starts[of.family]; took >= 0 && took < longestInit && (!known || took < least) {
				starts[of.family] = took
			}
		}
	}
	return starts
}

// failedClaims returns the claims for which the provisioner has reported an error, or has long been asked.
func (l *loader) failedClaims() map[string]failedClaim {
	failed := map[string]failedClaim{}
	for claim := range store.All[*corev1.PersistentVolumeClaim](l.View) {
		if claim.Status.Phase != corev1.ClaimPending || claim.Annotations[pv.StorageProvisioner] == "" {
			continue
		}
		var err error
		if l.Dump.Taken.Sub(claim.CreationTimestamp.Time) > longestProvision {
			err = context.DeadlineExceeded
		}
		for _, w := range l.warnings[store.KeyOf(claim)] {
			if _, own, has := strings.Cut(w.message, `": `); has && w.reason == "ProvisioningFailed" {
				err = errors.New(own)
			}
		}
		if err != nil {
			failed[claim.Namespace+"/"+claim.Name] = failedClaim{claim, err}
		}
	}
	return failed
}
