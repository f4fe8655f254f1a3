package simtest

import (
	"fmt"
	randv2 "math/rand/v2"
	"strings"
	"sync"
	"time"

	kuberand "k8s.io/apimachinery/pkg/util/rand"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
)

// busy has an item while a cluster runs.
var busy = make(chan struct{}, 1)

// occupant is the cluster that runs.
var occupant struct {
	sync.Mutex
	test    string
	world   *world // nil if there is none
	streams [streams]*randv2.ChaCha8
	spoiled bool // it never ends
}

// occupy gives the process to the world of a test, until release is called.
func occupy(test string, w *world, seed uint64) (release func(), err error) {
	if err := awaitTurn(test); err != nil {
		return nil, err
	}
	letSeedsCount()
	kuberand.Seed(int64(seed))
	crashes := utilruntime.ReallyCrash
	utilruntime.ReallyCrash = false

	occupant.Lock()
	defer occupant.Unlock()
	occupant.test, occupant.world, occupant.streams = test, w, newStreams(seed)
	return func() {
		occupant.Lock()
		defer occupant.Unlock()
		occupant.world, utilruntime.ReallyCrash = nil, crashes
		<-busy
	}, nil
}

func awaitTurn(test string) error {
	for {
		if err := hopeless(test); err != nil {
			return err
		}
		select {
		case busy <- struct{}{}:
			return nil
		case <-time.After(time.Second):
		}
	}
}

// around returns the world in which the calling goroutine runs, or nil.
func around() *world {
	occupant.Lock()
	defer occupant.Unlock()
	if w := occupant.world; w != nil && inBubble() && w.live != nil {
		return w
	}
	return nil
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
