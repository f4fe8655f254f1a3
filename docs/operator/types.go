package main

import (
	"maps"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
)

// MysqlCluster is a MySQL of several pods. manifests/crd.yaml defines it.
type MysqlCluster struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec struct {
		Size        int32             `json:"size"`
		Annotations map[string]string `json:"annotations,omitempty"`
	} `json:"spec"`
	Status struct {
		Ready int32 `json:"ready"`
	} `json:"status"`
}

// MysqlClusterList is a list of MysqlClusters.
type MysqlClusterList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`

	Items []MysqlCluster `json:"items"`
}

// DeepCopyObject implements runtime.Object.
func (m *MysqlCluster) DeepCopyObject() runtime.Object {
	c := *m
	m.ObjectMeta.DeepCopyInto(&c.ObjectMeta)
	c.Spec.Annotations = maps.Clone(m.Spec.Annotations)
	return &c
}

// DeepCopyObject implements runtime.Object.
func (l *MysqlClusterList) DeepCopyObject() runtime.Object {
	c := &MysqlClusterList{TypeMeta: l.TypeMeta, ListMeta: *l.ListMeta.DeepCopy()}
	for i := range l.Items {
		c.Items = append(c.Items, *l.Items[i].DeepCopyObject().(*MysqlCluster))
	}
	return c
}

// scheme has Kubernetes' kinds and the operator's.
var scheme = func() *runtime.Scheme {
	s := runtime.NewScheme()
	utilruntime.Must(clientgoscheme.AddToScheme(s))
	version := schema.GroupVersion{Group: "db.example.com", Version: "v1"}
	s.AddKnownTypes(version, &MysqlCluster{}, &MysqlClusterList{})
	metav1.AddToGroupVersion(s, version)
	return s
}()
