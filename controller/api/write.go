package api

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/api/managed"
	"statefulsim/controller/store"
)

// writing is one request that writes. Its methods work on objects in the form that clients see: see Resource.Present.
// Source: k8s.io/apiserver pkg/endpoints/handlers, pkg/registry/generic/registry/store.go.
type writing struct {
	Target
	client   *store.Client
	req      Request
	options  metav1.PatchOptions // they include those of a creation and of an update
	warnings []string
}

// Do carries out a request that writes, or a review. The same request on the same store at the same time gives the same answer.
func Do(client *store.Client, req Request) Answer {
	w := &writing{client: client, req: req}
	answer, err := w.do()
	if err != nil {
		answer = Failure(err)
	}
	answer.Warnings = w.warnings
	return answer
}

func (w *writing) do() (_ Answer, err error) {
	if w.client.Down != nil {
		return Answer{}, apierrors.NewServiceUnavailable(w.client.Down.Error())
	}
	if w.Target, err = Parse(w.client.View(), w.req.Path); err != nil {
		return Answer{}, err
	}
	if err := w.Target.refusal(w.req.Method); err != nil {
		return Answer{}, err
	}
	w.warnings = w.Warnings()
	verb, err := w.Verb(w.req.Method)
	if err == nil {
		err = w.readOptions(verb)
	}
	switch {
	case err != nil:
		return Answer{}, err
	case w.req.isAdmitted() && (verb == "create" || verb == "update" || verb == "patch"):
		return w.admitted()
	case verb == "create":
		return w.post()
	case verb == "update":
		return w.put()
	case verb == "patch":
		return w.patch()
	case verb == "delete":
		return w.delete()
	case verb == "deletecollection":
		return w.deleteCollection()
	}
	return Answer{}, ErrNoMethod
}

// writer returns the client that makes the change. Nothing else may mark the store, since dry runs and reviews are not recorded.
func (w *writing) writer() *store.Client {
	if w.dryRun() {
		return w.client.DryRun().Outside()
	}
	return w.client.Outside()
}

func (w *writing) dryRun() bool { return len(w.options.DryRun) > 0 }

// readOptions reads and checks the parameters of a creation, an update or a patch.
func (w *writing) readOptions(verb string) error {
	o := metav1.PatchOptions{DryRun: w.Query["dryRun"], FieldManager: w.Query.Get("fieldManager"), FieldValidation: w.Query.Get("fieldValidation")}
	kind := types.MergePatchType // the rules for its options are those for a creation
	switch verb {
	case "patch":
		if kind = types.PatchType(w.req.contentType()); !slices.Contains(w.patchTypes(), string(kind)) {
			return unknownFormat(w.patchTypes())
		}
		if w.Query.Has("force") {
			o.Force = new(isSet(w.Query, "force"))
		}
	case "update":
	case "create": // upstream looks at the format of a creation before its options, and at that of an update after them
		if formats := bodyFormats(w.Custom); !slices.Contains(formats, cmp.Or(w.req.contentType(), runtime.ContentTypeJSON)) {
			return unknownFormat(formats)
		}
	default:
		return nil
	}
	w.options = o
	return invalidOptions(strings.ToUpper(verb[:1])+verb[1:]+"Options", metavalidation.ValidatePatchOptions(&o, kind))
}

func invalidOptions(kind string, errs field.ErrorList) error {
	if len(errs) == 0 {
		return nil
	}
	return apierrors.NewInvalid(schema.GroupKind{Group: metav1.GroupName, Kind: kind}, "", errs)
}

// manager returns the writer's name in managedFields: the parameter fieldManager, or the beginning of its User-Agent.
func (w *writing) manager() string {
	if w.options.FieldManager != "" {
		return w.options.FieldManager
	}
	agent, _, _ := strings.Cut(w.req.Agent, "/")
	var name []byte
	for _, r := range agent {
		if len(name)+utf8.RuneLen(r) > metavalidation.FieldManagerMaxLength {
			break
		}
		if unicode.IsPrint(r) {
			name = utf8.AppendRune(name, r)
		}
	}
	return string(name)
}

// fields returns the request as a write to managed fields.
// Source: GetResetFields of the strategies in pkg/registry.
func (w *writing) fields() managed.Write {
	write := managed.Write{Type: managed.TypeOf(w.client.View(), w.Kind, w.GVK), APIVersion: w.GVK.GroupVersion().String(), Manager: w.manager(),
		Subresource: w.Subresource, Now: w.client.Now}
	switch {
	case w.writesStatus() && (w.Custom || w.statusKeepsMetadata()):
		write.Ignored = managed.Fields("metadata", "spec")
	case w.writesStatus() && w.is("Deployment"):
		write.Ignored = managed.Fields("metadata.labels", "spec")
	case w.writesStatus() && w.is("Pod"):
		write.Ignored = managed.Fields("metadata.ownerReferences", "spec")
	case w.writesStatus():
		write.Ignored = managed.Fields("spec")
	case w.separatesStatus():
		write.Ignored = managed.Fields("status")
	}
	return write
}

func (w *writing) writesStatus() bool {
	return w.Subresource == "status" || w.Subresource == "approval"
}

func (w *writing) separatesStatus() bool {
	_, has := w.Sub("status")
	return has
}

// warn adds a warning to the answer, once.
func (w *writing) warn(text string) {
	if !slices.Contains(w.warnings, text) {
		w.warnings = append(w.warnings, text)
	}
}

// succeeded returns the answer of a request that has no object to return.
func succeeded(code int, status metav1.Status) Answer {
	status.Kind, status.APIVersion, status.Status = "Status", "v1", metav1.StatusSuccess
	return Answer{Code: code, Object: &status}
}

func answered(code int, obj runtime.Object, err error) (Answer, error) {
	if err != nil {
		return Answer{}, err
	}
	return Answer{Code: code, Object: obj}, nil
}

// Changes reports whether a request may change the store. Reads, reviews, tokens and dry runs do not, so they need not be recorded.
func Changes(req Request) bool {
	if req.Method == http.MethodGet || req.Method == http.MethodHead {
		return false
	}
	if t, err := Parse(&store.View{}, req.Path); err == nil && (t.reviews() || t.refusal(req.Method) != nil) {
		return false
	}
	_, query, _ := strings.Cut(req.Path, "?")
	optionsInBody := req.Method == http.MethodDelete && len(req.Body) > 0
	return optionsInBody || !slices.Contains(strings.Split(query, "&"), "dryRun=All")
}

// Warm loads what the first write of a StatefulSet would have to load. Any goroutine may call it.
func Warm() {
	builtIn()
	managed.TypeOf(&store.View{}, store.StatefulSet, store.StatefulSet.GroupVersionKind())
}
