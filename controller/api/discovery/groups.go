package discovery

import (
	"cmp"
	"slices"
	"strings"

	apidiscoveryv2 "k8s.io/api/apidiscovery/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/version"

	"statefulsim/controller/api"
)

// groups are the served API groups, the core group first.
type groups []*group

type group struct {
	name     string
	versions []*groupVersion // the preferred one first
}

type groupVersion struct {
	schema.GroupVersion
	resources []*api.Resource
}

// priorities has the first word of each built-in group, in the order in which kubectl tries them for an ambiguous name.
// Source: pkg/controlplane/apiserver/aggregator.go:DefaultGenericAPIServicePriorities, cmd/kube-apiserver/app/aggregator.go.
var priorities = []string{"", "apiregistration", "apps", "events", "authentication", "authorization", "autoscaling", "batch", "certificates", "networking",
	"policy", "rbac", "storage", "admissionregistration", "apiextensions", "scheduling", "coordination", "node", "discovery", "resource", "flowcontrol"}

func rank(r *api.Resource) int {
	word, _, _ := strings.Cut(r.GVK.Group, ".")
	if at := slices.Index(priorities, word); at >= 0 && !r.Custom {
		return at
	}
	return len(priorities)
}

func groupsOf(resources []*api.Resource) (all groups) {
	ranks := map[string]int{}
	for _, r := range slices.Backward(resources) { // a built-in resource decides, also if a definition uses its group
		ranks[r.GVK.Group] = rank(r)
	}
	slices.SortStableFunc(resources, func(a, b *api.Resource) int {
		return cmp.Or(cmp.Compare(ranks[a.GVK.Group], ranks[b.GVK.Group]), cmp.Compare(a.GVK.Group, b.GVK.Group),
			version.CompareKubeAwareVersionStrings(b.GVK.Version, a.GVK.Version))
	})
	var g *group
	var v *groupVersion
	for _, r := range resources {
		if g == nil || g.name != r.GVK.Group {
			g = &group{name: r.GVK.Group}
			all = append(all, g)
		}
		if v == nil || v.GroupVersion != r.GVK.GroupVersion() {
			v = &groupVersion{GroupVersion: r.GVK.GroupVersion()}
			g.versions = append(g.versions, v)
		}
		v.resources = append(v.resources, r)
	}
	return all
}

// versions returns the versions of all groups.
func (all groups) versions() (versions []*groupVersion) {
	for _, g := range all {
		versions = append(versions, g.versions...)
	}
	return versions
}

func (v *groupVersion) path() string {
	if v.Group == "" {
		return "/api/" + v.Version
	}
	return "/apis/" + v.String()
}

func (all groups) rootPaths() metav1.RootPaths {
	paths := []string{"/api", "/apis", "/openapi/v2", "/openapi/v3", "/version"}
	for _, g := range all[1:] {
		paths = append(paths, "/apis/"+g.name)
	}
	for _, v := range all.versions() {
		paths = append(paths, v.path())
	}
	slices.Sort(paths)
	return metav1.RootPaths{Paths: paths}
}

func (all groups) list() metav1.APIGroupList {
	list := metav1.APIGroupList{TypeMeta: metav1.TypeMeta{Kind: "APIGroupList", APIVersion: "v1"}}
	for _, g := range all[1:] {
		list.Groups = append(list.Groups, g.described(metav1.TypeMeta{}))
	}
	return list
}

func (g *group) described(as metav1.TypeMeta) metav1.APIGroup {
	described := metav1.APIGroup{TypeMeta: as, Name: g.name}
	for _, v := range g.versions {
		described.Versions = append(described.Versions, metav1.GroupVersionForDiscovery{GroupVersion: v.String(), Version: v.Version})
	}
	described.PreferredVersion = described.Versions[0]
	return described
}

func (v *groupVersion) list() metav1.APIResourceList {
	list := metav1.APIResourceList{TypeMeta: metav1.TypeMeta{Kind: "APIResourceList"}, GroupVersion: v.String()}
	if v.Group != "" {
		list.APIVersion = "v1"
	}
	for _, r := range v.resources {
		list.APIResources = append(list.APIResources, metav1.APIResource{Name: r.Plural, SingularName: r.Singular, Namespaced: r.Namespaced,
			Kind: r.GVK.Kind, Verbs: r.Verbs, ShortNames: r.Short, Categories: r.Categories})
		for _, sub := range r.Subresources {
			described := metav1.APIResource{Name: r.Plural + "/" + sub.Name, Namespaced: r.Namespaced, Kind: sub.GVK.Kind, Verbs: sub.Verbs}
			if sub.GVK.GroupVersion() != v.GroupVersion {
				described.Group, described.Version = sub.GVK.Group, sub.GVK.Version
			}
			list.APIResources = append(list.APIResources, described)
		}
	}
	return list
}

// aggregated returns the core group or all others, with their resources.
func (all groups) aggregated(core bool) apidiscoveryv2.APIGroupDiscoveryList {
	list := apidiscoveryv2.APIGroupDiscoveryList{TypeMeta: metav1.TypeMeta{Kind: "APIGroupDiscoveryList", APIVersion: apidiscoveryv2.SchemeGroupVersion.String()}}
	for _, g := range all {
		if core != (g.name == "") {
			continue
		}
		item := apidiscoveryv2.APIGroupDiscovery{ObjectMeta: metav1.ObjectMeta{Name: g.name}}
		for _, v := range g.versions {
			described := apidiscoveryv2.APIVersionDiscovery{Version: v.Version, Freshness: apidiscoveryv2.DiscoveryFreshnessCurrent}
			for _, r := range v.resources {
				described.Resources = append(described.Resources, aggregatedResource(r))
			}
			item.Versions = append(item.Versions, described)
		}
		list.Items = append(list.Items, item)
	}
	return list
}

func aggregatedResource(r *api.Resource) apidiscoveryv2.APIResourceDiscovery {
	described := apidiscoveryv2.APIResourceDiscovery{Resource: r.Plural, ResponseKind: (*metav1.GroupVersionKind)(&r.GVK), Scope: apidiscoveryv2.ScopeCluster,
		SingularResource: r.Singular, Verbs: r.Verbs, ShortNames: r.Short, Categories: r.Categories}
	if r.Namespaced {
		described.Scope = apidiscoveryv2.ScopeNamespace
	}
	for _, sub := range r.Subresources {
		described.Subresources = append(described.Subresources,
			apidiscoveryv2.APISubresourceDiscovery{Subresource: sub.Name, ResponseKind: (*metav1.GroupVersionKind)(&sub.GVK), Verbs: sub.Verbs})
	}
	return described
}
