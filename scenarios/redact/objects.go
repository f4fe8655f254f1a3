package redact

import (
	"encoding/base64"
	"encoding/json"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/redact/secret"
	"statefulsim/scenarios/source"
)

// This file says where the secrets of an object stand.

// mapValues replaces the values of a mapping or a list, and copies it only if one changes.
func mapValues(n *source.Node, change func(key string, value *source.Node) *source.Node) *source.Node {
	changed := n
	for i, was := range n.Values {
		key := ""
		if n.Kind == source.Mapping {
			key = n.Keys[i].Name
		}
		if now := change(key, was); now != was {
			if changed == n {
				copied := *n
				copied.Values, changed = slices.Clone(n.Values), &copied
			}
			changed.Values[i] = now
		}
	}
	return changed
}

// with returns a scalar with another text.
func (w *walker) with(n *source.Node, text string) *source.Node {
	if w.pass != replacing || text == n.Text {
		return n
	}
	copied := *n
	copied.Text, copied.Raw, copied.Hidden = text, "", true
	if n.Kind == source.String {
		w.texts[text] = n.Text
	} else { // it stays a number, which is an error where a string belongs
		copied.Text = strconv.Itoa(numberOf(StandIn.FindString(text)))
	}
	return &copied
}

func (w *walker) object(n *source.Node) *source.Node {
	if n.TextAt("kind") == "CustomResourceDefinition" {
		return n
	}
	return w.field("", n)
}

// identifying has the fields by which objects find each other, or that this program parses. What they say is never a credential.
var identifying = []string{"apiVersion", "kind", "name", "namespace", "serviceName", "image", "labels", "matchLabels", "matchExpressions", "selector",
	"nodeSelector", "uid", "mountPath", "expr", "caBundle"}

// field handles a field of an object by its name.
func (w *walker) field(name string, n *source.Node) *source.Node {
	switch {
	case slices.Contains(identifying, name) && (name != "name" || !strings.Contains(n.Text, "=")): // NAME=VALUE is a slip
		return w.identifier(n)
	case name == "annotations" && n.Kind == source.Mapping:
		return mapValues(n, func(key string, v *source.Node) *source.Node { return w.annotation(key, v, secret.Public) })
	case n.Kind == source.Mapping:
		return w.mapping(n)
	case n.Kind == source.Sequence && isWords(n) && secret.GradeOf(name) != secret.Password:
		return w.words("", n)[0]
	case n.Kind == source.Sequence:
		return mapValues(n, func(_ string, item *source.Node) *source.Node { return w.field(name, item) })
	case secret.GradeOf(name) == secret.Password && !w.names[n.Text] && !schemaType.MatchString(n.Text):
		return w.scalar(n, secret.Password)
	}
	return w.scalar(n, secret.Public)
}

// schemaType matches the declaration of a field in a definition of kro.
var schemaType = lazy.Regexp(`^(string|integer|boolean)( *\||$)`)

func (w *walker) identifier(n *source.Node) *source.Node {
	if w.pass == findingValues {
		w.identifies(n.Text)
		for _, v := range n.Values {
			w.identifier(v)
		}
	}
	return n
}

func (w *walker) identifies(text string) {
	w.clear(text)
	for term := range strings.FieldsFuncSeq(text, endsTerm) {
		w.names[term] = true
	}
	w.names[text] = true
}

func (w *walker) mapping(n *source.Node) *source.Node {
	kind := n.TextAt("kind")
	if strings.HasSuffix(kind, "Secret") && (n.Get("metadata") != nil || n.Get("data") != nil || n.Get("stringData") != nil) {
		return w.secret(n)
	}
	if w.pass == findingKeys && w.gradeOf(n.TextAt("name")) == secret.Password {
		for _, from := range []string{"secretKeyRef", "configMapKeyRef"} {
			if key := n.TextAt("valueFrom", from, "key"); key != "" {
				w.isPassword(key)
			}
		}
	}
	if key := n.TextAt("key"); w.pass == findingVariables && key != "" && n.Get("path") != nil {
		w.noteItem(key, n.TextAt("path"))
	}
	if command, args := n.Get("command"), n.Get("args"); isWords(args) && (command == nil || isWords(command)) {
		image := imageref.Parse(n.TextAt("image")).Name
		both := w.words(image, command, args)
		n = n.Replace("command", both[0]).Replace("args", both[1])
	}
	return mapValues(n, func(key string, v *source.Node) *source.Node {
		switch {
		case (key == "command" || key == "args") && isWords(n.Get("args")) && isWords(v):
			return v
		case key == "value" && n.Get("name") != nil, key == "valueFrom" && v.Kind != source.Mapping: // a variable or a header
			return w.named(n.TextAt("name"), v)
		case key == "value" && n.Get("op") != nil: // a JSON patch
			return w.patched(n.TextAt("path"), v)
		case (key == "receivers" || key == "global") && n.Get("route") != nil:
			return w.receiver(key, v)
		case key == "binaryData" && v.Kind == source.Mapping:
			return mapValues(v, func(key string, v *source.Node) *source.Node {
				return w.encoded(v, func(v *source.Node) *source.Node { return w.named(key, v) })
			})
		case key == "data" && v.Kind == source.Mapping:
			return mapValues(v, w.named)
		}
		return w.field(key, v)
	})
}

func (w *walker) gradeOf(name string) secret.Grade {
	if w.variables[name] {
		return secret.Password
	}
	grade, known := w.grades[name]
	if !known {
		grade = secret.GradeOf(name)
		w.grades[name] = grade
	}
	return grade
}

// named handles a variable, or a key of a ConfigMap.
func (w *walker) named(name string, n *source.Node) *source.Node {
	if w.pass == findingValues {
		w.identifies(name)
	}
	w.noteText(name, n.Text)
	grade := w.gradeOf(name)
	if n.Kind == source.Mapping || n.Kind == source.Sequence {
		return w.field(name, n)
	}
	if words := secret.Words(name); grade == secret.Public && len(words) > 0 && words[len(words)-1] == "id" && !strings.ContainsAny(n.Text, " :=\n") {
		return w.identifier(n) // as random as a token, and no secret
	}
	if grade == secret.Private && strings.Contains(strings.TrimSpace(n.Text), "\n") { // a file such as auth.conf
		grade = secret.Public
	}
	return w.scalar(n, grade)
}

// patched handles the value that a JSON patch puts at a path.
func (w *walker) patched(at string, n *source.Node) *source.Node {
	if n.Kind == source.String && strings.Contains(at, "/env/") && path.Base(at) == "value" { // its name is not in the patch
		return w.scalar(n, secret.Private)
	}
	return w.named(path.Base(at), n)
}

func (w *walker) annotation(key string, n *source.Node, least secret.Grade) *source.Node {
	switch {
	case strings.HasPrefix(key, "statefulsim/"):
		return n
	case key == corev1.LastAppliedConfigAnnotation && json.Valid([]byte(n.Text)):
		return w.scalar(n, secret.Public)
	}
	return w.scalar(n, max(least, secret.GradeOf(path.Base(key))))
}

// scalar handles a value of a grade.
func (w *walker) scalar(n *source.Node, grade secret.Grade) *source.Node {
	switch {
	case w.pass == findingKeys:
		return n
	case n.Kind == source.Mapping || n.Kind == source.Sequence:
		return mapValues(n, func(key string, v *source.Node) *source.Node { return w.scalar(v, max(grade, secret.GradeOf(key))) })
	case n.Kind == source.Null || n.Kind == source.Bool || n.Kind != source.String && grade == secret.Public:
		return n
	case grade == secret.Public:
		if inner := embedded(n.Text); inner != nil {
			if now := w.object(inner); now != inner {
				return w.with(n, string(now.AppendJSON(nil)))
			}
			return n
		}
		return w.with(n, w.text(n.Text))
	}
	found := secret.Value(n.Text, grade)
	if len(found.Spans) == 0 && len(found.Variables) == 0 {
		return w.with(n, w.text(n.Text))
	}
	return w.with(n, w.spans(n.Text, found, w.text))
}

// embedded returns the object that a text holds as compact JSON, or nil.
func embedded(text string) *source.Node {
	if !strings.HasPrefix(text, `{"`) || !json.Valid([]byte(text)) {
		return nil
	}
	return parsed(text)
}

func parsed(text string) *source.Node {
	wrong := false
	n := source.ParseManifest(source.NewText("", nil), text, func(source.Problem) { wrong = true })
	if wrong || n == nil || n.Kind != source.Mapping && n.Kind != source.Sequence {
		return nil
	}
	return n
}

func isWords(n *source.Node) bool {
	return n != nil && n.Kind == source.Sequence && !slices.ContainsFunc(n.Values, func(item *source.Node) bool { return len(item.Values) > 0 })
}

// words handles lists that together are a command line, in which a word says what the next one is. program runs if they name none.
func (w *walker) words(program string, lists ...*source.Node) []*source.Node {
	all := []string{program}
	for _, list := range lists {
		for _, item := range list.Items() {
			all = append(all, strings.ReplaceAll(item.Text, secret.Between, " "))
		}
	}
	if w.pass == findingVariables {
		w.noteCommand(all[1:])
	}
	now := strings.Split(w.text(strings.Join(all, secret.Between)), secret.Between)
	changed, i := slices.Clone(lists), 0
	for at, list := range lists {
		if list != nil {
			changed[at] = mapValues(list, func(_ string, item *source.Node) *source.Node {
				if i++; len(now) != len(all) { // a secret runs over several words
					return w.scalar(item, secret.Private)
				} else if now[i] == all[i] {
					return item
				}
				return w.with(item, now[i])
			})
		}
	}
	return changed
}

// receiver handles the receivers of Alertmanager, in which an address is as good as a password.
func (w *walker) receiver(name string, n *source.Node) *source.Node {
	switch {
	case name == "name" || name == "resolve_timeout":
		return w.identifier(n)
	case len(n.Values) > 0:
		return mapValues(n, w.receiver)
	}
	return w.scalar(n, max(secret.Private, secret.GradeOf(name)))
}

// secret handles a Secret, a patch for one, or an object with the template of one. Only what identifies it stays.
func (w *walker) secret(n *source.Node) *source.Node {
	return mapValues(n, func(key string, v *source.Node) *source.Node {
		switch {
		case key == "type" || key == "$patch" || key == "sops" || slices.Contains(identifying, key):
			return w.identifier(v)
		case key == "data" && v.Kind == source.Mapping:
			return mapValues(v, func(key string, v *source.Node) *source.Node {
				return w.encoded(v, func(v *source.Node) *source.Node { return w.entry(key, v) })
			})
		case key == "stringData" && v.Kind == source.Mapping:
			return mapValues(v, w.entry)
		case key == "metadata":
			return mapValues(v, func(key string, field *source.Node) *source.Node {
				if key != "annotations" {
					return w.field(key, field)
				}
				return mapValues(field, func(key string, v *source.Node) *source.Node { return w.annotation(key, v, secret.Private) })
			})
		case key == "spec" || key == "template":
			return w.secret(v)
		case key == "placement" || key == "overrides": // of a FederatedSecret
			return mapValues(v, w.ofSecret)
		}
		return w.scalar(v, max(secret.Private, secret.GradeOf(key)))
	})
}

// ofSecret handles a part of a patch for a Secret.
func (w *walker) ofSecret(key string, n *source.Node) *source.Node {
	at := strings.Split(strings.Trim(n.TextAt("path"), "/"), "/")
	if n.Get("value") == nil || at[0] != "data" && at[0] != "stringData" {
		if len(n.Values) == 0 {
			return w.field(key, n)
		}
		return mapValues(n, w.ofSecret)
	}
	whole := n.Get("value")
	for _, name := range slices.Backward(at) {
		whole = &source.Node{Kind: source.Mapping, Keys: []source.Key{{Name: name}}, Values: []*source.Node{whole}}
	}
	whole = w.secret(whole)
	for _, name := range at {
		whole = whole.Get(name)
	}
	return n.Replace("value", whole)
}

// fileName matches the key of a file that a program parses.
var fileName = lazy.Regexp(`\.(conf|cnf|cfg|config|ini|properties|ya?ml|json|toml|hcl|xml|env|sh|sql|js|acl)$`)

// entry handles a value of a Secret.
func (w *walker) entry(key string, n *source.Node) *source.Node {
	if w.pass == findingValues {
		w.identifies(key)
	}
	grade := max(secret.Private, w.gradeOf(key))
	if n.Kind != source.String {
		return w.scalar(n, grade)
	}
	value := strings.TrimSpace(n.Text) // the newline that echo leaves makes a password wrong, so it stays
	w.noteText(key, value)
	now := value
	switch {
	case w.pass < findingValues:
		w.text(value)
	case secret.IsSwitch(value) || placeholder.MatchString(value):
	case grade == secret.Password && !fileName.MatchString(key):
		now = w.password(value)
	case fileName.MatchString(key) && utf8.ValidString(value):
		now = w.settings(value)
	default:
		now = w.private(value)
	}
	now = strings.Replace(n.Text, value, now, 1)
	if len(n.Text) > corev1.MaxSecretSize { // the API server still has to refuse it
		now += strings.Repeat(" ", max(len(n.Text)-len(now), 0))
	}
	return w.with(n, now)
}

// placeholder matches a value that kro or envsubst fills in, or that sops has encrypted.
var placeholder = lazy.Regexp(`^\$\{.*\}$|^\$[A-Z_]+$|^ENC\[.*\]$`)

// encoded handles a value in base64.
func (w *walker) encoded(n *source.Node, handle func(*source.Node) *source.Node) *source.Node {
	plain, err := base64.StdEncoding.DecodeString(n.Text)
	if n.Kind != source.String || placeholder.MatchString(n.Text) {
		return handle(n)
	}
	if err != nil { // it stays invalid
		return w.with(n, w.password(strings.TrimSuffix(n.Text, "!"))+"!")
	}
	decoded := *n
	decoded.Text = string(plain)
	if now := handle(&decoded); now != &decoded {
		return w.with(n, base64.StdEncoding.EncodeToString([]byte(now.Text)))
	}
	return n
}
