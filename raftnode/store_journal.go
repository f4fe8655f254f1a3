package raftnode

import (
	"bytes"
	"cmp"
	"errors"
	"path"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"statefulsim/volume/files"
)

// journal is a logStore for a file in memory. It behaves as bolt does wherever a run can notice it: in its lock, in its errors, and in that
// each transaction is in the file at once and changes it, which is how a backup of a running database is found to be inconsistent.
type journal struct {
	mu      sync.Mutex    // never held across a wait
	file    *files.Handle // nil once it is closed
	size    int64
	written uint64      // counts the transactions
	entries []*raft.Log // sorted by index
	values  map[string][]byte
}

// The errors of bolt and raft-boltdb. Raft knows a missing key by its text.
var (
	errNoKey   = errors.New("not found")
	errNotOpen = errors.New("database not open")
	errInvalid = errors.New("invalid database")
)

// lockRetry is how long bolt waits before it tries a lock again (go.etcd.io/bbolt db.go:flockRetryTimeout).
const lockRetry = 50 * time.Millisecond

// openJournal opens the journal in a peer's directory, or creates it.
func openJournal(tree *files.Tree, dir string) (logStore, error) {
	file, err := tree.OpenHandle(path.Join(dir, logFile), files.Overwrite)
	if err != nil {
		return nil, err
	}
	j := &journal{file: file, values: map[string][]byte{}}
	if err = j.lock(); err == nil {
		err = j.load()
	}
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return j, nil
}

// lock waits for the lock in virtual time (go.etcd.io/bbolt bolt_unix.go:flock).
func (j *journal) lock() error {
	for began := time.Now(); ; time.Sleep(lockRetry) {
		if held, err := j.file.TryLock(); held || err != nil {
			return err
		}
		if time.Since(began) > lockPatience-lockRetry {
			return ErrLocked
		}
	}
}

// load reads the file. Opening is a transaction, too (raft-boltdb bolt_store.go:initialize).
func (j *journal) load() error {
	data, err := j.file.Content()
	if err != nil {
		return err
	}
	if len(data) > 0 && !j.decode(data) {
		return errInvalid
	}
	return j.rewrite()
}

// rewrite replaces the file by one that has only the present state.
func (j *journal) rewrite() error {
	if err := j.file.Truncate(0); err != nil {
		return err
	}
	j.size = int64(len(header(0)))
	return j.commit(j.encode())
}

// commit appends the records of a transaction.
func (j *journal) commit(records []byte) error {
	j.written++
	if _, err := j.file.WriteAt(header(j.written), 0); err != nil {
		return err
	}
	n, err := j.file.WriteAt(records, j.size)
	j.size += int64(n)
	return err
}

// with calls do if the journal is still open.
func (j *journal) with(do func() error) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.file == nil {
		return errNotOpen
	}
	return do()
}

func (j *journal) search(index uint64) (at int, found bool) {
	return slices.BinarySearchFunc(j.entries, index, func(e *raft.Log, index uint64) int { return cmp.Compare(e.Index, index) })
}

// put keeps an entry, instead of one with the same index.
func (j *journal) put(entry *raft.Log) {
	if at, found := j.search(entry.Index); found {
		j.entries[at] = entry
	} else {
		j.entries = slices.Insert(j.entries, at, entry)
	}
}

func (j *journal) FirstIndex() (uint64, error) { return j.indexAt(func(int) int { return 0 }) }
func (j *journal) LastIndex() (uint64, error)  { return j.indexAt(func(n int) int { return n - 1 }) }

// indexAt returns the index of the entry that choose picks from n, or 0 if there is none.
func (j *journal) indexAt(choose func(n int) int) (index uint64, err error) {
	err = j.with(func() error {
		if n := len(j.entries); n > 0 {
			index = j.entries[choose(n)].Index
		}
		return nil
	})
	return index, err
}

func (j *journal) GetLog(index uint64, entry *raft.Log) error {
	return j.with(func() error {
		at, found := j.search(index)
		if !found {
			return raft.ErrLogNotFound
		}
		*entry = *j.entries[at]
		return nil
	})
}

func (j *journal) StoreLog(entry *raft.Log) error { return j.StoreLogs([]*raft.Log{entry}) }

func (j *journal) StoreLogs(entries []*raft.Log) error {
	return j.with(func() error {
		var records []byte
		for _, entry := range entries {
			j.put(new(*entry))
			records = appendEntry(records, entry)
		}
		return j.commit(records)
	})
}

func (j *journal) DeleteRange(first, last uint64) error {
	return j.with(func() error {
		j.entries = slices.DeleteFunc(j.entries, func(e *raft.Log) bool { return first <= e.Index && e.Index <= last })
		return j.rewrite()
	})
}

func (j *journal) Set(key, value []byte) error {
	return j.with(func() error {
		j.values[string(key)] = bytes.Clone(value)
		return j.commit(appendValue(nil, key, value))
	})
}

func (j *journal) Get(key []byte) (value []byte, err error) {
	err = j.with(func() error {
		kept, found := j.values[string(key)]
		if !found {
			return errNoKey
		}
		value = append(value, kept...)
		return nil
	})
	return value, err
}

func (j *journal) SetUint64(key []byte, value uint64) error {
	return j.Set(key, order.AppendUint64(nil, value))
}

func (j *journal) GetUint64(key []byte) (uint64, error) {
	value, err := j.Get(key)
	if err != nil {
		return 0, err
	}
	return order.Uint64(value), nil
}

func (j *journal) Close() error {
	j.mu.Lock()
	defer j.mu.Unlock()
	file := j.file
	if j.file = nil; file == nil {
		return nil
	}
	return file.Close()
}
