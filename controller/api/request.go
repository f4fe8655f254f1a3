// Package api answers the requests of Kubernetes' HTTP API from a store. It consists of plain functions and knows nothing of connections.
// Reading needs only a View, so any goroutine may do it. Writing needs a Client, and happens on the goroutine that owns the store.
package api

import (
	"errors"
	"net/http"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// Request is what a client sends.
type Request struct {
	Method string // as in HTTP: "GET"
	Path   string // with the query, escaped as in a URL
	Agent  string // the header User-Agent
	Type   string // the header Content-Type
	Accept string // the header Accept
	Body   []byte
}

// Answer is what the API server replies, before it is encoded.
type Answer struct {
	Code       int            // as in HTTP
	Object     runtime.Object // a *metav1.Status for an error. It may be shared with a View: never write into it
	Warnings   []string       // the texts of the headers Warning
	RetryAfter int            // the seconds of the header Retry-After; 0 without one
}

// Err returns the error that the answer reports, or nil.
func (a Answer) Err() error {
	if status, is := a.Object.(*metav1.Status); is && a.Code >= http.StatusBadRequest {
		return &apierrors.StatusError{ErrStatus: *status}
	}
	return nil
}

// Failure returns the answer that reports an error. An error that has no Status gets the code 500.
// Source: k8s.io/apiserver pkg/endpoints/handlers/responsewriters/status.go:ErrorToAPIStatus.
func Failure(err error) Answer {
	status := metav1.Status{Code: http.StatusInternalServerError, Message: err.Error()}
	if known := apierrors.APIStatus(nil); errors.As(err, &known) {
		status = known.Status()
	}
	if status.Code == 0 {
		status.Code = http.StatusInternalServerError
	}
	status.Kind, status.APIVersion, status.Status = "Status", "v1", metav1.StatusFailure
	answer := Answer{Code: int(status.Code), Object: &status}
	if status.Details != nil {
		answer.RetryAfter = int(status.Details.RetryAfterSeconds)
	}
	return answer
}

// ErrNoPath is the error for a path at which nothing is served.
var ErrNoPath error = apierrors.NewGenericServerResponse(http.StatusNotFound, "", schema.GroupResource{}, "", "", 0, false)

// ErrNoMethod is the error for a method that a path does not allow.
var ErrNoMethod error = apierrors.NewGenericServerResponse(http.StatusMethodNotAllowed, "", schema.GroupResource{}, "", "", 0, false)
