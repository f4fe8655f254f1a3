package workloads

import (
	"cmp"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kinds"
	"statefulsim/sim/check/software"
)

// DoubtKind is the kind of a Doubt.
type DoubtKind string

// The kinds of doubts.
const (
	SharedVolume DoubtKind = "shared-volume" // all pods would mount it
	SeparateData DoubtKind = "separate-data" // its software keeps data, and is not known to replicate it to a new pod
	NeedsMembers DoubtKind = "needs-members" // its software needs a majority
	OwnVolumes   DoubtKind = "own-volumes"   // each pod gets a volume, and its software is unknown
)

// Doubt is a sign that more pods of a workload would share or split its data. No trial shows that: the copy's pods are Ready all the same.
type Doubt struct {
	Kind DoubtKind `json:"kind"`
	Name string    `json:"name,omitempty"` // of the volume or the software
}

// DoubtAboutScaling returns why a Deployment or a StatefulSet should not simply get more replicas, or nil if the dump has no such sign.
func DoubtAboutScaling(obj kinds.Object, databases []*Database) *Doubt {
	var spec corev1.PodSpec
	var templates []corev1.PersistentVolumeClaim
	var db *Database
	switch o := obj.(type) {
	case *appsv1.Deployment:
		spec = o.Spec.Template.Spec
	case *appsv1.StatefulSet:
		spec, templates = o.Spec.Template.Spec, o.Spec.VolumeClaimTemplates
		if at := slices.IndexFunc(databases, func(d *Database) bool { return d.Has(Key{"StatefulSet", o.Namespace, o.Name}) }); at >= 0 {
			db = databases[at]
		}
	}
	own := len(templates) > 0
	for _, v := range spec.Volumes {
		replaced := slices.ContainsFunc(templates, func(t corev1.PersistentVolumeClaim) bool { return t.Name == v.Name })
		if own = own || v.Ephemeral != nil; !replaced && apartFromPod(v.VolumeSource) {
			return &Doubt{SharedVolume, v.Name}
		}
	}
	switch {
	case db == nil:
	case db.Needs == Majority:
		return &Doubt{NeedsMembers, cmp.Or(db.Software, "a database")}
	case db.Model == software.Leased.Runs: // a new member finds the primary by its lease, and copies it
		return nil
	default:
		return &Doubt{SeparateData, cmp.Or(db.Software, "a database")}
	}
	for i := range spec.Containers {
		c := &spec.Containers[i]
		if p := software.Of(c); p != nil && p.RunsIn(c) && !p.Front && !p.Kind.Stateless {
			return &Doubt{SeparateData, p.Called(c.Image)}
		}
	}
	if own {
		return &Doubt{Kind: OwnVolumes}
	}
	return nil
}

// apartFromPod reports whether a volume is storage that exists without the pod: a claim, a hostPath, a disk or a share.
func apartFromPod(v corev1.VolumeSource) bool {
	v.EmptyDir, v.Ephemeral, v.CSI, v.Image = nil, nil, nil, nil
	v.ConfigMap, v.Secret, v.Projected, v.DownwardAPI = nil, nil, nil, nil
	return v != corev1.VolumeSource{}
}
