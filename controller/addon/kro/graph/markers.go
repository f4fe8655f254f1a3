package graph

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/util/json"

	"statefulsim/controller/words"
)

// marker is what may follow the type of a field.
type marker struct {
	only  string // the type that it is for; "" for any
	apply func(f *field, value string) error
}

// markers has them by name. Source: simpleschema/markers.go.
var markers = map[string]marker{
	"required":    {"", flag(func(f *field) { f.required = true })},
	"default":     {"", setDefault},
	"description": {"", func(f *field, text string) error { f.rules["description"] = text; return nil }},
	"minimum":     {"", number("minimum")},
	"maximum":     {"", number("maximum")},
	"enum":        {"", setEnum},
	"validation":  {"", func(f *field, rule string) error { f.validate(rule, "validation failed"); return nil }},
	"immutable":   {"", flag(func(f *field) { f.validate("self == oldSelf", "field is immutable") })},
	"pattern":     {"string", setPattern},
	"minLength":   {"string", count("minLength")},
	"maxLength":   {"string", count("maxLength")},
	"minItems":    {"array", count("minItems")},
	"maxItems":    {"array", count("maxItems")},
	"uniqueItems": {"array", flag(func(f *field) { f.rules[listType] = "set" })},
	"listType":    {"array", setListType},
	"listMapKey":  {"array", func(f *field, key string) error { f.add("x-kubernetes-list-map-keys", key); return nil }},
}

const listType = "x-kubernetes-list-type"

// mark applies the markers of a field.
func (s *simple) mark(f *field, text, path string) {
	all, closed := splitMarkers(text)
	if !closed {
		s.wrong(path, "a quote or a bracket of the markers is not closed", "")
		return
	}
	if f.rules == nil {
		f.rules = Object{}
	}
	for _, written := range all {
		name, value, has := strings.Cut(written, "=")
		switch m, known := markers[name]; {
		case !known:
			s.wrong(path, "unknown marker "+words.Quoted(name), words.DidYouMean(name, keys(markers)))
		case !has:
			s.wrong(path, "the marker "+name+" has no value", name+"=…, without blanks")
		case m.only != "" && m.only != f.Type:
			s.wrong(path, "the marker "+name+" applies only to the type "+m.only, "remove it")
		default:
			if err := m.apply(f, unquoted(value)); err != nil {
				s.wrong(path, "the marker "+name+" cannot be "+words.Quoted(unquoted(value))+": "+err.Error(), "")
			}
		}
	}
}

// splitMarkers splits at the blanks outside of quotes and brackets.
func splitMarkers(text string) (all []string, closed bool) {
	quoted, escaped, depth, from := false, false, 0, 0
	for i, r := range text + " " {
		switch {
		case escaped:
			escaped = false
		case r == '"':
			quoted = !quoted
		case quoted:
			escaped = r == '\\'
		case r == '[' || r == '{':
			depth++
		case r == ']' || r == '}':
			depth--
		case unicode.IsSpace(r) && depth == 0:
			if word := strings.TrimSpace(text[from:i]); word != "" {
				all = append(all, word)
			}
			from = i
		}
	}
	return all, !quoted && depth == 0
}

func unquoted(value string) string {
	if len(value) < 2 || value[0] != '"' || value[len(value)-1] != '"' {
		return value
	}
	return strings.NewReplacer(`\"`, `"`, `\\`, `\`).Replace(value[1 : len(value)-1])
}

func (f *field) add(keyword string, v any) {
	before, _ := f.rules[keyword].([]any)
	f.rules[keyword] = append(slices.Clone(before), v)
}

func (f *field) validate(rule, message string) {
	f.add("x-kubernetes-validations", Object{"rule": rule, "message": message})
}

func flag(set func(*field)) func(*field, string) error {
	return func(f *field, value string) error {
		on, err := strconv.ParseBool(value)
		if err != nil {
			return errors.New("it must be true or false")
		}
		if on {
			set(f)
		}
		return nil
	}
}

func number(keyword string) func(*field, string) error {
	return func(f *field, value string) (err error) {
		f.rules[keyword], err = parsed(value, "number")
		return err
	}
}

func count(keyword string) func(*field, string) error {
	return func(f *field, value string) (err error) {
		f.rules[keyword], err = parsed(value, "integer")
		return err
	}
}

// parsed returns the value of a type that a text stands for.
func parsed(text, typ string) (v any, err error) {
	if typ == "string" {
		if json.Unmarshal([]byte(`"`+text+`"`), &v) != nil {
			v = text
		}
		return v, nil
	}
	if json.Unmarshal([]byte(text), &v) != nil || v == nil || !(&Schema{Type: typ}).holds(v) {
		return nil, errors.New("it must be " + cmp.Or(typeWords[typ], "JSON"))
	}
	return v, nil
}

func setDefault(f *field, value string) (err error) {
	f.Default, err = parsed(value, f.Type)
	return err
}

func setEnum(f *field, values string) error {
	if f.Type != "string" && f.Type != "integer" {
		return errors.New("only strings and integers can be listed")
	}
	for text := range strings.SplitSeq(values, ",") {
		v, err := parsed(strings.TrimSpace(text), f.Type)
		if err != nil || v == "" {
			return errors.New("each value must be " + typeWords[f.Type] + ", and not empty")
		}
		f.add("enum", v)
	}
	return nil
}

func setPattern(f *field, pattern string) error {
	f.rules["pattern"] = pattern
	_, err := regexp.Compile(pattern)
	return err
}

func setListType(f *field, value string) error {
	if !slices.Contains([]string{"atomic", "set", "map"}, value) {
		return errors.New("it must be atomic, set or map")
	}
	f.rules[listType] = value
	return nil
}
