package reference

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"statefulsim/controller/words"
)

// Match says how a question was understood.
type Match string

// The ways to understand a question.
const (
	Contents Match = "kinds"  // it had no words
	ByKind   Match = "kind"   // it was the name of a kind
	ByName   Match = "name"   // it was the name of some entries
	BySearch Match = "search" // some entries mention all its words
	Nothing  Match = "nothing"
)

// Answer is what the book has for a question.
type Answer struct {
	Match   Match     `json:"match"`
	Kinds   []Chapter `json:"kinds"` // all for Contents; otherwise the one that the question named, if any
	Entries []Entry   `json:"entries"`
	Also    []Ref     `json:"also"` // for ByKind, the entries that are named like the kind; for Nothing, those with a similar name
}

// Ask answers a question: nothing, a kind, a name, or words to search for. A kind as the first word narrows the others.
func (b *Book) Ask(question ...string) Answer {
	question = strings.Fields(strings.Join(question, " "))
	chapters, rest := narrowed(question)
	switch {
	case len(question) == 0:
		return Answer{Match: Contents, Kinds: Chapters()}
	case len(rest) == 0:
		return Answer{Match: ByKind, Kinds: chapters, Entries: b.List(chapters[0].Kind), Also: refsOf(b.named(nil, question[0]))}
	}
	for _, between := range []string{" ", "."} { // "kafka commands" is kafka.commands
		if found := b.named(chapters, strings.Join(rest, between)); len(found) > 0 {
			for i := range found {
				b.inherit(&found[i])
			}
			return Answer{Match: ByName, Kinds: chapters, Entries: found}
		}
	}
	return b.Search(question...)
}

// Search is Ask for words that are not to be taken for a name.
func (b *Book) Search(question ...string) Answer {
	chapters, terms := narrowed(strings.Fields(strings.ToLower(strings.Join(question, " "))))
	if len(terms) == 0 {
		chapters, terms = nil, strings.Fields(strings.ToLower(strings.Join(question, " ")))
	}
	var inName, inText []Entry
	for e := range b.All() {
		switch {
		case !among(chapters, e.Kind):
		case mentions(e.Name, terms):
			inName = append(inName, *e)
		case mentions(e.searched(), terms):
			inText = append(inText, *e)
		}
	}
	if found := append(inName, inText...); len(found) > 0 {
		return Answer{Match: BySearch, Kinds: chapters, Entries: found}
	}
	return Answer{Match: Nothing, Kinds: chapters, Also: b.near(chapters, strings.Join(terms, " "))}
}

// narrowed takes a kind off the front of a question.
func narrowed(question []string) ([]Chapter, []string) {
	for _, c := range Chapters() {
		if len(question) > 0 && (strings.EqualFold(question[0], string(c.Kind)) || strings.EqualFold(question[0], c.Plural)) {
			return []Chapter{c}, question[1:]
		}
	}
	return nil, question
}

// among reports whether a kind is one of some chapters. None stand for all.
func among(chapters []Chapter, kind Kind) bool {
	return len(chapters) == 0 || slices.ContainsFunc(chapters, func(c Chapter) bool { return c.Kind == kind })
}

// List returns the entries of a kind, without those that are parts of them.
func (b *Book) List(kind Kind) []Entry { return outermost(b.Entries, kind) }

func outermost(entries []Entry, kind Kind) (all []Entry) {
	for _, e := range entries {
		if e.Kind == kind {
			all = append(all, e)
		} else {
			all = append(all, outermost(e.Parts, kind)...)
		}
	}
	return all
}

// named returns the entries that have a name, then those that have it as an alias.
func (b *Book) named(chapters []Chapter, name string) []Entry {
	var own, aliased []Entry
	same := func(other string) bool { return strings.EqualFold(name, other) }
	for e := range b.All() {
		switch {
		case !among(chapters, e.Kind):
		case same(e.Name), e.Kind == Term && e.isShownAs(name):
			own = append(own, *e)
		case slices.ContainsFunc(e.Aliases, same):
			aliased = append(aliased, *e)
		}
	}
	if len(own) == 0 && among(chapters, Metric) {
		own = absentMetric(name)
	}
	if len(own) > 0 && len(chapters) > 0 { // a kind and a name say exactly which one is meant
		return own
	}
	return append(own, aliased...)
}

// searched returns all that an entry says itself.
func (e *Entry) searched() string {
	all := append([]string{e.Name}, e.Text...)
	for _, d := range e.Details() {
		all = append(all, d.Value)
	}
	return strings.Join(all, " ")
}

// mentions reports whether a text has all terms. A short one must be a whole word, since it is part of too many.
func mentions(text string, terms []string) bool {
	const short = 3
	text = strings.ToLower(text)
	apart := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for _, term := range terms {
		if !strings.Contains(text, term) || len(term) <= short && !slices.Contains(strings.FieldsFunc(text, apart), term) {
			return false
		}
	}
	return true
}

// near returns the kinds and entries that a misspelt name may mean, the nearest first.
func (b *Book) near(chapters []Chapter, name string) (near []Ref) {
	const most = 3
	var known []string
	meant := map[string]Ref{}
	add := func(ref Ref, names ...string) {
		for _, n := range names {
			known, meant[n] = append(known, n), cmp.Or(meant[n], ref)
		}
	}
	if len(chapters) == 0 {
		for _, c := range Chapters() {
			add(Ref{Kind: c.Kind}, string(c.Kind), c.Plural)
		}
	}
	for e := range b.All() {
		if among(chapters, e.Kind) {
			add(e.Ref(), append([]string{e.Name}, e.Aliases...)...)
		}
	}
	for len(near) < most {
		next := words.Nearest(name, known)
		if next == "" {
			break
		}
		near, known = append(near, meant[next]), slices.DeleteFunc(known, func(n string) bool { return meant[n] == meant[next] })
	}
	return near
}

func refsOf(entries []Entry) (refs []Ref) {
	for i := range entries {
		refs = append(refs, entries[i].Ref())
	}
	return refs
}

// Completions returns the words that can follow those of a question, each with a tab and a summary, as shells take them.
func (b *Book) Completions(question []string, begun string) (all []string) {
	seen := map[string]bool{}
	offer := func(word, summary string) {
		if !seen[word] && strings.HasPrefix(strings.ToLower(word), strings.ToLower(begun)) {
			seen[word], all = true, append(all, word+"\t"+summary)
		}
	}
	if len(question) == 0 {
		for _, c := range Chapters() {
			offer(string(c.Kind), c.About)
		}
		if begun == "" { // all names would be too many to choose from
			return all
		}
	}
	chapters, before := narrowed(question)
	for e := range b.All() {
		name := strings.Fields(e.Name)
		if among(chapters, e.Kind) && len(name) > len(before) && slices.Equal(name[:len(before)], before) {
			offer(name[len(before)], e.summary())
		}
	}
	return all
}
