// Package jsonpath reads the JSONPath of printer columns and of kubectl wait: fields, indexes, slices, wildcards, and filters with == or !=.
// Kubernetes uses k8s.io/client-go/util/jsonpath, which stays out of this program.
package jsonpath

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// The groups of the pattern of a step.
const (
	field = iota + 1
	quotedField
	index
	sliceFrom
	sliceTo
	filterPath
	filterOperator
	filterValue
)

const wildcard = "[*]"

// pattern matches the first step of a path.
var pattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^(?:\.((?:\\.|[^\s.,\[\]\\$@{}()<>=!?|'"])+)|\.?\[(?:'([^']+)'|(-?\d+)|\*|(-?\d+)?:(-?\d+)?|\?\(\s*@(.*?)\s*(?:([=!]=)\s*(.*?))?\s*\))\])`)
})

// Steps splits a path such as .spec.containers[0].image. A field or an index becomes its plain text; any other step keeps its brackets.
// ok is false if the path is malformed, or uses more of JSONPath than this package reads.
func Steps(path string) (steps []string, ok bool) {
	for path != "" {
		m := pattern().FindStringSubmatch(path)
		if m == nil {
			return nil, false
		}
		if _, ok := Steps(m[filterPath]); !ok {
			return nil, false
		}
		step := cmp.Or(strings.ReplaceAll(m[field]+m[quotedField], `\`, ""), m[index], strings.TrimPrefix(m[0], "."))
		if m[field] == "*" {
			step = wildcard
		}
		steps, path = append(steps, step), path[len(m[0]):]
	}
	return steps, true
}

// All returns the values to which the steps lead in a JSON document. A null counts as missing.
func All(document any, steps ...string) []any {
	found := []any{document}
	for _, step := range steps {
		var next []any
		for _, value := range found {
			next = append(next, follow(value, step)...)
		}
		found = next
	}
	return slices.DeleteFunc(found, func(value any) bool { return value == nil })
}

// First returns the first value at a path, or nil. A path that Steps refuses finds nothing.
func First(document any, path string) any {
	if steps, ok := Steps(path); ok {
		if found := All(document, steps...); len(found) > 0 {
			return found[0]
		}
	}
	return nil
}

// follow returns the values to which one step leads.
func follow(in any, step string) (found []any) {
	fields, _ := in.(map[string]any)
	items, _ := in.([]any)
	if step == wildcard {
		for _, key := range slices.Sorted(maps.Keys(fields)) {
			found = append(found, fields[key])
		}
		return append(found, items...)
	}
	if fields != nil {
		return []any{fields[step]}
	}
	if i := position(step, len(items), -1); i >= 0 && i < len(items) {
		return items[i : i+1]
	}
	if !strings.HasPrefix(step, "[") {
		return nil
	}
	return selected(items, step)
}

// selected returns the items that a slice or a filter selects.
func selected(items []any, step string) []any {
	m := pattern().FindStringSubmatch(step)
	if m == nil {
		return nil
	}
	if strings.HasPrefix(step, "[?") {
		return slices.DeleteFunc(slices.Clone(items), func(item any) bool {
			value := First(item, m[filterPath])
			equal := fmt.Sprint(value) == strings.Trim(m[filterValue], `"'`)
			return value == nil || m[filterOperator] != "" && equal != (m[filterOperator] == "==")
		})
	}
	from, to := position(m[sliceFrom], len(items), 0), min(position(m[sliceTo], len(items), len(items)), len(items))
	if from < 0 || from > to {
		return nil
	}
	return items[from:to]
}

// position returns the place in a list that a number stands for: a negative one counts from the end. Any other text gives otherwise.
func position(number string, length, otherwise int) int {
	i, err := strconv.Atoi(number)
	switch {
	case err != nil:
		return otherwise
	case i < 0:
		return i + length
	}
	return i
}
