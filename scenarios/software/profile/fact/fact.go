// Package fact declares the settings that sim asks a profile for, each with its type and its meaning.
// All other settings of a profile are its own variables, which only its expressions read.
//
// Only this package can make a Key, so the compiler rejects a misspelt fact, and one that is used as another type.
// The same declarations check a team's profiles, and are what "sim explain profile facts" prints.
package fact

import (
	"slices"
	"time"
)

// Type is the set of Go types that a fact can have.
type Type interface {
	string | bool | int64 | time.Duration | []string
}

// Key identifies a fact whose value is a T.
type Key[T Type] struct{ *declaration }

// Any is a Key of any type.
type Any interface {
	// Name returns the name of the setting in a profile.
	Name() string
	// Type returns the type as a profile writes it: string, bool, int, duration or list.
	Type() string
	// Doc returns the meaning, for the author of a profile.
	Doc() string

	declared()
}

type declaration struct{ name, kind, doc string }

func (d *declaration) Name() string { return d.name }
func (d *declaration) Type() string { return d.kind }
func (d *declaration) Doc() string  { return d.doc }
func (d *declaration) declared()    {}

var all []Any

// All returns the facts in the order of their declarations.
func All() []Any { return slices.Clone(all) }

// Named returns the fact with a name, or nil. It is for names that a profile's author wrote.
func Named(name string) Any {
	if at := slices.IndexFunc(all, func(f Any) bool { return f.Name() == name }); at >= 0 {
		return all[at]
	}
	return nil
}

func declare[T Type](name, kind, doc string) Key[T] {
	key := Key[T]{&declaration{name, kind, doc}}
	all = append(all, key)
	return key
}

func text(name, doc string) Key[string]   { return declare[string](name, "string", doc) }
func flag(name, doc string) Key[bool]     { return declare[bool](name, "bool", doc) }
func number(name, doc string) Key[int64]  { return declare[int64](name, "int", doc) }
func list(name, doc string) Key[[]string] { return declare[[]string](name, "list", doc) }
func duration(name, doc string) Key[time.Duration] {
	return declare[time.Duration](name, "duration", doc)
}
