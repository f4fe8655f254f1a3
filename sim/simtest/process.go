package simtest

import (
	"bytes"
	"context"
	cryptorand "crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand"
	randv2 "math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"
	kuberand "k8s.io/apimachinery/pkg/util/rand"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"statefulsim/sim/engine"
)

// free has an item while no cluster runs.
var free = make(chan struct{}, 1)

// occupant is the cluster that runs.
var occupant struct {
	sync.Mutex
	test    string
	world   *world // nil if there is none
	uuids   *randv2.ChaCha8
	spoiled bool // it never ends
}

// These variables of other packages have no locks, so they are set before any test runs.
func init() {
	free <- struct{}{}
	uuid.SetRand(uuidSource{})
	utilruntime.PanicHandlers = append(utilruntime.PanicHandlers, notePanic)
	for i, handle := range utilruntime.ErrorHandlers[1:] {
		utilruntime.ErrorHandlers[1+i] = func(ctx context.Context, err error, message string, pairs ...any) {
			// The handler after the one that logs sleeps until a millisecond after the previous error. That error has a real date, or one
			// of an earlier cluster, so it would sleep for years (k8s.io/apimachinery pkg/util/runtime/runtime.go:OnError).
			if i == 0 && inBubble() {
				time.Sleep(time.Millisecond)
				return
			}
			handle(ctx, err, message, pairs...)
		}
	}
}

// occupy gives the process to the world of a test, until release is called.
func occupy(test string, w *world, seed uint64) (release func(), err error) {
	for taken := false; !taken; {
		select {
		case <-free:
			taken = true
		default:
			if err := hopeless(test); err != nil {
				return nil, err
			}
			select {
			case <-free:
				taken = true
			case <-time.After(time.Second):
			}
		}
	}
	letSeedsCount()
	kuberand.Seed(int64(seed))
	var key [32]byte
	binary.LittleEndian.PutUint64(key[:], seed)
	crashes := utilruntime.ReallyCrash
	utilruntime.ReallyCrash = false

	occupant.Lock()
	defer occupant.Unlock()
	occupant.test, occupant.world, occupant.uuids = test, w, randv2.NewChaCha8(key)
	return func() {
		occupant.Lock()
		defer occupant.Unlock()
		occupant.world, utilruntime.ReallyCrash = nil, crashes
		free <- struct{}{}
	}, nil
}

// hopeless returns why a test would wait for the process for ever, or nil.
func hopeless(test string) error {
	occupant.Lock()
	defer occupant.Unlock()
	switch {
	case occupant.spoiled:
		return fmt.Errorf("the cluster of %s got stuck, so this process can run no other: fix that test first", occupant.test)
	case occupant.world == nil:
		return nil
	case strings.HasPrefix(test+"/", occupant.test+"/"):
		return fmt.Errorf("the cluster of %s still runs, and a process runs only one at a time: use that one, or call its End first", occupant.test)
	case occupant.world.isAbandoned():
		return fmt.Errorf("%s has a cluster but has not used it for %v, and a process runs only one at a time: call t.Parallel before Start", occupant.test, longestIdle)
	}
	return nil
}

// longestIdle is how long a test waits for a cluster that nobody uses.
const longestIdle = 20 * time.Second

func (w *world) isAbandoned() bool {
	since := w.idle.Load()
	return since != 0 && time.Since(time.Unix(0, since)) > longestIdle
}

func spoil() {
	occupant.Lock()
	defer occupant.Unlock()
	occupant.spoiled = true
}

// letSeedsCount makes rand.Seed work in a module whose go.mod lacks "godebug randseednop=0". The runtime follows changes of GODEBUG.
func letSeedsCount() {
	draw := func() int64 {
		//lint:ignore SA1019 raft and client-go use the global source, and only Seed makes that repeatable.
		rand.Seed(1)
		return rand.Int63()
	}
	if first := draw(); first != draw() {
		os.Setenv("GODEBUG", strings.TrimPrefix(os.Getenv("GODEBUG")+",randseednop=0", ","))
	}
}

// uuidSource lets the seed decide the UUIDs that are made inside. One of them is the name under which controller-runtime holds its lease.
type uuidSource struct{}

func (uuidSource) Read(p []byte) (int, error) {
	occupant.Lock()
	defer occupant.Unlock()
	if occupant.world == nil || !inBubble() {
		return cryptorand.Read(p)
	}
	return occupant.uuids.Read(p)
}

// notePanic fails the test for a panic that a library has caught, as controller-runtime does with those of Reconcile.
func notePanic(_ context.Context, value any) {
	occupant.Lock()
	w := occupant.world
	occupant.Unlock()
	if w != nil && inBubble() {
		w.fail("a program panicked: %v\n%s", value, fromPanic(debug.Stack()))
	}
}

// fromPanic returns the part of a stack that led to a panic.
func fromPanic(stack []byte) []byte {
	if at := bytes.LastIndex(stack, []byte("\npanic(")); at >= 0 {
		return bytes.SplitAfterN(stack[at+1:], []byte("\n"), 3)[2]
	}
	return stack
}

const whyStuck = `virtual time cannot pass, because a goroutine of a program waits for something outside the cluster.
Turn off its servers for metrics, probes and webhooks, and whatever watches files or signals. Use the context that Go passes.
Make channels inside the program, not in the test or in variables of a package. Hold no mutex while writing to the API server or sleeping.`

// waitsForIO returns an error if a goroutine inside waits for a socket or a pipe. The engine would take that for work, and wait for minutes.
func waitsForIO() error {
	all := make([]byte, 4<<20)
	for stack := range bytes.SplitSeq(all[:runtime.Stack(all, true)], []byte("\n\n")) {
		head, _, _ := bytes.Cut(stack, []byte("\n"))
		if bytes.Contains(head, []byte("[IO wait")) && bytes.Contains(head, []byte("synctest bubble")) {
			return fmt.Errorf("%s\n%s", whyStuck, stack)
		}
	}
	return nil
}

// explained adds the cure to the error of a world that got stuck.
func explained(err error) error {
	if p := (*engine.Panic)(nil); errors.As(err, &p) && strings.Contains(fmt.Sprint(p.Value), "no progress") {
		return fmt.Errorf("%s\n%s", whyStuck, p.Stack)
	}
	return err
}
