package narration

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// wording is a sentence, or a part of one, that still knows which of its pieces are names and figures. That decides what a sentence is about,
// and whether two say the same.
type wording []piece

type piece struct {
	text  string
	name  string // of the pod, the node or the set that it stands for
	size  int    // from 1 if it is a figure. Those of the same size are alike
	aside bool   // it only adds something about the subject
}

// join puts together strings and wordings.
func join(parts ...any) (w wording) {
	for _, part := range parts {
		if text, plain := part.(string); !plain {
			w = append(w, part.(wording)...)
		} else if text != "" {
			w = append(w, piece{text: text})
		}
	}
	return w
}

// ref names an object.
func ref(name string) wording { return wording{{text: name, name: name}} }

// nodeRef names a node.
func nodeRef(name string) wording { return wording{{text: node(name), name: name}} }

// concerning makes a sentence one about an object that it does not name.
func concerning(name string) wording { return wording{{name: name, aside: true}} }

// amount is a figure.
func amount(text string) wording { return wording{{text: text, size: 1}} }

// span is a length of time. Seconds, minutes and hours are not alike.
func span(d time.Duration) wording {
	size, _ := slices.BinarySearch([]time.Duration{50 * time.Millisecond, 2 * time.Minute, 2 * time.Hour}, d+1)
	return wording{{text: words.Span(d), size: size + 1}}
}

func aside(parts ...any) wording {
	w := join(parts...)
	for i := range w {
		w[i].aside = true
	}
	return w
}

// each applies a way of naming to several names.
func each(names []string, word func(string) wording) (all []wording) {
	for _, name := range names {
		all = append(all, word(name))
	}
	return all
}

// listOf names up to four things, and counts the rest of a longer list.
func listOf(all []wording) (w wording) {
	const most = 4
	if len(all) > most {
		all = append(slices.Clone(all[:most-1]), join(amount(words.Thousands(len(all)-most+1)), " more"))
	}
	for i, one := range all {
		if i > 0 {
			w = join(w, words.Plural(len(all)-i, " and ", ", "))
		}
		w = join(w, one)
	}
	return w
}

func list(names []string) string { return listOf(each(names, ref)).String() }

func (w wording) String() string { return w.without(0) }

// names returns the objects that a sentence is about.
func (w wording) names() (all []string) {
	for _, p := range w {
		if p.name != "" {
			all = append(all, p.name)
		}
	}
	return all
}

// detail is what may differ between sentences that say the same.
type detail int

const (
	figures detail = 1 << iota
	ordinals
	asides
)

// ordinal matches the ordinals in names.
var ordinal = lazy.Regexp(`-\d+\b`)

// without returns the text without some details.
func (w wording) without(some detail) string {
	var b strings.Builder
	for _, p := range w {
		switch {
		case p.aside && some&asides != 0:
		case p.size > 0 && some&figures != 0:
			b.WriteString(strings.Repeat("#", p.size))
		case p.name != "" && some&ordinals != 0:
			b.WriteString(ordinal.ReplaceAllString(p.name, ""))
		default:
			b.WriteString(p.text)
		}
	}
	return b.String()
}
