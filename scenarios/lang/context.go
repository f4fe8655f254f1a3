package lang

import (
	"cmp"
	"slices"

	"statefulsim/controller/kubectl/cmdline"
)

// This file decides which kubeconfig context a printed command names. "" means none: the input is not from a real cluster.

// CommandContext returns the context of commands about the cluster. It is never "".
func (d *Dump) CommandContext() string { return cmp.Or(d.Context, cmdline.UnknownContext) }

// CommandContext returns the context of commands about the object.
func (m Manifest) CommandContext() string {
	if m.Dumped {
		return cmdline.UnknownContext
	}
	return ""
}

// CommandContext returns the context of commands about the real cluster that the scenario copies.
func (s *Scenario) CommandContext() string {
	switch {
	case len(s.Clusters) > 0: // commands name one of these
		return ""
	case s.From != nil:
		return s.From.CommandContext()
	case slices.ContainsFunc(s.Objects, func(m Manifest) bool { return m.Dumped }):
		return cmdline.UnknownContext
	}
	return ""
}

// Copies reports whether a context can name the real cluster that the scenario copies.
func (s *Scenario) Copies(context string) bool {
	own := s.CommandContext()
	return own != "" && (context == own || own == cmdline.UnknownContext || context == cmdline.UnknownContext)
}
