package api

import (
	"fmt"
	"net/http"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/store"
)

// State is what reading needs of a store.
type State struct {
	View     *store.View
	Revision int64     // the resource version of View
	Now      time.Time // for the ages in tables
	// Past returns the view at an earlier resource version, or false if it is not kept any more. If it is nil, none is kept.
	Past func(revision int64) (*store.View, bool)
}

// Read answers a get or a list. The answer has a stored object, a Scale or a *List; Format.Render turns it into what the client asked for.
// Watches have NewWatch. A store has no logs and no containers, so those subresources are refused.
func Read(state State, t Target) Answer {
	verb, err := t.Verb(http.MethodGet)
	var obj runtime.Object
	switch {
	case err != nil:
	case verb == "get":
		obj, err = readOne(state, t)
	case verb == "list":
		obj, err = readList(state, t)
	default:
		err = ErrNoMethod
	}
	answer := Answer{Code: http.StatusOK, Object: obj}
	if err != nil {
		answer = Failure(err)
	}
	answer.Warnings = t.Warnings()
	return answer
}

func readOne(state State, t Target) (runtime.Object, error) {
	if isSet(t.Query, "export") {
		return nil, apierrors.NewBadRequest("the export parameter, deprecated since v1.14, is no longer supported")
	}
	atLeast, err := parseRevision(t.Query.Get("resourceVersion"))
	if err != nil {
		return nil, invalidRevision(t, err)
	}
	if atLeast > state.Revision {
		return nil, futureRevision(atLeast, state.Revision)
	}
	obj, found := state.View.Object(t.Key())
	if !found {
		return nil, apierrors.NewNotFound(t.GroupResource(), t.Name)
	}
	switch t.Subresource {
	case "scale":
		return t.Scale(obj)
	case "exec", "attach", "portforward", "proxy":
		return nil, t.refusal(http.MethodGet)
	case "log":
		return nil, apierrors.NewBadRequest(fmt.Sprintf("%s/%s is not available: the cluster is simulated, so no real process runs behind %q",
			t.Plural, t.Subresource, t.Name))
	}
	return obj, nil
}

// parseRevision reads a resource version. An empty one is 0.
func parseRevision(text string) (int64, *field.Error) {
	if text == "" {
		return 0, nil
	}
	n, err := strconv.ParseUint(text, 10, 63)
	if err != nil {
		return 0, field.Invalid(field.NewPath("resourceVersion"), text, err.Error())
	}
	return int64(n), nil
}

// invalidRevision is the error of a get or a watch for a malformed resource version.
// Source: k8s.io/apiserver pkg/storage/errors/storage.go:InterpretWatchError.
func invalidRevision(t Target, why *field.Error) error {
	return apierrors.NewInvalid(schema.GroupKind{Group: t.GVK.Group, Kind: t.Plural}, t.Name, field.ErrorList{why})
}

// futureRevision is the error for a resource version that the store has not reached. Waiting for it is up to the caller.
// Source: k8s.io/apiserver pkg/storage/errors.go:NewTooLargeResourceVersionError.
func futureRevision(wanted, present int64) error {
	err := apierrors.NewTimeoutError(fmt.Sprintf("Too large resource version: %d, current: %d", wanted, present), 1)
	err.ErrStatus.Details.Causes = []metav1.StatusCause{{Type: metav1.CauseTypeResourceVersionTooLarge, Message: "Too large resource version"}}
	return err
}
