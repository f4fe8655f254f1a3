package api

import (
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// errNoMetrics is the error for the paths of the metrics API.
var errNoMetrics error = &apierrors.StatusError{ErrStatus: metav1.Status{Code: http.StatusNotFound, Reason: metav1.StatusReasonNotFound,
	Message: "the cluster is simulated and has no metrics API; kubectl describe node shows what pods request"}}

// refusal returns why a request cannot be served without real containers, or nil.
func (t Target) refusal(method string) error {
	const simulated = "the cluster is simulated and its pods run no real containers, so "
	switch {
	case t.Subresource == "exec":
		return apierrors.NewBadRequest(simulated + "no command can run in them; kubectl logs shows what a pod did")
	case t.Subresource == "attach":
		return apierrors.NewBadRequest(simulated + "there is no process to attach to; kubectl logs -f shows what a pod does")
	case t.Subresource == "portforward", t.Subresource == "proxy":
		return apierrors.NewBadRequest(simulated + "no port can be reached from outside; a scenario's clients can talk to a database")
	case t.Subresource == "ephemeralcontainers" && method != http.MethodGet:
		return apierrors.NewBadRequest(simulated + "no container can be added for debugging; kubectl logs shows what a pod did")
	}
	return nil
}
