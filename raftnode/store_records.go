package raftnode

import (
	"bytes"
	"encoding/binary"
	"maps"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// The file of a journal begins with journalMagic and the number of its transactions. Records follow: a kind, then numbers of 8 bytes, and
// byte strings with their lengths. A later record replaces an earlier one with the same index or key.
const (
	journalMagic = "raft journal\x00"
	entryRecord  = 'e'
	valueRecord  = 'v'
)

var order = binary.BigEndian

func header(transactions uint64) []byte {
	return order.AppendUint64([]byte(journalMagic), transactions)
}

func appendBytes(to, data []byte) []byte {
	return append(order.AppendUint64(to, uint64(len(data))), data...)
}

func appendValue(to, key, value []byte) []byte {
	return appendBytes(appendBytes(append(to, valueRecord), key), value)
}

func appendEntry(to []byte, e *raft.Log) []byte {
	to = append(to, entryRecord)
	for _, n := range []uint64{e.Index, e.Term, uint64(e.Type), uint64(e.AppendedAt.Unix()), uint64(e.AppendedAt.Nanosecond())} {
		to = order.AppendUint64(to, n)
	}
	return appendBytes(appendBytes(to, e.Data), e.Extensions)
}

// encode returns the records of the present state.
func (j *journal) encode() (records []byte) {
	for _, key := range slices.Sorted(maps.Keys(j.values)) {
		records = appendValue(records, []byte(key), j.values[key])
	}
	for _, entry := range j.entries {
		records = appendEntry(records, entry)
	}
	return records
}

// decode takes the state from the content of a file, and reports whether that is a whole journal.
func (j *journal) decode(data []byte) bool {
	rest, is := bytes.CutPrefix(data, []byte(journalMagic))
	r := &records{rest, !is}
	for j.written = r.number(); len(r.rest) > 0 && !r.damaged; {
		switch r.take(1)[0] {
		case entryRecord:
			j.put(&raft.Log{Index: r.number(), Term: r.number(), Type: raft.LogType(r.number()),
				AppendedAt: time.Unix(int64(r.number()), int64(r.number())), Data: r.bytes(), Extensions: r.bytes()})
		case valueRecord:
			key := r.bytes()
			j.values[string(key)] = r.bytes()
		default:
			return false
		}
	}
	return !r.damaged
}

// records reads the fields of records. Beyond the end it returns zero values.
type records struct {
	rest    []byte
	damaged bool
}

func (r *records) take(n uint64) (taken []byte) {
	if r.damaged = r.damaged || n > uint64(len(r.rest)); r.damaged || n == 0 {
		return nil
	}
	taken, r.rest = r.rest[:n:n], r.rest[n:]
	return taken
}

func (r *records) number() uint64 {
	if field := r.take(8); field != nil {
		return order.Uint64(field)
	}
	return 0
}

func (r *records) bytes() []byte { return r.take(r.number()) }
