package serve

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/component-helpers/auth/rbac/validation"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
)

// action is what somebody wants to do: to a resource, or else to a path.
type action struct {
	verb, path                                    string
	group, resource, subresource, namespace, name string
}

// actionOf returns what a request wants to do. Source: k8s.io/apiserver pkg/endpoints/request/requestinfo.go:NewRequestInfo.
func actionOf(t api.Target, verb string) action {
	a := action{verb: verb, group: t.GVK.Group, resource: t.Plural, subresource: t.Subresource, namespace: t.Namespace, name: t.Name}
	if t.Kind == store.Namespace { // so a RoleBinding can grant access to its own namespace
		a.namespace = t.Name
	}
	if selector, err := fields.ParseSelector(t.Query.Get("fieldSelector")); err == nil && a.name == "" && (verb == "list" || verb == "watch") {
		a.name, _ = selector.RequiresExactMatch("metadata.name")
	}
	return a
}

func (a action) fullResource() string { return strings.TrimSuffix(a.resource+"/"+a.subresource, "/") }

// rule returns the smallest rule that allows the action.
func (a action) rule() rbacv1.PolicyRule {
	if a.path != "" {
		return rbacv1.PolicyRule{Verbs: []string{a.verb}, NonResourceURLs: []string{a.path}}
	}
	rule := rbacv1.PolicyRule{Verbs: []string{a.verb}, APIGroups: []string{a.group}, Resources: []string{a.fullResource()}}
	if a.name != "" {
		rule.ResourceNames = []string{a.name}
	}
	return rule
}

// authorize refuses an action that the sender of a request may not do. The administrator, who is nil, may do everything.
// Source: k8s.io/apiserver pkg/endpoints/handlers/responsewriters/errors.go:ForbiddenStatusError.
func (p policy) authorize(who *identity, a action) error {
	if who == nil {
		return nil
	}
	allowed, reason := p.allows(*who, a)
	if allowed {
		return nil
	}
	what := fmt.Sprintf("resource %q in API group %q ", a.fullResource(), a.group)
	switch {
	case a.path != "":
		what = fmt.Sprintf("path %q", a.path)
	case a.namespace != "":
		what += fmt.Sprintf("in the namespace %q", a.namespace)
	default:
		what += "at the cluster scope"
	}
	if reason != "" {
		what += ": " + reason
	}
	text := fmt.Sprintf("User %q cannot %s %s", who.name, a.verb, what)
	return apierrors.NewForbidden(schema.GroupResource{Group: a.group, Resource: a.resource}, a.name, errors.New(text))
}

// admitSender notes who sends a request, and refuses it if RBAC does not allow it. What names nothing that is served gets its usual error later.
func (p policy) admitSender(call *call, req api.Request, isDocument bool) (err error) {
	if call.who, err = identify(call.r); call.who == nil {
		return err
	}
	if path, _, _ := strings.Cut(req.Path, "?"); isDocument {
		return p.authorize(call.who, action{verb: strings.ToLower(req.Method), path: path})
	}
	t, err := api.Parse(p.view, req.Path)
	if err != nil {
		return nil
	}
	verb, err := t.Verb(req.Method)
	if err != nil {
		return nil
	}
	return p.authorize(call.who, actionOf(t, verb))
}

// authorizeWrite makes the checks that depend on what is written: a write that creates needs the verb create, whatever its method, and nobody
// may grant what they do not have. A dry run shows what would be stored. Source: k8s.io/apiserver pkg/endpoints/handlers/update.go:withAuthorization.
// Left out: an Event that a PUT or an apply creates needs no create here. A write that is also invalid gets that error, where upstream may give the 403.
func (c *cluster) authorizeWrite(who *identity, view *store.View, t api.Target, req api.Request) error {
	if who == nil || req.Method == http.MethodDelete {
		return nil
	}
	p := policy{view}
	_, exists := view.Object(t.Key())
	mayCreate := !exists && req.Method != http.MethodPost && !isEvent(t)
	refused := error(nil)
	if mayCreate {
		refused = p.authorize(who, actionOf(t, "create"))
	}
	if refused == nil && t.GVK.Group != rbacv1.GroupName {
		return nil
	}
	path, query, _ := strings.Cut(req.Path, "?")
	values, _ := url.ParseQuery(query) // as api.Parse does, it skips malformed pairs
	values.Set("dryRun", "All")
	req.Path = path + "?" + values.Encode()
	trial := c.live.Request(c.name, req)
	if trial.Err() != nil { // the write itself will say so
		return nil
	}
	return cmp.Or(refused, p.escalation(*who, t, trial.Object))
}

// escalation refuses a role or a binding that grants more than its writer has. Source: pkg/registry/rbac/*/policybased/storage.go.
func (p policy) escalation(who identity, t api.Target, written runtime.Object) (err error) {
	var old store.Object
	if t.Name != "" && t.GVK.Group == rbacv1.GroupName {
		for obj := range rbacObjects[store.Object](p, t.Plural, t.Namespace, t.Name) {
			old = obj
		}
	}
	if old != nil && equality.Semantic.DeepEqual(withoutCollection(old), withoutCollection(written)) {
		return nil
	}
	var granted []rbacv1.PolicyRule
	exempt := actionOf(t, "escalate")
	bound := func(ref rbacv1.RoleRef) {
		granted, err = p.role(ref, t.Namespace)
		exempt.verb, exempt.resource, exempt.name = "bind", strings.ToLower(ref.Kind)+"s", ref.Name
	}
	switch o := written.(type) {
	case *rbacv1.Role:
		granted = o.Rules
	case *rbacv1.ClusterRole:
		granted = o.Rules
	case *rbacv1.RoleBinding:
		bound(o.RoleRef)
	case *rbacv1.ClusterRoleBinding:
		bound(o.RoleRef)
	default:
		return nil
	}
	if allowed, _ := p.allows(who, exempt); allowed {
		return nil
	} else if err != nil {
		return err
	}
	held, missing := p.rules(who, t.Namespace)
	refuse := func(text string) error {
		return apierrors.NewForbidden(t.GroupResource(), written.(store.Object).GetName(), errors.New(text))
	}
	if covered, lacking := validation.Covers(held, granted); !covered { // pkg/registry/rbac/validation/rule.go:ConfirmNoEscalation
		text := fmt.Sprintf("user %q (groups=%q) is attempting to grant RBAC permissions not currently held:\n%s", who.name, who.groups, ruleLines(lacking))
		if missing != nil {
			text += fmt.Sprintf("; resolution errors: [%v]", missing)
		}
		return refuse(text)
	}
	if all, _ := validation.Covers(held, everything); !all && (aggregates(written) || aggregates(old)) {
		return refuse("must have cluster-admin privileges to use the aggregationRule")
	}
	return nil
}

// aggregates reports whether an object is a ClusterRole that takes its rules from others, and so could come to grant anything.
func aggregates(obj runtime.Object) bool {
	role, is := obj.(*rbacv1.ClusterRole)
	return is && role.AggregationRule != nil && len(role.AggregationRule.ClusterRoleSelectors) > 0
}

// withoutCollection returns a copy without owners, finalizers and the server's bookkeeping. A write that changes nothing else is no escalation.
// Source: pkg/registry/rbac/helpers.go:IsOnlyMutatingGCFields.
func withoutCollection(obj runtime.Object) runtime.Object {
	rest := obj.DeepCopyObject().(store.Object)
	rest.SetOwnerReferences(nil)
	rest.SetFinalizers(nil)
	rest.SetManagedFields(nil)
	rest.SetResourceVersion("")
	return rest
}

// ruleLines lists rules that have one verb each. Those that differ only in the verb share a line. Upstream does that only for resources,
// not for paths (pkg/registry/rbac/validation/policy_compact.go:CompactRules).
func ruleLines(rules []rbacv1.PolicyRule) string {
	verbs := map[string][]string{}
	for _, r := range rules {
		about := fmt.Sprintf("APIGroups:%q, Resources:%q", r.APIGroups, r.Resources)
		if len(r.NonResourceURLs) > 0 {
			about = fmt.Sprintf("NonResourceURLs:%q", r.NonResourceURLs)
		} else if len(r.ResourceNames) > 0 {
			about += fmt.Sprintf(", ResourceNames:%q", r.ResourceNames)
		}
		verbs[about] = append(verbs[about], r.Verbs...)
	}
	var lines []string
	for about, all := range verbs {
		lines = append(lines, fmt.Sprintf("{%s, Verbs:%q}", about, all))
	}
	slices.Sort(lines)
	return strings.Join(lines, "\n")
}

// review corrects the answer to a review, which package api gives as if it were about the administrator.
func (p policy) review(who *identity, answer runtime.Object) {
	switch o := answer.(type) {
	case *authorizationv1.SubjectAccessReview:
		o.Status = p.access(identity{o.Spec.User, o.Spec.Groups}, o.Spec.ResourceAttributes, o.Spec.NonResourceAttributes)
	case *authorizationv1.LocalSubjectAccessReview:
		o.Status = p.access(identity{o.Spec.User, o.Spec.Groups}, o.Spec.ResourceAttributes, o.Spec.NonResourceAttributes)
	}
	if who == nil {
		return
	}
	switch o := answer.(type) {
	case *authenticationv1.SelfSubjectReview:
		o.Status.UserInfo = authenticationv1.UserInfo{Username: who.name, Groups: who.groups}
	case *authorizationv1.SelfSubjectAccessReview:
		o.Status = p.access(*who, o.Spec.ResourceAttributes, o.Spec.NonResourceAttributes)
	case *authorizationv1.SelfSubjectRulesReview:
		rules, missing := p.rules(*who, o.Spec.Namespace)
		if o.Status = (authorizationv1.SubjectRulesReviewStatus{}); missing != nil {
			o.Status.EvaluationError = missing.Error()
		}
		for _, r := range rules {
			if len(r.NonResourceURLs) > 0 {
				o.Status.NonResourceRules = append(o.Status.NonResourceRules, authorizationv1.NonResourceRule{Verbs: r.Verbs, NonResourceURLs: r.NonResourceURLs})
			} else {
				o.Status.ResourceRules = append(o.Status.ResourceRules,
					authorizationv1.ResourceRule{Verbs: r.Verbs, APIGroups: r.APIGroups, Resources: r.Resources, ResourceNames: r.ResourceNames})
			}
		}
	}
}

func (p policy) access(who identity, to *authorizationv1.ResourceAttributes, path *authorizationv1.NonResourceAttributes) (s authorizationv1.SubjectAccessReviewStatus) {
	var a action
	if to != nil {
		a = action{verb: to.Verb, group: to.Group, resource: to.Resource, subresource: to.Subresource, namespace: to.Namespace, name: to.Name}
	} else if path != nil {
		a = action{verb: path.Verb, path: path.Path}
	}
	s.Allowed, s.Reason = p.allows(who, a)
	return s
}
