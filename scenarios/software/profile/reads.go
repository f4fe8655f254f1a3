package profile

import (
	"slices"

	"statefulsim/scenarios/software/settings"
)

// Reads reports whether the profile knows what the values of a key mean, or the key only leads to a file. It does not know that of free text,
// such as an address or a password.
func (p *Profile) Reads(key string) bool {
	var known []string
	for name, s := range p.Settings {
		if kind := s.kind(); s.Values != nil || s.usual() != "" && s.Is == "" || kind != "string" && kind != "list" {
			known = append(known, s.keys(name)...)
		}
	}
	for _, source := range p.Config {
		known = append(known, source.FileIn...)
	}
	return slices.ContainsFunc(known, func(name string) bool { return settings.Normal(name) == key })
}
