package search

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
)

// mostSymptoms is how many symptoms a finding tells.
const mostSymptoms = 4

// Lines tells a finding: a headline, the steps, and what is wrong after them.
func (f Finding) Lines() []string {
	head := "Even undisturbed"
	if n := len(f.Disturbances); n > 0 {
		head = f.tell(f.Disturbances[n-1], f.Symptoms[0].Fresh)
		head = strings.ToUpper(head[:1]) + head[1:]
	}
	lines := []string{fmt.Sprintf("%s: %s, %s.", f.ID, head, f.Symptoms[0].text())}
	for i, step := range f.Steps {
		if step.Text != "" && (i > 0 || len(f.Steps) == 1 || slices.ContainsFunc(f.Disturbances, func(d Disturbance) bool { return d.Step == 0 })) {
			lines = append(lines, fmt.Sprintf("  step %d: %s", i, step.Text))
		}
		for _, d := range f.Disturbances {
			if d.Step == i {
				lines = append(lines, "    ! "+f.tell(d, f.Symptoms[0].Fresh))
			}
		}
	}
	for _, s := range f.Symptoms[:min(len(f.Symptoms), mostSymptoms)] {
		lines = append(lines, "  then "+s.text())
	}
	if more := len(f.Symptoms) - mostSymptoms; more > 0 {
		lines = append(lines, fmt.Sprintf("  and %d more", more))
	}
	if f.Replays.Tried > 0 {
		lines = append(lines, "  this finding "+f.Replays.String())
	}
	for i := range lines {
		lines[i] = words.Printable(lines[i])
	}
	return lines
}

func (f Finding) tell(d Disturbance, forth bool) string {
	switch d.Kind {
	case Crash:
		return "killed after it " + d.Write.text()
	case Error:
		return "told of an error although it " + d.Write.text()
	case Stale:
		cache, age := "a cache", fmt.Sprintf("the end of step %d", d.Age.Step)
		if d.OnlyCustom {
			cache = "a cache of custom resources"
		}
		if d.Age.Write.Verb != "" {
			age = fmt.Sprintf("step %d before it %s", d.Age.Step, d.Age.Write.text())
		}
		return "restarted on " + cache + " from " + age
	case Unseen:
		if d.Write.Verb == "" {
			return fmt.Sprintf("away during step %d and back after the next", d.Step)
		}
		return "away after it " + d.Write.text() + " and back after the next step"
	}
	text := fmt.Sprintf("with spec.%s set to %v", strings.Join(d.Drawn.Path, "."), d.Drawn.Value)
	if d.Drawn.NoImage {
		text += " (no such image)"
	}
	if !forth {
		text += " and back"
	}
	return text
}

func (w Write) text() string {
	did := map[string]string{"create": "created", "update": "updated", "patch": "patched", "delete": "deleted", "deletecollection": "deleted"}[w.Verb]
	if w.Subresource != "" {
		did += " the " + w.Subresource + " of"
	}
	if did += " " + named(w.Object); w.Nth > 1 {
		did += fmt.Sprintf(" (%d times)", w.Nth)
	}
	return did
}

func named(key store.Key) string {
	if key.Name == "" {
		return "its " + key.Kind.String() + "s"
	}
	return "the " + key.Kind.String() + " " + key.Name
}

func (s Symptom) text() string {
	other := "undisturbed"
	if s.Fresh {
		other = "for a fresh resource"
	}
	switch object := named(s.Object); s.What {
	case Failed:
		first, _, _ := strings.Cut(s.Got, "\n")
		return "the run fails: " + first
	case Deleted:
		if s.Indirect {
			return object + " is deleted, but not by the operator itself"
		}
		return object + " is deleted"
	case Restless:
		if s.Path == "" {
			return object + " is created and deleted without end"
		}
		return s.Path + " of " + object + " never stops changing"
	case Missing:
		return object + " is missing"
	case Extra:
		return object + " is left over"
	case Kept:
		return object + " keeps its old data for a new pod"
	}
	return fmt.Sprintf("%s of %s is %s (%s: %s)", s.Path, named(s.Object), s.show(s.Got, s.Want), other, s.show(s.Want, s.Got))
}

// show returns a value, or for a long one the part in which it differs from another.
func (s Symptom) show(value, other string) string {
	const most, lead = 60, 15
	if value == "" {
		return "not set"
	} else if s.Object.Kind == store.Secret && !strings.HasPrefix(s.Path, "metadata.") {
		return "a secret value"
	}
	text, rest, same := []rune(value), []rune(other), 0
	for same < min(len(text), len(rest)) && text[same] == rest[same] {
		same++
	}
	if len(text) > most && same > lead {
		text = append([]rune("…"), text[same-lead:]...)
	}
	if len(text) > most {
		text = append(text[:most], '…')
	}
	return strings.ReplaceAll(string(text), "\n", `\n`)
}

var obstacleTexts = [...]string{
	NotRepeated: "the operator did not repeat its writes",
	Rejected:    "the API server rejected the value",
	Objected:    "the value caused a new Warning or a rejected write",
	NotReady:    "the pods did not become Ready with the value",
	NoReference: "a fresh resource did not work with the value",
	Vanished:    "the resource was deleted after the change",
}

// Summary tells what a search has judged, and what it could not judge.
func (r Result) Summary() string {
	text := fmt.Sprintf("%s in %s. Judged: %d %s, %s, %s, %s, %s.",
		words.Count(len(r.Findings), "finding"), words.Count(r.Runs, "run"),
		r.Judged[Crash], words.Plural(r.Judged[Crash], "crash", "crashes"), words.Count(r.Judged[Error], "error"),
		words.Count(r.Judged[Stale], "old cache"), words.Count(r.Judged[Unseen], "absence"),
		words.Count(r.Judged[Change], "drawn change"))
	for obstacle, why := range obstacleTexts {
		if all := r.Unjudged[Obstacle(obstacle)]; len(all) > 0 {
			text += fmt.Sprintf(" Not judged, because %s: %s.", why, listed(all))
		}
	}
	return text
}

// listed names the fields of drawn changes, and counts the other disturbances.
func listed(all []Disturbance) string {
	var names []string
	for _, d := range all {
		if d.Drawn != nil {
			names = append(names, words.Printable("spec."+strings.Join(d.Drawn.Path, ".")))
		}
	}
	if others := len(all) - len(names); others > 0 {
		names = append(names, words.Count(others, "disturbance"))
	}
	return words.And(names)
}

// Tell tells how the steps end undisturbed. The start is no step of the user's, so it counts only if the operator writes then.
func Tell(ends []Outcome) (lines []string) {
	for _, o := range ends {
		if o.Step > 0 || len(o.Writes) > 0 {
			lines = append(lines, o.text())
		}
	}
	return lines
}

func (o Outcome) text() string {
	var kinds []string
	for _, w := range o.Writes {
		if kind := w.Object.Kind.String(); !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	did := "nothing"
	if len(kinds) > 0 {
		did = strings.Join(kinds, ", ")
	}
	return fmt.Sprintf("Undisturbed, step %d: the operator writes %s; then %d of %s Ready, %s.", o.Step, did, o.Ready, words.Count(o.Pods, "pod"), words.Count(o.Claims, "claim"))
}
