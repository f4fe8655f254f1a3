package api

import (
	"reflect"
	"strings"
	"sync"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	certificatesv1 "k8s.io/api/certificates/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	networkingv1 "k8s.io/api/networking/v1"
	nodev1 "k8s.io/api/node/v1"
	policyv1 "k8s.io/api/policy/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	storagev1 "k8s.io/api/storage/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/kinds"
)

// catalog has the resources that every cluster serves.
type catalog struct {
	all    []*Resource
	byPath map[schema.GroupVersionResource]*Resource
}

// builtIn builds the catalog on first use, so that a plain run does not pay for it.
var builtIn = sync.OnceValue(func() *catalog {
	c := &catalog{byPath: map[schema.GroupVersionResource]*Resource{}}
	for _, kind := range kinds.All() {
		c.add(kind.GroupVersionKind(), reflect.TypeOf(kind.New()).Elem())
	}
	for group, objects := range unplayed() {
		for _, obj := range objects {
			t := reflect.TypeOf(obj).Elem()
			c.add(schema.GroupVersionKind{Group: group, Version: "v1", Kind: t.Name()}, t)
		}
	}
	for group, names := range untyped() {
		for _, name := range names {
			c.add(schema.GroupVersionKind{Group: group, Version: "v1", Kind: name}, nil)
		}
	}
	c.add(autoscalingv1.SchemeGroupVersion.WithKind("HorizontalPodAutoscaler"), reflect.TypeFor[autoscalingv1.HorizontalPodAutoscaler]())
	c.addExceptions()
	sortResources(c.all)
	return c
})

// unplayed has the built-in kinds that nothing simulates, by group. All are served as v1.
func unplayed() map[string][]any {
	return map[string][]any{
		//lint:ignore SA1019 Kubernetes still serves Endpoints.
		"": {(*corev1.Binding)(nil), (*corev1.ComponentStatus)(nil), (*corev1.Endpoints)(nil), (*corev1.Event)(nil), (*corev1.PodTemplate)(nil),
			(*corev1.ReplicationController)(nil)},
		admissionv1.GroupName: {(*admissionv1.MutatingAdmissionPolicy)(nil), (*admissionv1.MutatingAdmissionPolicyBinding)(nil),
			(*admissionv1.MutatingWebhookConfiguration)(nil), (*admissionv1.ValidatingAdmissionPolicy)(nil),
			(*admissionv1.ValidatingAdmissionPolicyBinding)(nil), (*admissionv1.ValidatingWebhookConfiguration)(nil)},
		apiextensionsv1.GroupName:  {(*apiextensionsv1.CustomResourceDefinition)(nil)},
		authenticationv1.GroupName: {(*authenticationv1.SelfSubjectReview)(nil), (*authenticationv1.TokenReview)(nil)},
		authorizationv1.GroupName: {(*authorizationv1.LocalSubjectAccessReview)(nil), (*authorizationv1.SelfSubjectAccessReview)(nil),
			(*authorizationv1.SelfSubjectRulesReview)(nil), (*authorizationv1.SubjectAccessReview)(nil)},
		certificatesv1.GroupName: {(*certificatesv1.CertificateSigningRequest)(nil), (*certificatesv1.ClusterTrustBundle)(nil)},
		eventsv1.GroupName:       {(*eventsv1.Event)(nil)},
		networkingv1.GroupName:   {(*networkingv1.IPAddress)(nil), (*networkingv1.Ingress)(nil), (*networkingv1.IngressClass)(nil), (*networkingv1.ServiceCIDR)(nil)},
		nodev1.GroupName:         {(*nodev1.RuntimeClass)(nil)},
		rbacv1.GroupName:         {(*rbacv1.ClusterRole)(nil), (*rbacv1.ClusterRoleBinding)(nil), (*rbacv1.Role)(nil), (*rbacv1.RoleBinding)(nil)},
		storagev1.GroupName:      {(*storagev1.CSIStorageCapacity)(nil), (*storagev1.VolumeAttributesClass)(nil)},
	}
}

// untyped has the built-in kinds whose Go types are not worth their size in the binary. They are served as JSON and YAML only.
func untyped() map[string][]string {
	return map[string][]string{
		"apiregistration.k8s.io":       {"APIService"},
		"flowcontrol.apiserver.k8s.io": {"FlowSchema", "PriorityLevelConfiguration"},
		"resource.k8s.io":              {"DeviceClass", "ResourceClaim", "ResourceClaimTemplate", "ResourceSlice"},
	}
}

// add adds a resource with what follows from its kind and its Go type.
func (c *catalog) add(gvk schema.GroupVersionKind, t reflect.Type) {
	kind := kinds.InGroup(gvk.Group, gvk.Kind)
	r := &Resource{GVK: gvk, Kind: kind, Plural: kind.GroupResource().Resource, Singular: strings.ToLower(gvk.Kind), Short: strings.Fields(kind.Short()),
		Namespaced: kind.Namespaced(), Verbs: allVerbs, Type: t, Custom: kind.Registered() && kind.Custom()}
	switch {
	case strings.HasSuffix(gvk.Kind, "SnapshotClass"), strings.HasSuffix(gvk.Kind, "SnapshotContent"): // their short names have plurals
		r.Short = append(r.Short, strings.Replace(kind.Short()+"s", "sss", "sses", 1))
	case kind.InAll():
		r.Categories = []string{"all"}
	case gvk.Group == admissionv1.GroupName, gvk.Group == apiextensionsv1.GroupName, gvk.Kind == "APIService":
		r.Categories = []string{"api-extensions"}
	}
	if strings.HasSuffix(gvk.Kind, "Review") {
		r.Verbs, r.Namespaced = []string{"create"}, strings.HasPrefix(gvk.Kind, "Local")
	} else if hasStatus(r) {
		r.Subresources = []Subresource{{"status", partVerbs, gvk, t}}
	}
	c.all = append(c.all, r)
	c.byPath[gvk.GroupVersion().WithResource(r.Plural)] = r
}

// hasStatus reports whether a built-in resource has the subresource status. Velero's definitions have none.
func hasStatus(r *Resource) bool {
	if r.Type == nil {
		return r.GVK.Group != "resource.k8s.io" || r.GVK.Kind == "ResourceClaim"
	}
	_, has := r.Type.FieldByName("Status")
	return has && r.GVK.Group != "velero.io"
}

// addExceptions adds what cannot be derived. Source: pkg/registry/*/rest/storage_*.go.
func (c *catalog) addExceptions() {
	in := func(group, plural string) *Resource {
		return c.byPath[schema.GroupVersionResource{Group: group, Version: "v1", Resource: plural}]
	}
	part := func(r *Resource, name string, verbs ...string) {
		r.Subresources = append(r.Subresources, Subresource{name, verbs, r.GVK, r.Type})
	}
	takes := func(r *Resource, name, group string, obj any, verbs ...string) {
		t := reflect.TypeOf(obj).Elem()
		r.Subresources = append(r.Subresources, Subresource{name, verbs, schema.GroupVersionKind{Group: group, Version: "v1", Kind: t.Name()}, t})
	}
	for _, r := range []*Resource{in("apps", "statefulsets"), in("apps", "deployments"), in("apps", "replicasets"), in("", "replicationcontrollers")} {
		r.Subresources = append(r.Subresources, scale)
	}
	pods, proxied := in("", "pods"), []string{"create", "delete", "get", "patch", "update"}
	part(pods, "ephemeralcontainers", partVerbs...)
	part(pods, "resize", partVerbs...)
	part(pods, "log", "get")
	part(in("", "namespaces"), "finalize", "update")
	part(in(certificatesv1.GroupName, "certificatesigningrequests"), "approval", partVerbs...)
	takes(pods, "binding", "", (*corev1.Binding)(nil), "create")
	takes(pods, "eviction", policyv1.GroupName, (*policyv1.Eviction)(nil), "create")
	takes(pods, "attach", "", (*corev1.PodAttachOptions)(nil), "create", "get")
	takes(pods, "exec", "", (*corev1.PodExecOptions)(nil), "create", "get")
	takes(pods, "portforward", "", (*corev1.PodPortForwardOptions)(nil), "create", "get")
	takes(pods, "proxy", "", (*corev1.PodProxyOptions)(nil), proxied...)
	takes(in("", "nodes"), "proxy", "", (*corev1.NodeProxyOptions)(nil), proxied...)
	takes(in("", "services"), "proxy", "", (*corev1.ServiceProxyOptions)(nil), proxied...)
	takes(in("", "serviceaccounts"), "token", authenticationv1.GroupName, (*authenticationv1.TokenRequest)(nil), "create")

	in("", "bindings").Verbs = []string{"create"}
	in("", "componentstatuses").Verbs = []string{"get", "list"}
	in("", "namespaces").Verbs = []string{"create", "delete", "get", "list", "patch", "update", "watch"}
	in("", "replicationcontrollers").Categories = []string{"all"}
	in(apiextensionsv1.GroupName, "customresourcedefinitions").Short = []string{"crd", "crds"}
	in(eventsv1.GroupName, "events").Kind = in("", "events").Kind
}
