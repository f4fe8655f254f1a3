package store

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// APIServer is the Service by which pods find the API server. It belongs to the cluster, so that only listings show it.
var APIServer = Key{Kind: Service, Namespace: metav1.NamespaceDefault, Name: "kubernetes"}

// restore brings back what every cluster or namespace has after somebody deleted it.
// Source: pkg/controlplane/controller/kubernetesservice/controller.go:UpdateKubernetesService, and those of furnish.
func (s *Store) restore(now time.Time, deleted Object) {
	switch KeyOf(deleted).Kind {
	case ServiceAccount, ConfigMap:
		s.furnish(now, deleted.GetNamespace())
	case Service:
		if KeyOf(deleted) == APIServer {
			s.supply(now, shallow(deleted))
		}
	}
}

// furnish adds what every namespace has: controllers create it within milliseconds, and again if somebody deletes it. See supply.
// Source: pkg/controller/serviceaccount/serviceaccounts_controller.go:syncNamespace,
// pkg/controller/certificates/rootcacertpublisher/publisher.go:syncNamespace.
func (s *Store) furnish(now time.Time, name string) {
	namespace, ok := Get[*corev1.Namespace](s.view, "", name)
	if !ok || namespace.DeletionTimestamp != nil {
		return
	}
	for _, obj := range []Object{
		&corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: name, Name: "default"}},
		&corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{Namespace: name, Name: "kube-root-ca.crt", Annotations: map[string]string{"kubernetes.io/description": aboutRootCA}},
			Data:       map[string]string{"ca.crt": NoCertificate},
		},
	} {
		if _, there := s.view.Object(KeyOf(obj)); !there {
			s.supply(now, obj)
		}
	}
}

// supply adds an object that the cluster provides. Within the cluster only quotas and listings depend on it, so a change is reported only
// if programs outside may be watching.
func (s *Store) supply(now time.Time, obj Object) {
	if !s.served {
		s.Keep(now, obj)
		return
	}
	s.created++
	obj.SetUID(s.uid(s.created, KeyOf(obj)))
	obj.SetCreationTimestamp(wholeSeconds(now))
	s.commit(KindOf(obj), nil, obj)
}

// NoCertificate stands for a certificate where a cluster has one: connections are not encrypted here.
const NoCertificate = "-----BEGIN CERTIFICATE-----\n-----END CERTIFICATE-----\n"

const aboutRootCA = "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or " +
	"kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters."
