package replicated

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"sort"
	"strconv"
	"strings"
	"time"

	"statefulsim/sim/internal/workload"
	"statefulsim/volume/files"
)

// entry is a write of a replicated database, or with the key "" the start of a timeline.
type entry struct {
	Timeline   uint64 // the timeline of the primary that wrote it
	Key, Value string
	Digest     uint64        // of this entry and all before it: two logs with the same digest at an index are equal up to there
	At         time.Duration `json:",omitempty"` // when the primary wrote it
	Drops      bool          `json:",omitempty"` // it deletes the register, or with the key "" all registers
	Creates    bool          `json:",omitempty"` // it creates all tables that were deleted
	Past       []string      `json:",omitempty"` // of a row from a copy: the earlier values of the register, oldest first
	From       *origin       `json:",omitempty"` // where a table from a copy comes from
	Recovered  bool          `json:",omitempty"` // the database began with it, so its own log begins later
}

// origin is the database of which a table is a copy, and how far its log is contained in it.
type origin struct {
	Of    string
	Index uint64
}

// writes reports whether the entry gives a register a value.
func (e *entry) writes() bool { return e.Key != "" && !e.Drops }

// journal is the log of an instance, with its entries in memory and in a file. Entries are immutable, so a slice of them can be shared with
// another instance.
type journal struct {
	dir     string
	file    files.File // the log file, opened by the first append; only the instance uses it
	entries []entry
	state   hardState
	changed func() // called when the entries have changed; may be nil
}

// hardState is what an instance must persist in addition to its log.
type hardState struct {
	Timeline uint64 // it accepts no primary with an earlier timeline
	Member   bool   // it has caught up with its primary at least once, so it has data and counts in elections
}

// The files of an instance.
const (
	journalFile = "replicated.log"
	stateFile   = "replicated.state"
)

// Exists reports whether a directory has the log of an instance.
func Exists(dir string) bool {
	_, err := files.Stat(filepath.Join(dir, journalFile))
	return err == nil
}

// openJournal opens the log in a directory, which it creates if necessary. It ignores everything after a damaged line.
func openJournal(dir string) (*journal, error) {
	j := &journal{dir: dir}
	if err := files.MkdirAll(dir, 0o755); err != nil {
		return nil, fmt.Errorf("open the log: %w", err)
	}
	log, err := files.ReadFile(filepath.Join(dir, journalFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("open the log: %w", err)
	}
	for line := range strings.Lines(string(log)) {
		var e entry
		if json.Unmarshal([]byte(line), &e) != nil || e.Digest != j.next(e).Digest {
			break
		}
		j.entries = append(j.entries, e)
	}
	state, err := files.ReadFile(filepath.Join(dir, stateFile))
	if errors.Is(err, fs.ErrNotExist) {
		return j, nil
	}
	if err == nil {
		err = json.Unmarshal(state, &j.state)
	}
	if err != nil {
		return nil, fmt.Errorf("open the state: %w", err)
	}
	return j, nil
}

// next completes the next entry.
func (j *journal) next(e entry) entry { return after(j.last(), e) }

// after completes the entry that follows another.
func after(last, e entry) entry {
	digest := last.Digest
	text := []string{strconv.FormatUint(e.Timeline, 10), e.Key, "=", e.Value, ";"}
	if e.Drops {
		text = append(text, "dropped")
	}
	if e.Creates {
		text = append(text, "created")
	}
	for _, s := range text {
		for i := range len(s) {
			digest = (digest ^ uint64(s[i])) * 1099511628211 // FNV-1a
		}
	}
	e.Digest = digest
	return e
}

// last returns the newest entry. For an empty log it has timeline 0.
func (j *journal) last() entry {
	if len(j.entries) == 0 {
		return entry{Digest: 14695981039346656037}
	}
	return j.entries[len(j.entries)-1]
}

// append completes the entries of a transaction and adds them to the log.
func (j *journal) append(timeline uint64, now time.Duration, more []entry) error {
	complete, last := make([]entry, len(more)), j.last()
	for i, e := range more {
		e.Timeline = timeline
		if e.At == 0 { // a row from a copy keeps its time
			e.At = now
		}
		last = after(last, e)
		complete[i] = last
	}
	return j.add(complete)
}

// add appends entries to the log.
func (j *journal) add(more []entry) error {
	if len(more) == 0 {
		return nil
	}
	if j.file == nil {
		f, err := files.OpenFile(filepath.Join(j.dir, journalFile), files.Append, 0o644)
		if err != nil {
			return fmt.Errorf("append to the log: %w", err)
		}
		j.file = f
	}
	if _, err := j.file.Write(lines(more)); err != nil {
		return fmt.Errorf("append to the log: %w", err)
	}
	j.set(append(j.entries, more...))
	return nil
}

func (j *journal) set(entries []entry) {
	if j.entries = entries; j.changed != nil {
		j.changed()
	}
}

// close closes the file.
func (j *journal) close() error {
	if j.file == nil {
		return nil
	}
	f := j.file
	j.file = nil
	return f.Close()
}

// cut drops all entries from an index on.
func (j *journal) cut(from int) error {
	if err := files.WriteFile(filepath.Join(j.dir, journalFile), lines(j.entries[:from]), 0o644); err != nil {
		return fmt.Errorf("rewind the log: %w", err)
	}
	j.set(j.entries[:from:from])
	return nil
}

func lines(entries []entry) (b []byte) {
	for i := range entries {
		line, err := json.Marshal(&entries[i])
		if err != nil {
			panic(err) // strings and numbers can always be marshalled
		}
		b = append(append(b, line...), '\n')
	}
	return b
}

// keep writes the hard state if it has changed.
func (j *journal) keep(now hardState) error {
	if now == j.state {
		return nil
	}
	state, err := json.Marshal(now)
	if err == nil {
		err = files.WriteFile(filepath.Join(j.dir, stateFile), state, 0o644)
	}
	if err != nil {
		return fmt.Errorf("write the state: %w", err)
	}
	j.state = now
	return nil
}

// common returns how many entries two logs have in common from the start.
func common(a, b []entry) int {
	return sort.Search(min(len(a), len(b)), func(i int) bool { return a[i].Digest != b[i].Digest })
}

// values returns all values written to each register since it was last deleted, oldest first.
func (j *journal) values() map[string][]string { return workload.History(j.entries, (*entry).effect) }

// newest returns the present value of a register.
func (j *journal) newest(key string) (value string, found bool) {
	for i := len(j.entries) - 1; i >= 0; i-- {
		switch e := &j.entries[i]; {
		case e.Drops && (e.Key == "" || e.Key == key):
			return "", false
		case e.Key == key:
			return e.Value, true
		}
	}
	return "", false
}

// holds returns how far the log of another database is contained in the newest copy of it that was loaded.
func (j *journal) holds(of string) uint64 {
	for i := len(j.entries) - 1; i >= 0; i-- {
		if from := j.entries[i].From; from != nil && from.Of == of {
			return from.Index
		}
	}
	return 0
}

// logged returns the entries that the database has logged itself: all but those that it was recovered with. As with a new server, their
// positions count from the start.
func (j *journal) logged() []entry {
	at := slices.IndexFunc(j.entries, func(e entry) bool { return !e.Recovered })
	if at < 0 {
		at = len(j.entries)
	}
	return j.entries[at:]
}
