package worker

import (
	"errors"
	"path"
	"slices"
	"strings"

	"statefulsim/scenarios/lang/printer"
	"statefulsim/scenarios/redact/secret"
)

// shared is a spec that can be given away.
type shared struct {
	Spec      spec `json:"spec"`
	Rewritten bool `json:"rewritten"` // its scenario is one file with stand-ins, since the user's had secrets
}

// share returns a spec that gives the same run, and has no secret.
func share(args ofSpec, tell func(any)) (*shared, error) {
	hasSecret, own := args.Spec.ownText()
	p, err := args.Spec.plan(tell)
	switch {
	case err != nil && hasSecret:
		return nil, errors.New("the files have secrets, which can be taken out only if the scenario has no mistake; correct it first")
	case err != nil: // people ask each other about mistakes, too
		return &shared{Spec: args.Spec}, nil
	case !hasSecret && !p.Served && !p.Secrets.Has(own):
		return &shared{Spec: args.Spec}, nil
	}
	write := printer.WriteExactly
	if p.Served {
		write = printer.Write
	}
	var text strings.Builder
	if err := write(&text, p.Scenario, "Written for a link. Each word like redacted1 stands for a secret."); err != nil {
		return nil, err
	}
	s, name := p.spec(), path.Base(p.File)
	s.Main, s.Files, s.Variant, s.Set, s.Kubernetes = name, map[string]string{name: text.String()}, "", nil, ""
	return &shared{s, true}, nil
}

// ownText returns all lines of a spec that are not the library's, and whether one of them looks as if it had a secret. That also covers what
// the run does not read: comments, other variants and other files.
func (s *spec) ownText() (hasSecret bool, text string) {
	var own strings.Builder
	add := func(lines []string, public string) {
		for i, line := range lines {
			if !strings.Contains(public, line) {
				own.WriteString(line + "\n")
				hasSecret = hasSecret || secret.InLine(lines, i) != nil
			}
		}
	}
	for name, text := range s.Files {
		public := ""
		if file := library()[name]; file != nil {
			public = string(file.Data)
		}
		add(strings.Split(text, "\n"), public)
	}
	typed := slices.Clone(s.Set)
	for _, c := range s.Commands {
		typed = append(typed, c.Line, c.Step)
	}
	add(typed, "")
	return hasSecret, own.String()
}
