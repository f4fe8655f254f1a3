package kubectl

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilerrors "k8s.io/apimachinery/pkg/util/errors"

	"statefulsim/controller/store"
)

// printed is an error with the text that kubectl prints for it.
type printed struct {
	text  string
	cause error
}

func (p printed) Error() string { return p.text }

func (p printed) Unwrap() error { return p.cause }

// Parts returns the errors that kubectl prints, without what it puts before each.
func (p printed) Parts() []error {
	if p.cause == nil {
		return []error{p}
	}
	all := flattened(p.cause)
	for i, one := range all {
		if in, is := errors.AsType[inFile](one); is {
			all[i] = in.cause
		} else if marked, is := one.(withLevel); is {
			all[i] = marked.cause
		}
	}
	return all
}

// withLevel is an error that begins with "error: " also when it is one of several.
type withLevel struct{ printed }

func errorf(format string, args ...any) error {
	err := fmt.Errorf(format, args...)
	return withLevel{printed{"error: " + err.Error(), err}}
}

// inFile is an error with the file that it is about.
type inFile struct{ printed }

// statusInFile is such an error of the API server.
type statusInFile struct {
	*apierrors.StatusError
	in inFile
}

func (s statusInFile) Unwrap() error { return s.in }

// InBrief returns the text of an error on one line, without the differences that the API server prints line by line.
func InBrief(err error) string {
	before, _, _ := strings.Cut(err.Error(), "\n@@ ")
	return strings.NewReplacer(": \n* ", ": ", "\n* ", "; ", "\n", "; ").Replace(before)
}

// worded gives an error the text that kubectl prints for it: a single error says who refused, and several get a line each.
// Source: k8s.io/kubectl pkg/cmd/util/helpers.go:checkErr.
func worded(err error) error {
	if err == nil {
		return nil
	}
	all := flattened(err)
	if len(all) == 1 {
		return printed{alone(all[0]), err}
	}
	lines := make([]string, len(all))
	for i, one := range all {
		lines[i] = oneOfSeveral(one)
	}
	return printed{strings.Join(lines, "\n"), err}
}

// flattened splits joined errors.
func flattened(err error) (all []error) {
	several, is := err.(interface{ Unwrap() []error })
	if !is {
		return []error{err}
	}
	for _, one := range several.Unwrap() {
		all = append(all, flattened(one)...)
	}
	return all
}

// inBrackets formats errors on one line, like k8s.io/apimachinery's Aggregate.
func inBrackets(err error) string { return utilerrors.NewAggregate(flattened(err)).Error() }

func alone(err error) string {
	status, is := err.(apierrors.APIStatus)
	_, marked := err.(withLevel)
	switch {
	case is && status.Status().Reason == metav1.StatusReasonInvalid:
		return invalid(status.Status())
	case is || marked:
		return oneOfSeveral(err)
	}
	return "error: " + err.Error()
}

// oneOfSeveral returns the standard text of an error.
// Source: k8s.io/kubectl pkg/cmd/util/helpers.go:messageForError, StandardErrorMessage.
func oneOfSeveral(err error) string {
	status, is := err.(apierrors.APIStatus)
	switch {
	case !is:
		return err.Error()
	case status.Status().Reason != "":
		return fmt.Sprintf("Error from server (%s): %s", status.Status().Reason, err)
	}
	return "Error from server: " + err.Error()
}

// invalid lists the errors that the API server found in an object.
// Source: k8s.io/kubectl pkg/cmd/util/helpers.go:checkErr, statusCausesToAggrError, MultilineError.
func invalid(status metav1.Status) string {
	text, details := "The request is invalid", status.Details
	switch {
	case details == nil:
		return text + ": " + status.Message
	case details.Kind != "" || details.Name != "":
		text = fmt.Sprintf("The %s %q is invalid", details.Kind, details.Name)
	case status.Message != "" && len(details.Causes) == 0:
		text += ": " + status.Message
	}
	var causes []string
	for _, cause := range details.Causes {
		if line := cause.Field + ": " + cause.Message; !slices.Contains(causes, line) {
			causes = append(causes, line)
		}
	}
	switch len(causes) {
	case 0:
		return text
	case 1:
		return text + ": " + causes[0]
	}
	return text + ": \n* " + strings.Join(causes, "\n* ")
}

// whileDoing adds to an error what was being done with the object in a file.
// Source: k8s.io/kubectl pkg/cmd/util/helpers.go:AddSourceToErr.
func whileDoing(what, file string, err error) error {
	if err == nil || file == "" {
		return err
	}
	in := inFile{printed{fmt.Sprintf("error when %s %q: %v", what, file, err), err}}
	status, is := err.(apierrors.APIStatus)
	if !is {
		return in
	}
	told := status.Status()
	told.Message = in.text
	return statusInFile{&apierrors.StatusError{ErrStatus: told}, in}
}

// Unreachable returns the error of every command while nothing listens at the API server's address.
// Source: k8s.io/kubectl pkg/cmd/util/helpers.go:StandardErrorMessage.
func Unreachable(server string) error {
	return printed{"The connection to the server " + server + " was refused - did you specify the right host or port?", nil}
}

func notFound(view *store.View, key store.Key) error {
	return apierrors.NewNotFound(view.GroupResource(key.Kind), key.Name)
}

// errTimeout is the error of a wait that takes too long.
// Source: k8s.io/apimachinery pkg/util/wait/error.go.
var errTimeout = errors.New("timed out waiting for the condition")
