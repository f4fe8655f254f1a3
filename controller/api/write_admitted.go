package api

import (
	"cmp"
	"net/http"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
)

// Webhooks answer in their own time, and Do cannot wait. So a server asks for the proposal of a write, shows that to the webhooks, and then sends
// what they have made of it. That last request needs no webhook when it is replayed.

const (
	proposalParameter = "statefulsim.proposal"
	watchedParameter  = "statefulsim.watched"
	admittedSuffix    = "; statefulsim=admitted" // of the Content-Type
)

func (r Request) with(parameter string) Request {
	if strings.Contains(r.Path, "?") {
		r.Path += "&" + parameter
	} else {
		r.Path += "?" + parameter
	}
	return r
}

// Dry returns a creation, an update or a patch as a dry run.
func (r Request) Dry() Request { return r.with("dryRun=All") }

// Proposal returns a dry run that ends where mutating webhooks are called. Its answer is the object after decoding, patching and defaults, but
// before validation. The code is 201 for a creation and 200 for an update.
func (r Request) Proposal() Request { return r.Dry().with(proposalParameter) }

// Admitted returns the request with the whole object, in JSON, that webhooks have made of its proposal. The managedFields in it stay as they are:
// Kubernetes settles them before admission, so nobody manages what a webhook adds.
func (r Request) Admitted(object []byte) Request {
	r.Type, r.Body = cmp.Or(r.contentType(), runtime.ContentTypeJSON)+admittedSuffix, object
	return r
}

// Watched returns the request with a note that a client watches its kind. A replay has no clients, so it learns that from the request.
func (r Request) Watched() Request { return r.with(watchedParameter) }

// IsWatched reports whether the request has the note of Watched.
func (r Request) IsWatched() bool { return strings.HasSuffix(r.Path, watchedParameter) }

func (r Request) isAdmitted() bool { return strings.HasSuffix(r.Type, admittedSuffix) }

func (w *writing) proposes() bool { return w.Query.Has(proposalParameter) }

func (w *writing) proposal(code int, obj store.Object) (_ Answer, err error) {
	if w.Subresource == "scale" {
		if obj, err = w.Scale(obj); err != nil {
			return Answer{}, err
		}
	}
	gvk, _ := w.takes()
	obj.GetObjectKind().SetGroupVersionKind(gvk)
	return Answer{Code: code, Object: obj}, nil
}

// admitted stores the object of a request from Admitted.
func (w *writing) admitted() (Answer, error) {
	if err := w.checkKind(w.req.Body); err != nil {
		return Answer{}, err
	}
	gvk, t := w.takes()
	obj, _, err := w.unmarshal(w.req.Body, gvk, t)
	if err != nil {
		return Answer{}, apierrors.NewInternalError(err)
	}
	if w.req.Method == http.MethodPost {
		if err := w.checkNamespace(obj); err != nil {
			return Answer{}, err
		}
		return w.posted(obj)
	}
	if err := w.checkIdentity(obj); err != nil {
		return Answer{}, err
	}
	live, err := w.live()
	applies := w.req.contentType() == string(types.ApplyYAMLPatchType) && w.Subresource == ""
	switch {
	case apierrors.IsNotFound(err) && (applies || w.createsOnUpdate()):
		return w.createInstead(obj)
	case err != nil:
		return Answer{}, err
	case w.Subresource == "scale":
		return w.update(live, obj)
	}
	return w.replace(live, obj)
}
