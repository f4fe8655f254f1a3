package objects

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

const snapshotGroup = "snapshot.storage.k8s.io"

// warnOfDataSource warns of claims whose data source has no effect: the API server drops it without an error, and the claim gets an empty
// volume. It warns of populators, too, since none is simulated.
func (r *Reader) warnOfDataSource(m lang.Manifest) {
	switch o := m.Object.(type) {
	case *corev1.PersistentVolumeClaim:
		r.warnOfSource(m, &o.Spec, "spec")
	case *appsv1.StatefulSet:
		for i := range o.Spec.VolumeClaimTemplates {
			spec := &o.Spec.VolumeClaimTemplates[i].Spec
			if spec.DataSource != nil && spec.DataSource.APIGroup == nil {
				continue // it is right, or the API server rejects the set
			}
			r.warnOfSource(m, spec, fmt.Sprintf("spec.volumeClaimTemplates[%d].spec", i))
		}
	}
}

func (r *Reader) warnOfSource(m lang.Manifest, spec *corev1.PersistentVolumeClaimSpec, path string) {
	field, what, cure := dropped(spec.DataSource)
	if ref := spec.DataSourceRef; ref != nil {
		field, what = "", ""
		switch {
		case ref.Namespace != nil && *ref.Namespace != "":
			field, what = "dataSourceRef.namespace", "Kubernetes drops a dataSourceRef with a namespace unless an alpha feature gate is on, so the volume will be empty"
			cure = "restore the snapshot in its own namespace, or create a VolumeSnapshotContent with its handle for this one"
		case ref.Kind != "PersistentVolumeClaim" && ref.Kind != "VolumeSnapshot":
			field, what, cure = "dataSourceRef.kind", "no volume populator for the kind "+words.Quoted(ref.Kind)+" is simulated, so the claim stays Pending", ""
		}
	}
	if what != "" {
		r.Warnings = append(r.Warnings, m.Problem(path+"."+field, what, cure))
	}
}

// dropped returns why the API server drops a dataSource, or "" for what if it keeps it
// (pkg/api/persistentvolumeclaim/util.go:EnforceDataSourceBackwardsCompatibility).
func dropped(source *corev1.TypedLocalObjectReference) (field, what, cure string) {
	if source == nil {
		return "", "", ""
	}
	group := ""
	if source.APIGroup != nil {
		group = *source.APIGroup
	}
	const empty = ", so the volume will be empty"
	switch {
	case source.Kind == "VolumeSnapshot" && group != snapshotGroup:
		return "dataSource", "Kubernetes drops a VolumeSnapshot without its apiGroup" + empty, "apiGroup: " + snapshotGroup
	case source.Kind == "PersistentVolumeClaim" && group != "":
		return "dataSource.apiGroup", "Kubernetes drops a PersistentVolumeClaim with an apiGroup" + empty, "remove the apiGroup"
	case source.Kind != "VolumeSnapshot" && source.Kind != "PersistentVolumeClaim":
		return "dataSource.kind", "Kubernetes drops a dataSource of the kind " + words.Quoted(source.Kind) + empty, "name it in dataSourceRef"
	}
	return "", "", ""
}
