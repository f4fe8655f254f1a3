package validate

import (
	"cmp"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// DefaultBinding sets the API groups in a binding of a role.
// Source: pkg/apis/rbac/v1/defaults.go.
func DefaultBinding(role *rbacv1.RoleRef, subjects []rbacv1.Subject) {
	role.APIGroup = cmp.Or(role.APIGroup, rbacv1.GroupName)
	for i, subject := range subjects {
		if subject.APIGroup == "" && (subject.Kind == rbacv1.UserKind || subject.Kind == rbacv1.GroupKind) {
			subjects[i].APIGroup = rbacv1.GroupName
		}
	}
}

// Unplayed checks an object of a kind that is not simulated; old is nil for a new one. Of those, only roles and their bindings are checked.
// Source: pkg/apis/rbac/validation/validation.go.
func Unplayed(obj, old any) field.ErrorList {
	switch o := obj.(type) {
	case *rbacv1.Role:
		return policyRules(o.Rules, true)
	case *rbacv1.ClusterRole:
		return policyRules(o.Rules, false)
	case *rbacv1.RoleBinding:
		was, _ := old.(*rbacv1.RoleBinding)
		return roleBinding(o.RoleRef, cmp.Or(was, o).RoleRef, o.Subjects, true)
	case *rbacv1.ClusterRoleBinding:
		was, _ := old.(*rbacv1.ClusterRoleBinding)
		return roleBinding(o.RoleRef, cmp.Or(was, o).RoleRef, o.Subjects, false)
	}
	return nil
}

func policyRules(rules []rbacv1.PolicyRule, namespaced bool) (errs field.ErrorList) {
	for i, rule := range rules {
		at := field.NewPath("rules").Index(i)
		if len(rule.Verbs) == 0 {
			errs = append(errs, field.Required(at.Child("verbs"), "verbs must contain at least one value"))
		}
		if urls := rule.NonResourceURLs; len(urls) > 0 {
			if namespaced {
				errs = append(errs, field.Invalid(at.Child("nonResourceURLs"), urls, "namespaced rules cannot apply to non-resource URLs"))
			}
			if len(rule.APIGroups)+len(rule.Resources)+len(rule.ResourceNames) > 0 {
				errs = append(errs, field.Invalid(at.Child("nonResourceURLs"), urls, "rules cannot apply to both regular resources and non-resource URLs"))
			}
			continue
		}
		if len(rule.APIGroups) == 0 {
			errs = append(errs, field.Required(at.Child("apiGroups"), "resource rules must supply at least one api group"))
		}
		if len(rule.Resources) == 0 {
			errs = append(errs, field.Required(at.Child("resources"), "resource rules must supply at least one resource"))
		}
	}
	return errs
}

func roleBinding(role, was rbacv1.RoleRef, subjects []rbacv1.Subject, namespaced bool) field.ErrorList {
	at, roles := field.NewPath("roleRef"), []string{"Role", "ClusterRole"}
	if !namespaced {
		roles = roles[1:]
	}
	errs := append(OneOf(role.APIGroup, at.Child("apiGroup"), []string{rbacv1.GroupName}), OneOf(role.Kind, at.Child("kind"), roles)...)
	if role.Name == "" {
		errs = append(errs, field.Required(at.Child("name"), ""))
	}
	for i, subject := range subjects {
		at := field.NewPath("subjects").Index(i)
		if subject.Name == "" {
			errs = append(errs, field.Required(at.Child("name"), ""))
		}
		errs = append(errs, OneOf(subject.Kind, at.Child("kind"), []string{rbacv1.ServiceAccountKind, rbacv1.UserKind, rbacv1.GroupKind})...)
		if subject.Kind == rbacv1.ServiceAccountKind && !namespaced && subject.Namespace == "" {
			errs = append(errs, field.Required(at.Child("namespace"), ""))
		}
	}
	if role != was {
		errs = append(errs, field.Invalid(at, role, "cannot change roleRef"))
	}
	return errs
}
