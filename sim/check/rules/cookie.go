package rules

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/sim/check/software"
)

// keepsMode is what an fsGroup needs beside it for a server with a file that only its owner may read. Without it, the kubelet gives the group
// access to every file of a volume at each mount (pkg/volume/volume_linux.go: changeFilePermission).
const keepsMode = "fsGroupChangePolicy: OnRootMismatch"

// cookieOpened finds such a file, the setting privateFile, on a disk.
func cookieOpened(s *subject) []Spot {
	file, security := s.text(fact.PrivateFile), s.Spec.Template.Spec.SecurityContext
	if file == "" || security == nil || security.FSGroup == nil {
		return nil
	}
	home := profile.MountOf(MainContainer(s.Set), file)
	if policy := security.FSGroupChangePolicy; policy != nil && *policy == corev1.FSGroupChangeOnRootMismatch || home == nil || home.ReadOnly {
		return nil
	}
	claim := s.claimOf(home)
	unmanaged := func(v *corev1.PersistentVolume) bool { return v.Spec.HostPath != nil || v.Spec.NFS != nil }
	if claim == nil || s.anybody(claim) || s.getsVolume(claim, unmanaged) || s.Workload(s.Set).Chowns(home.Name) {
		return nil
	}
	found := within(PodSpec+".securityContext",
		path.Base(file)+" is on the volume "+home.Name+", where fsGroup makes it group-accessible on every new mount", keepsMode)
	if !s.surelyDisks(claim) { // which volumes the cluster makes is only assumed
		found[0].Severity = Should
	}
	return found
}

// refusesCookie is how it ends for a set if pods are replaced whose cookie is open by then.
func (m *Manifests) refusesCookie(s *Set, t software.Trouble, away int) software.Outcome {
	if t != software.Stopped && t != software.AllStopped {
		return software.Outcome{}
	}
	if found := cookieOpened(&subject{s, m}); found == nil || found[0].Severity != "" {
		return software.Outcome{}
	}
	ends := software.ByHand
	if away == s.Replicas {
		ends = software.Down
	}
	return software.Outcome{Ends: ends, Says: "a new pod exits because " + path.Base(settingOf(m, s, fact.PrivateFile)) +
		" must be accessible by its owner only: the kubelet gave the fsGroup access to it"}
}

// getsVolume reports whether a claim, or one that is made from it as a template, is to get a PersistentVolume of the manifests of which something holds.
func (s *subject) getsVolume(claim *corev1.PersistentVolumeClaim, holds func(*corev1.PersistentVolume) bool) bool {
	own := slices.DeleteFunc(s.ownClaims(), func(is *corev1.PersistentVolumeClaim) bool {
		return is.Name != claim.Name && !strings.HasPrefix(is.Name, claim.Name+"-"+s.Name+"-")
	})
	return slices.ContainsFunc(s.Manifests.bind(own), func(m scenarios.Manifest) bool { return holds(m.Object.(*corev1.PersistentVolume)) })
}
