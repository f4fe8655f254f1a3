// Package defect keeps a bug in sim from ending a whole answer. Work is divided into items, such as a workload, a
// drill, a rule or the trial of a fix. A bug ends only its item, and the answer lists it instead of a result.
package defect

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"statefulsim/volume"
)

// Bug is a fault of sim itself: a panic, an internal error, or the death of a worker process.
type Bug struct {
	Item    string `json:"item"` // what has no result, such as "drill kill db-0"; "" until Guard or In names it
	Message string `json:"message"`
	Stack   string `json:"stack,omitempty"`
}

func (b *Bug) Error() string {
	if b.Item == "" {
		return b.Message
	}
	return b.Item + ": " + b.Message
}

// In returns the bug behind the error of an item, or nil if the error is no bug. A bug keeps the item that it has.
func In(item string, err error) *Bug {
	if b, is := errors.AsType[*Bug](err); is {
		return &Bug{Item: cmp.Or(b.Item, item), Message: b.Message, Stack: b.Stack}
	}
	if p, is := errors.AsType[*Panic](err); is {
		return &Bug{Item: item, Message: fmt.Sprint("panic: ", p.Value), Stack: string(p.Stack)}
	}
	return nil
}

// Unexpected turns an error into a bug, for work whose input sim has accepted before. An interruption and a fault of
// this computer, such as a full disk, stay what they are, because they end all items.
func Unexpected(ctx context.Context, err error) error {
	_, ofHost := errors.AsType[*volume.RootError](err)
	if err == nil || ofHost || ctx.Err() != nil || In("", err) != nil {
		return err
	}
	return &Bug{Message: err.Error()}
}

// Inject is called at the start of each item. Only tests set it, to plant faults.
var Inject func(item string)

// Guard does the work of an item. If that panics or returns a bug, the error is a *Bug that names the item.
func Guard(item string, work func() error) (err error) {
	panicked := Try(func() {
		if Inject != nil {
			Inject(item)
		}
		err = work()
	})
	if b := In(item, errors.Join(panicked, err)); b != nil {
		return b
	}
	return err
}
