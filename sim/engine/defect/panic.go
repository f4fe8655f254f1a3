package defect

import (
	"fmt"
	"runtime/debug"
)

// Panic is the error of a function that panicked or got stuck.
type Panic struct {
	Value any
	Stack []byte
	Stuck bool // it did not panic, but made no more steps
}

func (p *Panic) Error() string { return fmt.Sprintf("panic in a run: %v\n%s", p.Value, p.Stack) }

// Try calls f, and returns a *Panic if it panics.
func Try(f func()) (err error) {
	defer func() { err = Caught(recover()) }()
	f()
	return nil
}

// Caught turns the result of recover into a *Panic, or nil.
func Caught(v any) error {
	if v == nil {
		return nil
	}
	if passedOn, is := v.(*Panic); is { // from another goroutine, whose stack is the one that helps
		return passedOn
	}
	return &Panic{Value: v, Stack: debug.Stack()}
}
