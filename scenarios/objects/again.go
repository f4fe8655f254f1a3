package objects

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// fixed has the fields that the API server does not let an update change, by kind, with their defaults.
//
// Source: Validate…Update in pkg/apis/apps/validation, pkg/apis/batch/validation, pkg/apis/core/validation and pkg/apis/storage/validation.
var fixed = map[string][]string{
	"StatefulSet":           {"spec.selector", "spec.serviceName", "spec.podManagementPolicy=OrderedReady", "spec.volumeClaimTemplates"},
	"Deployment":            {"spec.selector"},
	"ReplicaSet":            {"spec.selector"},
	"DaemonSet":             {"spec.selector"},
	"Job":                   {"spec.selector", "spec.template", "spec.completionMode=NonIndexed"},
	"Pod":                   {"spec.volumes", "spec.nodeName", "spec.nodeSelector", "spec.serviceAccountName=default"},
	"Service":               {"spec.clusterIP"},
	"Secret":                {"type=Opaque"},
	"PersistentVolumeClaim": {"spec.accessModes", "spec.selector", "spec.storageClassName", "spec.volumeName", "spec.volumeMode=Filesystem", "spec.dataSource"},
	"PersistentVolume":      {"spec.awsElasticBlockStore", "spec.azureDisk", "spec.azureFile", "spec.csi", "spec.gcePersistentDisk", "spec.hostPath", "spec.local", "spec.nfs"},
	"StorageClass":          {"provisioner", "parameters", "reclaimPolicy=Delete", "volumeBindingMode=Immediate"},
}

// again reads an object whose name another one of its kind has, which is at an index. kubectl applies them one after the other, so the last one stands, unless the
// API server refuses that change.
func (r *Reader) again(m lang.Manifest, at int) {
	kind, name := kindOf(m), words.Quoted(m.Object.GetName())
	first := r.Objects[at]
	switch {
	case reflect.DeepEqual(first.Object, m.Object):
		return // applying an object twice changes nothing
	case r.commanded: // the command applies one after the other
		r.Objects = append(r.Objects, m)
		return
	}
	stays := ""
	if service, is := m.Object.(*corev1.Service); is && keepsAddress(service, first.Object.(*corev1.Service)) {
		stays = ", and stays headless like that one"
	}
	there, differs := first.At("metadata.name"), changesFixed(kind, first.Object, m.Object)
	_, isSet := m.Object.(*appsv1.StatefulSet)
	switch {
	case isSet && differs != "":
		r.Report(m.Problem("metadata.name", fmt.Sprintf("there is a second %s named %s; the first is at %s, and no update can change its %s", kind, name, there, differs), "give each a different name"))
		return
	case differs != "":
		r.Warnings = append(r.Warnings, m.Problem("metadata.name", fmt.Sprintf("there is a second %s named %s: the one at %s stays, because no update can change its %s", kind, name, there, differs),
			"give each a different name, or remove one"))
		return
	}
	r.Warnings = append(r.Warnings, m.Problem("metadata.name", fmt.Sprintf("there is a second %s named %s: it takes the place of the one at %s, as with kubectl apply%s", kind, name, there, stays),
		"give each a different name, or remove one"))
	r.Objects[at] = m
}

// keepsAddress gives a Service that asks for no address that of the one whose place it takes, as the API server does
// (pkg/registry/core/service/storage/storage.go:patchAllocatedValues). It returns whether that is none.
func keepsAddress(service, first *corev1.Service) bool {
	inCluster := service.Spec.Type == "" || service.Spec.Type == corev1.ServiceTypeClusterIP
	if service.Spec.ClusterIP != "" || first.Spec.ClusterIP == "" || !inCluster {
		return false
	}
	service.Spec.ClusterIP = first.Spec.ClusterIP
	return first.Spec.ClusterIP == corev1.ClusterIPNone
}

// changesFixed returns the first field that an update cannot change and that two objects have differently, or "".
func changesFixed(kind string, was, is lang.Object) string {
	for _, field := range fixed[kind] {
		path, usual, _ := strings.Cut(field, "=")
		if !reflect.DeepEqual(valueAt(was, path, usual), valueAt(is, path, usual)) {
			return path[strings.LastIndex(path, ".")+1:]
		}
	}
	return ""
}

// valueAt returns the value of a field as JSON has it, or its default.
func valueAt(o lang.Object, path, usual string) any {
	data, err := json.Marshal(o)
	var value any
	if err == nil {
		err = json.Unmarshal(data, &value)
	}
	if err != nil {
		panic(fmt.Sprintf("scenarios: an object cannot be read again: %v", err)) // it was read from JSON
	}
	for step := range strings.SplitSeq(path, ".") {
		fields, _ := value.(map[string]any)
		value = fields[step]
	}
	if value == nil && usual != "" {
		return usual
	}
	return value
}
