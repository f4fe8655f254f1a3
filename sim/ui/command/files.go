package command

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"path"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/printer"
)

// Files reads the files and directories that a user names with -f. It is nil where lines come from elsewhere, as
// from a link or over the network: they must not reach the files of this computer.
type Files func(paths []string) (*scenarios.Given, error)

// LocalFiles reads the files of this computer for somebody who types at its terminal.
func LocalFiles(paths []string) (*scenarios.Given, error) {
	paths = slices.Clone(paths)
	for i, typed := range paths {
		paths[i] = withHome(typed)
		info, err := os.Stat(paths[i])
		mayBlock := err == nil && !info.IsDir() && !info.Mode().IsRegular()
		if typed == "-" || mayBlock || strings.Contains(typed, "://") {
			return nil, mistake(words.Quoted(typed)+" is not a file or a directory", "save the manifest to a file first")
		}
	}
	return scenarios.GiveManifests(paths, false, nil)
}

// withHome expands ~/, since no shell has done that.
func withHome(typed string) string {
	if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(typed, "~/") {
		return home + typed[1:]
	}
	return typed
}

// CompletePath returns the ways to continue a line that ends in the value of -f, with the manifests and directories
// of this computer. is is false for any other line.
func CompletePath(line string) (lines []string, is bool) {
	all, _ := verbFirst(pieces(line))
	if len(all) == 1 && all[0] != "delete" { // the others need a file
		all, line = append(all, "-f"), strings.TrimSpace(line)+" -f"
	}
	if len(all) < 2 || !slices.Contains([]string{"apply", "create", "replace", "delete"}, all[0]) {
		return nil, false
	}
	isFlag := func(word string) bool { return word == "-f" || word == "--filename" }
	begun := all[len(all)-1]
	before, isOpen := strings.CutSuffix(line, begun)
	switch {
	case isFlag(begun):
		before, begun = strings.TrimRight(line, " ")+" ", ""
	case !isOpen || !isFlag(all[len(all)-2]):
		return nil, false
	}
	dir, name := path.Split(strings.NewReplacer(`'`, "", `"`, "").Replace(begun))
	entries, _ := os.ReadDir(withHome(dir) + ".") // a wrong directory has no completions
	for _, entry := range entries {
		found := entry.Name()
		if entry.IsDir() {
			found += "/"
		}
		fits := entry.IsDir() || slices.Contains([]string{".yaml", ".yml", ".json"}, path.Ext(found))
		hidden := name == "" && strings.HasPrefix(found, ".")
		if fits && !hidden && found != name && strings.HasPrefix(found, name) {
			lines = append(lines, before+quotedName(dir+found))
		}
	}
	return lines, true
}

var errFiles = mistake("files cannot be read here",
	"use patch, set, scale or delete with names, or put the manifest into the scenario's file")

// withFiles returns a command together with the objects of its files, so that it can be replayed without them.
func (t *parser) withFiles(line string, paths []string) (k lang.Kubectl, err error) {
	if t.files == nil {
		return k, errFiles
	}
	given, err := t.files(paths)
	if err != nil {
		return k, fileMistake(err, nil)
	}
	args, _ := cmdline.Words(line) // it was parsed already
	_, args = cmdline.CutFlag(args, "filename")
	var renamed scenarios.Given
	typed := map[string]string{}
	for _, file := range given.Files {
		if len(bytes.TrimSpace(file.Data)) == 0 && !file.Found {
			return k, mistake(words.Quoted(file.Name)+" is empty", "save a manifest in it first")
		}
		name := t.freeFileName(path.Base(file.Name), renamed.Names()) // a Given has slashes on every system
		typed[name], file.Name = file.Name, name
		file.Namespace = t.homeOfFiles(line)
		renamed.Files = append(renamed.Files, file)
		args = append(args, "-f", file.Name)
	}
	step := "{at: 0s, kubectl: " + strconv.Quote(cmdline.Line(args))
	if t.scenario.Here != "" {
		step += ", in: " + strconv.Quote(t.scenario.Here)
	}
	steps, err := scenarios.ParseStepWith(t.scenario, step+"}", &renamed)
	if err != nil {
		return k, fileMistake(err, typed)
	}
	return t.asSaved(steps[0])
}

// homeOfFiles returns the namespace in which a sandbox runs the objects that name none, unless a line names another.
func (t *parser) homeOfFiles(line string) string {
	if t.scenario.Adapted == nil {
		return ""
	}
	home, named := t.scenario.Adapted.Namespace, ""
	do, _ := cmdline.Parse(line) // it was parsed already
	switch do := do.(type) {
	case cmdline.Apply:
		named = do.Namespace
	case cmdline.Delete:
		named = do.Namespace
	}
	if named != "" && named != home {
		return ""
	}
	return home
}

// asSaved returns a step's command as it will be read from the saved session. That reader sees the files together
// with all other objects, and derives kinds and processes from them, which the session must have too.
func (t *parser) asSaved(step lang.Step) (lang.Kubectl, error) {
	k, with := step.Do.(lang.Kubectl), *t.scenario.In("")
	if with.Served || with.From != nil { // one cannot start again, and the other is not read without its dump
		return k, nil
	}
	with.Steps = append(slices.Clip(with.Steps), step)
	var text bytes.Buffer
	if err := printer.WriteExactly(&text, &with); err != nil {
		return k, err
	}
	saved, err := scenarios.Parse("step", text.Bytes(), nil)
	if err != nil {
		return k, fileMistake(err, nil)
	}
	same := func(a, b lang.Manifest) bool { return reflect.DeepEqual(a.Object, b.Object) }
	for name, read := range saved.Steps[len(saved.Steps)-1].Do.(lang.Kubectl).Files {
		if !slices.EqualFunc(read, k.Files[name], same) { // otherwise they keep their positions in the user's file
			k.Files[name] = read
		}
	}
	k.Implies = lang.ImpliedIn(saved)
	return k, nil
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

// fileMistake puts the first problem of a file on one line. typed has the user's paths of renamed files.
func fileMistake(err error, typed map[string]string) error {
	problems, is := errors.AsType[scenarios.Problems](err)
	if !is {
		return err
	}
	first := problems[0]
	if first.Pos.File == "step" { // the user has not written that
		return mistake(first.What, first.Cure)
	}
	first.Pos.File = cmp.Or(typed[first.Pos.File], first.Pos.File)
	return mistake(first.Pos.String()+": "+first.What, first.Cure)
}
