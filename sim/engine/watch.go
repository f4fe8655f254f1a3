package engine

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"regexp"
	"runtime"
	"sync/atomic"
	"time"
)

// How long a bubble may make no step, as a number of checks. After a process was suspended for an hour, this counts as one check.
const (
	stuckAfter   = 8   // if all of its goroutines wait
	endlessAfter = 240 // if a goroutine is running, since a step of a very large world takes long
	abandonAfter = 2   // after it was asked to end
)

// lookEvery is the wall time between two checks. Tests use a shorter time.
var lookEvery = 500 * time.Millisecond

var (
	beats atomic.Uint64 // counts the steps of the bubble
	ranOn atomic.Uint32 // 1 if a step took so long that the order of goroutines may have changed
	rests atomic.Bool   // the bubble is paused for the garbage collector or the rest of the process
)

// ErrAbandoned is the error of Bubble if f did not end soon after it was asked to.
var ErrAbandoned = errors.New("the simulation stopped making progress and was abandoned")

// leftBehind is set after a bubble was abandoned, since its goroutines still exist. It is protected by running.
var leftBehind bool

// postponed tells watch to start its timer again.
var postponed = make(chan struct{}, 1)

// postponeWatch keeps the timer of watch from firing in the middle of a step, where the goroutine that it wakes would
// push one of the bubble to the end of the run queue. The bubble must have settled.
func postponeWatch() {
	if preempts() {
		nudge(postponed)
	}
}

// watch waits until a bubble ends, is stuck, or does not end although it was asked to.
func watch(ctx context.Context, ended <-chan error) error {
	timer := time.NewTimer(lookEvery)
	defer timer.Stop()
	before, quiet, asked := beats.Load(), 0, ctx.Done()
	for {
		select {
		case err := <-ended:
			return err
		case <-asked:
			asked, quiet = nil, 0
			freeClock() // this run no longer counts, and the timer must fire
			continue
		case <-postponed:
			timer.Reset(lookEvery)
			continue
		case <-timer.C:
		}
		timer.Reset(lookEvery)
		quiet++
		if now := beats.Load(); now != before || rests.Load() {
			before, quiet = now, 0
		}
		if err := verdict(quiet, ctx.Err() != nil); err != nil {
			leftBehind = true
			return err
		}
	}
}

// verdict returns why to abandon a bubble that has made no step for this many checks, or nil to continue.
func verdict(quiet int, asked bool) error {
	if asked && quiet >= abandonAfter {
		return ErrAbandoned
	}
	if quiet < stuckAfter {
		return nil
	}
	if stacks, working := waiting(); !working || quiet >= endlessAfter {
		return &Panic{Value: fmt.Sprintf("the simulation has made no progress for %v; it is stuck here", time.Duration(quiet)*lookEvery), Stack: stacks, Stuck: true}
	}
	return nil
}

// blocked matches the heading of a goroutine that waits for another one, or for virtual time (runtime/runtime2.go:waitReasonStrings). All others go on by
// themselves, even if they do not run at this instant: those in a system call, or that the runtime has stopped.
var blocked = regexp.MustCompile(`\[(chan |coroutine|select|sleep|sync\.|synctest\.)`)

// waiting returns the stacks of the goroutines that block a bubble: those that wait neither for virtual time nor for each other, but for
// example for a lock, or to send something while they hold it. working reports whether any goroutine is at work.
func waiting() (stacks []byte, working bool) {
	all := make([]byte, 16<<20)
	all = all[:runtime.Stack(all, true)]
	var found [][]byte
	for _, one := range bytes.Split(all, []byte("\n\n")) {
		head, _, _ := bytes.Cut(one, []byte("\n"))
		if !bytes.Contains(head, []byte("synctest bubble")) {
			continue
		}
		working = working || !blocked.Match(head)
		if !bytes.Contains(head, []byte("(durable)")) || bytes.Contains(head, []byte("[chan send")) {
			found = append(found, one)
		}
	}
	return bytes.Join(found, []byte("\n\n")), working
}
