package stuck

import (
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
)

// CommandOf is the one that a Terminal's event is about, or nil.
func (s *Snapshot) CommandOf(e *record.Event) cmdline.Command {
	step := s.Step(e.Name)
	if step == nil {
		return nil
	}
	c, _ := step.Do.(lang.Kubectl)
	return c.Do
}

// TimeoutOf is when a command gives up, 0 if it never does.
func (s *Snapshot) TimeoutOf(begun *record.Event) time.Duration {
	switch c := s.CommandOf(begun).(type) {
	case cmdline.Wait:
		return begun.At + c.Timeout
	case cmdline.Rollout:
		if c.Timeout > 0 {
			return begun.At + c.Timeout
		}
	case cmdline.Drain:
		if c.Timeout > 0 {
			return begun.At + c.Timeout
		}
	}
	return 0
}

// TypedLine is the line of the event with which a command begins.
func TypedLine(e *record.Event) kubecmd.Line { return kubecmd.Written(e.Data.(lang.Kubectl)) }

// Invalid returns the objects of a kind that an error says the API server has refused as invalid. A command can have several.
func Invalid(err error, kind store.Kind) (all []*metav1.StatusDetails) {
	switch err := err.(type) {
	case apierrors.APIStatus:
		if status := err.Status(); status.Reason == metav1.StatusReasonInvalid && status.Details != nil && status.Details.Kind == kind.String() {
			return append(all, status.Details)
		}
	case interface{ Unwrap() error }:
		return Invalid(err.Unwrap(), kind)
	case interface{ Unwrap() []error }:
		for _, one := range err.Unwrap() {
			all = append(all, Invalid(one, kind)...)
		}
	}
	return all
}
