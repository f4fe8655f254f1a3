package raftnode

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"statefulsim/volume/files"
)

// kept is the directory of a store, on the disk for bolt or in memory for the journal.
type kept struct {
	open  func() (logStore, error)
	read  func() ([]byte, error)
	write func([]byte) error
}

func inBolt(dir string) kept {
	file := filepath.Join(dir, logFile)
	return kept{func() (logStore, error) { return openStore(dir) },
		func() ([]byte, error) { return os.ReadFile(file) }, func(data []byte) error { return os.WriteFile(file, data, 0o644) }}
}

func inJournal() kept {
	tree := files.NewTree()
	return kept{func() (logStore, error) { return openJournal(tree, "/") },
		func() ([]byte, error) { return tree.ReadFile(logFile) }, func(data []byte) error { return tree.WriteFile(logFile, data, 0o644) }}
}

func eachStore(t *testing.T, test func(*testing.T, kept)) {
	t.Run("bolt", func(t *testing.T) { test(t, inBolt(t.TempDir())) })
	t.Run("journal", func(t *testing.T) { test(t, inJournal()) })
}

const lastTried = 12

var triedKeys = []string{currentTerm, "LastVoteTerm"}

// contentOf returns every answer that a store gives.
func contentOf(s logStore) (answers []string) {
	answers = append(answers, fmt.Sprint(s.FirstIndex()), fmt.Sprint(s.LastIndex()))
	for i := range uint64(lastTried + 1) {
		var e raft.Log
		err := s.GetLog(i, &e)
		answers = append(answers, fmt.Sprint(e.Index, e.Term, e.Type, e.Data, e.Extensions, e.AppendedAt.UTC(), err, err == raft.ErrLogNotFound))
	}
	for _, key := range triedKeys {
		answers = append(answers, fmt.Sprint(s.Get([]byte(key))), fmt.Sprint(s.GetUint64([]byte(key))))
	}
	return answers
}

func drawEntry(t *rapid.T) *raft.Log {
	return &raft.Log{Index: rapid.Uint64Range(1, lastTried).Draw(t, "index"), Term: rapid.Uint64().Draw(t, "term"), Type: raft.LogType(rapid.IntRange(0, 5).Draw(t, "type")),
		Data: rapid.SliceOfN(rapid.Byte(), 0, 3).Draw(t, "data"), Extensions: rapid.SliceOfN(rapid.Byte(), 0, 1).Draw(t, "extensions"),
		AppendedAt: time.Unix(0, rapid.Int64Min(0).Draw(t, "at")).UTC()}
}

// The journal gives the answers of bolt, also after it was closed, and from a copy of its open file. Each write changes the file of both.
func TestTheJournalBehavesAsBolt(t *testing.T) {
	dir := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		require.NoError(t, os.RemoveAll(filepath.Join(dir, logFile)))
		places, stores := []kept{inBolt(dir), inJournal()}, make([]logStore, 2)
		change := func(do func(i int) error) {
			for i, place := range places {
				before, _ := place.read()
				require.NoError(t, do(i))
				after, _ := place.read()
				require.NotEqual(t, before, after)
			}
			require.Equal(t, contentOf(stores[0]), contentOf(stores[1]))
		}
		open := func(i int) (err error) { stores[i], err = places[i].open(); return err }
		change(open)
		t.Repeat(map[string]func(*rapid.T){
			"store": func(t *rapid.T) {
				entries := rapid.SliceOfN(rapid.Custom(drawEntry), 1, 4).Draw(t, "entries")
				change(func(i int) error { return stores[i].StoreLogs(entries) })
			},
			"delete": func(t *rapid.T) {
				first, last := rapid.Uint64Range(0, lastTried).Draw(t, "first"), rapid.Uint64Range(0, lastTried).Draw(t, "last")
				change(func(i int) error { return stores[i].DeleteRange(first, last) })
			},
			"set": func(t *rapid.T) {
				key, value := rapid.SampledFrom(triedKeys).Draw(t, "key"), rapid.Uint64().Draw(t, "value")
				change(func(i int) error { return stores[i].SetUint64([]byte(key), value) })
			},
			"open a copy": func(t *rapid.T) {
				change(func(i int) error {
					copied, _ := places[i].read()
					require.NoError(t, stores[i].SetUint64([]byte(currentTerm), 7))
					require.NoError(t, stores[i].Close())
					require.NoError(t, places[i].write(copied))
					return open(i)
				})
			},
		})
		require.NoError(t, stores[0].Close())
		require.NoError(t, stores[1].Close())
		require.Equal(t, contentOf(stores[0]), contentOf(stores[1]))
	})
}

// A second process on a volume gives up, or gets the lock, at the same instant with both stores.
func TestBothStoresWaitForTheLockAlike(t *testing.T) {
	eachStore(t, func(t *testing.T, place kept) {
		synctest.Test(t, func(t *testing.T) {
			first, err := place.open()
			require.NoError(t, err)
			began := time.Now()
			_, err = place.open()
			require.ErrorIs(t, err, ErrLocked)
			require.Equal(t, time.Second, time.Since(began))

			time.AfterFunc(120*time.Millisecond, func() { _ = first.Close() })
			second, err := place.open()
			require.NoError(t, err)
			require.Equal(t, 1150*time.Millisecond, time.Since(began))
			require.NoError(t, second.Close())
		})
	})
}

// A script can overwrite the file, or empty it.
func TestBothStoresRefuseAForeignFile(t *testing.T) {
	eachStore(t, func(t *testing.T, place kept) {
		require.NoError(t, place.write([]byte("garbage\n")))
		_, err := place.open()
		require.EqualError(t, err, "invalid database")
		require.NoError(t, place.write(nil))
		store, err := place.open()
		require.NoError(t, err)
		require.NoError(t, store.Close())
	})
}

func TestACutJournalIsRefusedOrShorter(t *testing.T) {
	place := inJournal()
	store, err := place.open()
	require.NoError(t, err)
	require.NoError(t, store.StoreLog(newEntry(1, 1, "data")))
	require.NoError(t, store.Close())
	whole, err := place.read()
	require.NoError(t, err)
	for size := 1; size < len(whole); size++ {
		require.NoError(t, place.write(whole[:size]))
		if store, err = place.open(); size == len(header(0)) {
			require.NoError(t, err)
			require.NoError(t, store.Close())
		} else {
			require.ErrorIs(t, err, errInvalid, "%d bytes", size)
		}
	}
}
