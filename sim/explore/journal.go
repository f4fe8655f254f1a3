package explore

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"unicode/utf8"

	"github.com/gofrs/flock"

	"statefulsim/scenarios/source"
)

// Journal is a file of results that grows while a search goes on.
type Journal struct {
	Results []Result // the results in the file

	file  *os.File
	lock  *flock.Flock // held as long as the file is open; nil if it cannot be locked
	start []byte       // of a resumed file, which tells its encoding
}

// NewJournal creates the file. It returns an error if the file exists, since it may contain the results of a long search, unless it is a pipe
// or the like.
func NewJournal(name string) (*Journal, error) {
	how := os.O_CREATE | os.O_EXCL | os.O_WRONLY
	if is, err := os.Stat(name); err == nil && !is.Mode().IsRegular() {
		how = os.O_WRONLY
	}
	file, err := os.OpenFile(name, how, 0o644)
	if errors.Is(err, os.ErrExist) {
		return nil, fmt.Errorf("%s already exists; use --resume to continue it or choose another file", name)
	}
	if err != nil {
		return nil, err
	}
	j := &Journal{file: file}
	return j, j.own(name)
}

// own locks the file, so that no other search writes to it at the same time.
func (j *Journal) own(name string) error {
	if is, err := os.Stat(name); err == nil && !is.Mode().IsRegular() || runtime.GOOS == "windows" { // there a lock would also stop this process from writing
		return nil
	}
	lock := flock.New(name, flock.SetPermissions(0o644))
	held, err := lock.TryLock()
	switch {
	case err != nil:
		return nil // files cannot be locked here, or this one cannot be opened, which is reported next
	case !held:
		return fmt.Errorf("another search is writing to %s; wait for it to finish or use another file", name)
	}
	j.lock = lock
	return nil
}

// ResumeJournal opens a file for more results, or creates it. It overwrites an incomplete last line.
func ResumeJournal(name string) (*Journal, error) {
	j := &Journal{}
	if err := j.own(name); err != nil {
		return nil, err
	}
	if err := j.resume(name); err != nil {
		return nil, errors.Join(err, j.Close())
	}
	return j, nil
}

func (j *Journal) resume(name string) error {
	stored, err := source.ReadFile(name, source.MaxResultBytes)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return fmt.Errorf("%s: %w", name, source.Cause(err))
	}
	results, rest, err := Read(name, bytes.NewReader(stored))
	if err != nil {
		return err
	}
	j.Results = results
	if j.file, err = os.OpenFile(name, os.O_CREATE|os.O_WRONLY, 0o644); err != nil {
		return err
	}
	// The whole lines are never written again, so a crash cannot damage them.
	text := source.ToUTF8(stored)
	whole := len(text) - len(rest)
	kept := source.Edit(stored, func(data []byte, _ string) []byte { return data[:source.OffsetIn(data, whole)] })
	j.start = bytes.Clone(kept[:min(len(kept), utf8.UTFMax)])
	if err := j.file.Truncate(int64(len(kept))); err != nil {
		return err
	}
	if _, err = j.file.Seek(0, io.SeekEnd); err == nil && whole > 0 && text[whole-1] != '\n' {
		err = j.write([]byte("\n"))
	}
	return err
}

// write appends text in the encoding of the file.
func (j *Journal) write(text []byte) error {
	_, err := j.file.Write(source.Edit(j.start, func([]byte, string) []byte { return text }))
	return err
}

// lineBegins is how each line of a journal begins.
var lineBegins = []byte(`{"seed":`)

// Add writes a result.
func (j *Journal) Add(r Result) error {
	j.Results = append(j.Results, r)
	if j.file == nil {
		return nil
	}
	return j.write(r.Line())
}

// Done returns the seeds of the results.
func (j *Journal) Done() map[uint64]bool {
	done := map[uint64]bool{}
	for _, r := range j.Results {
		done[r.Seed] = true
	}
	return done
}

// Printed returns a journal that writes to an open file, such as stdout, or nowhere if file is nil.
func Printed(file *os.File) *Journal { return &Journal{file: file} }

// Close closes the journal, but not stdout.
func (j *Journal) Close() error {
	if j.lock != nil {
		defer j.lock.Close()
	}
	if j.file == nil || j.file == os.Stdout {
		return nil
	}
	return j.file.Close()
}
