package serve

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	admissionv1 "k8s.io/api/admission/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/api"
	"statefulsim/controller/store"
	"statefulsim/sim"
)

// admission is one write on its way through the webhooks.
// Source: k8s.io/apiserver pkg/admission/plugin/webhook, mutating/dispatcher.go and validating/dispatcher.go.
type admission struct {
	*cluster
	api.Target
	ctx   context.Context
	who   *identity // nil for the administrator
	view  *store.View
	hooks []webhook
	req   api.Request // with the changes of the webhooks so far

	operation   admissionv1.Operation
	object, old store.Object // nil for a deletion, and for a creation
	options     any
	dryRun      bool
	warnings    []string
}

// mostAdmissions limits how often a write begins again because its object has changed meanwhile. Kubernetes tries until the request times out.
const mostAdmissions = 16

// admit carries out a write if the webhooks allow it. One that they deny never reaches the world, so a replay does not need them.
func (c *cluster) admit(call *call, served sim.Served, t api.Target, req api.Request) (api.Answer, error) {
	hooks := c.webhooksFor(served.Stored, t)
	if len(hooks) == 0 {
		answer, err := c.carryOut(served, t, c.audience.noted(t, req))
		return c.configured(t, answer), err
	}
	for attempt := 1; ; attempt++ {
		a := &admission{cluster: c, Target: t, ctx: call.r.Context(), view: c.stored(t), hooks: hooks, req: req, who: call.who}
		err := a.run()
		if err == nil && a.outdated() {
			if attempt < mostAdmissions {
				continue
			}
			err = apierrors.NewConflict(t.GroupResource(), t.Name, fmt.Errorf("the object has changed %d times while webhooks looked at it", attempt))
		}
		var answer api.Answer
		if err == nil {
			answer, err = c.carryOut(c.live.Served(c.name), t, c.audience.noted(t, a.req))
		}
		if err != nil {
			answer = api.Failure(err)
		} else if apierrors.IsConflict(answer.Err()) && a.outdated() && attempt < mostAdmissions {
			continue
		}
		a.warn(answer.Warnings...)
		answer.Warnings = a.warnings
		return answer, nil
	}
}

// stored returns the present content of the store that has a target.
func (c *cluster) stored(t api.Target) *store.View {
	if isEvent(t) {
		return c.events.state(false).View
	}
	return c.live.Served(c.name).Stored
}

// outdated reports whether the object is no longer the one that the webhooks were shown as the old one.
func (a *admission) outdated() bool {
	if a.req.Method == http.MethodPost {
		return false
	}
	before, was := a.view.Object(a.Key())
	now, is := a.stored(a.Target).Object(a.Key())
	return was != is || is && now.GetResourceVersion() != before.GetResourceVersion()
}

func (a *admission) warn(texts ...string) {
	for _, text := range texts {
		if !slices.Contains(a.warnings, text) {
			a.warnings = append(a.warnings, text)
		}
	}
}

func (a *admission) run() error {
	if a.req.Method == http.MethodDelete {
		return a.runDeletion()
	}
	if err := a.rehearse(a.req.Proposal()); err != nil {
		return err
	}
	a.dryRun = a.Query.Has("dryRun")
	if eviction, is := a.object.(*policyv1.Eviction); is && eviction.DeleteOptions != nil {
		a.dryRun = a.dryRun || len(eviction.DeleteOptions.DryRun) > 0
	}
	kind := "CreateOptions" // also for a patch: k8s.io/apiserver pkg/endpoints/handlers/patch.go:patchToCreateOptions
	if a.operation == admissionv1.Update {
		kind = "UpdateOptions"
		a.old, _ = api.Read(api.State{View: a.view, Now: a.live.Time()}, api.Target{Resource: a.Resource, Namespace: a.Namespace,
			Name: a.Target.Name, Subresource: map[string]string{"scale": "scale"}[a.Subresource]}).Object.(store.Object)
		if a.old != nil && a.Subresource != "scale" {
			a.old = a.Present(a.old)
		}
	}
	a.options = metav1.CreateOptions{TypeMeta: optionsType(kind), DryRun: a.Query["dryRun"], FieldManager: a.Query.Get("fieldManager"),
		FieldValidation: a.Query.Get("fieldValidation")}
	if err := a.mutate(); err != nil {
		return err
	}
	// Validating webhooks see only valid objects, as they would be stored. The body of an eviction is not stored.
	if slices.ContainsFunc(a.hooks, func(h webhook) bool { return !h.mutates }) && (a.req.Method != http.MethodPost || a.Subresource == "") {
		if err := a.rehearse(a.req.Dry()); err != nil {
			return err
		}
	}
	return a.validate()
}

func optionsType(kind string) metav1.TypeMeta {
	return metav1.TypeMeta{Kind: kind, APIVersion: metav1.SchemeGroupVersion.String()}
}

// rehearse carries out a dry run, and takes its object and its operation.
func (a *admission) rehearse(req api.Request) error {
	var answer api.Answer
	if isEvent(a.Target) {
		answer = a.events.write(req)
	} else {
		answer = a.live.Rehearse(a.name, req)
	}
	a.warn(answer.Warnings...)
	if obj, is := answer.Object.(store.Object); is {
		if a.object, a.operation = obj, admissionv1.Update; answer.Code == http.StatusCreated {
			a.operation = admissionv1.Create
		}
	}
	return answer.Err()
}

// runDeletion asks about each object that a request deletes. Unlike in Kubernetes, one denial saves all objects of a collection.
func (a *admission) runDeletion() error {
	options := metav1.DeleteOptions{}
	err := metav1.Convert_url_Values_To_v1_DeleteOptions(&a.Query, &options, nil)
	if len(a.req.Body) > 0 {
		options = metav1.DeleteOptions{}
		err = yaml.Unmarshal(a.req.Body, &options)
	}
	if err != nil {
		return badRequest("%v", err)
	}
	options.TypeMeta = optionsType("DeleteOptions")
	a.operation, a.options, a.dryRun = admissionv1.Delete, options, len(options.DryRun) > 0
	var doomed []store.Object
	if obj, exists := a.view.Object(a.Key()); exists {
		doomed = append(doomed, obj)
	} else if a.Target.Name == "" {
		selection, err := a.Selection()
		if err != nil {
			return err
		}
		doomed = slices.Collect(selection.Objects(a.view))
	}
	for _, obj := range doomed {
		a.old = a.Present(obj)
		if err := a.mutate(); err != nil {
			return err
		}
		if err := a.validate(); err != nil {
			return err
		}
	}
	return nil
}

// mutate calls the mutating webhooks in turn. Those that ask for it are called once more if a later one has changed the object.
func (a *admission) mutate() error {
	var called []int // those that ask for it, since the last change
	again := map[int]bool{}
	for round := range 2 {
		for i, h := range a.hooks {
			if !h.mutates || round > 0 && !again[i] {
				continue
			}
			v := a.ask(h)
			a.warn(v.warnings...)
			if v.err != nil {
				return v.err
			}
			changed, err := a.change(v.object)
			if err != nil {
				return err
			}
			if changed {
				for _, earlier := range called {
					again[earlier] = true
				}
				called = nil
			}
			if v.called && h.reinvoked() {
				called = append(called, i)
			}
		}
	}
	return nil
}

// change makes an object in JSON the one to write, with its defaults. It may be nil.
func (a *admission) change(object json.RawMessage) (changed bool, err error) {
	if object == nil {
		return false, nil
	}
	before := a.object
	a.req = a.req.Admitted(object)
	err = a.rehearse(a.req.Proposal())
	return !equality.Semantic.DeepEqual(before, a.object), err
}

// validate calls the validating webhooks, all at once. Kubernetes reports the denial that comes first in time; here it is the first in order.
func (a *admission) validate() (err error) {
	verdicts := make([]verdict, len(a.hooks))
	var calls sync.WaitGroup
	for i, h := range a.hooks {
		if !h.mutates {
			calls.Go(func() { verdicts[i] = a.ask(h) })
		}
	}
	calls.Wait()
	for _, v := range verdicts {
		if a.warn(v.warnings...); err == nil {
			err = v.err
		}
	}
	return err
}

// configured takes note of a configuration of webhooks that a client has written, and warns of the writes that it will miss.
func (c *cluster) configured(t api.Target, answer api.Answer) api.Answer {
	config, is := answer.Object.(store.Object)
	if !is || t.GVK.Group != registrationGroup || !strings.HasSuffix(t.GVK.Kind, "WebhookConfiguration") || answer.Code != http.StatusCreated {
		return answer
	}
	if !t.Query.Has("dryRun") {
		c.fromClients.Store(config.GetUID(), true)
	}
	for _, h := range webhooksOf(config, false) {
		for _, resource := range []string{"pods", "persistentvolumeclaims"} {
			if h.covers(admissionv1.Create, "", "v1", resource, "", true) {
				answer.Warnings = append(answer.Warnings, fmt.Sprintf("the webhook %q is called only for the writes of clients, not for the %s that "+
					"the cluster's controllers create", h.Name, resource))
			}
		}
	}
	return answer
}
