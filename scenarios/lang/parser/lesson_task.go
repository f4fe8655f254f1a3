package parser

import (
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/internal/variants"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// readTask reads the texts of the task. Its runs are read by tasks.
func (r *reader) readTask(n *source.Node, l *lang.Lesson) {
	if n == nil || !r.fits(n, &lang.TaskForm) {
		return
	}
	t := &l.Task
	t.Asks = r.translated(n.Get("asks"))
	if solution := n.Get("solution"); solution != nil {
		t.Pos = solution.Pos()
	}
	for _, item := range r.List(n.Get("change"), "change") {
		if name := r.Text(item); !slices.Contains(lang.Changeable, name) {
			r.Wrong(item, "a learner cannot change "+words.Quoted(name), words.Suggest(name, lang.Changeable))
		} else {
			t.Change = append(t.Change, name)
		}
	}
	for _, item := range r.List(n.Get("search"), "search") {
		r.drawable(item)
		t.Search = append(t.Search, r.Text(item))
	}
	for _, item := range r.List(n.Get("drills"), "drills") {
		t.Drills = append(t.Drills, r.Text(item))
	}
	for _, item := range r.List(n.Get("hints"), "hints") {
		t.Hints = append(t.Hints, r.translated(item))
	}
	for _, key := range []string{"asks", "change", "expect", "solution"} {
		if v := n.Get(key); (v == nil || v.Kind == source.Null) && (key != "expect" || len(t.Drills) == 0) {
			r.Wrong(n, "the task has no "+key, "add "+key+": …")
		}
	}
	if expect := n.Get("expect"); expect != nil && expect.Kind == source.Sequence && len(expect.Values) == 0 && len(t.Drills) == 0 {
		r.Wrong(expect, "the task expects nothing, so every file would solve it", "expect: [{name: nothing is lost, finally: client.NAME.lost == 0}]")
	}
	for _, item := range r.List(n.Get("wrong"), "wrong solutions") {
		if r.fits(item, &lang.AttemptForm) {
			for _, k := range []string{"says", "reply", "change"} {
				r.Required(item, "the wrong solution", k, k+": …")
			}
			t.Wrong = append(t.Wrong, lang.Attempt{Pos: item.Pos(), Says: r.translated(item.Get("says")), Reply: r.translated(item.Get("reply")), Like: r.likeness(item.Get("like"))})
		}
	}
}

// likeness reads the pattern of a wrong solution, or returns nil.
func (r *reader) likeness(n *source.Node) *regexp.Regexp {
	if n == nil {
		return nil
	}
	like, err := regexp.Compile(r.Text(n))
	if err != nil {
		r.Wrong(n, "like is no regular expression: "+words.Printable(err.Error()), "like: minReadySeconds")
	}
	return like
}

// notForLearners are the keys of a lesson's file that would tell what happens.
var notForLearners = []string{"name", "title", "why", "teaches", "links", "lesson", "expect", "breaks", "moments"}

// starter returns the file from which the learner starts: the world of the lesson, with what the task expects, so that "sim run" judges it too.
func starter(root *source.Node, content string) string {
	lines := strings.SplitAfter(strings.TrimRight(content, "\n")+"\n", "\n")
	var b strings.Builder
	for i, k := range root.Keys {
		end := len(lines)
		if i+1 < len(root.Keys) {
			end = aboveComments(lines, root.Keys[i+1].Line-1)
		}
		part := lines[aboveComments(lines, k.Line-1):end]
		if !slices.Contains(notForLearners, k.Name) {
			b.WriteString(strings.Join(part, ""))
		}
	}
	expect := below(root.In.Lines, root.Get("lesson").Get("task"), "expect")
	if expect == "" {
		return strings.TrimSpace(b.String()) + "\n"
	}
	const heading = "\n\nexpect:\n  # These are the goals, as sim checks them. You do not need to read or change them.\n  "
	return strings.TrimSpace(b.String()) + heading + strings.TrimSpace(strings.ReplaceAll(expect, "\n", "\n  ")) + "\n"
}

// aboveComments returns the first of the comment lines directly above a line.
func aboveComments(lines []string, at int) int {
	for at > 0 && strings.HasPrefix(lines[at-1], "#") {
		at--
	}
	return at
}

// tasks reads the runs of the task: from the file as it is, with the solution, and with each wrong solution.
func (f *findings) tasks(root *source.Node, l *lang.Lesson, fsys fs.FS) {
	task := root.Get("lesson").Get("task")
	solution := task.Get("solution")
	if solution == nil {
		return // this was reported
	}
	versions := &source.Node{Place: task.Place, Kind: source.Mapping}
	version := func(name string, changes *source.Node) {
		if changes.Kind != source.Mapping {
			f.add(changes.Problem("changes must have keys, as a variant does", "steps: [{name: cure, at: 60s, kubectl: …}]"))
			return
		}
		f.changeable(l.Task.Change, changes)
		f.patches(root, changes)
		versions.Add(source.Key{Name: name, Place: changes.Place}, changes)
	}
	version("trap", &source.Node{Place: task.Place, Kind: source.Mapping})
	version("solution", solution)
	for i, item := range task.Get("wrong").Items() {
		if changes := item.Get("change"); changes != nil {
			version(fmt.Sprintf("wrong-%d", i+1), changes)
		}
	}
	key := source.Key{Name: "variants", Place: task.Place}
	var runs []*lang.Scenario
	for _, run := range variants.NewSeries(variants.Choice{}, f.add).Runs(taskRoot(root).With(key, versions)) {
		runs = append(runs, f.run(root.In, fsys, run))
	}
	if len(f.problems) > 0 || len(runs) != 2+len(l.Task.Wrong) {
		return
	}
	for _, run := range runs {
		run.Survives = l.Task.Drills
	}
	l.Task.Trap, l.Task.Solution, l.Task.Changes = runs[0], runs[1], below(root.In.Lines, task, "solution")
	for i, item := range task.Get("wrong").Items() {
		l.Task.Wrong[i].Run, l.Task.Wrong[i].Changes = runs[2+i], below(root.In.Lines, item, "change")
	}
}

// below returns the text of a key's value, without its indentation.
func below(lines []string, n *source.Node, key string) string {
	if n == nil {
		return "" // it is missing, which was reported
	}
	at := slices.IndexFunc(n.Keys, func(k source.Key) bool { return k.Name == key })
	if at < 0 {
		return ""
	}
	k := n.Keys[at]
	from := k.Line // the line after the key's, since lines count from 1
	until := from
	for until < len(lines) && (strings.TrimSpace(lines[until]) == "" || source.Indentation(lines, until) >= k.Column) {
		until++
	}
	if strings.TrimSpace(strings.Join(lines[from:until], "")) == "" {
		_, value, _ := strings.Cut(lines[from-1], key+":")
		return strings.TrimSpace(value) + "\n"
	}
	indented := source.Indentation(lines, from)
	var b strings.Builder
	for _, line := range lines[from:until] {
		b.WriteString(line[min(indented, len(line)):] + "\n")
	}
	return strings.TrimSpace(b.String()) + "\n"
}

// run reads one run of a task.
func (f *findings) run(text *source.Text, fsys fs.FS, run *variants.Run) *lang.Scenario {
	r := readRun(text, fsys, run)
	for _, p := range r.Problems {
		if !f.places[p.Pos] {
			f.add(p)
		}
	}
	return r.scenario
}

// taskRoot returns the file of a lesson as the scenario of its task.
func taskRoot(root *source.Node) *source.Node {
	lesson := root.Get("lesson")
	at := source.Key{Name: "expect", Place: lesson.Get("task").Place}
	left := root.Without("lesson", "expect", "breaks", "moments")
	if expect := lesson.Get("task").Get("expect"); expect != nil {
		left = left.With(at, expect)
	}
	return left
}

// Attempt reads a learner's file as the scenario of a lesson's task. Only the keys that the task lets the learner change count; everything else
// is the lesson's. The error has type Problems, with positions in the learner's file.
func Attempt(l *lang.Scenario, name string, data []byte, fsys fs.FS) (*lang.Scenario, error) {
	found := findings{seen: map[source.Problem]bool{}, places: map[source.Pos]bool{}}
	root := found.only(l.File, l.Lesson.File)
	if root == nil {
		return nil, found.sorted(name)
	}
	given := found.answer(name, data, l.Lesson.Task.Change)
	if given == nil {
		return nil, found.sorted(name)
	}
	whole := taskRoot(root)
	for _, key := range l.Lesson.Task.Change {
		value := given.Get(key)
		if value == nil && key == "manifests" {
			found.add(given.Problem("the file has no manifests, which the task is to change", "begin again with the file that the lesson gives"))
			return nil, found.sorted(name)
		}
		if value == nil {
			value = &source.Node{Place: given.Place, Kind: source.Null}
		}
		switch {
		case key == "steps" && value.Kind == source.Null && len(l.Lesson.Task.Drills) > 0: // people try manifests of their own, in which the lesson's faults hit nothing
		case key == "steps":
			value = withFaults(root.Get(key), value)
		case key == "drill" && value.Get("runbook") != nil: // the disaster and the goals stay as the lesson has them
			value = root.Get(key).Replace("runbook", value.Get("runbook"))
		}
		whole = source.Put(whole, source.Key{Name: key, Place: value.Place}, value)
	}
	warnings := ignored(root, given, l.Lesson.Task.Change)
	if isSession(given, l.Lesson.Task.Change) {
		whole, warnings = asSession(whole, given), ignoredInSession(root, given)
	}
	runs := variants.NewSeries(variants.Choice{}, found.add).Runs(whole)
	if len(runs) == 0 {
		return nil, found.sorted(name)
	}
	s := found.run(given.In, fsys, runs[0])
	if len(found.problems) > 0 {
		return nil, found.sorted(name)
	}
	s.Survives = l.Lesson.Task.Drills
	s.Warnings = append(warnings, s.Warnings...)
	return s, nil
}

// answer returns the learner's file. If the task is about manifests, that can be a file of manifests too.
func (f *findings) answer(name string, data []byte, change []string) *source.Node {
	if slices.Contains(change, "manifests") {
		if t, content, problem := source.ReadText(name, data, source.MaxBytes); problem == nil {
			docs := source.ParseDocuments(t, string(content), func(source.Problem) {})
			if len(docs) > 0 && docs[0].Get("apiVersion") != nil && docs[0].Get("kind") != nil {
				at := source.Place{In: t, Line: 1, Column: 1}
				files := &source.Node{Place: at, Kind: source.Sequence, Values: []*source.Node{textAt(at, path.Base(filepath.ToSlash(name)))}}
				return &source.Node{Place: at, Kind: source.Mapping, Keys: []source.Key{{Name: "manifests", Place: at}}, Values: []*source.Node{files}}
			}
		}
	}
	return f.only(name, data)
}

// only returns the only document of a file, or reports why there is none.
func (f *findings) only(name string, data []byte) *source.Node {
	t, content, problem := source.ReadText(name, data, source.MaxBytes)
	if problem != nil {
		f.add(*problem)
		return nil
	}
	docs := source.ParseDocuments(t, string(content), f.add)
	if len(f.problems) > 0 {
		return nil
	}
	if len(docs) != 1 || docs[0].Kind != source.Mapping {
		f.add(source.Problem{Pos: source.Pos{File: name}, What: "this is not the file of a task", Cure: "begin again with the file that the lesson gives"})
		return nil
	}
	return docs[0]
}

// withFaults returns the learner's commands among the lesson's steps: what goes wrong stays as the lesson has it.
func withFaults(lesson, learner *source.Node) *source.Node {
	merged := &source.Node{Place: learner.Place, Kind: source.Sequence}
	for _, item := range lesson.Items() {
		if !typedByAdmin(item) {
			merged.Values = append(merged.Values, item)
		}
	}
	if learner.Kind != source.Sequence && learner.Kind != source.Null {
		return learner // the reader reports it
	}
	for _, item := range learner.Items() {
		if typedByAdmin(item) || misspeltCommand(item) { // the reader reports that
			merged.Values = append(merged.Values, item)
		}
	}
	return merged
}

// commandKeys returns the keys of the steps that an admin types, and that are no faults: kubectl, its request, and actions on sets that follow each other.
func commandKeys() []string { return append([]string{"kubectl", "request"}, lang.SideKeys()...) }

// typedByAdmin reports whether a step is a command.
func typedByAdmin(step *source.Node) bool {
	return slices.ContainsFunc(commandKeys(), func(key string) bool { return step.Get(key) != nil })
}

// misspeltCommand reports whether a step has no action, but a key that resembles that of a command.
func misspeltCommand(step *source.Node) bool {
	return !slices.ContainsFunc(lang.Actions(), func(a lang.ActionKind) bool { return step.Get(a.Key) != nil }) &&
		slices.ContainsFunc(step.Keys, func(k source.Key) bool { return words.Nearest(k.Name, commandKeys()) != "" })
}
