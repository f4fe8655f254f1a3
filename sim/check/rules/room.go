package rules

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/trace"
)

// growing is how the volumes of a set get larger.
const growing = "A larger template does not resize existing claims: edit each of them too (kubectl edit pvc), which needs a StorageClass with allowVolumeExpansion."

// diskTooSmall finds volumes that have no more room than the server may take for one thing alone, by its own limit: the disk is full before the server heeds that.
func diskTooSmall(s *subject) []Spot {
	claim, place := s.dataClaim()
	if s.profile().Needs.Disk == nil || claim == nil || s.unlimited(claim) {
		return nil
	}
	own, most := s.Server(s.Set).Most(s.profile().Needs.Disk)
	size, name, needed := claim.Spec.Resources.Requests.Storage(), s.profile().Name, resource.NewQuantity(most, resource.BinarySI)
	if size.IsZero() || size.Value() > most {
		return nil
	}
	place.What = fmt.Sprintf("the volume %s has %s, but %s may use up to %s for %s (%s)", claim.Name, size, name, needed, own.For, own.By)
	if own.For == "" {
		place.What = fmt.Sprintf("the volume %s has only %s, and %s needs %s to stay free (%s)", claim.Name, size, name, needed, own.By)
	}
	found := []Spot{place}
	if why := own.Why; why != "" {
		found[0].Why, found[0].heed = why, growing
	} else if s.Stores() && identity.Replicas(s.StatefulSet) > 1 {
		found[0].Why = "The disk fills up before the server reaches its own limit, then all writes fail. Members with the same data fill up at about the same time."
	}
	return found
}

// KeepsFree reports whether a set's server takes no writes unless its volume gets more room than the claim asks for.
func (m *Manifests) KeepsFree(s *Set) bool {
	sub := &subject{s, m}
	return slices.ContainsFunc(sub.profile().Needs.Disk, func(a profile.Amount) bool { return a.For == "" }) && diskTooSmall(sub) != nil
}

// boundless finds who makes directories that take whatever their file system does (rancher/local-path-provisioner: README.md, "The capacity limit will be ignored for now").
var boundless = lazy.Regexp(`local-path|hostpath|nfs|\befs\b|local-storage|^local(?: |$)|no-provisioner`)

// unlimited reports whether a claim may get more room than it asks for.
func (s *subject) unlimited(claim *corev1.PersistentVolumeClaim) bool {
	return boundless.MatchString(s.madeBy(claim)) || s.getsVolume(claim, func(v *corev1.PersistentVolume) bool {
		return v.Spec.HostPath != nil || v.Spec.Local != nil || v.Spec.NFS != nil
	})
}

// dataClaim is that of the data of a program that is recognised, and its place: a template of the set, or a claim of the manifests; nil if it is not known.
func (s *subject) dataClaim() (claim *corev1.PersistentVolumeClaim, place Spot) {
	if at := s.dataTemplate(); at >= 0 {
		return &s.Spec.VolumeClaimTemplates[at], Spot{Path: fmt.Sprintf("spec.volumeClaimTemplates[%d].spec.resources", at)}
	}
	if mount := s.dataMount(); mount != nil {
		claim = s.claimOf(mount)
	}
	if claim == nil {
		return nil, Spot{}
	}
	return claim, Spot{Path: "spec.resources", Object: "PersistentVolumeClaim " + trace.Name(claim.Namespace, claim.Name), In: s.manifestOf(claim),
		Why: "The disk fills up before the server reaches its own limit, then all writes fail. A Bound claim can grow if its StorageClass has allowVolumeExpansion."}
}

// dataTemplate is the number of the claim template on which the data of a program lie that is recognised; -1 if that is not known.
func (s *subject) dataTemplate() int {
	if program, _ := s.Recognised(s.Set); program != nil && program.Data == "" && len(s.Spec.VolumeClaimTemplates) == 1 {
		return 0
	}
	mount := s.dataMount()
	return slices.IndexFunc(s.Spec.VolumeClaimTemplates, func(claim corev1.PersistentVolumeClaim) bool { return mount != nil && claim.Name == mount.Name })
}

// templates are the set's claim templates with a change in one of them, as YAML: a patch replaces the list.
func (s *subject) templates(at int, change func(*corev1.PersistentVolumeClaim)) string {
	type template struct {
		Metadata struct {
			Name        string            `json:"name"`
			Labels      map[string]string `json:"labels,omitempty"`
			Annotations map[string]string `json:"annotations,omitempty"`
		} `json:"metadata"`
		Spec corev1.PersistentVolumeClaimSpec `json:"spec"`
	}
	all := make([]template, len(s.Spec.VolumeClaimTemplates))
	for i := range all {
		claim := s.Spec.VolumeClaimTemplates[i].DeepCopy()
		if i == at {
			change(claim)
		}
		all[i].Metadata.Name, all[i].Metadata.Labels, all[i].Metadata.Annotations, all[i].Spec = claim.Name, claim.Labels, claim.Annotations, claim.Spec
	}
	return block(map[string]any{"volumeClaimTemplates": all})
}
