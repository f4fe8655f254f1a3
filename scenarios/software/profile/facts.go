package profile

import (
	"errors"
	"maps"
	"slices"

	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

// Fact is the value of a setting of the profile, and how it is known.
type Fact struct {
	Name string `json:"name"`
	settings.Fact

	// Contested means that the value is unknown because the manifests seem to override the default, as Why says.
	Contested bool `json:"-"`

	typed any // one of fact.Type; nil if the profile has no such setting
}

// Setting returns how the profile states a fact, or nil if it does not.
func (p *Profile) Setting(key fact.Any) *Setting { return p.Settings[key.Name()] }

// Value returns a fact about a server's first pod. It is zero if the server is nil, or its profile does not say.
func Value[T fact.Type](s *Server, key fact.Key[T]) (value T) {
	if s == nil {
		return value
	}
	return As(s.Fact(key), key)
}

// Usual returns the default of a fact, whatever the manifests say. It is zero if the profile has none.
func Usual[T fact.Type](p *Profile, key fact.Key[T]) T {
	var f Fact
	if s := p.Setting(key); s != nil {
		f.typed, _ = s.parse(s.usual())
	}
	return As(f, key)
}

// As returns a value that was read for a key, in the key's type. It is zero if the profile gives it another type.
func As[T fact.Type](f Fact, key fact.Key[T]) T {
	if text, is := f.typed.(string); is && key.Type() == "list" { // a profile may write a list as servers do
		f.typed = settings.Items(text)
	}
	value, _ := f.typed.(T)
	return value
}

// Fact returns a fact about the first pod. It is unknown if the ways in which that pod can start disagree.
func (s *Server) Fact(key fact.Any) Fact { return s.setting(key.Name()) }

func (s *Server) setting(name string) Fact {
	first := &s.Pods[0]
	f := s.in(first, first.Configs[0]).fact(name)
	for _, config := range first.Configs[1:] {
		if f.Ground != settings.Unknown && s.in(first, config).fact(name).Value != f.Value {
			f.Ground, f.Why = settings.Unknown, "its start script decides that when it runs"
		}
	}
	return f
}

// Across returns the different values that a fact has in any pod and any way of starting.
func (s *Server) Across(key fact.Any) []Fact { return s.values(key.Name()) }

func (s *Server) values(name string) (all []Fact) {
	for i := range s.Pods {
		for _, config := range s.Pods[i].Configs {
			f := s.in(&s.Pods[i], config).fact(name)
			if !slices.ContainsFunc(all, func(had Fact) bool { return had.Value == f.Value }) {
				all = append(all, f)
			}
		}
	}
	return all
}

// Questions returns the settings for which the profile has a question, in the order of their names.
func (s *Server) Questions() (all []Fact) {
	for _, name := range slices.Sorted(maps.Keys(s.Profile.Settings)) {
		if s.Profile.Settings[name].Ask != "" {
			all = append(all, s.setting(name))
		}
	}
	return all
}

// CheckAnswer returns why the user's answer for a setting cannot be used. It ignores names that are no settings.
func (s *Server) CheckAnswer(name string) error {
	if f := s.setting(name); s.Profile.Settings[name] != nil && f.Ground != settings.Answered {
		return errors.New(f.Why)
	}
	return nil
}
