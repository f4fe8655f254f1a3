package kubectl

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// waiting is `wait`: it waits for one condition after the other, on one object after the other.
// Source: k8s.io/kubectl pkg/cmd/wait/wait.go:RunWaitContext.
type waiting struct {
	terminal   Terminal
	command    cmdline.Wait
	begun      bool
	found      bool
	deadline   deadline
	watch      objectWatch
	conditions []cmdline.Condition // those that the first object has yet to meet
	failed     []error
}

// creationPoll is how often kubectl checks whether an object has been created.
const creationPoll = 500 * time.Millisecond

// Hear receives changes from the watch on the object.
func (w *waiting) Hear(change store.Change) { w.watch.hear(change) }

// Proceed finds the objects, and then checks which conditions they meet.
func (w *waiting) Proceed(api *store.Client) (again time.Duration, done bool, err error) {
	if !w.begun {
		w.begun, w.deadline = true, within(api.Now, w.command.Timeout)
	}
	if !w.found {
		missing := w.find(api)
		switch {
		case missing == nil:
		case !w.isFor("create"):
			return 0, true, worded(missing)
		case w.late(api):
			return 0, true, worded(errTimeout)
		default:
			return min(creationPoll, w.deadline.left(api.Now)), false, nil
		}
	}
	for len(w.watch.left) > 0 {
		if !w.step(api) {
			return w.deadline.left(api.Now), false, nil
		}
	}
	return 0, true, worded(errors.Join(w.failed...))
}

// find lists the objects to wait for. A missing object counts as deleted.
func (w *waiting) find(api *store.Client) error {
	found, missing := objects(api, w.terminal, w.command.Objects)
	switch {
	case w.isFor("delete"):
		missing = nil
	case missing != nil && (len(found) == 0 || w.isFor("create")):
		return missing
	case len(found) == 0:
		return errors.New("no matching resources found")
	}
	for _, obj := range found {
		w.watch.left = append(w.watch.left, store.KeyOf(obj))
	}
	w.found, w.conditions, w.failed = true, w.command.For, []error{missing}
	return nil
}

func (w *waiting) isFor(kind string) bool {
	return slices.ContainsFunc(w.command.For, func(c cmdline.Condition) bool { return c.Kind == kind })
}

// late reports whether the timeout has passed. Without a timeout kubectl checks once.
func (w *waiting) late(api *store.Client) bool {
	return w.command.Timeout == 0 || w.deadline.over(api.Now)
}

// step checks whether the first object meets its next condition. It returns false if there is nothing to do but wait.
func (w *waiting) step(api *store.Client) bool {
	key, condition := w.watch.left[0], w.conditions[0]
	if !w.watch.listed && w.deadline.over(api.Now) {
		return w.fail(timeoutOn(api.View(), key)) // kubectl does not check again
	}
	states, absent := w.watch.news(api.View())
	if absent {
		states = []store.Object{nil}
	}
	for _, state := range states {
		met, err := meets(state, condition)
		switch {
		case absent && !met:
			return w.fail(notFound(api.View(), key))
		case err != nil:
			return w.fail(err)
		case met:
			w.terminal.Print(strings.ToLower(key.Kind.GroupVersionKind().GroupKind().String()) + "/" + key.Name + " condition met")
			return w.met()
		}
	}
	switch {
	case w.command.Timeout == 0:
		return w.fail(fmt.Errorf("condition not met for %s/%s", api.View().GroupResource(key.Kind).Resource, key.Name))
	case w.late(api):
		return w.fail(timeoutOn(api.View(), key))
	}
	return false
}

// met moves on to the next condition, and after the last one to the next object.
func (w *waiting) met() bool {
	if w.conditions = w.conditions[1:]; len(w.conditions) > 0 {
		w.watch.again()
		return true
	}
	return w.onward()
}

// fail gives up on an object.
func (w *waiting) fail(err error) bool {
	w.failed = append(w.failed, err)
	return w.onward()
}

func (w *waiting) onward() bool {
	w.watch.next()
	w.conditions = w.command.For
	return true
}
