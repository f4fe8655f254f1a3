package pods

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why/internal/stuck"
)

// onReadOnlyVolume completes the finding about a container that exits because the volume of a claim has turned read-only. The data is still
// there, so no fix deletes it.
func onReadOnlyVolume(s *Snapshot, pod *corev1.Pod, claim string, f *Finding) *Finding {
	f.Overrule("The volume of claim " + claim + " has turned read-only, as a file system does after an error of its disk. A restarted container " +
		"gets the same mount; only a new pod mounts the volume again.")
	f.Source = "ext4(5), errors=remount-ro; pkg/kubelet/volumemanager/reconciler/reconciler_common.go:unmountVolumes"
	f.Details = append(f.Details, "assumed: the server exits when a write fails. A real one may stay up and pass its probes while requests fail")
	f.Cure = []Cure{stuck.Repair("repair the disk or its storage backend, check the file system, and mount it for writing")}
	if volume := s.VolumeOf(pod.Namespace, claim); s.SetOf(pod) != nil && volume.Spec.HostPath == nil && volume.Spec.Local == nil {
		again := stuck.Typed(kubecmd.On(pod).Delete(), "mounts the volume again; this assumes that the error of the disk has passed")
		f.Cure = append([]Cure{again}, f.Cure...)
	}
	return f
}
