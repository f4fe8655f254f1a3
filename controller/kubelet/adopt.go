package kubelet

import (
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// Resumer is a Node on which pods have run since before the kubelet was created.
type Resumer interface {
	// Resume returns the process of a container that the pod's status shows as running.
	Resume(pod *corev1.Pod, status *corev1.ContainerStatus) Process
	// KeepIP gives a pod's sandbox the address in its status.
	KeepIP(pod *corev1.Pod)
}

// A pod is taken for stuck, for a reason that its status does not show, if it has not started or not ended so long after it could have.
// Both are assumptions.
const (
	longestStart = 10 * time.Minute
	longestEnd   = 2 * time.Minute
)

// Adopt makes a new kubelet continue the work of a real one, as the cache shows it. It sends no status before something changes. attachments
// are those of its node. Adopt returns the pods for which Sync must be called.
func (k *Kubelet) Adopt(now time.Time, cache *store.View, attachments []*storagev1.VolumeAttachment, node Resumer) (keys []store.Key) {
	k.cache = cache
	for _, a := range attachments {
		k.attachmentChanged(a, false)
	}
	found, known := store.Get[*corev1.Node](cache, "", k.cfg.Node)
	if !known {
		found = &corev1.Node{}
	}
	k.adoptNode(now, found)
	for pod := range store.PodsOn(cache, k.cfg.Node) {
		w := newWorker(k, now, store.KeyOf(pod), pod)
		k.workers[pod.UID], k.named[w.key] = w, []*worker{w}
		w.adopt(now, node)
		w.report = report{shown: true, status: w.status(now, &pod.Status), found: &pod.Status}
		keys = append(keys, w.key)
	}
	for _, key := range keys { // only now is it known which plugins run
		k.named[key][0].adoptWaitForPlugin(now)
	}
	k.keepStrangers()
	return keys
}

// adoptNode takes over the conditions and the images of a node.
func (k *Kubelet) adoptNode(now time.Time, node *corev1.Node) {
	k.adopted, k.found, k.strangers = true, node.Status.Conditions, slices.Clone(node.Status.VolumesInUse)
	k.heart = heart{last: now, next: now, reported: now}
	if ready := findNode(k.found, corev1.NodeReady); ready != nil && ready.Status == corev1.ConditionFalse {
		k.networkError = errors.New(ready.Message) // whatever its reason, the node starts no pods
	}
	for _, image := range node.Status.Images {
		for _, name := range image.Names {
			k.images.ready[name] = now
		}
	}
}

// asFound returns a condition of the node in the words of the real kubelet, and with a shortage that is not simulated.
func (k *Kubelet) asFound(c corev1.NodeCondition) corev1.NodeCondition {
	found := findNode(k.found, c.Type)
	if found != nil && (found.Status == c.Status || c.Type != corev1.NodeReady && found.Status == corev1.ConditionTrue) {
		return *found
	}
	return c
}

// keepStrangers lets the volumes stay in use that the node lists although no attachment has them, such as those of volume plugins. One with
// an attachment but without a pod is being unmounted.
func (k *Kubelet) keepStrangers() {
	for name := range k.attachments {
		if volume, there := store.Get[*corev1.PersistentVolume](k.cache, "", name); there && volume.Spec.CSI != nil {
			k.strangers = slices.DeleteFunc(k.strangers, func(v corev1.UniqueVolumeName) bool { return v == pv.UniqueName(volume.Spec.CSI) })
		}
	}
}

// adopt sets a worker to the state in its pod's status.
func (w *worker) adopt(now time.Time, node Resumer) {
	pod := w.pod
	if pod.Status.StartTime != nil {
		w.admitted = pod.Status.StartTime.Time
	}
	statuses := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	switch {
	case terminal(pod.Status.Phase):
		w.stage = ended
	case HasSandbox(pod):
		w.stage, w.podIP, w.seenIP = running, pod.Status.PodIP, pod.Status.PodIP
		node.KeepIP(pod)
		w.startProbes(now)
	}
	if w.stage != ended && !w.adoptVolumes(now) {
		w.kubelet.waiting = append(w.kubelet.waiting, w)
	} else if w.stage == mounting && pod.DeletionTimestamp == nil && pod.Status.StartTime != nil {
		w.stuck = now.Sub(w.admitted) > longestStart
	}
	for _, c := range w.containers {
		at := slices.IndexFunc(statuses, func(s corev1.ContainerStatus) bool { return s.Name == c.spec.Name })
		if at >= 0 && w.stage != mounting {
			c.adopt(now, &statuses[at], node)
		}
	}
	if w.stage == running && slices.ContainsFunc(w.containers, (*container).wanted) {
		w.resync = now
	}
	if pod.DeletionTimestamp != nil && w.stage != ended {
		w.adoptEnd(now)
	}
}

// HasSandbox reports whether the status of a pod shows that its volumes were mounted and its sandbox was created.
func HasSandbox(pod *corev1.Pod) bool {
	ran := func(s corev1.ContainerStatus) bool { return s.State.Waiting == nil || s.RestartCount > 0 }
	return pod.Status.Phase == corev1.PodRunning || pod.Status.PodIP != "" && !pod.Spec.HostNetwork ||
		slices.ContainsFunc(pod.Status.InitContainerStatuses, ran) || slices.ContainsFunc(pod.Status.ContainerStatuses, ran)
}

// adoptVolumes takes the volumes of a pod with a sandbox as mounted. It reports whether the pod has, or could have, all of them.
func (w *worker) adoptVolumes(now time.Time) (has bool) {
	k, mounted := w.kubelet, w.stage == running
	has = true
	for _, v := range w.files {
		v.mounted = mounted
		has = has && (mounted || v.problem(w.key.Namespace, k.cache) == "")
	}
	w.addListed()
	for _, v := range w.volumes {
		_, volume, problem := w.lookUp(v, k.cache)
		if problem != "" {
			has = has && mounted
			continue
		}
		if pv.Attachable(k.cache, volume) {
			v.inUse, v.needed = string(pv.UniqueName(volume.Spec.CSI)), now
			a, there := store.Get[*storagev1.VolumeAttachment](k.cache, "", k.attachments[v.pv])
			has = has && (mounted || there && a.Status.Attached)
		}
		if mounted {
			v.mounted, v.until = k.node.Mount(w.pod, v.claim) == nil, now
			v.growth.size = volume.Spec.Capacity[corev1.ResourceStorage]
		}
	}
	return has
}

// addListed adds the pod's other claims that its node lists as in use: ephemeral ones, and those that no container mounts.
func (w *worker) addListed() {
	for i := range w.pod.Spec.Volumes {
		spec := &w.pod.Spec.Volumes[i]
		if spec.Ephemeral == nil && spec.PersistentVolumeClaim == nil || slices.ContainsFunc(w.volumes, func(v *podVolume) bool { return v.name == spec.Name }) {
			continue
		}
		v := &podVolume{name: spec.Name, claim: w.pod.Name + "-" + spec.Name}
		if spec.PersistentVolumeClaim != nil {
			v.claim = spec.PersistentVolumeClaim.ClaimName
		}
		_, volume, problem := w.lookUp(v, w.kubelet.cache)
		if problem == "" && volume.Spec.CSI != nil && slices.Contains(w.kubelet.strangers, pv.UniqueName(volume.Spec.CSI)) {
			w.volumes = append(w.volumes, v)
		}
	}
}

// adoptEnd continues the end of a pod, with what is left of its grace period.
func (w *worker) adoptEnd(now time.Time) {
	deadline, grace := w.pod.DeletionTimestamp.Time, w.gracePeriod()
	w.stage, w.probing, w.stuck = stopping, true, now.Sub(deadline) > longestEnd
	began := earlier(deadline.Add(-grace), now)
	for _, c := range w.containers {
		if c.process != nil {
			c.stop = &stop{began: began, grace: grace, hook: began.Add(min(c.preStop(), grace))}
		}
	}
}

// adopt sets a container to the state in its status.
func (c *container) adopt(now time.Time, status *corev1.ContainerStatus, node Resumer) {
	w, state := c.worker, status.State
	c.starts, c.inSandbox, c.image = status.RestartCount+1, true, c.spec.Image
	c.ends, c.end = c.starts, status.LastTerminationState.Terminated
	switch {
	case state.Running != nil && w.stage == running:
		c.ends, c.startedAt, c.process = c.starts-1, state.Running.StartedAt.Time, node.Resume(w.pod, status)
	case state.Terminated != nil:
		c.before, c.end = c.end, state.Terminated
	case c.end == nil:
		c.starts, c.ends, c.inSandbox = 0, 0, false
	}
	if c.starts > 0 {
		w.kubelet.images.ready[c.spec.Image] = now
	}
	if c.end != nil {
		c.endedAt = c.end.FinishedAt.Time
		c.adoptBackOff(status)
	}
	if state.Waiting != nil && state.Waiting.Reason != podInitializing.Reason && state.Waiting.Reason != containerCreating.Reason {
		c.failure = state.Waiting
		c.adoptFailure(now)
	}
	c.look()
	c.explain()
	for _, p := range c.probes() {
		starting := status.Started != nil && !*status.Started
		if p != nil && c.seen.running && (status.Ready || p.kind == LivenessProbe || p.kind == StartupProbe && !starting) {
			p.result, p.last, p.fresh = success, success, false
		}
	}
}

// adoptBackOff sets the delay before the next restart: the one in the status, or else as if all restarts had been in a row.
func (c *container) adoptBackOff(status *corev1.ContainerStatus) {
	if status.RestartCount <= 0 {
		return
	}
	pace := c.worker.kubelet.cfg.pace()
	c.backoff = backoff{delay: min(pace.first<<min(status.RestartCount-1, 10), pace.most), since: c.end.StartedAt.Time}
	if c.process != nil {
		c.backoff.since = c.startedAt
	}
	if waiting := status.State.Waiting; waiting != nil {
		var text string
		_, _ = fmt.Sscanf(waiting.Message, "back-off %s", &text) // Other messages have no delay.
		if delay, err := time.ParseDuration(text); err == nil {
			c.backoff.delay = delay
		}
	}
}

// adoptFailure continues the attempts to start a container. A pod is stuck if nothing that is simulated explains why they fail.
func (c *container) adoptFailure(now time.Time) {
	w, image := c.worker, c.spec.Image
	switch err := w.kubelet.pullError(image); {
	case CannotPull(c.failure) && err != nil:
		if w.pulls == nil {
			w.pulls = map[string]*failedPull{}
		}
		delay := min(max(now.Sub(w.admitted), pullPace.first), pullPace.most) // the delays double, so the last is about as long as all before
		w.pulls[image] = &failedPull{backoff{delay, now}, err.Error()}
		delete(w.kubelet.images.ready, image)
	case c.end == nil && c.configError(w.kubelet.cache) == "":
		w.stuck = !condition.PodTerminal(w.pod)
	}
}

// CannotPull reports whether a container waits because its image could not be pulled (pkg/kubelet/images/types.go).
func CannotPull(waiting *corev1.ContainerStateWaiting) bool {
	return waiting != nil && slices.Contains([]string{"ImagePullBackOff", "ErrImagePull", "ErrImageNeverPull", "InvalidImageName"}, waiting.Reason)
}

// staysStuck reports whether a stuck pod still is: until it is gone or, if it was starting, deleted.
func (w *worker) staysStuck() bool {
	w.stuck = w.stuck && !w.gone && (w.stage == stopping || !w.leaving())
	return w.stuck
}
