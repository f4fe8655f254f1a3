package cmdline

import (
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// ReadOnly reports whether a command leaves the cluster as it is.
func ReadOnly(c Command) bool {
	switch c := c.(type) {
	case APIResources, Contexts, DryRun, Get, Wait:
		return true
	case Rollout:
		return c.Verb == "status" || c.Verb == "history"
	}
	return false
}

// Files returns the files that a command reads.
func Files(c Command) []string {
	switch c := c.(type) {
	case Apply:
		return c.Files
	case Delete:
		return c.Files
	}
	return nil
}

// DryRun is a command with --dry-run. People can type one, but Parse refuses it as a step of a scenario.
type DryRun struct {
	Of     Command
	Server bool
	Output string // "", "name", "json" or "yaml"
}

func (DryRun) command() {}

// CutDryRun separates --dry-run, and with it --output, from the words of a command. The DryRun is nil if the command
// is meant to take effect. Otherwise the caller sets its field Of.
func CutDryRun(args []string) (rest []string, dry *DryRun, err error) {
	for _, arg := range args {
		switch name, mode, _ := strings.Cut(arg, "="); {
		case name != "--dry-run":
			rest = append(rest, arg)
		case mode == "none":
			dry = nil
		case mode == "", mode == "client", mode == "server":
			dry = &DryRun{Server: mode == "server"}
		default:
			return nil, nil, wrongf("use client, server or none", "%s is not a value of --dry-run", words.Quoted(mode))
		}
	}
	if dry == nil {
		return rest, nil, nil
	}
	dry.Output, rest = CutFlag(rest, "output")
	if !slices.Contains([]string{"", "name", "json", "yaml"}, dry.Output) {
		return nil, nil, wrongf("use yaml, json or name", "a dry run cannot print -o %s", words.Printable(dry.Output))
	}
	return rest, dry, nil
}

// CutFlag separates a flag that takes a value, in its long or short form, from the other words. The last value counts.
func CutFlag(args []string, name string) (value string, rest []string) {
	long, short := "--"+name, "-"+letters[name]
	for i := 0; i < len(args); i++ {
		arg := args[i]
		isShort := short != "-" && strings.HasPrefix(arg, short)
		switch alone := arg == long || isShort && arg == short; {
		case alone && i+1 < len(args):
			i++
			value = args[i]
		case strings.HasPrefix(arg, long+"="):
			value = arg[len(long)+1:]
		case isShort && !alone:
			value = strings.TrimPrefix(arg[len(short):], "=")
		default:
			rest = append(rest, arg)
		}
	}
	return value, rest
}
