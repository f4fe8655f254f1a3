package redact

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/redact/secret"
)

// This file handles a value that may be a credential or a setting. A term of it stays if the manifests have it in the clear anyway, as they have
// the name of a Service, or if this program looks for it, as it does for appendonly. Nothing can depend on any other term but by its identity.

// vocabularyText has the terms in the source of the packages that read settings. TestVocabulary writes it.
//
//go:embed vocabulary.txt
var vocabularyText string

var vocabulary = sync.OnceValue(func() []string { return strings.Fields(vocabularyText) })

func inVocabulary(term string) bool {
	_, is := slices.BinarySearch(vocabulary(), strings.ToLower(term))
	return is
}

// endsTerm reports whether a character is no part of a term such as wal_level or db-0.
func endsTerm(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' && r != '-' && r != utf8.RuneError
}

var (
	// quantity matches a port, a size, a duration, or a part of an address or a version.
	quantity = lazy.Regexp(`^-?v?[0-9]{1,5}[A-Za-z]{0,3}$`)
	number   = lazy.Regexp(`^[0-9]{1,12}[A-Za-z]{0,3}$`)
	letters  = lazy.Regexp(`^[A-Za-z]$|^-[A-Za-z]{1,5}$`) // short options, and the letters of a format
	ordinal  = lazy.Regexp(`-[0-9]{1,3}$`)

	camelCase = lazy.Regexp(`^[a-z][A-Za-z]*$`) // only ASCII, since secret.Words skips other letters

	// composite matches a value whose parts mean something: a URL, a path, addresses, options, JSON, or settings.
	composite = lazy.Regexp(`^[a-z][a-z0-9+:]*://|^[a-z0-9_-]*([.:/,]+[a-z0-9_-]+)+/?$|^--?[A-Za-z]\S*[ =]|^[{\[]"|^[A-Za-z_][\w.]*( ?= ?|: )[^\s=]+([ ;]|$)|\n`)
	// encoded matches base64, whose slashes and plus signs would leave short terms.
	encoded = lazy.Regexp(`[A-Za-z0-9+][A-Za-z0-9+/]{39,}=*`)
)

// private handles a whole value.
func (w *walker) private(value string) string {
	switch {
	case w.pass < findingValues:
	case w.isDistinct(value):
		return w.password(value)
	case composite.MatchString(value) && utf8.ValidString(value):
		return w.settings(value)
	case w.pass == findingValues:
		w.reserve(value)
	case !w.known(value) && !quantity.MatchString(value):
		return w.password(value)
	}
	return value
}

// settings handles a file, or another value with parts.
func (w *walker) settings(text string) string {
	found := w.find(text)
	found.Spans = slices.DeleteFunc(found.Spans, func(s secret.Span) bool { return s.Grade != secret.Password })
	isFile := strings.ContainsAny(text, " \n=")
	return w.spans(text, found, func(part string) string { return w.terms(part, isFile) })
}

func (w *walker) known(term string) bool {
	return isStandIn(term) || secret.IsSwitch(term) || !w.isDistinct(term) && (w.public[term] || w.public[ordinal.ReplaceAllString(term, "")] || inVocabulary(term))
}

// terms replaces those of a text that say something new.
func (w *walker) terms(text string, isFile bool) string {
	if w.reserve(text); w.pass != replacing {
		return text
	}
	text = encoded.ReplaceAllStringFunc(text, func(run string) string {
		if !secret.LooksDrawn(run) || w.public[run] || StandIn.MatchString(run) {
			return run
		}
		return w.standIn(run)
	})
	return mapFields(text, endsTerm, func(term string, _, to int) string {
		isName := isFile && to+1 < len(text) && strings.IndexByte(" =:.\">(", text[to]) >= 0
		if w.known(term) || quantity.MatchString(term) || letters.MatchString(term) || isFile && (number.MatchString(term) || w.isPhrase(term, isName)) {
			return term
		}
		if len(term) > 2 && term[0] == '-' && term[1] != '-' && isFile { // a short option with its value
			return term[:2] + w.terms(term[2:], false)
		}
		return w.standIn(term)
	})
}

// isPhrase reports whether a term is made of words that this program looks for, as the names and the choices of settings are. Rules look for
// parts of those, too. Only a name may be in camelCase, since a password such as SuperSecret is made of words as well.
func (w *walker) isPhrase(term string, isName bool) bool {
	if w.passwords[term] || !isName && strings.ToLower(term) != term && strings.ToUpper(term) != term {
		return false
	}
	for part := range strings.FieldsFuncSeq(term, func(r rune) bool { return r == '-' || r == '_' }) {
		camel := isName && camelCase.MatchString(part)
		if !inVocabulary(part) && (!camel || slices.ContainsFunc(secret.Words(part), func(word string) bool { return !inVocabulary(word) })) {
			return false
		}
	}
	return true
}
