package simtest

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"io"
	"math/big"
	randv2 "math/rand/v2"
	"os"
	"runtime"
	"strings"

	"github.com/google/uuid"
)

// stream names one of the independent sequences of bytes that a cluster's seed decides.
type stream byte

const (
	uuidStream   stream = iota // one UUID is the name under which controller-runtime holds its lease
	cryptoStream               // passwords, keys and certificates
	streams
)

// testing/cryptotest would do this for the whole process, and refuses parallel tests. These variables have no locks, so they are set before any
// test runs.
func init() {
	system := cryptorand.Reader
	uuid.SetRand(seeded{uuidStream, system})
	cryptorand.Reader = seeded{cryptoStream, system}
}

// letKeysCount makes the functions that generate keys use the reader that they are given, as they did before Go 1.26
// (crypto/internal/rand/rand.go:CustomReader). The runtime follows changes of GODEBUG.
func letKeysCount() {
	if old := os.Getenv("GODEBUG"); !strings.Contains(old, "cryptocustomrand=") {
		os.Setenv("GODEBUG", strings.TrimPrefix(old+",cryptocustomrand=1", ","))
	}
}

func newStreams(seed uint64) (all [streams]*randv2.ChaCha8) {
	for s := range streams {
		key := [32]byte{8: byte(s)}
		binary.LittleEndian.PutUint64(key[:], seed)
		all[s] = randv2.NewChaCha8(key)
	}
	return all
}

// seeded reads a stream of the cluster inside, and the system's random bytes outside.
type seeded struct {
	stream stream
	system io.Reader
}

func (s seeded) Read(p []byte) (int, error) {
	if !inBubble() || len(p) == 1 && calledBy(drawsDecoy) {
		return s.system.Read(p)
	}
	occupant.Lock()
	defer occupant.Unlock()
	if occupant.world == nil {
		return s.system.Read(p)
	}
	if len(p) >= shortestPrime && calledBy(drawsPrime) {
		occupant.prime.nth++
		return copy(p, primeID{occupant.prime.seed, occupant.prime.nth}.find(len(p))), nil
	}
	return occupant.streams[s.stream].Read(p)
}

// shortestPrime is the size in bytes of the primes of the smallest key that crypto/rsa makes.
const shortestPrime = 64

// primeID names the nth prime that is drawn in a cluster.
type primeID struct{ seed, nth uint64 }

// primes are kept, by their size too, for the later clusters of the process: finding them is most of the work of making a key, and a
// search makes each key in every run. The lock of occupant guards them.
var primes = map[primeID]map[int][]byte{}

// find returns a prime that crypto/rsa accepts as its first candidate: its two highest bits are set.
func (id primeID) find(size int) []byte {
	if primes[id] == nil {
		primes[id] = map[int][]byte{}
	}
	key := [32]byte{8: byte(streams)}
	binary.LittleEndian.PutUint64(key[:], id.seed)
	binary.LittleEndian.PutUint64(key[16:], id.nth)
	for source := randv2.NewChaCha8(key); primes[id][size] == nil; {
		candidate := make([]byte, size)
		_, _ = source.Read(candidate) // it never fails
		candidate[0] |= 0xc0
		if candidate[size-1] |= 1; new(big.Int).SetBytes(candidate).ProbablyPrime(0) {
			primes[id][size] = candidate
		}
	}
	return primes[id][size]
}

// Functions of package crypto that call Read.
const (
	drawsDecoy = "crypto/internal/randutil.MaybeReadByte"  // sometimes throws a byte away, so that results do not repeat
	drawsPrime = "crypto/internal/fips140/rsa.randomPrime" // tries candidates until one is prime
)

// calledBy reports whether a function is among the nearest callers of Read.
func calledBy(function string) bool {
	var callers [6]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers[:])])
	for more := true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); frame.Function == function {
			return true
		}
	}
	return false
}
