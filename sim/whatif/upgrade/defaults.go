package upgrade

import (
	"fmt"
	"slices"
	"strings"
)

// Complete fills the settings for which no flag was given, and refuses those that the provider does not have.
func (p *Provider) Complete(s *Settings, given func(flag string) bool) error {
	usual := p.Defaults
	for _, setting := range []struct {
		flag      string
		byDefault func()
	}{
		{"max-surge", func() { s.Surge = usual.Surge }},
		{"max-unavailable", func() { s.Unavailable = usual.Unavailable }},
		{"drain-timeout", func() { s.Timeout = usual.Timeout }},
		{"soak", func() { s.Soak = usual.Soak }},
		{"max-blocked", func() { s.Blocked = usual.Blocked }},
		{"force", func() { s.Force = usual.Force }},
	} {
		if !given(setting.flag) {
			setting.byDefault()
		} else if !slices.Contains(p.Flags, setting.flag) {
			return fmt.Errorf("%s has no setting for --%s, only for --%s",
				p.Name, setting.flag, strings.Join(p.Flags, ", --"))
		}
	}
	return nil
}
