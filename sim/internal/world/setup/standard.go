package setup

import (
	"net/netip"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/api/admission"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/apiserver"
	"statefulsim/sim/internal/cluster"
)

// keepStandard adds what every cluster has from the start and nothing depends on: the last of its namespaces, the
// classes of system pods, the Service by which pods find the API server, and what that tells its extensions. Source:
// pkg/controlplane/controller: systemnamespaces, kubernetesservice, clusterauthenticationtrust and legacytokentracking.
func keepStandard(c *cluster.Cluster) {
	api := netip.MustParseAddrPort(apiserver.Address)
	port := int32(api.Port())
	service := &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: store.APIServer.Namespace, Name: store.APIServer.Name,
			Labels: map[string]string{"component": "apiserver", "provider": "kubernetes"},
		},
		Spec: corev1.ServiceSpec{ClusterIP: "10.96.0.1", IPFamilyPolicy: new(corev1.IPFamilyPolicySingleStack),
			Ports: []corev1.ServicePort{{Name: "https", Port: 443, TargetPort: intstr.FromInt32(port)}}},
	}
	store.Default(service)
	objects := []store.Object{
		&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: metav1.NamespacePublic}},
		service,
		&discoveryv1.EndpointSlice{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: service.Namespace, Name: service.Name,
				Labels: map[string]string{discoveryv1.LabelServiceName: service.Name},
			},
			AddressType: discoveryv1.AddressTypeIPv4,
			Ports: []discoveryv1.EndpointPort{{Name: new("https"), Port: &port,
				Protocol: new(corev1.ProtocolTCP)}},
			Endpoints: []discoveryv1.Endpoint{{Addresses: []string{api.Addr().String()},
				Conditions: discoveryv1.EndpointConditions{Ready: new(true)}}},
		},
		&corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: metav1.NamespaceSystem, Name: "extension-apiserver-authentication",
			},
			Data: map[string]string{
				"client-ca-file": store.NoCertificate, "requestheader-client-ca-file": store.NoCertificate,
				"requestheader-allowed-names":        `["front-proxy-client"]`,
				"requestheader-extra-headers-prefix": `["X-Remote-Extra-"]`,
				"requestheader-group-headers":        `["X-Remote-Group"]`,
				"requestheader-username-headers":     `["X-Remote-User"]`,
			},
		},
		&corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: metav1.NamespaceSystem, Name: "kube-apiserver-legacy-service-account-token-tracking",
			},
			Data: map[string]string{"since": c.API().Now.UTC().Format(time.DateOnly)},
		},
	}
	if c.Scenario.Endpoints { // the API server writes these itself: pkg/controlplane/reconcilers/lease.go
		objects = append(objects, &kinds.Other{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "Endpoints"},
			ObjectMeta: metav1.ObjectMeta{
				Namespace: service.Namespace, Name: service.Name,
				Labels: map[string]string{discoveryv1.LabelSkipMirror: "true"},
			},
			Body: map[string]any{
				"subsets": []any{map[string]any{"addresses": []any{map[string]any{"ip": api.Addr().String()}},
					"ports": []any{map[string]any{
						"name": "https", "port": int64(port), "protocol": string(corev1.ProtocolTCP),
					}}}},
			}})
	}
	for _, class := range admission.SystemClasses() {
		objects = append(objects, class)
	}
	for _, obj := range objects {
		keep(c, obj)
	}
}

// keep stores an object as if it had always existed.
func keep(c *cluster.Cluster, obj store.Object) {
	if namespace, is := obj.(*corev1.Namespace); is {
		namespace.Labels = map[string]string{corev1.LabelMetadataName: namespace.Name}
		namespace.Spec.Finalizers = []corev1.FinalizerName{corev1.FinalizerKubernetes}
		namespace.Status.Phase = corev1.NamespaceActive
	}
	c.Store.Keep(c.API().Now, obj)
}
