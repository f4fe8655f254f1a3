package command

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// fault reads the fields of an action of the scenario language from the words after its name. Fields are given in order, as far as they fit, or as
// key=value.
func (t *parser) fault(key string, rest []string) (lang.Action, error) {
	kind := kindOf(key)
	if kind.NeedsClusters() && t.clusters() == nil {
		return nil, mistake(key+" needs several clusters", "add the key clusters to the scenario")
	}
	if key == "heal" && len(rest) == 0 {
		rest = []string{"all"}
	}
	a := assignment{parser: t, kind: kind, texts: map[string]string{}}
	if err := a.keyed(t.bare(rest)); err != nil {
		return nil, err
	}
	if !a.from(0, 0) {
		return nil, a.mistake()
	}
	do, err := kind.Make(a.texts)
	if problems, are := err.(scenarios.Problems); are {
		return nil, mistake(problems[0].What, problems[0].Cure)
	}
	if err != nil {
		return nil, err
	}
	return do, a.unique(do)
}

// unique returns an error if a field has an ambiguous name.
func (a *assignment) unique(do lang.Action) error {
	for _, target := range lang.Targets(do) {
		if err := a.uniqueTarget(target); err != nil {
			return err
		}
	}
	for i := range a.kind.Fields {
		if f := &a.kind.Fields[i]; kindNamedBy(f) != "" {
			return a.parser.unique(kindNamedBy(f), a.texts[f.Key])
		}
	}
	return nil
}

// kindNamedBy returns the kind of the object that a text field names, or "".
func kindNamedBy(f *lang.Field) string {
	switch f.Type {
	case "set", "statefulset":
		return setKind
	case "claim":
		return claimKind
	}
	return ""
}

func kindOf(key string) *lang.ActionKind {
	kinds := lang.Actions()
	if i := slices.IndexFunc(kinds, func(k lang.ActionKind) bool { return k.Key == key }); i >= 0 {
		return &kinds[i]
	}
	return nil
}

// assignment assigns words to the fields of an action.
type assignment struct {
	*parser
	kind  *lang.ActionKind
	words []string
	texts map[string]string // by field key

	furthest int         // the first word that fits nowhere
	wanted   *lang.Field // the field that it was last tried for
}

// keyed handles the words of the form key=value, and keeps the others in words.
func (a *assignment) keyed(rest []string) error {
	for _, word := range rest {
		key, value, pair := strings.Cut(word, "=")
		i := slices.IndexFunc(a.kind.Fields, func(f lang.Field) bool { return strings.EqualFold(f.Key, key) })
		if !pair || i < 0 {
			a.words = append(a.words, word)
			continue
		}
		f := &a.kind.Fields[i]
		if _, given := a.texts[f.Key]; given {
			return mistake(f.Key+" is given twice", usageOf(a.kind))
		}
		text, fits := a.fits(f, strings.Fields(value))
		if !fits {
			return a.misfit(f, value)
		}
		a.texts[f.Key] = text
	}
	return nil
}

// from assigns the words starting at one index to the fields starting at another, as many words as fit to each. It reports whether that is possible.
func (a *assignment) from(word, field int) bool {
	if field == len(a.kind.Fields) {
		if word < len(a.words) {
			a.failed(word, nil)
		}
		return word == len(a.words)
	}
	f := &a.kind.Fields[field]
	if _, given := a.texts[f.Key]; given {
		return a.from(word, field+1)
	}
	begin := word
	if word < len(a.words) && leads(a.words[word], f) {
		begin++
	}
	for end := len(a.words); end > begin; end-- {
		text, fits := a.fits(f, a.words[begin:end])
		if !fits {
			continue
		}
		a.texts[f.Key] = text
		if a.from(end, field+1) {
			return true
		}
		delete(a.texts, f.Key)
	}
	if begin < len(a.words) || f.Required {
		a.failed(begin, f)
	}
	return !f.Required && a.from(word, field+1)
}

// leads reports whether a word only introduces a field: "to" in "to node-b", "by" in "by 2s".
func leads(word string, f *lang.Field) bool {
	switch {
	case f.Type == "boolean":
		return false
	case f.Type == "places" || f.Type == "pods" || f.Type == "machines":
		return word == f.Key || f.Key != "except" && (word == "to" || word == "from")
	}
	return word == f.Key
}

// failed remembers the furthest word that could not be assigned.
func (a *assignment) failed(word int, f *lang.Field) {
	if a.wanted == nil || word > a.furthest || word == a.furthest && f != nil && f.Required && !a.wanted.Required {
		a.furthest, a.wanted = word, f
	}
}

// fits returns the value that the words stand for in a field, if they are valid there.
func (a *assignment) fits(f *lang.Field, some []string) (text string, fits bool) {
	text = strings.Join(some, " ")
	switch f.Type {
	case "pods", "machines", "places":
		return a.target(text, f.Type)
	case "duration":
		d, err := time.ParseDuration(text)
		return text, err == nil && d > 0
	case "probability":
		n, err := strconv.ParseFloat(text, 64)
		return text, err == nil && n >= 0 && n <= 1
	case "bytes":
		q, err := resource.ParseQuantity(text)
		return strconv.FormatInt(q.Value(), 10), err == nil && q.Sign() >= 0
	case "number":
		n, err := strconv.Atoi(text)
		return text, err == nil && n >= 0
	case "boolean":
		_, err := strconv.ParseBool(text)
		if strings.EqualFold(text, f.Key) {
			return "true", true
		}
		return text, err == nil
	}
	if a.homes.has(kindNamedBy(f), text) {
		return text, true
	}
	known := a.known(f)
	if i := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, text) }); i >= 0 {
		if text = known[i]; f.Type == "step" && text == "all" {
			text = ""
		}
		return text, true
	}
	return text, f.Type == "text" && len(known) == 0 && len(some) == 1
}

// known returns the valid values of a text field, or nil if any text is valid.
func (a *assignment) known(f *lang.Field) []string {
	switch {
	case len(f.OneOf) > 0:
		return f.OneOf
	case f.Type == "component":
		return a.components()
	case f.Type == "container":
		return a.containers()
	case f.Type == "client":
		return a.clients()
	case f.Type == "cluster":
		return a.clusters()
	case f.Type == "step":
		return a.healable()
	}
	return slices.Clip(a.names[kindNamedBy(f)])
}

// mistake says which word is wrong, or what is missing.
func (a *assignment) mistake() error {
	f := a.wanted
	if err := a.absent(strings.Join(a.words, " ")); err != nil {
		return err
	}
	switch {
	case f == nil, f.Type == "boolean" && a.furthest < len(a.words):
		return mistake(words.Quoted(strings.Join(a.words[a.furthest:], " "))+" is not expected here", usageOf(a.kind))
	case a.furthest >= len(a.words):
		return mistake(a.kind.Key+" needs another argument: "+f.Doc, usageOf(a.kind))
	}
	return a.misfit(f, strings.Join(a.words[a.furthest:], " "))
}

// absent returns an error if the words together are a target that does not exist: "the primary of web".
func (a *assignment) absent(text string) error {
	if first := a.kind.Fields[0]; first.Type != "pods" && first.Type != "machines" && first.Type != "places" || !strings.Contains(text, " ") {
		return nil
	}
	meant, err := lang.ParseTarget(a.longName(text))
	if err != nil {
		return nil
	}
	return a.there(meant)
}

// misfit explains why a text is not valid for a field.
func (a *assignment) misfit(f *lang.Field, text string) error {
	text = strings.TrimPrefix(text, f.Key+" ")
	switch f.Type {
	case "pods", "machines", "places":
		return a.noTarget(text, f.Type)
	case "duration":
		return mistake(words.Quoted(text)+" is not a duration for "+f.Key, "write it like 50ms or 30s")
	case "probability":
		return mistake(words.Quoted(text)+" is not a probability for "+f.Key, "write it like 0.1")
	case "bytes":
		return mistake(words.Quoted(text)+" is not a number of bytes for "+f.Key, "write it like 125k or 1Mi")
	case "number":
		return mistake(words.Quoted(text)+" is not a number for "+f.Key, "write it like 3")
	case "step":
		return mistake("nothing named "+words.Quoted(text)+" is active now", words.DidYouMean(text, a.worthHealing()))
	}
	return mistake(words.Quoted(text)+" is not a valid "+f.Key+" for "+a.kind.Key, words.DidYouMean(text, a.known(f)))
}

// usageOf shows how to type an action, with its required and optional fields.
func usageOf(kind *lang.ActionKind) string {
	parts := []string{kind.Key}
	for _, f := range kind.Fields {
		switch {
		case f.Required && len(f.OneOf) > 0:
			parts = append(parts, strings.Join(f.OneOf, "|"))
		case f.Required:
			parts = append(parts, strings.ToUpper(f.Key))
		case f.Type == "boolean":
			parts = append(parts, "["+f.Key+"]")
		default:
			parts = append(parts, "["+f.Key+"=…]")
		}
	}
	if kind.Lasts {
		parts = append(parts, "[for 30s]")
	}
	return strings.Join(parts, " ")
}
