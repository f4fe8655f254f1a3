//go:build !slim

package worker

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/sim/check"
)

// inquiry is what a worker remembers of a check. All of it follows from the order and the answers, which the page keeps.
type inquiry struct {
	order     checkOrder
	manifests *scenarios.Given
	request   *check.Request
	suite     *check.Suite

	work   *check.Schedule // nil in a worker that has only done tasks
	drills []string        // with which work began
	taken  []int           // the tasks whose answers work has, in their order

	changed []*check.Card // of the checks that the search for a fix has finished
}

// taskAnswer is what the call checkTask gave for a task.
type taskAnswer struct {
	Task  int             `json:"task"`
	Found json.RawMessage `json:"found"` // most are known already, and are not decoded again
}

// inquiries are the last two, the newest first: one of the user's manifests, and one of these with changes.
var inquiries []*inquiry

// inquiryOf returns the inquiry of an order. Making one costs a run.
func inquiryOf(order checkOrder, fits func(*inquiry) bool) (*inquiry, error) {
	same := func(q *inquiry) bool { return reflect.DeepEqual(q.order, order) }
	var q *inquiry
	if at := slices.IndexFunc(inquiries, same); at >= 0 && fits(inquiries[at]) {
		q = inquiries[at]
	} else {
		manifests, request, err := order.read()
		if err != nil {
			return nil, err
		}
		q = &inquiry{order: order, manifests: manifests, request: request}
		if q.suite, err = request.Suite(context.Background(), manifests); err != nil {
			return nil, err
		}
	}
	inquiries = append([]*inquiry{q}, slices.DeleteFunc(inquiries, same)...)
	inquiries = slices.Delete(inquiries, min(len(inquiries), 2), len(inquiries))
	return q, nil
}

// anyInquiry accepts an inquiry however far its work is: tasks do not depend on that.
func anyInquiry(*inquiry) bool { return true }

// inquiryAfter returns the inquiry of an order with all the answers taken.
func inquiryAfter(order checkOrder, drills []string, answers []taskAnswer) (*inquiry, error) {
	q, err := inquiryOf(order, func(q *inquiry) bool {
		return q.work == nil || slices.Equal(q.drills, drills) && len(q.taken) <= len(answers) &&
			slices.EqualFunc(q.taken, answers[:len(q.taken)], func(task int, a taskAnswer) bool { return task == a.Task })
	})
	if err != nil {
		return nil, err
	}
	if q.work == nil {
		q.work, q.drills = q.suite.Schedule(drills), drills
	}
	for _, a := range answers[len(q.taken):] {
		var found []check.Result
		if err := json.Unmarshal(a.Found, &found); err != nil {
			return nil, fmt.Errorf("the answer to task %d cannot be read: %w", a.Task, err)
		}
		if err := q.work.Take(a.Task, found); err != nil {
			return nil, err
		}
		q.taken = append(q.taken, a.Task)
	}
	return q, nil
}

// errOpenTasks ends a search for a fix that needs the answers to more tasks.
var errOpenTasks = errors.New("tasks are open")

// fix searches for the changes that help, as far as the answers go: there is one list for each check that the search has asked for. It returns
// either the fix, or the check that has open tasks. The search begins anew in each call, which is cheap because its cards are kept.
func (q *inquiry) fix(card *check.Card, answers [][]taskAnswer) (fix *check.Fix, open *inquiry, step int, err error) {
	step = -1
	search := check.Search{Check: func(_ context.Context, files *scenarios.Given, drills []string) (*check.Card, error) {
		if step++; step < len(q.changed) {
			return q.changed[step], nil
		}
		var known []taskAnswer
		if step < len(answers) {
			known = answers[step]
		}
		next, err := inquiryAfter(q.order.with(files), drills, known)
		if err != nil {
			return nil, err
		}
		if len(next.work.Open()) > 0 {
			open = next
			return nil, errOpenTasks
		}
		q.changed = append(q.changed, next.work.Card())
		inquiries = []*inquiry{q} // the next check must not displace it
		return q.changed[step], nil
	}}
	if fix, err = search.Fix(context.Background(), q.manifests, card); errors.Is(err, errOpenTasks) {
		err = nil
	}
	return fix, open, step, err
}
