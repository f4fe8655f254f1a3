package parser

import (
	"bytes"
	"errors"
	"io/fs"
	"slices"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// alone is the directory of a lesson, in which there are no other files: learners get only the lesson.
type alone struct{}

func (alone) Open(name string) (fs.File, error) {
	return nil, &fs.PathError{Op: "open", Path: name, Err: errors.New("learners get only the file of the lesson, so write what is in that file here, or under the key files, by its path")}
}

// oneRun reports the keys that give a file several runs. A lesson has one.
func (f *findings) oneRun(root *source.Node) {
	for _, key := range []string{"matrix", "variants"} {
		if n := root.Get(key); n != nil {
			p := n.Problem("a lesson has one run, so it cannot have the key "+key, "write what the lesson shows into the rest of the file; the task has its own solution and wrong solutions")
			p.RootCause = true
			f.add(p)
		}
	}
}

// patches reports changes of workloads that the lesson does not have. Such a change is only a part of an object, so it cannot be a new one.
func (f *findings) patches(root, changes *source.Node) {
	for _, item := range changes.Get("manifests").Items() {
		kind, name := item.Get("kind"), item.Get("metadata").Get("name")
		if kind == nil || name == nil || item.Get("spec").Get("selector") != nil || !slices.Contains([]string{"StatefulSet", "Deployment", "DaemonSet"}, kind.Text) {
			continue
		}
		var known []string
		for _, has := range root.Get("manifests").Items() {
			if k, n := has.Get("kind"), has.Get("metadata").Get("name"); k != nil && n != nil && k.Text == kind.Text {
				known = append(known, n.Text)
			}
		}
		if len(known) > 0 && !slices.Contains(known, name.Text) {
			f.add(item.Problem("the lesson has no "+kind.Text+" "+words.Quoted(name.Text)+" that this could change", words.Suggest(name.Text, known)))
		}
	}
}

// changeable reports what a solution changes although learners cannot. change are the keys that they can change.
func (f *findings) changeable(change []string, changes *source.Node) {
	for _, k := range changes.Keys {
		if slices.Contains(change, k.Name) {
			continue
		}
		cure := "add " + k.Name + " to the task's change"
		if !slices.Contains(lang.Changeable, k.Name) {
			cure = "learners can change " + words.And(change)
		}
		f.add(k.Problem("the solution changes "+words.Quoted(k.Name)+", which learners cannot change", cure))
	}
	for _, item := range changes.Get("steps").Items() {
		if !typedByAdmin(item) && item.Get("drop") == nil {
			f.add(item.Problem("the solution changes a step that is not a command; learners change only the commands", "write it as a command: {name: cure, at: 60s, kubectl: …}"))
		}
	}
}

// cutByComma reports a text in braces that YAML takes for several because of its commas: {en: The pod, which is old, is deleted.}
func (r *reader) cutByComma(n *source.Node) bool {
	for i, k := range n.Keys {
		if n.Values[i].Kind == source.Null && i > 0 && !slices.Contains(lang.Languages, k.Name) {
			r.Problems = append(r.Problems, k.Problem("the text ends at its comma, because it is between braces", `put it in quotes: {`+n.Keys[0].Name+`: "`+
				strings.TrimSpace(n.Values[0].Text)+`, …"}`))
			return true
		}
	}
	return false
}

// otherName reports a language that is written as people write it elsewhere.
func (r *reader) otherName(n *source.Node) (found bool) {
	for _, k := range n.Keys {
		name := strings.ToLower(k.Name)
		if !slices.Contains(lang.Languages, name) && (name == "cn" || strings.HasPrefix(name, "zh") || strings.HasPrefix(name, "en-")) {
			found = true
			r.Problems = append(r.Problems, k.Problem("a text has no language "+words.Quoted(k.Name), map[bool]string{true: "write en", false: "for Chinese, write zh"}[name[0] == 'e']))
		}
	}
	return found
}

// atTheEnd matches what is only counted when the run ends.
var atTheEnd = lazy.Regexp(`\.(lost|lostWrites)\b`)

// tooEarly reports a pause that waits for lost writes, or shows them: until the run ends, their number is 0.
func (r *reader) tooEarly(when, says *source.Node) {
	if when != nil && atTheEnd.MatchString(when.Text) {
		r.Wrong(when, "lost writes are counted when the run ends, so no caption can wait for them", "wait for what loses them, such as a new primary")
	}
	if says == nil {
		return
	}
	for _, text := range append([]*source.Node{says}, says.Values...) {
		if slices.ContainsFunc(lang.InBraces.FindAllString(text.Text, -1), atTheEnd.MatchString) {
			r.Wrong(text, "lost writes are counted when the run ends, so a caption would always show 0", "leave them out: the outcome has them, and the rule of a lesson can show them")
		}
	}
}

// drawable reports kinds of faults that cannot strike at random.
func (r *reader) drawable(item *source.Node) {
	if name, known := r.Text(item), lang.Drawable(); !slices.Contains(known, name) {
		r.Wrong(item, words.Quoted(name)+" is not a fault that can strike at random", words.Suggest(name, known))
	}
}

// ignored says which changes of a learner do not count, because the task is about something else. root is the lesson's file.
func ignored(root, given *source.Node, change []string) (found []source.Problem) {
	is := taskRoot(root)
	for i, k := range given.Keys {
		before, now := is.Get(k.Name), given.Values[i]
		if before == nil && slices.Contains(notForLearners, k.Name) {
			continue
		}
		if slices.Contains(change, k.Name) {
			if k.Name != "steps" {
				continue
			}
			before, now = faults(before), faults(now)
			if len(now.Values) == 0 && given.Get("manifests") == nil {
				continue // a file with only the learner's commands
			}
		}
		if before == nil || !bytes.Equal(before.AppendJSON(nil), now.AppendJSON(nil)) {
			found = append(found, k.Problem("this change of "+k.Name+" does not count", "the task is to change "+words.And(change)+
				map[bool]string{true: ", and only commands among the steps"}[slices.Contains(change, "steps")]))
		}
	}
	return found
}

// faults returns the steps that are not commands.
func faults(steps *source.Node) *source.Node {
	left := &source.Node{Kind: source.Sequence}
	for _, item := range steps.Items() {
		if !typedByAdmin(item) {
			left.Values = append(left.Values, item)
		}
	}
	return left
}
