//go:build !js

package workshop

import (
	"bytes"
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
)

// HandedIn reads the progress of a class: files, and the progress files in directories, whatever their names are. It goes on after a file that is
// wrong, and returns the problems as well. Learners without a name get that of their file. They are sorted by name.
func HandedIn(paths []string) (class []*Progress, wrong scenarios.Problems) {
	fail := func(file, what string) {
		wrong = append(wrong, scenarios.Problem{Pos: scenarios.Pos{File: file}, What: what})
	}
	var files []string // by learner
	for _, path := range paths {
		found := 0
		err := filepath.WalkDir(path, func(file string, d fs.DirEntry, err error) error {
			if err != nil {
				fail(file, "this cannot be read: "+source.Cause(err).Error())
				return nil
			}
			if d.IsDir() || file != path && !holdsProgress(file) {
				return nil
			}
			found++
			p, err := ReadProgress(file)
			var problems scenarios.Problems
			switch {
			case errors.As(err, &problems):
				wrong = append(wrong, problems...)
			case err != nil:
				fail(file, "this cannot be read: "+source.Cause(err).Error())
			default:
				p.Name = cmp.Or(strings.TrimSpace(p.Name), nameOf(file))
				class, files = append(class, p), append(files, file)
			}
			return nil
		})
		if err == nil && found == 0 && len(wrong) == 0 {
			fail(path, "there is no progress file here; learners find theirs in the directory sim-learn in their home directory")
		}
	}
	tellApart(class, files)
	slices.SortStableFunc(class, func(a, b *Progress) int { return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	return class, wrong
}

// tellApart renames learners who share a name, as all do on classroom computers with one login. The name of the file
// comes first, because a narrow table cuts off the end. If that is shared too, its path does.
func tellApart(class []*Progress, files []string) {
	type label struct{ name, file string }
	names, labels := map[string]int{}, map[label]int{}
	for i, p := range class {
		names[p.Name]++
		labels[label{p.Name, nameOf(files[i])}]++
	}
	for i, p := range class {
		switch file := nameOf(files[i]); {
		case labels[label{p.Name, file}] > 1:
			p.Name = files[i] + " (" + p.Name + ")"
		case names[p.Name] > 1 && file != p.Name:
			p.Name = file + " (" + p.Name + ")"
		}
	}
}

// lessonsKey matches the key that only progress files have.
var lessonsKey = lazy.Regexp(`(?m)^lessons:`)

// holdsProgress reports whether a file in a directory is a progress file, perhaps a broken one, and not a solution beside it.
func holdsProgress(file string) bool {
	if ext := strings.ToLower(filepath.Ext(file)); ext != ".yaml" && ext != ".yml" && ext != ".txt" && ext != "" {
		return false
	}
	if is, err := os.Stat(file); err != nil || !is.Mode().IsRegular() {
		return false
	}
	text, err := source.LoadFile(file, mostProgressBytes)
	return err == nil && !bytes.Contains(text, []byte("\nmanifests:")) && lessonsKey.Match(text)
}

// nameOf returns the name of a file or, if that says nothing, of its directory.
func nameOf(file string) string {
	name := strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
	parent := filepath.Dir(file)
	if filepath.Base(parent) == HomeDir && filepath.Dir(parent) != "." { // the whole directory was handed in
		parent = filepath.Dir(parent)
	}
	if dir := filepath.Base(parent); name == strings.TrimSuffix(ProgressFile, ".yaml") && dir != "." && dir != string(filepath.Separator) {
		return dir
	}
	return name
}

// Trouble is how a class fared with a lesson that was hard for some.
type Trouble struct {
	Lesson   string
	Began    int // how many learners have answered its question or checked a solution
	Wrong    int // … predicted something else
	Helped   int // … opened hints, or looked at the solution
	Unsolved int // … have not solved the task
	Answer   string
	Chose    int // how many chose the most frequent wrong answer, which is Answer
}

// Troubles returns the lessons in which people predicted wrongly or needed help, those with most of them first. names are the lessons in order.
func Troubles(class []*Progress, names []string) (all []Trouble) {
	for _, name := range names {
		t, answers := Trouble{Lesson: name}, map[string]int{}
		for _, p := range class {
			r := p.Lessons[name]
			if !r.Begun() {
				continue
			}
			t.Began++
			if r.Answer != "" && !r.Right {
				t.Wrong++
				answers[r.Answer]++
				if n := answers[r.Answer]; n > t.Chose || n == t.Chose && r.Answer < t.Answer {
					t.Answer, t.Chose = r.Answer, n
				}
			}
			if r.Hints > 0 || r.Peeked {
				t.Helped++
			}
			if r.Solved.IsZero() {
				t.Unsolved++
			}
		}
		if t.Wrong+t.Helped > 0 {
			all = append(all, t)
		}
	}
	slices.SortStableFunc(all, func(a, b Trouble) int { return (b.Wrong + b.Helped) - (a.Wrong + a.Helped) })
	return all
}
