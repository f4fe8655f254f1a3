package repo

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"text/template"

	sprig "github.com/go-task/slim-sprig/v3"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// templater puts parameters into the templates of an ApplicationSet.
//
// Source: argoproj/argo-cd, applicationset/utils/utils.go.
type templater struct {
	functions template.FuncMap // nil without goTemplate
	options   []string
	size      int // of all that it has printed
}

// sprigFunctions give the same result each time, and reach nothing outside the template. A template that uses another
// function is reported.
const sprigFunctions = `default empty coalesce ternary all any fail lower upper title trim trimAll trimPrefix trimSuffix
	trunc substr replace contains hasPrefix hasSuffix quote squote cat split splitList splitn join sortAlpha toString
	toStrings toJson toPrettyJson toRawJson fromJson b64enc b64dec sha1sum sha256sum adler32sum base dir clean ext
	regexMatch regexFind regexFindAll regexReplaceAll regexReplaceAllLiteral regexSplit list first last rest initial
	append prepend concat reverse uniq without has compact slice dict get hasKey dig pick omit pluck kindIs kindOf
	deepEqual atoi int int64 float64 add add1 sub mul div mod min max`

func newTemplater(goTemplate bool, options []string) (*templater, error) {
	if !goTemplate {
		return &templater{}, nil
	}
	for _, option := range options {
		value, isMissingKey := strings.CutPrefix(option, "missingkey=")
		if !isMissingKey || !slices.Contains([]string{"default", "invalid", "zero", "error"}, value) {
			return nil, fmt.Errorf("spec.goTemplateOptions has the unknown option %q", option)
		}
	}
	functions := template.FuncMap{
		"normalize": normalized,
		"toYaml":    func(value any) string { return strings.TrimSuffix(encode(value), "\n") },
		"fromYaml": func(text string) (tree, error) {
			f := parse("the text", []byte(text))
			return f.mapping(), f.err
		},
		"indent": indented,
		"nindent": func(width int, text string) (string, error) {
			text, err := indented(width, text)
			return "\n" + text, err
		},
	}
	all := sprig.TxtFuncMap()
	for name := range strings.FieldsSeq(sprigFunctions) {
		functions[name] = all[name]
	}
	return &templater{functions: functions, options: options}, nil
}

// indented is Sprig's indent with a limit, since these templates run in sim's own process.
func indented(width int, text string) (string, error) {
	if width > source.MaxManifestBytes/(strings.Count(text, "\n")+1) {
		return "", errTooMuchOutput
	}
	margin := strings.Repeat(" ", width)
	return margin + strings.ReplaceAll(text, "\n", "\n"+margin), nil
}

var (
	parameter    = lazy.Regexp(`\{\{[^{}]*\}\}`)
	notInDNSName = lazy.Regexp(`[^a-z0-9.-]`)
)

// normalized makes a DNS name of a text.
func normalized(text string) string {
	name := notInDNSName.ReplaceAllString(strings.ToLower(text), "-")
	return strings.Trim(name[:min(len(name), 253)], "-.")
}

// mapping returns a copy of a mapping in which all keys and strings are filled in.
func (t *templater) mapping(fields, parameters tree) (tree, error) {
	filled := tree{}
	for _, key := range sortedKeys(fields) {
		name, keyErr := t.text(key, parameters)
		value, err := t.value(fields[key], parameters)
		if err := cmp.Or(keyErr, err); err != nil {
			return nil, err
		}
		filled[name] = value
	}
	return filled, nil
}

func (t *templater) value(value any, parameters tree) (filled any, err error) {
	switch value := value.(type) {
	case tree:
		return t.mapping(value, parameters)
	case string:
		return t.text(value, parameters)
	case []any:
		items := make([]any, len(value))
		for i := 0; i < len(items) && err == nil; i++ {
			items[i], err = t.value(value[i], parameters)
		}
		return items, err
	}
	return value, nil
}

func (t *templater) text(text string, parameters tree) (string, error) {
	if !strings.Contains(text, "{{") {
		return text, nil
	}
	if t.functions == nil {
		return parameter.ReplaceAllStringFunc(text, func(reference string) string {
			if value, has := parameters[strings.Trim(reference, "{} ")]; has {
				return scalar(value)
			}
			return reference
		}), nil
	}
	parsed, err := template.New("").Funcs(t.functions).Option(t.options...).Parse(text)
	if err != nil {
		return "", &Skip{Why: "sim cannot evaluate its template", Detail: err.Error(),
			Fix: "check what argocd appset generate prints"}
	}
	filled := boundedBuffer{limit: source.MaxManifestBytes - t.size}
	err = parsed.Execute(&filled, parameters)
	t.size += filled.data.Len()
	return filled.data.String(), err
}
