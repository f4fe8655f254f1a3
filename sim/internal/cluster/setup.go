package cluster

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/apiserver"
)

// oneFamily changes an IPv6-only Service to IPv4. The simulated network has only one IP family, and it does not matter which.
func oneFamily(obj store.Object) {
	if service, is := obj.(*corev1.Service); is && slices.Equal(service.Spec.IPFamilies, []corev1.IPFamily{corev1.IPv6Protocol}) {
		service.Spec.IPFamilies = nil
	}
}

// Create applies one object. Objects of a scenario are validated before the run, so an error is a bug in the simulator, except for a refusal
// by admission, which depends on other objects and is returned.
func (c *Cluster) Create(obj store.Object) (refusal error) {
	oneFamily(obj)
	_, err := c.API().Create(obj)
	if err != nil && !apierrors.IsForbidden(err) {
		c.Fail("create "+store.KeyOf(obj).String(), err)
	}
	return err
}

// NodeObject returns the machine's Node as it is when it has just joined, and is healthy.
func (m *Machine) NodeObject() *corev1.Node {
	n, s := m.spec, m.Cluster.Scenario
	capacity := corev1.ResourceList{
		corev1.ResourceCPU: resource.MustParse(n.CPU), corev1.ResourceMemory: resource.MustParse(n.Memory),
		corev1.ResourcePods: *resource.NewQuantity(n.Pods, resource.DecimalSI),
	}
	return &corev1.Node{
		ObjectMeta: metav1.ObjectMeta{Name: n.Name, Labels: nodeLabels(n, s)},
		Spec:       corev1.NodeSpec{Taints: taints(n.Taints)},
		Status: corev1.NodeStatus{Capacity: capacity, Allocatable: capacity, NodeInfo: corev1.NodeSystemInfo{KubeletVersion: "v" + s.Kubernetes.Number() + ".0"},
			Conditions: []corev1.NodeCondition{
				{Type: corev1.NodeMemoryPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasSufficientMemory"},
				{Type: corev1.NodeDiskPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasNoDiskPressure"},
				{Type: corev1.NodePIDPressure, Status: corev1.ConditionFalse, Reason: "KubeletHasSufficientPID"},
				{Type: corev1.NodeReady, Status: corev1.ConditionTrue, Reason: "KubeletReady"},
			},
			Addresses: []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: m.address(0)}, {Type: corev1.NodeHostName, Address: n.Name}}},
	}
}

// isDefaultClass marks the StorageClass for claims without a class.
const isDefaultClass = "storageclass.kubernetes.io/is-default-class"

// StandardClass returns a default class like that of managed clusters: a disk in one zone, created where its pod is scheduled. It returns nil
// if the manifests have a class of this name. The class is not the default if the manifests have another default.
func (c *Cluster) StandardClass() *storagev1.StorageClass {
	wait, reclaim, expand := storagev1.VolumeBindingWaitForFirstConsumer, corev1.PersistentVolumeReclaimDelete, true
	standard := &storagev1.StorageClass{
		ObjectMeta:  metav1.ObjectMeta{Name: "standard", Annotations: map[string]string{isDefaultClass: "true"}},
		Provisioner: driver, VolumeBindingMode: &wait, ReclaimPolicy: &reclaim, AllowVolumeExpansion: &expand,
	}
	for _, m := range c.Scenario.Objects {
		class, ok := m.Object.(*storagev1.StorageClass)
		switch {
		case !ok:
		case class.Name == standard.Name:
			return nil
		case class.Annotations[isDefaultClass] == "true":
			delete(standard.Annotations, isDefaultClass)
		}
	}
	return standard
}

// Validate checks the objects of a scenario against the API server's validation, which the parser does not do. It returns the errors with
// their positions in the files.
func Validate(s *scenarios.Scenario) scenarios.Problems {
	gates := apiserver.Gates(s.Kubernetes)
	var problems scenarios.Problems
	addresses := map[string]store.Key{}
	for _, m := range s.Objects {
		obj := m.Object.DeepCopyObject().(store.Object)
		gates.Default(obj)
		first := len(problems)
		if service, is := obj.(*corev1.Service); is && service.Spec.ClusterIP != "" && service.Spec.ClusterIP != corev1.ClusterIPNone {
			if other, taken := addresses[service.Spec.ClusterIP]; taken {
				what := fmt.Sprintf("%s: the address %s is already allocated to %s", store.KeyOf(obj), service.Spec.ClusterIP, other)
				problems = append(problems, m.Problem("spec.clusterIP", what, "remove clusterIP and clusterIPs, so that the cluster chooses one"))
			}
			addresses[service.Spec.ClusterIP] = store.KeyOf(obj)
		}
		for _, err := range gates.Validate(obj, nil) {
			p := m.Problem(err.Field, fmt.Sprintf("%s: %v", store.KeyOf(obj), err), cure(err)).Refusal()
			p.Brief = err.Error()
			problems = append(problems, p)
		}
		slices.SortStableFunc(problems[first:], func(a, b scenarios.Problem) int {
			return cmp.Or(a.Pos.Line-b.Pos.Line, a.Pos.Column-b.Pos.Column)
		})
	}
	return problems
}

// cure returns how to fix a validation error if the API server's message does not say.
func cure(err *field.Error) string {
	value, _ := err.BadValue.(string)
	switch {
	case strings.Contains(value, "${"):
		return "variables are not replaced here: use the output of envsubst, or of the tool that defines the variable"
	case err.Type == field.ErrorTypeRequired:
		return "add " + err.Field
	case err.Type == field.ErrorTypeDuplicate:
		return "use a different value for each"
	case err.Type == field.ErrorTypeNotFound:
		return "use one of the pod's volumes or of the set's volumeClaimTemplates"
	case err.Type == field.ErrorTypeForbidden:
		return "remove it"
	case err.Field == "spec.selector":
		return "use matchLabels with labels of the template"
	case err.Field == "spec.template.metadata.labels":
		return "add the labels of the selector to the template, or use labels of the template in the selector"
	}
	return ""
}

// taints parses taints in kubectl's syntax: key=value:Effect, or key:Effect.
func taints(all []string) (list []corev1.Taint) {
	for _, text := range all {
		what, effect, _ := strings.Cut(text, ":")
		key, value, _ := strings.Cut(what, "=")
		list = append(list, corev1.Taint{Key: key, Value: value, Effect: corev1.TaintEffect(effect)})
	}
	return list
}
