package serve

import (
	"fmt"
	"iter"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	"k8s.io/component-helpers/auth/rbac/validation"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
)

// policy reads the roles and bindings of a cluster. Source: pkg/registry/rbac/validation/rule.go, plugin/pkg/auth/authorizer/rbac/rbac.go.
type policy struct{ view *store.View }

// The rules that every cluster has. They are not stored as objects. Source: plugin/pkg/auth/authorizer/rbac/bootstrappolicy.
// Left out: admin, edit, view and the other system roles, so a binding to one grants nothing, and what all ServiceAccounts may read about
// the issuer of tokens and ClusterTrustBundles. The roles behind forAnybody and forUsers cannot be bound by name.
var (
	everything = []rbacv1.PolicyRule{{Verbs: []string{"*"}, APIGroups: []string{"*"}, Resources: []string{"*"}},
		{Verbs: []string{"*"}, NonResourceURLs: []string{"*"}}}
	forAnybody = []rbacv1.PolicyRule{{Verbs: []string{"get"}, NonResourceURLs: []string{"/healthz", "/livez", "/readyz", "/version", "/version/"}}}
	forUsers   = []rbacv1.PolicyRule{
		{Verbs: []string{"get"}, NonResourceURLs: []string{"/api", "/api/*", "/apis", "/apis/*", "/openapi", "/openapi/*"}},
		{Verbs: []string{"create"}, APIGroups: []string{"authorization.k8s.io"}, Resources: []string{"selfsubjectaccessreviews", "selfsubjectrulesreviews"}},
		{Verbs: []string{"create"}, APIGroups: []string{"authentication.k8s.io"}, Resources: []string{"selfsubjectreviews"}}}
	standardRoles = map[roleName][]rbacv1.PolicyRule{
		{"", "cluster-admin"}: everything,
		{"", "system:auth-delegator"}: {{Verbs: []string{"create"}, APIGroups: []string{"authentication.k8s.io"}, Resources: []string{"tokenreviews"}},
			{Verbs: []string{"create"}, APIGroups: []string{"authorization.k8s.io"}, Resources: []string{"subjectaccessreviews"}}},
		{metav1.NamespaceSystem, "extension-apiserver-authentication-reader"}: {{Verbs: []string{"get", "list", "watch"}, APIGroups: []string{""},
			Resources: []string{"configmaps"}, ResourceNames: []string{"extension-apiserver-authentication"}}},
	}
)

// roleName names a Role or, without a namespace, a ClusterRole.
type roleName struct{ namespace, name string }

// rbacObjects iterates over the objects of a resource of RBAC in a namespace. With a name it yields only that one.
func rbacObjects[T store.Object](p policy, plural, namespace, name string) iter.Seq[T] {
	r := api.Find(p.view, rbacv1.GroupName, "v1", plural)
	return func(yield func(T) bool) {
		for obj := range p.view.Objects(r.Kind) {
			if obj.GetNamespace() == namespace && (name == "" || obj.GetName() == name) && !yield(r.Present(obj).(T)) {
				return
			}
		}
	}
}

// role returns the rules to which a binding in a namespace refers.
func (p policy) role(ref rbacv1.RoleRef, namespace string) ([]rbacv1.PolicyRule, error) {
	singular := "role"
	if ref.Kind == "Role" {
		for role := range rbacObjects[*rbacv1.Role](p, "roles", namespace, ref.Name) {
			return role.Rules, nil
		}
	} else {
		singular, namespace = "clusterrole", ""
		for role := range rbacObjects[*rbacv1.ClusterRole](p, "clusterroles", "", ref.Name) {
			return p.aggregated(role, map[string]bool{}), nil
		}
	}
	if rules, is := standardRoles[roleName{namespace, ref.Name}]; is {
		return rules, nil
	}
	return nil, apierrors.NewNotFound(rbacv1.Resource(singular), ref.Name)
}

// aggregated returns the rules that a ClusterRole would have after the work of pkg/controller/clusterroleaggregation.
func (p policy) aggregated(role *rbacv1.ClusterRole, seen map[string]bool) (rules []rbacv1.PolicyRule) {
	if seen[role.Name] = true; role.AggregationRule == nil {
		return role.Rules
	}
	for _, wanted := range role.AggregationRule.ClusterRoleSelectors {
		selector, err := metav1.LabelSelectorAsSelector(&wanted)
		for part := range rbacObjects[*rbacv1.ClusterRole](p, "clusterroles", "", "") {
			if err == nil && !seen[part.Name] && selector.Matches(labels.Set(part.Labels)) {
				rules = append(rules, p.aggregated(part, seen)...)
			}
		}
	}
	return rules
}

// rules returns what somebody may do in a namespace or, with "", in the whole cluster. The error names bound roles that do not exist.
func (p policy) rules(who identity, namespace string) ([]rbacv1.PolicyRule, error) {
	if slices.Contains(who.groups, masters) {
		return everything, nil
	}
	var rules []rbacv1.PolicyRule
	if slices.Contains(who.groups, authenticated) {
		rules = slices.Concat(forAnybody, forUsers)
	} else if slices.Contains(who.groups, unauthenticated) {
		rules = slices.Clone(forAnybody)
	}
	var missing []error
	bind := func(subjects []rbacv1.Subject, ref rbacv1.RoleRef, in string) {
		if slices.ContainsFunc(subjects, func(s rbacv1.Subject) bool { return who.is(s, in) }) {
			granted, err := p.role(ref, in)
			rules, missing = append(rules, granted...), append(missing, err)
		}
	}
	for b := range rbacObjects[*rbacv1.ClusterRoleBinding](p, "clusterrolebindings", "", "") {
		bind(b.Subjects, b.RoleRef, "")
	}
	if namespace != "" {
		for b := range rbacObjects[*rbacv1.RoleBinding](p, "rolebindings", namespace, "") {
			bind(b.Subjects, b.RoleRef, namespace)
		}
	}
	return rules, utilerrors.NewAggregate(missing)
}

// is reports whether the subject of a binding in a namespace means this user.
func (who identity) is(s rbacv1.Subject, namespace string) bool {
	switch s.Kind {
	case rbacv1.UserKind:
		return s.Name == who.name
	case rbacv1.GroupKind:
		return slices.Contains(who.groups, s.Name)
	}
	if s.Namespace != "" {
		namespace = s.Namespace
	}
	return s.Kind == rbacv1.ServiceAccountKind && who.name == accountPrefix+namespace+":"+s.Name
}

// allows reports whether somebody may do something. The reason of a refusal is empty unless a role is missing; upstream also gives one for
// what it allows. For one action Covers agrees with pkg/apis/rbac/v1/evaluation_helpers.go, except that there
// the resource name "" matches a request without a name.
func (p policy) allows(who identity, a action) (allowed bool, reason string) {
	rules, missing := p.rules(who, a.namespace)
	if allowed, _ = validation.Covers(rules, []rbacv1.PolicyRule{a.rule()}); !allowed && missing != nil {
		reason = fmt.Sprintf("RBAC: %v", missing)
	}
	return allowed, reason
}
