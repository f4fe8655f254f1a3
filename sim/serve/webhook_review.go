package serve

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"

	admissionv1 "k8s.io/api/admission/v1"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
)

// verdict is what comes of one webhook.
type verdict struct {
	called   bool
	object   json.RawMessage // after its patch; nil without one
	warnings []string
	err      error // why the write is refused
}

// skipped is why a webhook cannot be called here, though a real cluster would call it. The write goes on, with a warning.
type skipped string

func (s skipped) Error() string { return string(s) }

// ask calls a webhook if it matches the write. It changes nothing, so several may be asked at once.
func (a *admission) ask(h webhook) verdict {
	version := a.versionFor(h)
	if version == "" {
		return verdict{}
	}
	if selected, err := a.selects(h); !selected {
		return verdict{err: err}
	}
	request, err := a.requestIn(version)
	if err != nil {
		return h.failed(err, apierrors.NewInternalError(err))
	}
	if met, err := h.meets(request); err != nil {
		return h.failed(err, apierrors.NewForbidden(a.GroupResource(), request.Name, err))
	} else if !met {
		return verdict{}
	}
	if s := h.SideEffects; a.dryRun && s != nil && *s != registrationv1.SideEffectClassNone && *s != registrationv1.SideEffectClassNoneOnDryRun {
		return verdict{err: badRequest("admission webhook %q does not support dry run", h.Name)}
	}
	response, err := a.review(h, request)
	if err != nil {
		v := h.failed(err, apierrors.NewInternalError(fmt.Errorf("failed calling webhook %q: %w", h.Name, err)))
		v.called = true
		return v
	}
	v := verdict{called: true, warnings: response.Warnings}
	if !response.Allowed {
		v.err = h.denial(response.Result)
	} else if h.mutates {
		v.object, v.err = a.patched(h, request, response.Patch)
	}
	return v
}

// failed applies the failure policy.
func (h webhook) failed(cause, refusal error) verdict {
	if why := skipped(""); errors.As(cause, &why) {
		return verdict{warnings: []string{fmt.Sprintf("the webhook %q is skipped: %s", h.Name, why)}}
	}
	if h.failsOpen() {
		return verdict{}
	}
	return verdict{err: refusal}
}

// Source: k8s.io/apiserver pkg/admission/plugin/webhook/errors/statuserror.go.
func (h webhook) denial(result *metav1.Status) error {
	status := *cmp.Or(result, &metav1.Status{})
	explanation := " without explanation"
	if why := cmp.Or(status.Message, string(status.Reason)); why != "" {
		explanation = ": " + why
	}
	if status.Code < http.StatusBadRequest || status.Code > 999 { // net/http panics beyond that
		status.Code = http.StatusBadRequest
	}
	status.Message = fmt.Sprintf("admission webhook %q denied the request%s", h.Name, explanation)
	return &apierrors.StatusError{ErrStatus: status}
}

// requestIn describes the write in a version of its resource. Source: request/admissionreview.go:CreateV1AdmissionReview.
func (a *admission) requestIn(version string) (*admissionv1.AdmissionRequest, error) {
	sent := a.GVK
	if sub, is := a.Sub(a.Subresource); is {
		sent = sub.GVK
	}
	kind, resource := sent, metav1.GroupVersionResource{Group: a.GVK.Group, Version: a.GVK.Version, Resource: a.Plural}
	if version != a.GVK.Version && sent == a.GVK {
		if a.Type != nil {
			return nil, skipped(fmt.Sprintf("it takes %s in %s, and sim does not convert them for webhooks", a.Plural, version))
		}
		kind.Version = version
	}
	r := &admissionv1.AdmissionRequest{Kind: metav1.GroupVersionKind(kind), RequestKind: new(metav1.GroupVersionKind(sent)), Resource: resource,
		RequestResource: &resource, SubResource: a.Subresource, RequestSubResource: a.Subresource, Name: cmp.Or(a.object, a.old).GetName(),
		Namespace: a.Namespace, Operation: a.operation, DryRun: new(a.dryRun),
		UserInfo: authenticationv1.UserInfo{Username: "kubernetes-admin", Groups: []string{"system:masters", "system:authenticated"}}}
	r.Resource.Version = version
	if a.who != nil {
		r.UserInfo = authenticationv1.UserInfo{Username: a.who.name, Groups: a.who.groups}
	}
	if a.Kind == store.Namespace {
		r.Namespace = r.Name
	}
	var errs [3]error
	r.Object.Raw, errs[0] = jsonAs(a.object, kind)
	r.OldObject.Raw, errs[1] = jsonAs(a.old, kind)
	r.Options.Raw, errs[2] = json.Marshal(a.options)
	return r, errors.Join(errs[:]...)
}

// jsonAs encodes an object, which may be nil. Without conversion webhooks, the versions of a custom kind differ only in their name.
func jsonAs(obj runtime.Object, kind schema.GroupVersionKind) ([]byte, error) {
	if obj == nil {
		return nil, nil
	}
	obj = obj.DeepCopyObject()
	obj.GetObjectKind().SetGroupVersionKind(kind)
	return json.Marshal(obj)
}

// review sends an AdmissionReview, and checks the reply. Both versions have the same fields, but v1beta1 is checked less.
// Source: request/admissionreview.go:VerifyAdmissionResponse.
func (a *admission) review(h webhook, request *admissionv1.AdmissionRequest) (*admissionv1.AdmissionResponse, error) {
	i := slices.IndexFunc(h.AdmissionReviewVersions, func(v string) bool { return v == "v1" || v == "v1beta1" })
	if i < 0 {
		return nil, errors.New("could not create admission objects: webhook does not accept known AdmissionReview versions (v1, v1beta1)")
	}
	kind := schema.GroupVersionKind{Group: admissionv1.GroupName, Version: h.AdmissionReviewVersions[i], Kind: "AdmissionReview"}
	request.UID = types.UID(fmt.Sprintf("00000000-0000-4000-8000-%012x", a.webhooks.reviews.Add(1)))
	sent, reply := admissionv1.AdmissionReview{Request: request}, admissionv1.AdmissionReview{}
	sent.SetGroupVersionKind(kind)
	if err := a.post(h, &sent, &reply); err != nil {
		return nil, fmt.Errorf("failed to call webhook: %w", err)
	}
	var err error
	switch r := reply.Response; {
	case r == nil:
		err = errors.New("webhook response was absent")
	case kind.Version != "v1":
	case r.UID != request.UID:
		err = fmt.Errorf("expected response.uid=%q, got %q", request.UID, r.UID)
	case reply.GroupVersionKind() != kind:
		err = fmt.Errorf("expected webhook response of %v, got %v", kind, reply.GroupVersionKind())
	case !h.mutates && len(r.Patch) > 0:
		err = errors.New("validating webhook may not return response.patch")
	case !h.mutates && r.PatchType != nil:
		err = errors.New("validating webhook may not return response.patchType")
	case len(r.Patch) > 0 && r.PatchType == nil:
		err = errors.New("webhook returned response.patch but not response.patchType")
	case len(r.Patch) == 0 && r.PatchType != nil:
		err = errors.New("webhook returned response.patchType but not response.patch")
	case r.PatchType != nil && *r.PatchType != admissionv1.PatchTypeJSONPatch:
		return nil, fmt.Errorf("unsupported patch type %q", *r.PatchType)
	}
	if err != nil {
		return nil, fmt.Errorf("received invalid webhook response: %w", err)
	}
	if r := reply.Response; h.mutates && r.Allowed && len(r.Patch) > 0 {
		var operations []map[string]json.RawMessage
		if err := json.Unmarshal(r.Patch, &operations); err != nil {
			return nil, fmt.Errorf("received undecodable patch in webhook response: %w", err)
		} else if len(operations) == 0 {
			r.Patch = nil
		}
	}
	return reply.Response, nil
}

// patched returns the object after a patch, in the version of the client. A patch that does not fit fails the write under any policy.
func (a *admission) patched(h webhook, request *admissionv1.AdmissionRequest, patch []byte) ([]byte, error) {
	if len(patch) == 0 {
		return nil, nil
	}
	if a.object == nil {
		return nil, apierrors.NewInternalError(fmt.Errorf("admission webhook %q attempted to modify the object, which is not supported for this operation", h.Name))
	}
	var obj unstructured.Unstructured
	text, err := store.PatchedJSON(request.Object.Raw, a.object, types.JSONPatchType, patch)
	if err == nil {
		err = obj.UnmarshalJSON(text)
	}
	if err != nil {
		return nil, apierrors.NewInternalError(err)
	}
	return jsonAs(&obj, schema.GroupVersionKind(*request.RequestKind))
}
