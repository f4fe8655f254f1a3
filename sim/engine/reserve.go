package engine

import (
	"fmt"
	"math/rand"
	"os"
	"reflect"
	"runtime"
	"strings"
	"sync"
	"unsafe"
)

// Reserve gives one package a source of its own behind the functions of math/rand, until release is called. Whatever else draws from them
// then, such as the jitter of client-go, does not change what that package gets. It must be called in a bubble.
//
// If this build has no such generator to be found, ok is false and nothing changes. The first such call prints a warning.
//
//go:norace
func Reserve(pkg string, seed uint64) (release func(), ok bool) {
	generator := globalGenerator()
	if generator == nil {
		warnOfSharedSource()
		return func() {}, false
	}
	global := generator()
	before := *global
	*global = *rand.New(&divided{prefix: pkg + ".", own: rand.NewSource(int64(mix(seed))), others: rand.NewSource(int64(mix(^seed)))})
	return func() { restore(global, before) }, true
}

// warnOfSharedSource warns only once, because the cause is the build, and a search makes thousands of runs.
var warnOfSharedSource = sync.OnceFunc(func() {
	fmt.Fprintf(os.Stderr, "warning: sessions with Raft may not replay exactly, because this build (%s) "+
		"cannot keep Raft's random timeouts apart from other uses of math/rand\n", runtime.Version())
})

//go:norace
func restore(global *rand.Rand, to rand.Rand) { *global = to }

// globalGenerator returns the function math/rand.globalRand, or nil. The package offers no way to replace its source, so the function is
// looked up in the runtime's table, where it lies next to Seed.
var globalGenerator = sync.OnceValue(func() func() *rand.Rand {
	near, step := uintptr(1<<14), uintptr(16)
	if runtime.GOARCH == "wasm" { // there an address is the number of a function, shifted by 16 bits
		near, step = 1<<24, 1<<16
	}
	//lint:ignore SA1019 only its address is used.
	seed := reflect.ValueOf(rand.Seed).Pointer()
	for pc := seed - near; pc < seed+near; pc += step {
		if f := runtime.FuncForPC(pc); f != nil && f.Name() == "math/rand.globalRand" && runtime.FuncForPC(f.Entry()).Name() == f.Name() {
			code := new(f.Entry()) // a function value points to the address of its code
			return *(*func() *rand.Rand)(unsafe.Pointer(&code))
		}
	}
	return nil
})

// divided is a source that has a separate sequence for the calls of rand.Int63 from one package.
type divided struct {
	prefix      string
	mu          sync.Mutex
	own, others rand.Source
}

func (d *divided) Int63() int64 {
	const skipped = 4 // Callers, this method, that of Rand, and the function of math/rand
	var caller [1]uintptr
	source := d.others
	if runtime.Callers(skipped, caller[:]) == 1 && strings.HasPrefix(runtime.FuncForPC(caller[0]-1).Name(), d.prefix) {
		source = d.own
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	return source.Int63()
}

func (d *divided) Seed(int64) {}
