package stuck

import (
	"iter"
	"slices"
)

// Earlier is a read-only view of the findings of the rules that come before a rule. The zero value has none.
type Earlier struct {
	all   []Finding
	index map[string]int // by object, the finding that explains it
}

// Of returns a copy of the finding that explains an object, or nil. Its Object is another one if that stands for both.
func (e Earlier) Of(object string) *Finding {
	if i, known := e.index[object]; known && i < len(e.all) {
		return new(e.all[i])
	}
	return nil
}

// Any reports whether a finding satisfies a condition.
func (e Earlier) Any(matches func(Finding) bool) bool { return slices.ContainsFunc(e.all, matches) }

// All returns the findings in order.
func (e Earlier) All() iter.Seq[Finding] { return slices.Values(e.all) }

// List collects findings, and indexes them by the objects that they explain.
type List struct{ Earlier }

// NewList returns a list that begins with copies of some findings.
func NewList(found ...Finding) *List {
	l := &List{Earlier{index: map[string]int{}}}
	l.Add(found...)
	return l
}

// Add appends findings. The first finding about an object explains it.
func (l *List) Add(found ...Finding) {
	for _, f := range found {
		explained := []string{f.Object}
		if parts, is := f.Goal.(PartsGoal); is {
			explained = append(explained, parts.Sets...)
		}
		for _, object := range explained {
			if _, known := l.index[object]; !known {
				l.index[object] = len(l.all)
			}
		}
		if f.PodRule > 0 { // no rule has looked at the other pods of its crowd
			for _, pod := range f.Like {
				l.index[pod] = len(l.all)
			}
		}
		l.all = append(l.all, f)
	}
}

// Relate notes that the finding which explains an object is the trouble of another object, too.
func (l *List) Relate(explained, other string) {
	if i, known := l.index[explained]; known {
		l.all[i].Related = append(slices.Clip(l.all[i].Related), other)
	}
}

// Findings returns a copy of the list.
func (l *List) Findings() []Finding { return slices.Clone(l.all) }

// Explains reports whether one of a rule's own findings has this object.
func Explains(found []Finding, object string) bool {
	return slices.ContainsFunc(found, func(f Finding) bool { return f.Object == object })
}
