package api

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	kjson "sigs.k8s.io/json"
	"sigs.k8s.io/yaml"

	"statefulsim/controller/store"
)

// contentType returns the type of the body without its parameters.
func (r Request) contentType() string {
	name, _, _ := strings.Cut(r.Type, ";")
	return strings.TrimSpace(name)
}

// Recordable returns the request with a body that is text: protobuf becomes JSON. Do treats both alike. Protobuf that cannot be decoded is
// dropped, and Do refuses the request with it or without it.
func Recordable(req Request) Request {
	if req.contentType() != runtime.ContentTypeProtobuf {
		req.Body = bytes.ToValidUTF8(req.Body, []byte("\uFFFD"))
	} else if text, err := protobufAsJSON(req.Body); err == nil {
		req.Type, req.Body = runtime.ContentTypeJSON, text
	} else if len(req.Body) > 0 {
		req.Body = []byte("?")
	}
	return req
}

// protobufAsJSON converts an object of a built-in kind. Source: k8s.io/apimachinery pkg/runtime/serializer/protobuf/protobuf.go:Decode.
func protobufAsJSON(body []byte) ([]byte, error) {
	var envelope runtime.Unknown
	body, has := bytes.CutPrefix(body, []byte("k8s\x00"))
	if !has || envelope.Unmarshal(body) != nil {
		return nil, errors.New("provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]")
	}
	obj := newOf(bodyType(envelope.GroupVersionKind()))
	message, is := obj.(interface{ Unmarshal([]byte) error })
	if !is {
		return nil, fmt.Errorf("no kind %q is registered for version %q", envelope.Kind, envelope.APIVersion)
	}
	if err := message.Unmarshal(envelope.Raw); err != nil {
		return nil, err
	}
	obj.GetObjectKind().SetGroupVersionKind(envelope.GroupVersionKind())
	return json.Marshal(obj)
}

// bodyType returns the Go struct of a built-in kind that a request may bring, or nil.
func bodyType(gvk schema.GroupVersionKind) reflect.Type {
	if gvk.Kind == "DeleteOptions" { // every group has it
		return reflect.TypeFor[metav1.DeleteOptions]()
	}
	for _, r := range builtIn().all {
		if r.GVK == gvk {
			return r.Type
		}
		for _, sub := range r.Subresources {
			if sub.GVK == gvk {
				return sub.Type
			}
		}
	}
	return nil
}

// takes returns the kind and the Go struct of the request's body.
func (w *writing) takes() (schema.GroupVersionKind, reflect.Type) {
	if sub, is := w.Sub(w.Subresource); is {
		return sub.GVK, sub.Type
	}
	return w.GVK, w.Type
}

func bodyFormats(custom bool) []string {
	if custom {
		return answerMedia[:2]
	}
	return answerMedia
}

// bodyAsJSON returns the body, and the keys that its YAML has twice. The error for a body that is malformed has no Status.
func (w *writing) bodyAsJSON(custom bool) (text []byte, strict []error, err error) {
	switch format := w.req.contentType(); {
	case format == "" || format == runtime.ContentTypeJSON:
		return w.req.Body, nil, nil
	case format == runtime.ContentTypeYAML:
		if text, err = yaml.YAMLToJSONStrict(w.req.Body); err != nil {
			strict = []error{err}
			text, err = yaml.YAMLToJSON(w.req.Body)
		}
	case format == runtime.ContentTypeProtobuf && !custom:
		text, err = protobufAsJSON(w.req.Body)
	default:
		return nil, nil, unknownFormat(bodyFormats(custom))
	}
	return text, strict, err
}

// body returns the object that a POST or a PUT brings, with its defaults.
// Source: k8s.io/apiserver pkg/endpoints/handlers/rest.go:transformDecodeError.
func (w *writing) body() (store.Object, error) {
	text, strict, err := w.bodyAsJSON(w.Custom)
	if apierrors.IsUnsupportedMediaType(err) {
		return nil, err
	}
	if err != nil {
		return nil, w.unrecognized(err)
	}
	if err := w.checkKind(text); err != nil {
		return nil, err
	}
	gvk, t := w.takes()
	obj, more, err := w.unmarshal(text, gvk, t)
	if err == nil {
		err = w.validateFields(append(strict, more...))
	}
	if err != nil && !apierrors.IsBadRequest(err) {
		err = apierrors.NewBadRequest(fmt.Sprintf("%s in version %q cannot be handled as a %s: %v", gvk.Kind, gvk.Version, gvk.Kind, err))
	}
	return obj, err
}

// checkKind refuses a body of another kind or version. A built-in kind need not name itself.
func (w *writing) checkKind(text []byte) error {
	var named struct {
		APIVersion string `json:"apiVersion,omitempty"`
		Kind       string `json:"kind,omitempty"`
	}
	if err := json.Unmarshal(text, &named); err != nil {
		return w.unrecognized(fmt.Errorf("couldn't get version/kind; json parse error: %w", err))
	}
	want, _ := w.takes()
	version, custom := want.GroupVersion().String(), w.Custom && want == w.GVK
	wrong := func(name, has, must string) error { // the error names the object as it names itself
		var obj metav1.PartialObjectMetadata
		_ = json.Unmarshal(text, &obj)
		return apierrors.NewInvalid(obj.GroupVersionKind().GroupKind(), obj.Name, field.ErrorList{field.Invalid(field.NewPath(name), has, "must be "+must)})
	}
	switch {
	case custom && named.Kind == "":
		return w.unrecognized(runtime.NewMissingKindErr(string(text)))
	case custom && w.req.Method == http.MethodPatch && cmp.Or(named.APIVersion, version) != version:
		return wrong("apiVersion", named.APIVersion, version)
	case want.Kind == "Eviction" && named.APIVersion == "policy/v1beta1":
	case cmp.Or(named.APIVersion, version) != version:
		return apierrors.NewBadRequest(fmt.Sprintf("the API version in the data (%s) does not match the expected API version (%s)", named.APIVersion, version))
	case cmp.Or(named.Kind, want.Kind) == want.Kind:
	case custom:
		return wrong("kind", named.Kind, want.Kind)
	default:
		return apierrors.NewBadRequest(fmt.Sprintf("%s in version %q cannot be handled as a %s: the path is for another kind", named.Kind, want.Version, want.Kind))
	}
	return nil
}

func (w *writing) unrecognized(why error) error {
	const shown = 30
	begins := w.req.Body[:min(shown, len(w.req.Body))]
	summary := hex.EncodeToString(begins)
	if bytes.HasPrefix(begins, []byte("{")) {
		summary = string(begins)
	}
	if len(w.req.Body) > shown {
		summary += " ..."
	}
	gvk, _ := w.takes()
	return apierrors.NewBadRequest(fmt.Sprintf("the object provided is unrecognized (must be of type %s): %v (%s)", gvk.Kind, why, cmp.Or(summary, "<empty>")))
}

// unmarshal returns the object in some JSON with its defaults, and its unknown and duplicate fields. Without a Go struct it is an Unstructured.
func (w *writing) unmarshal(text []byte, gvk schema.GroupVersionKind, t reflect.Type) (store.Object, []error, error) {
	obj, strict, err := unmarshalAs(text, gvk, t)
	if err != nil {
		return nil, nil, err
	}
	u, is := obj.(*unstructured.Unstructured)
	if !is {
		w.setDefaults(obj)
		return obj, strict, nil
	}
	if !w.Custom {
		return pruned(text, gvk)
	}
	u, unknown, err := w.client.Coerced(u)
	for _, path := range unknown {
		strict = append(strict, fmt.Errorf("unknown field %q", path))
	}
	return u, strict, err
}

// pruned decodes an object of a built-in kind without a Go struct. All of those have the same outline.
func pruned(text []byte, gvk schema.GroupVersionKind) (store.Object, []error, error) {
	var outline struct {
		metav1.TypeMeta `json:",inline"`
		Metadata        metav1.ObjectMeta `json:"metadata"`
		Spec            any               `json:"spec,omitempty"`
		Status          any               `json:"status,omitempty"`
	}
	strict, err := kjson.UnmarshalStrict(text, &outline)
	if err != nil {
		return nil, nil, err
	}
	text, _ = json.Marshal(outline) // it came from JSON
	obj, _, err := unmarshalAs(text, gvk, nil)
	return obj, strict, err
}

func unmarshalAs(text []byte, gvk schema.GroupVersionKind, t reflect.Type) (obj store.Object, strict []error, err error) {
	if t == nil {
		u := &unstructured.Unstructured{}
		obj = u
		strict, err = kjson.UnmarshalStrict(text, &u.Object)
	} else {
		obj = newOf(t).(store.Object)
		strict, err = kjson.UnmarshalStrict(text, obj)
	}
	obj.GetObjectKind().SetGroupVersionKind(gvk)
	return obj, strict, err
}

// validateFields treats unknown and duplicate fields as the parameter fieldValidation says: as an error, as warnings, or not at all.
func (w *writing) validateFields(strict []error) error {
	switch {
	case len(strict) == 0 || w.options.FieldValidation == metav1.FieldValidationIgnore:
	case w.options.FieldValidation == metav1.FieldValidationStrict:
		return runtime.NewStrictDecodingError(strict)
	default:
		for _, err := range strict {
			// The YAML library's error, which the real API server splits in the same way.
			_, inYAML, _ := strings.Cut(err.Error(), "yaml: unmarshal errors:\n")
			for line := range strings.Lines(cmp.Or(inYAML, err.Error())) {
				w.warn(strings.TrimSpace(line))
			}
		}
	}
	return nil
}

func unknownFormat(accepted []string) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Code: http.StatusUnsupportedMediaType, Reason: metav1.StatusReasonUnsupportedMediaType,
		Message: "the body of the request was in an unknown format - accepted media types include: " + strings.Join(accepted, ", ")}}
}
