package raftnode

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"statefulsim/volume/files"
)

// disk is a peer's access to its volume. Each use first takes a drawn time, in which everything else in the peer settles, and
// fails once the peer is dead.
type disk struct {
	dir     string
	latency func(n uint64) time.Duration
	fault   func(DiskUse) error
	refused func(error) // Config.Refused
	used    atomic.Uint64
	uses    uses // those under way
	dead    <-chan struct{}
	gate    *gate

	end    func()                // ends the process
	failed atomic.Pointer[error] // the latest error of the disk itself
	fatal  atomic.Pointer[error] // the error that ended the process

	reconfigured func(next raft.Configuration) // called with each configuration that is written to the log
	configured   atomic.Uint64                 // counts the writes that may have changed the cluster's configuration
}

// use waits for the duration of one use of the disk, and returns its error if it fails.
func (d *disk) use(what DiskUse) error {
	if err := d.wait(what); err != nil {
		return err
	}
	if d.fault == nil {
		return nil
	}
	err := d.fault(what)
	if err != nil {
		d.failed.Store(&err)
	}
	return err
}

// blame adds the disk's own error to the raft error that it caused: raft does not wrap errors.
func (d *disk) blame(err error) error {
	if failed := d.failed.Load(); err != nil && failed != nil && !errors.Is(err, *failed) {
		return fmt.Errorf("%v: %w", err, *failed)
	}
	return err
}

// real returns the error of an operation on the real directory, and reports it if there is one.
func (d *disk) real(err error) error {
	if err != nil && d.refused != nil {
		d.refused(err)
	}
	return err
}

// logStore keeps a peer's log, term and vote in one file, which it locks: bolt, or in a browser a journal.
type logStore interface {
	raft.LogStore
	raft.StableStore
	Close() error
}

// mainLog is the log and the stable store of raft's main goroutine. What survives a crash is up to the volume, and virtual. So
// entries are written to the store's file in batches: nothing else reads it while the peer runs, except after Flush.
type mainLog struct {
	logStore
	disk    *disk
	chain   *Chain
	running atomic.Bool // raft was started on it

	mu    sync.Mutex // never held across a wait
	batch []*raft.Log
}

// largestBatch is the maximum number of entries that are not yet in the store's file.
const largestBatch = 128

// logFile is the name of the store's file in a peer's directory.
const logFile = "raft.db"

// Exists reports whether a peer has ever run in that directory.
func Exists(dir string) bool {
	_, err := files.Stat(filepath.Join(dir, logFile))
	return err == nil
}

// ErrLocked ends a peer whose directory is still open in another process.
var ErrLocked = errors.New("another process holds the lock of the log")

// lockPatience is how long a peer waits for the lock of its log.
const lockPatience = time.Second

func openLog(d *disk, chain *Chain) (*mainLog, error) {
	store, err := openStore(d.dir)
	if err != nil {
		return nil, fmt.Errorf("open the log in %s: %w", d.dir, err)
	}
	if err := chain.read(store); err != nil {
		return nil, errors.Join(fmt.Errorf("read the log in %s: %w", d.dir, err), store.Close())
	}
	return &mainLog{logStore: store, disk: d, chain: chain}, nil
}

// write performs a write after the disk's latency, and keeps everything away from raft's main goroutine, which waits for it.
func (l *mainLog) write(do func() error) error {
	l.disk.gate.close()
	defer l.disk.gate.open()
	if err := l.disk.use(WriteLog); err != nil {
		return err
	}
	return l.disk.real(do())
}

// StoreLog appends an entry.
func (l *mainLog) StoreLog(entry *raft.Log) error { return l.StoreLogs([]*raft.Log{entry}) }

// StoreLogs appends entries.
func (l *mainLog) StoreLogs(entries []*raft.Log) error {
	return l.write(func() error {
		for _, e := range entries {
			if e.Type == raft.LogConfiguration {
				l.disk.configured.Add(1)
				l.disk.reconfigured(raft.DecodeConfiguration(e.Data))
			}
		}
		if err := l.append(entries); err != nil {
			return err
		}
		l.chain.store(entries)
		return nil
	})
}

// append adds entries to the batch.
func (l *mainLog) append(entries []*raft.Log) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.batch = append(l.batch, entries...); len(l.batch) < largestBatch {
		return nil
	}
	return l.flush()
}

// Flush writes all entries to the store's file.
func (l *mainLog) Flush() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.flush()
}

func (l *mainLog) flush() error {
	if len(l.batch) == 0 {
		return nil
	}
	batch := l.batch
	l.batch = l.batch[:0]
	return l.disk.real(l.logStore.StoreLogs(batch))
}

// GetLog reads an entry that is not in raft's cache. It may be called while other goroutines can run, so it writes nothing:
// while one goroutine waits for the operating system, the runtime may or may not let others run.
func (l *mainLog) GetLog(index uint64, entry *raft.Log) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	at, held := slices.BinarySearchFunc(l.batch, index, func(e *raft.Log, index uint64) int { return cmp.Compare(e.Index, index) })
	if held {
		*entry = *l.batch[at]
		return nil
	}
	return l.logStore.GetLog(index, entry)
}

// FirstIndex returns the index of the oldest entry, or 0 if there is none.
func (l *mainLog) FirstIndex() (uint64, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	first, err := l.logStore.FirstIndex()
	if first == 0 && len(l.batch) > 0 {
		first = l.batch[0].Index
	}
	return first, err
}

// LastIndex returns the index of the latest entry, or 0 if there is none. Once raft runs, only its goroutine for snapshots
// calls this, right before it sends a request to the main goroutine (hashicorp/raft snapshot.go: shouldSnapshot, takeSnapshot).
// So that goroutine waits here for its turn.
func (l *mainLog) LastIndex() (uint64, error) {
	if l.running.Load() {
		l.disk.gate.await()
	}
	if err := l.Flush(); err != nil {
		return 0, err
	}
	return l.logStore.LastIndex()
}

// Close writes all entries to the store's file and closes it.
func (l *mainLog) Close() error { return errors.Join(l.Flush(), l.logStore.Close()) }

// DeleteRange removes the entries from first to last: those that a snapshot covers, or those that a new leader does not have.
func (l *mainLog) DeleteRange(first, last uint64) error {
	return l.write(func() error {
		l.disk.configured.Add(1)
		if err := cmp.Or(l.Flush(), l.logStore.DeleteRange(first, last)); err != nil {
			return err
		}
		l.chain.remove(first, last)
		return nil
	})
}

// Set stores a vote: raft does not grant one that it cannot store. The vote of a dead peer is not written, and raft gets no
// error: nothing that it does from now on can be seen.
func (l *mainLog) Set(key, value []byte) error {
	err := l.write(func() error { return l.logStore.Set(key, value) })
	if errors.Is(err, errDead) {
		return nil
	}
	return err
}

// SetUint64 stores a term, or the term of a vote. Raft panics when it cannot write its term, which would end the whole
// simulation. Instead the process ends here, as a panic would end it, and raft gets no error.
func (l *mainLog) SetUint64(key []byte, value uint64) error {
	err := l.write(func() error { return l.logStore.SetUint64(key, value) })
	switch {
	case errors.Is(err, errDead):
		return nil
	case err != nil && string(key) == currentTerm:
		err = fmt.Errorf("failed to save current term: %w", err)
		l.disk.fatal.Store(&err)
		l.disk.end()
		return nil
	}
	return err
}

// currentTerm is raft's key for the term (hashicorp/raft raft.go:keyCurrentTerm).
const currentTerm = "CurrentTerm"

// makeDir creates the peer's directory if it is missing, and makes sure that the log in it can be used.
func (d *disk) makeDir() error {
	use := WriteLog
	if Exists(d.dir) {
		use = OpenLog
	}
	if err := d.use(use); err != nil {
		return fmt.Errorf("open the log: %w", err)
	}
	return files.MkdirAll(d.dir, 0o755)
}
