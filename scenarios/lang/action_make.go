package lang

import (
	"reflect"
	"strconv"
	"time"

	"statefulsim/scenarios/source"
)

// Make creates an action of this kind from the texts of its fields, by key, as a search draws them. It does not check whether targets exist.
func (k *ActionKind) Make(texts map[string]string) (Action, error) {
	at := source.Pos{File: k.Key}
	value := reflect.New(k.Type).Elem()
	for _, f := range k.Fields {
		text, given := texts[f.Key]
		if !given {
			f.SetDefault(value, at)
			continue
		}
		if err := setField(value.Field(f.Index), text); err != nil {
			return nil, err
		}
	}
	a := value.Interface().(Action)
	if problem, cure := k.Validate(a); problem != "" {
		return nil, source.Problems{{Pos: at, What: problem, Cure: cure}}
	}
	return a, nil
}

// setField reads the text of a field as fieldText writes it.
func setField(v reflect.Value, text string) (err error) {
	switch field := v.Addr().Interface().(type) {
	case *Target:
		*field, err = ParseTarget(text)
	case *time.Duration:
		*field, err = time.ParseDuration(text)
	case *float64:
		*field, err = strconv.ParseFloat(text, 64)
	case *int64:
		*field, err = strconv.ParseInt(text, 10, 64)
	case *bool:
		*field, err = strconv.ParseBool(text)
	case *string:
		*field = text
	}
	return err
}

// ActionKindOfKey returns the kind of action for a key of a step, or nil if there is none.
func ActionKindOfKey(name string) *ActionKind {
	for i := range actionKinds {
		if actionKinds[i].Key == name {
			return &actionKinds[i]
		}
	}
	return nil
}

// ActionKeys returns the keys of a step that say what it does. Each step has exactly one.
func ActionKeys() []string {
	names := []string{"kubectl", "request"}
	for i := range actionKinds {
		names = append(names, actionKinds[i].Key)
	}
	return names
}

// SetDefault sets a field that the file omits to its default, unless that is Go's zero value.
func (f Field) SetDefault(into reflect.Value, at source.Pos) {
	switch field := into.Field(f.Index).Addr().Interface().(type) {
	case *Target:
		if f.Default != "" {
			*field, _ = ParseTarget(f.Default)
			field.Pos = at
		}
	case *string:
		*field = f.Default
	case *bool:
		*field = f.Default == "true"
	case *time.Duration:
		*field, _ = time.ParseDuration(f.Default) // "" has no duration
	case *int64:
		*field, _ = strconv.ParseInt(f.Default, 10, 64)
	}
}
