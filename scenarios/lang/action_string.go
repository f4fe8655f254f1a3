package lang

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/source"
)

// printed writes an action in the scenario language: its key, and the fields that differ from their defaults.
func printed(a Action) string {
	kind := KindOf(a)
	var parts []string
	value := reflect.ValueOf(a)
	for _, f := range kind.Fields {
		if text := fieldText(f, value.Field(f.Index)); f.Required || text != f.Default || f.Key == "to" {
			parts = append(parts, f.Key+": "+yamlText(text))
		}
	}
	if len(parts) == 1 && kind.HasShortForm() {
		return kind.Key + strings.TrimPrefix(parts[0], kind.Fields[0].Key)
	}
	return kind.Key + ": {" + strings.Join(parts, ", ") + "}"
}

// fieldText returns the value of a field as text, without quotes.
func fieldText(f Field, v reflect.Value) string {
	switch value := v.Interface().(type) {
	case Target:
		return value.Text
	case float64:
		return decimal(value)
	default:
		if f.Type == "step" && v.IsZero() {
			return AllSteps
		}
		return fmt.Sprint(value)
	}
}

// AllSteps makes heal end the faults of all steps.
const AllSteps = "all"

// String returns "kubectl: scale statefulset/mysql --replicas=5".
func (k Kubectl) String() string { return "kubectl: " + yamlText(k.Line) }

// decimal writes a number without an exponent, since YAML 1.2 parsers differ in how they read one.
func decimal(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) }

var (
	plainText = lazy.Regexp(`^(-?[0-9]+(\.[0-9]+)?([a-zµ]*[0-9.]*)*|[A-Za-z][-A-Za-z0-9 ._/=]*[A-Za-z0-9])$`)
	notText   = lazy.Regexp(`^(?i:null|yes|no|on|off|nan|inf)$`)
)

// yamlText writes a text as a YAML scalar that is valid in any position.
func yamlText(s string) string {
	if plainText.MatchString(s) && !notText.MatchString(s) {
		return s
	}
	return source.JSONString(s)
}
