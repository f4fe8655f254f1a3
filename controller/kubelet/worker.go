package kubelet

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
)

// stage is the stage of a pod's life on the node. It only advances, except when the machine restarts.
type stage uint8

const (
	mounting   stage = iota // volumes are being attached and mounted
	sandboxing              // the sandbox is being created
	running                 // containers are being started, probed and restarted
	stopping                // containers are being ended
	unmounting              // volumes are being unmounted
	ended                   // nothing of the pod is left on the node
)

// worker manages one pod, identified by its UID, through its life.
type worker struct {
	kubelet *Kubelet
	key     store.Key
	about   string // "namespace/name", to name latency draws

	pod      *corev1.Pod // as last seen
	gone     bool        // no longer in the API
	admitted time.Time
	wake     time.Time // when sync is due again; zero: on a change

	stage      stage
	volumes    []*podVolume
	files      []*fileVolume
	plugin     *pv.NodePlugin // the one that the pod runs, or nil
	mountBy    time.Time      // when the present attempt to mount times out
	sandbox    time.Time      // when the sandbox will be there
	podIP      string
	seenIP     string       // the address when the kubelet last checked the sandbox
	rebooted   bool         // the sandbox was lost with the machine
	containers []*container // init containers first, both in the order of the spec
	evicted    *Eviction    // why the kubelet ends the pod of its own accord; nil if it does not
	expired    bool         // … because of the pod's deadline
	unjudged   bool         // the kubelet has restarted, and has not admitted it again
	rejected   bool         // it was not admitted
	stuck      bool         // a real kubelet made no progress with it, so this one makes none
	victims    []*worker    // those that must end before it starts

	updated   bool         // the pod's spec has changed since the last sync
	probing   bool         // its probes are ticking
	busy      bool         // a sync of the pod is under way
	queue     []*container // what that sync has yet to start
	launch    launch       // what it is starting
	acted     bool         // it has changed something on the machine
	failed    bool         // something in it could not be started …
	backedOff time.Time    // … because of a back-off; when the first of these is over
	relist    time.Time    // when the kubelet next sees what happened on the machine; zero: nothing happened
	resync    time.Time    // when the next sync is due regardless; zero: none is
	pulls     map[string]*failedPull

	resize resize

	report     report
	deleteSent time.Time
}

func newWorker(k *Kubelet, now time.Time, key store.Key, pod *corev1.Pod) *worker {
	w := &worker{
		kubelet: k, key: key, about: key.Namespace + "/" + key.Name, pod: pod, admitted: now,
		volumes: claimsOf(pod), files: filesOf(pod), mountBy: now.Add(mountTimeout), report: report{changed: true},
		plugin: pv.PluginIn(pod),
	}
	k.notePlugin(w.plugin)
	for i := range pod.Spec.InitContainers {
		w.containers = append(w.containers, newContainer(w, &pod.Spec.InitContainers[i], true))
	}
	for i := range pod.Spec.Containers {
		w.containers = append(w.containers, newContainer(w, &pod.Spec.Containers[i], false))
	}
	return w
}

// sync does what is due. pod is nil if it no longer exists in the API.
func (w *worker) sync(now time.Time, pod *corev1.Pod, cache *store.View) {
	w.wake = time.Time{}
	if w.see(now, pod); w.staysStuck() {
		return
	}
	if w.unjudged {
		w.judge()
	}
	w.resizeOn(now, cache)
	if w.stage == mounting && w.hasRoom(now) && w.mountVolumes(now, cache) && w.due(now, w.resync) && w.networkReady(now) {
		w.beginSandbox(now)
	}
	if w.stage == sandboxing && w.due(now, w.sandbox) {
		w.makeSandbox(now)
	}
	if !w.probing && w.stage > mounting && w.stage < unmounting {
		w.resume(now)
	}
	if w.stage == running {
		w.run(now)
	}
	if w.stage > mounting && w.stage < unmounting {
		w.growVolumes(now, cache)
	}
	if w.stage == stopping && w.stopContainers(now) {
		w.beginUnmount(now)
	}
	if w.stage == unmounting && w.unmountVolumes(now) && w.due(now, w.relist) {
		w.stage, w.report.changed = ended, true
	}
	if w.stage == ended {
		w.deletePod(now)
	}
	w.tell(now)
}

// see records the pod as the API shows it, and begins to end it if required. Before the pod's sandbox is being created, that
// happens at once; afterwards the present sync comes first.
func (w *worker) see(now time.Time, pod *corev1.Pod) {
	switch {
	case pod == nil:
		w.gone = true
	case pod != w.pod:
		w.updated = w.updated || pod.Generation != w.pod.Generation
		w.resize.see(w.pod, pod)
		w.pod = pod
		w.report.changed = true
	}
	w.checkDeadline(now)
	if w.stage == mounting && (w.leaving() || w.rebooted && w.count().finished) {
		w.stuck = false
		w.end(now)
	}
}

// leaving reports whether the pod must end.
func (w *worker) leaving() bool {
	return w.gone || w.pod.DeletionTimestamp != nil || terminal(w.pod.Status.Phase) || w.evicted != nil
}

func (w *worker) beginSandbox(now time.Time) {
	if w.stranded() {
		return
	}
	w.startProbes(now)
	w.stage = sandboxing
	w.sandbox = now.Add(w.latency("sandbox", ""))
}

// stranded reports whether a pod that does not restart lost its sandbox before its main containers ran: it gets no other, and
// stays as it is (pkg/kubelet/kuberuntime/kuberuntime_manager.go:computePodActions).
func (w *worker) stranded() bool {
	return w.rebooted && w.pod.Spec.RestartPolicy == corev1.RestartPolicyNever &&
		slices.ContainsFunc(w.containers, func(c *container) bool { return c.starts > 0 })
}

// makeSandbox creates the pod's sandbox. The sync that began with it continues with the first containers.
func (w *worker) makeSandbox(now time.Time) {
	node := w.kubelet.node
	if w.rebooted {
		node.Event(w.pod, corev1.EventTypeNormal, "SandboxChanged", "Pod sandbox changed, it will be killed and re-created.")
	}
	w.podIP = node.PodIP(w.pod)
	node.Note(w.pod, "SandboxCreated", "PodSandbox", "the pod has the address "+w.podIP)
	w.stage = running
	w.report.changed, w.acted = true, true
	w.plan(now)
}

// over reports whether the worker can be dropped.
func (w *worker) over() bool { return w.gone && w.stage == ended }

// container returns the container with that name, or nil.
func (w *worker) container(name string) *container {
	for _, c := range w.containers {
		if c.spec.Name == name {
			return c
		}
	}
	return nil
}

// due reports whether a time has come; if not, the worker is woken then.
func (w *worker) due(now, at time.Time) bool {
	if now.Before(at) {
		w.wake = earlier(w.wake, at)
		return false
	}
	return true
}

// comes is like due, except that zero never comes.
func (w *worker) comes(now, at time.Time) bool { return !at.IsZero() && w.due(now, at) }

// latency draws how long an operation takes for this pod, or for a part of it.
func (w *worker) latency(name, part string) time.Duration {
	about := w.about
	if part != "" {
		about += "/" + part
	}
	return w.kubelet.node.Latency(name, about)
}

// fullName returns the pod's name as in the kubelet's messages: name_namespace(uid).
func (w *worker) fullName() string {
	return w.pod.Name + "_" + w.pod.Namespace + "(" + string(w.pod.UID) + ")"
}

func terminal(phase corev1.PodPhase) bool {
	return phase == corev1.PodFailed || phase == corev1.PodSucceeded
}
