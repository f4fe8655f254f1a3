package main

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"

	"statefulsim/scenarios/source"
	"statefulsim/sim/check"
	"statefulsim/sim/check/confined"
	"statefulsim/sim/check/repo"
)

// loadAnswers reads the files of answers: that of the current directory, and then those beside the manifests, which count more.
func (c *checking) loadAnswers(manifests []string) error {
	if c.worker { // it gets the answers from its parent
		return nil
	}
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
		if err := c.loadAnswersIn(dir); err != nil {
			return err
		}
	}
	return nil
}

const maxAnswersBytes = 1 << 20

func (c *checking) loadAnswersIn(dir string) error {
	file := filepath.Join(dir, check.AnswersFile)
	if _, err := os.Lstat(file); err != nil { // a wrong directory is reported with the manifests
		return nil
	}
	root := c.render.Root
	if root == nil || !root.Covers(confined.Resolve(dir)) { // the current directory, or that of a named file
		root = confined.Of(dir)
		defer root.Close()
	}
	data, err := root.ReadFile(file, maxAnswersBytes)
	if err != nil {
		return source.Problems{{Pos: source.Pos{File: file}, What: check.AnswersFile + " cannot be read: " + source.Cause(err).Error(),
			Cure: "replace it with a text file that has one answer in each line"}}
	}
	before := len(c.options.Kept)
	err = c.options.KeepAnswers(file, data)
	c.answers = append(c.answers, c.options.Kept[before:]...)
	return err
}

// noteWorkloads records what answers may be about: one workload, or all that were found.
func (c *checking) noteWorkloads(one *repo.Workload, found *repo.Found) {
	if one != nil {
		c.checked = append(c.checked, one.Files)
	}
	for _, w := range cmp.Or(found, &repo.Found{}).Workloads {
		c.checked = append(c.checked, w.Files)
	}
}

// warnOfStrayAnswers is deferred to the end of a check, when all workloads and all files of answers are known.
func (c *checking) warnOfStrayAnswers(cmd *cobra.Command) {
	all := check.Options{Kept: c.answers, Software: c.options.Software}
	if c.options.Partial || c.against != nil { // for a single card, such a flag is an error
		all.Answers = c.options.Answers
	}
	if c.checked != nil {
		c.warnAfterVerdict(cmd, all.StrayAnswers(c.checked))
	}
}
