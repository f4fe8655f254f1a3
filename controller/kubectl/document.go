package kubectl

import (
	"encoding/json"
	"reflect"
	"strings"
	"text/template"

	"go.yaml.in/yaml/v2" // used by kubectl as well, so that indentation and quotes are the same

	"statefulsim/controller/internal/jsonpath"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/slim"
	"statefulsim/controller/store"
)

// format formats one document: an object, or a List.
type format func(document map[string]any) (string, error)

// formatOf returns the function for an output format other than a table. The format name has none: it prints objects, not
// documents.
func formatOf(g cmdline.Get) (format, error) {
	switch g.Output {
	case "json":
		return asJSON, nil
	case "yaml":
		return asYAML, nil
	case "jsonpath":
		t, err := jsonpath.ParseTemplate(g.Template)
		return func(document map[string]any) (string, error) { return t.Print(document), nil }, err
	case "go-template":
		t, err := template.New("output").Parse(g.Template)
		if err != nil {
			return nil, errorf("error parsing template %s, %w", g.Template, err)
		}
		return func(document map[string]any) (string, error) { return asTemplate(t, g.Template, document) }, nil
	}
	panic("kubectl: no way to print -o " + g.Output)
}

// shown returns a value as the terminal may print it.
func shown[T any](t Terminal, value T) (safe T) {
	if t.Redact == nil {
		return value
	}
	text, _ := json.Marshal(value)                            // it is a part of an object of the API
	_ = json.Unmarshal([]byte(t.Redact(string(text))), &safe) // only texts have changed
	return safe
}

// shownObject is shown for an object that keeps its Go type.
func shownObject(t Terminal, obj store.Object) store.Object {
	if t.Redact == nil {
		return obj
	}
	document, _ := store.Document(obj) // it is an object of the API
	text, _ := json.Marshal(shown(t, document))
	safe := reflect.New(reflect.TypeOf(obj).Elem()).Interface().(store.Object)
	_ = json.Unmarshal(text, safe) // only texts have changed
	return safe
}

// list returns the List that kubectl prints for several objects, or for none.
// Source: k8s.io/kubectl pkg/cmd/get/get.go:printGeneric.
func list(objects []store.Object) (map[string]any, error) {
	items := make([]any, len(objects))
	for i, obj := range objects {
		item, err := store.Document(obj)
		if err != nil {
			return nil, err
		}
		items[i] = item
	}
	return map[string]any{"apiVersion": "v1", "kind": "List", "items": items, "metadata": map[string]any{"resourceVersion": ""}}, nil
}

// resourceName returns what -o name prints for an object.
// Source: k8s.io/cli-runtime pkg/printers/name.go:printObj.
func resourceName(obj store.Object) string {
	return strings.ToLower(store.KindOf(obj).GroupVersionKind().GroupKind().String()) + "/" + obj.GetName()
}

// Source: k8s.io/cli-runtime pkg/printers/json.go:PrintObj.
func asJSON(document map[string]any) (string, error) {
	text, err := json.MarshalIndent(document, "", "    ")
	return string(text) + "\n", err
}

// asYAML converts to JSON first, as kubectl does, so that numbers and times have the same form.
// Source: k8s.io/cli-runtime pkg/printers/yaml.go:PrintObj, sigs.k8s.io/yaml:Marshal.
func asYAML(document map[string]any) (string, error) {
	text, err := json.Marshal(document)
	if err != nil {
		return "", err
	}
	var content any
	if err := yaml.Unmarshal(text, &content); err != nil {
		return "", err
	}
	text, err = yaml.Marshal(content)
	return string(text), err
}

// asTemplate executes a template. All numbers in it are floating-point, as in kubectl.
// Source: k8s.io/cli-runtime pkg/printers/template.go:PrintObj.
func asTemplate(t *template.Template, source string, document map[string]any) (string, error) {
	if slim.Build {
		panic(slim.Leave())
	}
	text, err := json.Marshal(document)
	if err != nil {
		return "", err
	}
	content := map[string]any{}
	if err := json.Unmarshal(text, &content); err != nil {
		return "", err
	}
	var b strings.Builder
	if err := t.Execute(&b, content); err != nil {
		return "", errorf("error executing template %q: %w", source, err)
	}
	return b.String(), nil
}

// printText prints formatted text line by line. The last line may lack its newline.
func printText(t Terminal, text string) {
	for line := range strings.Lines(text) {
		t.Print(strings.TrimSuffix(line, "\n"))
	}
}
