package launch

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/gofrs/flock"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/scenarios/source"
	"statefulsim/sim"
)

// Journal is the file of a session while that runs. It is a scenario at every instant, so a process that is killed leaves one behind: each step is
// appended before it is carried out, and the length is overwritten in place. Nothing is synced, since only a crash of the computer would need that.
//
// It implements sim.Journal. The other methods are for after the end of the world.
type Journal struct {
	Name string // as in Save
	Seed uint64
	Warn func(error) // is told once if the file cannot be written; the session goes on

	file     *os.File     // nil if there is none
	lock     *flock.Flock // tells other processes that the session still runs
	failed   bool
	steps    int
	length   time.Duration
	lengthAt int64 // its offset in the file
}

// lengthWidth is the room for a length, which is at most ten years in whole seconds.
const lengthWidth = len("87599h59m59s")

// Begin creates the file.
func (j *Journal) Begin(s *scenarios.Scenario) {
	head := *s
	head.Steps, head.For = nil, time.Second
	text := bytes.NewBufferString(source.Unfinished)
	_ = printer.WriteExactly(text, &head, origin(j.Seed)) // a buffer takes every write
	const key = "\nfor: "
	before, after, _ := bytes.Cut(text.Bytes(), []byte(key+head.For.String()))
	j.length, j.lengthAt = head.For, int64(len(before)+len(key))
	content := fmt.Appendf(nil, "%s%s%-*v%s", before, key, lengthWidth, j.length, after)
	for i := range s.Steps {
		content = append(content, j.line(&s.Steps[i])...)
	}
	var err error
	if j.file, err = createSession(s, j.Name, content); j.check(err) {
		j.lock = flock.New(j.file.Name())
		_, _ = j.lock.TryRLock() // without locks, others can only not tell that it runs
	}
}

// Add appends a step.
func (j *Journal) Add(step *scenarios.Step) {
	if !j.failed {
		_, err := j.file.WriteString(j.line(step))
		j.check(err)
	}
}

// line returns what the next step adds to the file.
func (j *Journal) line(step *scenarios.Step) string {
	var p source.Printer
	if j.steps++; j.steps == 1 {
		p.Line(0, "steps:")
	}
	p.Line(1, "- "+source.EscapeVariables(printer.ExactStep(*step, j.steps)))
	return p.String()
}

// Reach makes the scenario last beyond a time. It writes at most once for each virtual second.
func (j *Journal) Reach(at time.Duration) {
	if length := min(at.Truncate(time.Second)+time.Second, sim.LongestSession); length > j.length && !j.failed {
		j.length = length
		_, err := j.file.WriteAt(fmt.Appendf(nil, "%-*v", lengthWidth, length), j.lengthAt)
		j.check(err)
	}
}

// check gives the file up after an error, because a step that is missing would make those after it wrong.
func (j *Journal) check(err error) (fine bool) {
	if j.failed = err != nil; j.failed {
		j.Warn(err)
	}
	return !j.failed
}

// Save replaces the file by the finished session, and returns its name. If that fails, it is like the function Save.
func (j *Journal) Save(rec *sim.Recording) (string, error) {
	name := j.close()
	if name == "" {
		return Save(rec, j.Name)
	}
	saved, err := Save(rec, name) // the name is taken, so the whole session is on disk at every instant
	switch {
	case err != nil:
		return "", fmt.Errorf("%w; what was written while it ran is in %s", err, name)
	case os.Rename(saved, name) == nil:
		return name, nil
	}
	os.Remove(name)
	return saved, nil
}

// Discard removes the file of a session that has never served.
func (j *Journal) Discard() {
	if name := j.close(); name != "" {
		os.Remove(name)
	}
}

// close closes the file. It returns its name, or "" if there is none or the user has moved it away.
func (j *Journal) close() string {
	file := j.file
	if file == nil {
		return ""
	}
	j.file = nil
	ours, err := file.Stat()
	there, missing := os.Lstat(file.Name())
	j.lock.Close()
	if file.Close(); cmp.Or(err, missing) != nil || !os.SameFile(ours, there) {
		return ""
	}
	return file.Name()
}

// LeftOver returns the unfinished sessions of servers that have died: in the current directory, and in that of this session.
func (j *Journal) LeftOver() (names []string) {
	dirs := []string{"."}
	if j.file != nil {
		dirs = append(dirs, filepath.Dir(j.file.Name()))
	}
	for _, dir := range slices.Compact(dirs) {
		entries, _ := os.ReadDir(dir) // it may not be ours to read
		for _, e := range entries {
			if ext := filepath.Ext(e.Name()); (ext == ".yaml" || ext == filepath.Ext(j.Name)) && IsLeftOver(filepath.Join(dir, e.Name())) {
				names = append(names, filepath.Join(dir, e.Name()))
			}
		}
	}
	return names
}

// IsLeftOver reports whether a file is the unfinished session of a server that has died.
func IsLeftOver(name string) bool {
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	first, err := source.ReadFile(name, int64(len(source.Unfinished)))
	if err != nil || !bytes.HasPrefix(first, []byte(source.Unfinished)) {
		return false
	}
	lock := flock.New(name, flock.SetFlag(os.O_RDONLY))
	defer lock.Close()
	free, _ := lock.TryLock()
	return free
}
