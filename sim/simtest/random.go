package simtest

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"io"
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
	if !inBubble() || len(p) == 1 && isDecoy() {
		return s.system.Read(p)
	}
	occupant.Lock()
	defer occupant.Unlock()
	if occupant.world == nil {
		return s.system.Read(p)
	}
	return occupant.streams[s.stream].Read(p)
}

// isDecoy reports whether Read is called for the byte that package crypto sometimes throws away, so that its results do not repeat
// (crypto/internal/randutil/randutil.go).
func isDecoy() bool {
	var callers [4]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers[:])])
	for more := true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); frame.Function == "crypto/internal/randutil.MaybeReadByte" {
			return true
		}
	}
	return false
}
