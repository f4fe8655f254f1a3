package redact

import (
	"encoding/json"
	"slices"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/source"
)

// forget drops trees that nobody will ask for again.
func (t *Table) forget(trees ...*source.Node) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range trees {
		delete(t.redacted, n)
		delete(t.learnt, n)
	}
}

// Document returns an object or a patch, as JSON or YAML, with stand-ins. ofSecret says that it is meant for a Secret.
func (t *Table) Document(text string, ofSecret bool) string {
	if t == nil {
		return text
	}
	n := parsed(text)
	walk := (*walker).object
	switch {
	case n == nil && ofSecret:
		n, walk = &source.Node{Kind: source.String, Text: text}, func(w *walker, n *source.Node) *source.Node { return w.entry("", n) }
	case n == nil:
		n = &source.Node{Kind: source.String, Text: text}
	case ofSecret && n.Kind == source.Mapping:
		walk = (*walker).secret
	case ofSecret:
		walk = func(w *walker, n *source.Node) *source.Node { return w.ofSecret("", n) }
	}
	now := t.all([]*source.Node{n}, walk)[0]
	t.forget(n, now)
	switch {
	case now == n:
		return text
	case now.Kind == source.String:
		return now.Text
	default:
		return string(now.AppendJSON(nil))
	}
}

// Kubectl returns a command of kubectl with stand-ins in its patch or its annotations.
func (t *Table) Kubectl(line string) string {
	if t == nil {
		return line
	}
	words, _ := cmdline.Words(line) // the error is reported when it is parsed
	ofSecret := slices.ContainsFunc(words, func(word string) bool {
		kind, _, _ := strings.Cut(strings.ToLower(word), "/")
		return kind == "secret" || kind == "secrets"
	})
	now := slices.Clone(words)
	for i, word := range words {
		option, patch := "", ""
		for _, name := range []string{"--patch=", "-p=", "-p"} {
			if rest, is := strings.CutPrefix(word, name); is && option == "" {
				option, patch = name, rest
			}
		}
		switch {
		case i > 0 && (words[i-1] == "-p" || words[i-1] == "--patch"):
			now[i] = t.Document(word, ofSecret)
		case patch != "":
			now[i] = option + t.Document(patch, ofSecret)
		case strings.Contains(word, "=") && !strings.HasPrefix(word, "-") && slices.Contains(words, "annotate"):
			now[i] = t.Document(word, false)
		}
	}
	if slices.Equal(now, words) {
		return line
	}
	return cmdline.Line(now)
}

// Alertmanager returns a configuration of Alertmanager with stand-ins for all that its receivers are told.
func (t *Table) Alertmanager(config []byte) []byte {
	now := t.Document(string(config), false)
	if now == string(config) {
		return config
	}
	return source.YAMLOf([]byte(now))
}

// Typed returns an object of the API with stand-ins. kind is needed since a typed object need not know its own.
func Typed[T any](t *Table, kind string, object *T) *T {
	if t == nil || object == nil {
		return object
	}
	data, err := json.Marshal(object)
	if err != nil {
		panic(err) // every object of the API has a JSON form
	}
	now := t.Document(string(data), kind == "Secret")
	if now == string(data) {
		return object
	}
	redacted := new(T)
	_ = json.Unmarshal([]byte(now), redacted) // only texts have changed, and it goes on after one that does not fit
	return redacted
}

// Public notes names that are no secret, such as those of Services.
func (t *Table) Public(names ...string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, name := range names {
		t.public[name], t.names[name] = true, true
	}
}
