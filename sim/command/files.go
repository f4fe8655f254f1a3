package command

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// Files reads the files and directories that a user names with -f. It is nil where lines come from elsewhere, as
// from a link or over the network: they must not reach the files of this computer.
type Files func(paths []string) (*scenarios.Given, error)

var errFiles = mistake("files cannot be read here",
	"use patch, set, scale or delete with names, or put the manifest into the scenario's file")

// withFiles returns a command together with the objects of its files, so that it can be replayed without them.
func (t *parser) withFiles(line string, paths []string) (k lang.Kubectl, err error) {
	if t.files == nil {
		return k, errFiles
	}
	given, err := t.files(paths)
	if err != nil {
		return k, fileMistake(err)
	}
	args, _ := cmdline.Words(line) // it was parsed already
	_, args = cmdline.CutFlag(args, "filename")
	var renamed scenarios.Given
	for _, file := range given.Files {
		if len(bytes.TrimSpace(file.Data)) == 0 && !file.Found {
			return k, mistake(words.Quoted(file.Name)+" is empty", "save a manifest in it first")
		}
		file.Name = t.freeFileName(path.Base(file.Name), renamed.Names())
		renamed.Files = append(renamed.Files, file)
		args = append(args, "-f", file.Name)
	}
	step := "{at: 0s, kubectl: " + strconv.Quote(cmdline.Line(args))
	if t.scenario.Here != "" {
		step += ", in: " + strconv.Quote(t.scenario.Here)
	}
	steps, err := scenarios.ParseStepWith(t.scenario, step+"}", &renamed)
	if err != nil {
		return k, fileMistake(err)
	}
	return steps[0].Do.(lang.Kubectl), nil
}

// freeFileName returns a name that no step uses. A scenario has one content for each name, but users change a file
// and apply it again.
func (t *parser) freeFileName(name string, taken []string) string {
	for _, step := range t.scenario.In("").Steps {
		command, _ := step.Do.(lang.Kubectl)
		taken = append(taken, cmdline.Files(command.Do)...)
	}
	free, extension := name, path.Ext(name)
	for n := 2; slices.Contains(taken, free); n++ {
		free = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(name, extension), n, extension)
	}
	return free
}

// fileMistake puts the first problem of a file on one line.
func fileMistake(err error) error {
	problems, is := errors.AsType[scenarios.Problems](err)
	if !is {
		return err
	}
	first := problems[0]
	if first.Pos.File == "step" { // the user has not written that
		return mistake(first.What, first.Cure)
	}
	return mistake(first.Pos.String()+": "+first.What, first.Cure)
}
