package simtest

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"io"
	randv2 "math/rand/v2"

	"github.com/google/uuid"
)

// stream names one of the independent sequences of bytes that a cluster's seed decides.
type stream byte

const (
	uuidStream   stream = iota // one UUID is the name under which controller-runtime holds its lease
	cryptoStream               // passwords, keys and certificates
	streams
)

// SetRand has no lock, so it is called before any test runs.
func init() { uuid.SetRand(uuidReader{cryptorand.Reader}) }

func newStreams(seed uint64) (all [streams]*randv2.ChaCha8) {
	for s := range streams {
		key := [32]byte{8: byte(s)}
		binary.LittleEndian.PutUint64(key[:], seed)
		all[s] = randv2.NewChaCha8(key)
	}
	return all
}

// fill reads the stream of the cluster in which the calling goroutine runs. It returns false outside.
func (s stream) fill(p []byte) bool {
	if !inBubble() {
		return false
	}
	occupant.Lock()
	defer occupant.Unlock()
	if occupant.world == nil {
		return false
	}
	_, _ = occupant.streams[s].Read(p) // it never fails
	return true
}

// uuidReader reads the cluster's stream inside, and the system's random bytes outside.
type uuidReader struct{ system io.Reader }

func (r uuidReader) Read(p []byte) (int, error) {
	if uuidStream.fill(p) {
		return len(p), nil
	}
	return r.system.Read(p)
}
