package kubectl

import (
	"errors"
	"fmt"
	"strings"

	"statefulsim/controller/internal/jsonpath"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// meets reports whether an object is in the state that a command waits for; state is nil if there is no object.
func meets(state store.Object, c cmdline.Condition) (bool, error) {
	switch {
	case c.Kind == "delete":
		return state == nil, nil
	case state == nil:
		return false, nil
	case c.Kind == "create":
		return true, nil
	}
	tree, err := store.Document(state)
	if err != nil {
		return false, err
	}
	if c.Kind == "condition" {
		return hasCondition(tree, c), nil
	}
	return hasValue(tree, c)
}

// hasCondition reports whether the status has the expected condition, for the present generation.
// Source: k8s.io/kubectl pkg/cmd/wait/condition.go:checkCondition.
func hasCondition(tree any, c cmdline.Condition) bool {
	conditions, _ := jsonpath.First(tree, ".status.conditions").([]any)
	for _, condition := range conditions {
		name, _ := jsonpath.First(condition, ".type").(string)
		status, _ := jsonpath.First(condition, ".status").(string)
		if !strings.EqualFold(name, c.Name) {
			continue
		}
		observed := jsonpath.First(condition, ".observedGeneration")
		if observed == nil {
			observed = jsonpath.First(tree, ".status.observedGeneration")
		}
		return !older(observed, jsonpath.First(tree, ".metadata.generation")) && strings.EqualFold(status, c.Value)
	}
	return false
}

// older reports whether generation a is older than b. A missing one is not older.
func older(a, b any) bool {
	x, isX := a.(int64)
	y, isY := b.(int64)
	return isX && isY && x < y
}

// hasValue reports whether there is a value at the path and, if the command gives one, whether it is the same.
// Source: k8s.io/kubectl pkg/cmd/wait/json.go:checkCondition, verifyParsedJSONPath.
func hasValue(tree any, c cmdline.Condition) (bool, error) {
	found := jsonpath.All(tree, c.Path...)
	switch {
	case len(found) == 0:
		return false, nil
	case len(found) > 1:
		return false, errors.New("given jsonpath expression matches more than one value")
	case c.Value == "":
		return true, nil
	}
	switch found[0].(type) {
	case map[string]any, []any:
		return false, errors.New("jsonpath leads to a nested object or list which is not supported")
	}
	return strings.TrimSpace(fmt.Sprint(found[0])) == strings.TrimSpace(c.Value), nil
}
