package shell

import (
	"errors"
	"maps"
	"slices"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"
)

// Text returns a variable with one value.
func Text(value string) expand.Variable {
	return expand.Variable{Set: true, Kind: expand.String, Str: value}
}

// List returns an indexed array.
func List(values []string) expand.Variable {
	return expand.Variable{Set: true, Kind: expand.Indexed, List: values}
}

// Assigned returns a variable after an assignment. Subshells share arrays, so it copies those that it changes.
func (b *Budget) Assigned(v expand.Variable, a *syntax.Assign, words Expander) (expand.Variable, error) {
	if v.Kind == expand.Associative && (a.Array != nil || a.Index != nil) {
		return b.assignKeys(v, a, words)
	}
	if a.Array != nil {
		return b.assignArray(v, a, words)
	}
	value, err := words.Literal(a.Value)
	if err != nil {
		return v, err
	}
	if v.Kind != expand.Indexed && a.Index == nil {
		v.Set, v.Kind, v.Str = true, expand.String, b.appended(v.String(), a, value)
		return v, nil
	}
	index, err := words.Arithm(a.Index)
	switch {
	case err != nil:
		return v, err
	case index < 0:
		return v, errors.New(a.Name.Value + ": bad array subscript")
	case !b.Holds(index < MostText/Element, TooMuchText):
		return v, b.Excess
	}
	all := make([]string, max(index+1, len(v.List)))
	b.SpendEach(len(all), Element)
	copy(all, elements(v))
	all[index] = b.appended(all[index], a, value)
	return List(all), nil
}

func elements(v expand.Variable) []string {
	if v.Kind == expand.String && v.Set {
		return []string{v.Str}
	}
	return v.List
}

func (b *Budget) appended(old string, a *syntax.Assign, value string) string {
	if a.Append {
		value = old + value
		b.Spend(len(value) / 4) // it was only copied
	}
	b.Holds(len(value) <= MostText, TooMuchText)
	return value
}

func (b *Budget) assignArray(v expand.Variable, a *syntax.Assign, words Expander) (expand.Variable, error) {
	var all []string
	if a.Append {
		b.SpendEach(len(v.List), Element)
		all = slices.Clone(elements(v))
	}
	for _, element := range a.Array.Elems {
		if element.Value == nil {
			continue
		}
		values, err := words.Fields(element.Value)
		if err != nil {
			return v, err
		}
		all = append(all, values...)
		if !b.Holds(len(all) <= MostText/Element, TooMuchText) {
			return v, b.Excess
		}
	}
	return List(all), nil
}

func (b *Budget) assignKeys(v expand.Variable, a *syntax.Assign, words Expander) (expand.Variable, error) {
	pairs := []*syntax.ArrayElem{{Index: a.Index, Value: a.Value}}
	if a.Array != nil {
		pairs = a.Array.Elems
	}
	b.SpendEach(len(v.Map), 4*Element)
	v.Set, v.Map = true, maps.Clone(v.Map)
	for _, pair := range pairs {
		word, isWord := pair.Index.(*syntax.Word) // the parser takes a key such as a-b for a difference
		if !b.Holds(isWord, Unevaluable) {
			return v, b.Excess
		}
		key, err := words.Literal(word)
		if err != nil {
			return v, err
		}
		value, err := words.Literal(pair.Value)
		if err != nil {
			return v, err
		}
		if a.Array == nil {
			value = b.appended(v.Map[key], a, value)
		}
		v.Map[key] = value
	}
	return v, nil
}
