package raftnode

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

// registers is the replicated state: a map of registers. Each keeps every value that was ever written to it, in the order of
// the log. Its value is the last one; the earlier ones show what became of a write.
type registers struct {
	mu      sync.Mutex // never held across a wait
	values  map[string][]string
	applied []Write       // the same in one list, which only grows or is replaced
	digest  atomic.Uint64 // of all writes so far, in their order; read very often

	revisions // for watches

	replaced func() // see onReplaced
}

func newRegisters() *registers {
	return &registers{values: map[string][]string{}, revisions: revisions{modified: map[string]uint64{}}}
}

func (r *registers) read(key string) (value string, found bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := r.values[key]
	if len(all) == 0 {
		return "", false
	}
	return all[len(all)-1], true
}

// history returns a copy of what was written to each register, oldest first.
func (r *registers) history() map[string][]string {
	r.mu.Lock()
	defer r.mu.Unlock()
	all := make(map[string][]string, len(r.values))
	for key, values := range r.values {
		all[key] = slices.Clone(values)
	}
	return all
}

// onReplaced has f called once, when the next snapshot has replaced the state.
func (r *registers) onReplaced(f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.replaced = f
}

func (r *registers) sum() uint64 { return r.digest.Load() }

// Apply applies a committed write.
func (r *registers) Apply(entry *raft.Log) any {
	key, value, err := decodeWrite(entry.Data)
	if err != nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.values[key] = append(r.values[key], value)
	r.applied = append(r.applied, Write{key, value})
	r.write(key)
	digest := r.digest.Load()
	for _, c := range entry.Data {
		digest = (digest ^ uint64(c)) * 1099511628211 // FNV-1a
	}
	r.digest.Store(digest)
	return nil
}

// Snapshot copies the state, so that it can be persisted while more writes are applied.
func (r *registers) Snapshot() (raft.FSMSnapshot, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	state := image(appendRaised(binary.LittleEndian.AppendUint64(nil, r.digest.Load()), r.raised))
	for _, key := range slices.Sorted(maps.Keys(r.values)) {
		state = binary.AppendUvarint(appendString(state, key), uint64(len(r.values[key])))
		for _, value := range r.values[key] {
			state = appendString(state, value)
		}
	}
	return state, nil
}

// Restore replaces the state with that of a snapshot.
func (r *registers) Restore(source io.ReadCloser) error {
	in := bufio.NewReader(source)
	var digest, raised uint64
	if err := binary.Read(in, binary.LittleEndian, &digest); err != nil {
		return fmt.Errorf("the digest: %w", err)
	}
	values := map[string][]string{}
	var applied []Write
	for {
		key, err := readString(in)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return err
		}
		all, err := readStrings(in)
		if err == nil && len(all) == 0 {
			raised, err = strconv.ParseUint(key, 10, 64)
		}
		if err != nil {
			return fmt.Errorf("the values of %q: %w", key, err)
		}
		if len(all) > 0 {
			values[key] = all
		}
		for _, value := range all {
			applied = append(applied, Write{key, value})
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.values, r.revisions = values, revisionsOf(values, raised)
	r.applied = applied
	r.digest.Store(digest)
	if replaced := r.replaced; replaced != nil {
		r.replaced = nil
		replaced()
	}
	return nil
}

// image is the whole state as bytes: the digest, how far the revision was raised, if it was, then the keys in order, each followed by the number of its values and the
// values.
type image []byte

func (i image) Persist(sink raft.SnapshotSink) error {
	if _, err := sink.Write(i); err != nil {
		return err
	}
	return sink.Close()
}

func (image) Release() {}

func encodeWrite(key, value string) []byte {
	return append(appendString(make([]byte, 0, len(key)+len(value)+binary.MaxVarintLen64), key), value...)
}

func decodeWrite(b []byte) (key, value string, err error) {
	length, n := binary.Uvarint(b)
	if n <= 0 || uint64(len(b)-n) < length {
		return "", "", errors.New("raftnode: not a write")
	}
	return string(b[n : n+int(length)]), string(b[n+int(length):]), nil
}

func appendString(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}

func readString(in *bufio.Reader) (string, error) {
	length, err := binary.ReadUvarint(in)
	if err != nil {
		return "", err
	}
	b := make([]byte, length)
	if _, err := io.ReadFull(in, b); err != nil {
		return "", fmt.Errorf("a string of %d bytes is cut off: %v", length, err)
	}
	return string(b), nil
}

func readStrings(in *bufio.Reader) ([]string, error) {
	count, err := binary.ReadUvarint(in)
	if err != nil {
		return nil, err
	}
	var all []string
	for range count {
		s, err := readString(in)
		if err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	return all, nil
}
