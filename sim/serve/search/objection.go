package search

import (
	"fmt"
	"net/http"

	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/lazy"
	"statefulsim/sim/serve"
)

// objection is a Warning of the operator, or a write of it that the API server rejects.
type objection struct{ reason, message string }

// varying matches the words of a message that differ between its repetitions, such as counts, times and addresses.
var varying = lazy.Regexp(`\w*\d\w*`)

func objectionIn(w serve.Write) (o objection, found bool) {
	if w.Key.Kind.String() == "Event" {
		event, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(w.Answer.Object) // or else it is no Warning
		o = objection{fmt.Sprint(event["reason"]), fmt.Sprint(event["message"], event["note"])}
		found = event["type"] == "Warning"
	} else if w.Answer.Code == http.StatusUnprocessableEntity || w.Answer.Code == http.StatusForbidden {
		o, found = objection{w.Verb, fmt.Sprint(w.Answer.Err())}, true
	}
	o.message = varying.ReplaceAllString(o.message, "0")
	return o, found
}

// noteObjection keeps the first step in which an objection is made. The caller holds r.mu.
func (r *run) noteObjection(w serve.Write) {
	if o, found := objectionIn(w); found {
		if _, repeated := r.objections[o]; !repeated {
			r.objections[o] = r.step
		}
	}
}

// learnObjections takes those of an undisturbed run for routine.
func (r *run) learnObjections() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for o, step := range r.objections {
		if first, known := r.routine[o]; !known || step < first {
			r.routine[o] = step
		}
	}
}

// hasObjected reports whether the operator has objected since the last call. An objection that an undisturbed run has
// made by this step is not about a drawn value.
func (r *run) hasObjected() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	defer clear(r.objections)
	for o := range r.objections {
		if first, known := r.routine[o]; !known || first > r.step {
			return true
		}
	}
	return false
}
