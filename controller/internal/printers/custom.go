package printers

import (
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// column is one of a CustomResourceDefinition's additionalPrinterColumns. A date is shown as the time since then.
type column struct{ title, path string }

const born = "metadata.creationTimestamp"

// validated is when Velero's server last checked a location. It does so every minute, but writes the time only if something has changed, so that the
// trace is not full of it. The column shows the latest check.
const validated = "status.lastValidationTime"

// custom are the columns that the CustomResourceDefinitions of external-snapshotter and Velero define. A kind without any has an age.
var custom = map[kinds.Kind][]column{
	kinds.VolumeSnapshot: {
		{"READYTOUSE", "status.readyToUse"}, {"SOURCEPVC", "spec.source.persistentVolumeClaimName"},
		{"SOURCESNAPSHOTCONTENT", "spec.source.volumeSnapshotContentName"}, {"RESTORESIZE", "status.restoreSize"},
		{"SNAPSHOTCLASS", "spec.volumeSnapshotClassName"}, {"SNAPSHOTCONTENT", "status.boundVolumeSnapshotContentName"},
		{"CREATIONTIME", "status.creationTime"}, {"AGE", born},
	},
	kinds.VolumeSnapshotContent: {
		{"READYTOUSE", "status.readyToUse"}, {"RESTORESIZE", "status.restoreSize"}, {"DELETIONPOLICY", "spec.deletionPolicy"},
		{"DRIVER", "spec.driver"}, {"VOLUMESNAPSHOTCLASS", "spec.volumeSnapshotClassName"}, {"VOLUMESNAPSHOT", "spec.volumeSnapshotRef.name"},
		{"VOLUMESNAPSHOTNAMESPACE", "spec.volumeSnapshotRef.namespace"}, {"AGE", born},
	},
	kinds.VolumeSnapshotClass: {{"DRIVER", "driver"}, {"DELETIONPOLICY", "deletionPolicy"}, {"AGE", born}},
	kinds.VolumeGroupSnapshot: {
		{"READYTOUSE", "status.readyToUse"}, {"VOLUMEGROUPSNAPSHOTCLASS", "spec.volumeGroupSnapshotClassName"},
		{"VOLUMEGROUPSNAPSHOTCONTENT", "status.boundVolumeGroupSnapshotContentName"}, {"CREATIONTIME", "status.creationTime"}, {"AGE", born},
	},
	kinds.VolumeGroupSnapshotContent: {
		{"READYTOUSE", "status.readyToUse"}, {"DELETIONPOLICY", "spec.deletionPolicy"}, {"DRIVER", "spec.driver"},
		{"VOLUMEGROUPSNAPSHOTCLASS", "spec.volumeGroupSnapshotClassName"}, {"VOLUMEGROUPSNAPSHOTNAMESPACE", "spec.volumeGroupSnapshotRef.namespace"},
		{"VOLUMEGROUPSNAPSHOT", "spec.volumeGroupSnapshotRef.name"}, {"AGE", born},
	},
	kinds.VolumeGroupSnapshotClass: {{"DRIVER", "driver"}, {"DELETIONPOLICY", "deletionPolicy"}, {"AGE", born}},
	kinds.Schedule: {
		{"STATUS", "status.phase"}, {"SCHEDULE", "spec.schedule"}, {"LASTBACKUP", "status.lastBackup"}, {"AGE", born}, {"PAUSED", "spec.paused"},
	},
	kinds.BackupStorageLocation: {
		{"PHASE", "status.phase"}, {"LAST VALIDATED", validated}, {"AGE", born}, {"DEFAULT", "spec.default"},
	},
}

func init() {
	for kind, columns := range custom {
		titles := []string{"NAME"}
		for _, c := range columns {
			titles = append(titles, c.title)
		}
		own[kind] = Columns{Titles: titles, cells: func(obj store.Object, now time.Time) []string { return customCells(obj, columns, now) }}
	}
}

// customCells returns the row of a custom object. What is not set stays blank.
// Source: k8s.io/apiextensions-apiserver pkg/registry/customresource/tableconvertor/tableconvertor.go:cellForJSONValue.
func customCells(obj store.Object, columns []column, now time.Time) []string {
	cells := []string{obj.GetName()}
	document, err := store.Document(obj)
	if err != nil {
		return append(cells, make([]string, len(columns))...)
	}
	for _, c := range columns {
		value, found, _ := unstructured.NestedFieldNoCopy(document, strings.Split(c.path, ".")...)
		text := ""
		if found && value != nil {
			text = fmt.Sprint(value)
		}
		if at, err := time.Parse(time.RFC3339, text); err == nil {
			if c.path == validated {
				at = at.Add(now.Sub(at).Truncate(time.Minute))
			}
			text = age(metav1.NewTime(at), now)
		}
		cells = append(cells, text)
	}
	return cells
}
