package runner

import (
	"os"
	"path/filepath"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
	"statefulsim/sim/check"
	"statefulsim/sim/check/confined"
)

// LoadAnswers reads the answers file in the current directory, and then the ones beside the manifests,
// which take precedence.
func (r *Runner) LoadAnswers(manifests []string) error {
	dirs := []string{"."}
	for _, name := range manifests {
		if info, err := os.Stat(name); err != nil || !info.IsDir() {
			name = filepath.Dir(name)
		}
		if name = filepath.Clean(name); !slices.Contains(dirs, name) {
			dirs = append(dirs, name)
		}
	}
	for _, dir := range dirs {
		if err := r.loadAnswersIn(dir); err != nil {
			return err
		}
	}
	return nil
}

const maxAnswersBytes = 1 << 20

func (r *Runner) loadAnswersIn(dir string) error {
	file := filepath.Join(dir, check.AnswersFile)
	if _, err := os.Lstat(file); err != nil { // a wrong directory is reported with the manifests
		return nil
	}
	root := r.Input.Root
	if root == nil || !root.Covers(confined.Resolve(dir)) { // the current directory, or that of a named file
		root = confined.Of(dir)
		defer root.Close()
	}
	data, err := root.ReadFile(file, maxAnswersBytes)
	if err != nil {
		return source.Problems{{Pos: source.Pos{File: file},
			What: check.AnswersFile + " cannot be read: " + source.Cause(err).Error(),
			Cure: "replace it with a text file that has one answer in each line"}}
	}
	before := len(r.Options.Kept)
	err = r.Options.KeepAnswers(file, data)
	r.answers = append(r.answers, r.Options.Kept[before:]...)
	return err
}

// MarkChecked records manifests that answers may be about. Select does that for all workloads that it finds.
func (r *Runner) MarkChecked(files *objects.Given) { r.checked = append(r.checked, files) }

// StrayAnswers returns a warning for each answer that is about none of the manifests. Call it at the end, when all
// workloads and all files of answers are known.
func (r *Runner) StrayAnswers() []scenarios.Problem {
	if r.checked == nil {
		return nil
	}
	all := check.Options{Kept: r.answers, Software: r.Options.Software}
	if r.Options.Partial || r.Input.Against != nil { // for a single card, such a flag is an error
		all.Answers = r.Options.Answers
	}
	return all.StrayAnswers(r.checked)
}
