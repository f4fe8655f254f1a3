//go:build !js

package workshop

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"
	"go.yaml.in/yaml/v3"

	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
)

// HomeDir is the name of a learner's directory in their home directory.
const HomeDir = "sim-learn"

// ProgressFile is the name of the file in a learner's directory that has their progress. A teacher collects these files.
const ProgressFile = "progress.yaml"

// Progress is how far a learner has got.
type Progress struct {
	Name    string             `yaml:"name"` // of the learner
	Lessons map[string]*Record `yaml:"lessons"`
}

// Record is what a learner did in a lesson.
type Record struct {
	Answer string    `yaml:"answer,omitempty"` // the first prediction: the number of the answer, from 1, or the predicted number
	Right  bool      `yaml:"right"`            // … was right
	Seen   bool      `yaml:"seen,omitempty"`   // the learner watched the run, and read its rule
	Hints  int       `yaml:"hints,omitempty"`  // how many hints were opened
	Checks int       `yaml:"checks,omitempty"` // how many solutions were checked
	Peeked bool      `yaml:"peeked,omitempty"` // the learner looked at the solution before they had one
	Solved time.Time `yaml:"solved,omitempty"` // when the task was first solved; zero: not yet
}

// Begun reports whether the learner has done anything in the lesson. r may be nil.
func (r *Record) Begun() bool { return r != nil && *r != Record{} }

// Lesson returns the record of a lesson, which is new if there is none.
func (p *Progress) Lesson(name string) *Record {
	if p.Lessons == nil {
		p.Lessons = map[string]*Record{}
	}
	if p.Lessons[name] == nil {
		p.Lessons[name] = &Record{}
	}
	return p.Lessons[name]
}

const mostProgressBytes = 1 << 20

// ReadProgress reads a progress file. One that does not exist is empty.
func ReadProgress(file string) (*Progress, error) {
	p := &Progress{}
	text, err := source.LoadFile(file, mostProgressBytes)
	if errors.Is(err, fs.ErrNotExist) {
		return p, nil
	}
	if err != nil {
		return nil, err
	}
	d := yaml.NewDecoder(bytes.NewReader(text))
	d.KnownFields(true)
	if err := d.Decode(p); err != nil && !errors.Is(err, io.EOF) { // an empty file is one without progress
		return nil, scenarios.Problems{{Pos: scenarios.Pos{File: file}, What: "this is not a progress file: " + err.Error(), Cure: "move it away, and a new one is begun"}}
	}
	return p, nil
}

// Keep changes the record of a lesson in a progress file, which it creates if there is none. It reads the file again before it writes, so that it
// keeps what other programs wrote in the meantime. A file that is not a progress file stays as it is.
func Keep(file, learner, lesson string, change func(*Record)) (*Progress, error) {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return nil, err
	}
	lock := flock.New(filepath.Join(filepath.Dir(file), ".progress.lock"))
	if lock.Lock() == nil { // some network file systems have no locks; the file is still replaced as a whole
		defer lock.Close()
	}
	p, err := ReadProgress(file)
	if err != nil {
		return nil, err
	}
	p.Name = cmp.Or(p.Name, learner)
	change(p.Lesson(lesson))
	return p, p.Write(file)
}

// Write replaces the progress file as a whole, so that an interruption cannot damage it.
func (p *Progress) Write(file string) error {
	text, err := yaml.Marshal(p)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	next, err := os.CreateTemp(filepath.Dir(file), ".progress-*")
	if err != nil {
		return err
	}
	defer os.Remove(next.Name()) // it exists only if something failed
	_ = next.Chmod(0o644)        // Windows has no such permissions
	_, err = next.Write(text)
	if err := errors.Join(err, next.Close()); err != nil {
		return err
	}
	return os.Rename(next.Name(), file)
}
