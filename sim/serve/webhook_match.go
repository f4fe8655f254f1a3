package serve

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/ext"
	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"
	kjson "sigs.k8s.io/json"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
)

const registrationGroup = registrationv1.GroupName

// webhook is an entry of a configuration. A validating one has the same fields as a mutating one, but for the policy of reinvocation.
type webhook struct {
	registrationv1.MutatingWebhook
	mutates bool
	config  types.UID
}

func (h webhook) reinvoked() bool {
	return h.ReinvocationPolicy != nil && *h.ReinvocationPolicy == registrationv1.IfNeededReinvocationPolicy
}

func (h webhook) failsOpen() bool {
	return h.FailurePolicy != nil && *h.FailurePolicy == registrationv1.Ignore
}

// webhooksFor returns the webhooks whose rules name a resource in any version, in the order of their configurations' names. Those that
// configure admission have none, so that a broken webhook can be removed.
// Source: k8s.io/apiserver pkg/admission/plugin/webhook/predicates/rules/rules.go.
func (c *cluster) webhooksFor(view *store.View, t api.Target) (hooks []webhook) {
	if t.GVK.Group == registrationGroup || strings.HasSuffix(t.GVK.Kind, "Review") && t.Type != nil {
		return nil
	}
	for i, plural := range []string{"mutatingwebhookconfigurations", "validatingwebhookconfigurations"} {
		for config := range view.Objects(api.Find(view, registrationGroup, "v1", plural).Kind) {
			read, _ := c.decoded.Load(config.GetUID())
			if last, is := read.(decodedHooks); !is || last.object != config {
				read = decodedHooks{config, webhooksOf(config, i == 0)}
				c.decoded.Store(config.GetUID(), read)
			}
			hooks = append(hooks, read.(decodedHooks).hooks...)
		}
	}
	return slices.DeleteFunc(hooks, func(h webhook) bool { return !h.covers("", t.GVK.Group, "", t.Plural, t.Subresource, t.Namespaced) })
}

// decodedHooks is a stored configuration with its webhooks. Every write needs them.
type decodedHooks struct {
	object store.Object
	hooks  []webhook
}

func webhooksOf(config store.Object, mutates bool) (hooks []webhook) {
	var read struct {
		Webhooks []registrationv1.MutatingWebhook
	}
	if text, err := json.Marshal(config); err != nil || json.Unmarshal(text, &read) != nil {
		return nil // Kubernetes would not have stored it
	}
	for _, h := range read.Webhooks {
		hooks = append(hooks, webhook{h, mutates, config.GetUID()})
	}
	return hooks
}

// covers reports whether a rule matches. An empty operation or version stands for any.
func (h webhook) covers(operation admissionv1.Operation, group, version, resource, subresource string, namespaced bool) bool {
	return slices.ContainsFunc(h.Rules, func(r registrationv1.RuleWithOperations) bool {
		inScope := r.Scope == nil || *r.Scope == registrationv1.AllScopes || namespaced == (*r.Scope == registrationv1.NamespacedScope)
		return inScope && listed(r.APIGroups, group) && (version == "" || listed(r.APIVersions, version)) &&
			(operation == "" || listed(r.Operations, registrationv1.OperationType(operation))) &&
			slices.ContainsFunc(r.Resources, func(pattern string) bool {
				whole, part, _ := strings.Cut(pattern, "/")
				return (whole == "*" || whole == resource) && (part == "*" || part == subresource)
			})
	})
}

func listed[T ~string](list []T, value T) bool {
	return slices.Contains(list, "*") || slices.Contains(list, value)
}

// versionFor returns the version of the resource in which a webhook wants the write, or "" if its rules do not match.
func (a *admission) versionFor(h webhook) string {
	versions := []string{a.GVK.Version}
	if h.MatchPolicy == nil || *h.MatchPolicy == registrationv1.Equivalent {
		for _, rule := range h.Rules {
			versions = append(versions, rule.APIVersions...)
		}
	}
	for _, v := range versions {
		if h.covers(a.operation, a.GVK.Group, v, a.Plural, a.Subresource, a.Namespaced) && api.Find(a.view, a.GVK.Group, v, a.Plural) != nil {
			return v
		}
	}
	return ""
}

// selects reports whether both selectors of a webhook match. Source: predicates/namespace/matcher.go, predicates/object/matcher.go.
func (a *admission) selects(h webhook) (bool, error) {
	namespaces, err1 := metav1.LabelSelectorAsSelector(cmp.Or(h.NamespaceSelector, &metav1.LabelSelector{}))
	objects, err2 := metav1.LabelSelectorAsSelector(cmp.Or(h.ObjectSelector, &metav1.LabelSelector{}))
	if err := errors.Join(err1, err2); err != nil {
		return false, apierrors.NewInternalError(err)
	}
	var namespace store.Object
	if a.Kind == store.Namespace {
		namespace = cmp.Or(a.object, a.old)
	} else if found, exists := store.Get[*corev1.Namespace](a.live.Served(a.name).Stored, "", a.Namespace); exists {
		namespace = found
	}
	if namespace != nil && !namespaces.Matches(labels.Merge(namespace.GetLabels(), labels.Set{corev1.LabelMetadataName: namespace.GetName()})) {
		return false, nil
	}
	return slices.ContainsFunc([]store.Object{a.object, a.old}, func(obj store.Object) bool {
		return obj != nil && objects.Matches(labels.Set(obj.GetLabels()))
	}), nil
}

var conditionLanguage = sync.OnceValues(func() (*cel.Env, error) {
	return cel.NewEnv(cel.Variable("object", cel.DynType), cel.Variable("oldObject", cel.DynType), cel.Variable("request", cel.DynType),
		cel.OptionalTypes(), cel.CrossTypeNumericComparisons(true), ext.Strings(), ext.Sets(), ext.Lists(), ext.TwoVarComprehensions())
})

// conditionCost is from k8s.io/apiserver pkg/apis/cel/config.go:PerCallLimit.
const conditionCost = 1_000_000

// meets reports whether all matchConditions are true. One that is false wins over errors. Source: matchconditions/matcher.go.
func (h webhook) meets(request *admissionv1.AdmissionRequest) (bool, error) {
	if len(h.MatchConditions) == 0 {
		return true, nil
	}
	var fields map[string]any
	text, err := json.Marshal(request)
	env, broken := conditionLanguage()
	if err := errors.Join(err, broken, kjson.UnmarshalCaseSensitivePreserveInts(text, &fields)); err != nil {
		return false, err
	}
	var failures []error
	var unknown error
	for _, condition := range h.MatchConditions {
		var program cel.Program
		checked, issues := env.Compile(condition.Expression)
		if err = issues.Err(); err == nil {
			program, err = env.Program(checked, cel.CostLimit(conditionCost))
		}
		if err != nil {
			unknown = skipped(fmt.Sprintf("sim cannot compile its matchCondition %q; it has no authorizer, and none of Kubernetes' own functions", condition.Name))
			continue
		}
		value, _, err := program.Eval(map[string]any{"object": fields["object"], "oldObject": fields["oldObject"], "request": fields})
		if err != nil {
			failures = append(failures, fmt.Errorf("expression '%s' resulted in error: %w", condition.Expression, err))
		} else if value.Value() == false {
			return false, nil
		}
	}
	if unknown != nil {
		return false, unknown
	}
	return len(failures) == 0, utilerrors.NewAggregate(failures)
}
