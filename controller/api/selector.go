package api

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/internalversion"
	"k8s.io/apimachinery/pkg/apis/meta/internalversion/validation"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// Selection is what a list, a watch or the deletion of a collection applies to.
type Selection struct {
	internalversion.ListOptions // checked, and with both selectors
	target                      Target
}

// Selection reads the query of a target. Source: k8s.io/apiserver pkg/endpoints/handlers/get.go:listOpts.
func (t Target) Selection() (*Selection, error) {
	s, written := &Selection{target: t}, metav1.ListOptions{}
	err := metav1.Convert_url_Values_To_v1_ListOptions(&t.Query, &written, nil)
	if err == nil {
		err = internalversion.Convert_v1_ListOptions_To_internalversion_ListOptions(&written, &s.ListOptions, nil)
	}
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	internalversion.SetListOptionsDefaults(&s.ListOptions, true)
	if errs := validation.ValidateListOptions(&s.ListOptions, true); len(errs) > 0 {
		return nil, apierrors.NewInvalid(schema.GroupKind{Group: metav1.GroupName, Kind: "ListOptions"}, "", errs)
	}
	if s.FieldSelector, err = s.FieldSelector.Transform(t.storedField); err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	switch name, _ := s.FieldSelector.RequiresExactMatch(nameField); {
	case t.Name == "":
	case s.FieldSelector.Empty():
		s.FieldSelector = fields.OneTermEqualSelector(nameField, t.Name)
	case name != t.Name:
		return nil, apierrors.NewBadRequest("fieldSelector metadata.name doesn't match requested name")
	}
	return s, nil
}

// Matches reports whether a stored object of the target's kind is selected. It is false for nil.
func (s *Selection) Matches(obj store.Object) bool {
	return obj != nil && (s.target.Namespace == "" || obj.GetNamespace() == s.target.Namespace) &&
		(s.LabelSelector.Empty() || s.LabelSelector.Matches(labels.Set(obj.GetLabels()))) && s.FieldSelector.Matches(objectFields{obj})
}

const nameField, namespaceField = "metadata.name", "metadata.namespace"

// selectable has the fields of the built-in kinds that have more than a name and a namespace. After "=" comes the stored field, if it differs.
// Source: the calls of AddFieldLabelConversionFunc in pkg/apis/*/v1/conversion.go.
var selectable = map[string]string{
	"Pod": "spec.nodeName spec.host=spec.nodeName spec.restartPolicy spec.schedulerName spec.serviceAccountName spec.hostNetwork " +
		"status.phase status.podIP status.podIPs status.nominatedNodeName",
	"Node":                  "spec.unschedulable",
	"Namespace":             "status.phase",
	"Secret":                "type",
	"Service":               "spec.clusterIP spec.type",
	"ReplicationController": "status.replicas",
	"Job.batch":             "status.successful",
	"Event": "involvedObject.kind involvedObject.namespace involvedObject.name involvedObject.uid involvedObject.apiVersion " +
		"involvedObject.resourceVersion involvedObject.fieldPath reason reportingComponent source type",
	"Event.events.k8s.io": "regarding.kind=involvedObject.kind regarding.namespace=involvedObject.namespace regarding.name=involvedObject.name " +
		"regarding.uid=involvedObject.uid regarding.apiVersion=involvedObject.apiVersion regarding.resourceVersion=involvedObject.resourceVersion " +
		"regarding.fieldPath=involvedObject.fieldPath reason reportingController=reportingComponent type",
	"CertificateSigningRequest.certificates.k8s.io": "spec.signerName",
	"ClusterTrustBundle.certificates.k8s.io":        "spec.signerName",
	"ResourceSlice.resource.k8s.io":                 "spec.nodeName spec.driver spec.pool.name",
}

// storedField returns the name that a field of a selector has in stored objects, or the server's refusal.
func (r *Resource) storedField(label, value string) (string, string, error) {
	own, special := selectable[r.GVK.GroupKind().String()]
	if !special && !r.Custom {
		return runtime.DefaultMetaV1FieldSelectorConversion(label, value)
	}
	if label == nameField || label == namespaceField && r.Namespaced || slices.Contains(r.SelectableFields(), label) {
		return label, value, nil
	}
	for field := range strings.FieldsSeq(own) {
		if name, stored, _ := strings.Cut(field, "="); name == label {
			return cmp.Or(stored, name), value, nil
		}
	}
	switch r.GVK.GroupKind().String() {
	case "Job.batch":
		return "", "", fmt.Errorf("field label %q not supported for Job", label)
	case "ResourceSlice.resource.k8s.io":
		return "", "", fmt.Errorf("field label not supported for %s: %s", r.GVK, label)
	}
	return "", "", fmt.Errorf("field label not supported: %s", label)
}

// SelectableFields returns the fields that the resource's definition offers to field selectors.
func (r *Resource) SelectableFields() (names []string) {
	declared, _ := r.declared()["selectableFields"].([]any)
	for _, item := range declared {
		field, _ := item.(map[string]any)
		path, _ := field["jsonPath"].(string)
		names = append(names, strings.TrimPrefix(path, "."))
	}
	return names
}

// objectFields gives a field selector the values of a stored object.
type objectFields struct{ obj store.Object }

func (objectFields) Has(string) bool { return true }

// Get returns a field that storedField has accepted. Source: the ToSelectableFields of each kind in pkg/registry.
func (f objectFields) Get(field string) string {
	switch field {
	case nameField:
		return f.obj.GetName()
	case namespaceField:
		return f.obj.GetNamespace()
	}
	switch o := f.obj.(type) {
	case *corev1.Pod:
		return podField(o, field)
	case *corev1.Node:
		return strconv.FormatBool(o.Spec.Unschedulable)
	case *corev1.Namespace:
		return string(o.Status.Phase)
	case *corev1.Secret:
		return string(o.Type)
	case *corev1.Service:
		if field == "spec.type" {
			return string(o.Spec.Type)
		}
		return o.Spec.ClusterIP
	case *batchv1.Job:
		return strconv.Itoa(int(o.Status.Succeeded))
	case *unstructured.Unstructured:
		return textAt(o.Object, field)
	case *kinds.Other:
		return otherField(o, field)
	}
	return ""
}

func podField(pod *corev1.Pod, field string) string {
	switch field {
	case "spec.nodeName":
		return pod.Spec.NodeName
	case "spec.restartPolicy":
		return string(pod.Spec.RestartPolicy)
	case "spec.schedulerName":
		return pod.Spec.SchedulerName
	case "spec.serviceAccountName":
		return pod.Spec.ServiceAccountName
	case "spec.hostNetwork":
		return strconv.FormatBool(pod.Spec.HostNetwork)
	case "status.phase":
		return string(pod.Status.Phase)
	case "status.podIP":
		return pod.Status.PodIP
	case "status.nominatedNodeName":
		return pod.Status.NominatedNodeName
	}
	return "" // Kubernetes accepts status.podIPs, but gives it no value
}

func otherField(o *kinds.Other, field string) string {
	switch {
	case o.Kind == "Event" && field == "source":
		return cmp.Or(textAt(o.Body, "source.component"), textAt(o.Body, "reportingComponent"))
	case o.Kind == "ReplicationController":
		return cmp.Or(textAt(o.Body, field), "0")
	}
	return textAt(o.Body, field)
}

// textAt returns the value at a path with dots as text, or "".
func textAt(content map[string]any, path string) string {
	value, _, _ := unstructured.NestedFieldNoCopy(content, strings.Split(path, ".")...)
	if value == nil {
		return ""
	}
	return fmt.Sprint(value)
}
