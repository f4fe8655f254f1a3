package storage

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/condition"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// AwaitsPlugin explains a pod whose volume is not mounted or unmounted, because the node plugin of its driver is down.
func AwaitsPlugin(s *Snapshot, earlier Earlier, pod *corev1.Pod) *Finding {
	if snapshot.Settled(pod) || pod.Spec.NodeName == "" || !s.NodeReports(pod) {
		return nil
	}
	f := &Finding{State: snapshot.StateOf(pod), Forever: true}
	first, last := failedCalls(s, pod)
	var down kubelet.PluginDown
	if first != nil {
		down = last.Data.(kubelet.PluginDown)
		f.Since, f.From, f.Details = first.At, []int{first.Seq}, []string{"the kubelet says: " + down.String()}
	} else if down, first = pluginDownInDump(s, earlier, pod); first != nil {
		f.Since, f.From = first.At, []int{first.Seq}
	}
	if first == nil || !s.Impatient(f.Since) {
		return nil
	}
	f.Rule, f.Source = "The kubelet starts no container before the pod's volumes are mounted.", "pkg/volume/csi/csi_attacher.go:MountDevice"
	if down.Unmounts {
		f.Rule, f.Source = "A deleted pod stays until its volumes are unmounted.", "pkg/kubelet/kubelet.go:SyncTerminatedPod"
		if condition.PodTerminal(pod) {
			f.State, f.Details = "Terminating", append(f.Details, "its containers have ended, so kubectl shows it as "+f.State)
		}
		f.Details = append(f.Details, "a forced deletion does not free the volume: it stays in use on "+pod.Spec.NodeName)
	}
	if blamePlugin(s, earlier, down, pod.Spec.NodeName, f); f.Forever && !down.Unmounts {
		f.Cure = append(f.Cure, otherNode(s, pod)...)
	}
	return f
}

// failedCalls returns the first and the last of the kubelet's calls to a node plugin that have failed for a pod since one succeeded.
func failedCalls(s *Snapshot, pod *corev1.Pod) (first, last *record.Event) {
	for _, e := range s.Life(pod) {
		switch down, is := e.Data.(kubelet.PluginDown); {
		case is && down.Unmounts == (pod.DeletionTimestamp != nil): // other unmounts are those of its predecessor
			first, last = cmp.Or(first, e), e
		case e.Verb == "Mounted" || e.Verb == "Unmounted" || e.Verb == trace.VerbDelete:
			first, last = nil, nil
		}
	}
	return first, last
}

// pluginDownInDump returns the plugin that a pod of a real cluster waits for, and since when; nil if there is none. The copy's kubelet may
// not have called it yet.
func pluginDownInDump(s *Snapshot, earlier Earlier, pod *corev1.Pod) (kubelet.PluginDown, *record.Event) {
	since, unmounts := s.Unready(pod), pod.DeletionTimestamp != nil
	if unmounts {
		since = s.LastAbout(store.Pod.String(), snapshot.NameOf(pod), trace.VerbDelete, "")
	}
	if waits := stuck.Starting(pod) || unmounts && condition.PodTerminal(pod); !waits || since == nil || since.Seq >= 0 {
		return kubelet.PluginDown{}, nil
	}
	for _, claim := range snapshot.ClaimsOf(pod) {
		volume := s.VolumeOf(pod.Namespace, claim)
		elsewhere := func(va *storagev1.VolumeAttachment) bool { return va.Spec.NodeName != pod.Spec.NodeName }
		if volume == nil || volume.Spec.CSI == nil || pv.Attachable(s.View, volume) && slices.ContainsFunc(s.Attachments(volume.Name), elsewhere) {
			continue
		}
		down := kubelet.PluginDown{Driver: volume.Spec.CSI.Driver, Unmounts: unmounts}
		if host := pluginPod(s, pod.Spec.NodeName, down.Driver); host == nil {
			down.Plugin = pv.MissingPlugin(s.View, pod.Spec.NodeName, down.Driver, true)
		} else if earlier.Of(stuck.ObjectOf(host)) != nil {
			down.Plugin = pv.PluginIn(host)
		}
		if down.Plugin != nil {
			return down, since
		}
	}
	return kubelet.PluginDown{}, nil
}

// pluginPod returns the pod that runs the node plugin of a driver on a node, or nil.
func pluginPod(s *Snapshot, node, driver string) *corev1.Pod {
	for pod := range store.PodsOn(s.View, node) {
		if pv.PluginIn(pod).Serves(driver) {
			return pod
		}
	}
	return nil
}

// leftMounted completes a finding about a pod whose volume is still mounted on a node for its predecessor, if a node plugin is to blame.
func leftMounted(s *Snapshot, earlier Earlier, pod *corev1.Pod, node string, f *Finding) {
	e := s.Last(store.Pod.String(), snapshot.NameOf(pod), func(e *record.Event) bool {
		down, _ := e.Data.(kubelet.PluginDown)
		return down.Unmounts || e.Verb == "Unmounted"
	})
	if e != nil && trace.Has[kubelet.PluginDown](e) {
		f.From = append(f.From, e.Seq)
		blamePlugin(s, earlier, e.Data.(kubelet.PluginDown), node, f)
	}
}

// blamePlugin says what is wrong with a node plugin, and gives a finding the cures for that.
func blamePlugin(s *Snapshot, earlier Earlier, down kubelet.PluginDown, node string, f *Finding) {
	key := down.Plugin.DaemonSet
	set := "DaemonSet " + trace.Name(key.Namespace, key.Name)
	f.Rule += " The volumes of " + down.Driver + " are mounted and unmounted by its node plugin, " + set + "."
	f.Cure = nil
	host := pluginPod(s, node, down.Driver)
	if host == nil {
		f.Rule += " That has no pod on " + node + "."
		if f.Cure = formerPlugin(s, key, f); f.Cure == nil {
			f.Cure = []Cure{stuck.Manual("let " + set + " run on " + node + ": check its tolerations, its node selector and its Pending pods")}
		}
		return
	}
	object, hangs := stuck.ObjectOf(host), s.FaultEvents("hang")
	restart := stuck.Typed(kubecmd.On(host).Delete(), "restarts the node plugin")
	switch root := earlier.Of(object); {
	case root != nil:
		f.Rule += " Its pod on " + node + " is down."
		f.Details = append(f.Details, snapshot.NameOf(host)+" is "+snapshot.StateOf(host))
		f.From, f.Accused = append(f.From, root.From...), root.Accused
		f.Cure = slices.Concat(f.BorrowCure(root), formerPlugin(s, key, f))
		if len(s.FaultsOf("crashLoop")) == 0 { // a new pod would escape that fault only because it has another name
			f.Cure = append(f.Cure, restart)
		}
		f.Cure = append(f.Cure, stuck.FixFirst(root.Object, ""))
	case down.Hangs && len(hangs) > 0:
		f.Rule += " Its pod on " + node + ", " + host.Name + ", does not answer."
		f.From, f.Cure = append(f.From, hangs...), []Cure{restart, stuck.Repair("find out why " + snapshot.NameOf(host) + " hangs")}
	default:
		f.Rule += " That was down on " + node + " when the kubelet last tried."
		f.Forever, f.Hoped, f.Until = false, true, "the plugin runs and the kubelet tries again, which it does at least every 2 min 2 s"
	}
}

// formerPlugin is the cure that brings back the DaemonSet of a node plugin as it was before it was deleted or changed; nil if it was not.
func formerPlugin(s *Snapshot, key store.Key, f *Finding) []Cure {
	file := "daemonset-" + key.Name + ".yaml"
	now, there := store.Get[*appsv1.DaemonSet](s.View, key.Namespace, key.Name)
	if !there {
		was, gone := s.LastDeleted(store.DaemonSet, key.Namespace, key.Name)
		if was == nil {
			return nil
		}
		f.From, f.Accused = append(f.From, gone.Seq), gone.Seq
		f.Needs(map[string][]lang.Manifest{file: {{Object: was}}})
		return []Cure{stuck.Applying(kubecmd.Apply(file), file, "the DaemonSet"+stuck.AsItWas)}
	}
	for i := range slices.Backward(s.Rec.Frames) {
		frame := &s.Rec.Frames[i]
		was, there := store.Get[*appsv1.DaemonSet](frame.Store, key.Namespace, key.Name)
		if !there || was.UID != now.UID || was.Generation >= now.Generation {
			continue
		}
		if change := s.Last(store.DaemonSet.String(), snapshot.NameOf(now), func(e *record.Event) bool { return e.Actor == "kubectl" }); change != nil {
			f.From = append(f.From, change.Seq)
		}
		was = was.DeepCopy()
		was.ResourceVersion, was.UID = "", ""
		was.SetGroupVersionKind(store.DaemonSet.GroupVersionKind())
		f.Needs(map[string][]lang.Manifest{file: {{Object: was}}})
		return []Cure{stuck.Applying(kubecmd.Replace(file), file, "the DaemonSet as it was before its last change")}
	}
	return nil
}
