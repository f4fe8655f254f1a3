package cmdline

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"statefulsim/controller/kinds"
	"statefulsim/controller/words"
)

// arity is the kind of value that a flag takes.
type arity int

const (
	toggle   arity = iota // nothing, or =false
	value                 // a value, after = or as the next word
	optional              // a value after =, or nothing
)

// flags are the flags of a command, by long name without dashes.
type flags map[string]arity

// and returns f with the flags of other groups added.
func (f flags) and(groups ...flags) flags {
	all := maps.Clone(f)
	for _, g := range groups {
		maps.Copy(all, g)
	}
	return all
}

// letters maps the short forms of flags to the long ones. They are the same for every command.
var letters = map[string]string{
	"all-namespaces": "A", "filename": "f", "label-columns": "L", "namespace": "n", "output": "o", "patch": "p", "selector": "l", "watch": "w",
}

// unsimulated lists flags of kubectl that are not simulated, so that they are not reported as misspellings.
var unsimulated = []string{
	"allow-missing-template-keys", "as", "chunk-size", "cluster", "dry-run", "edit", "field-manager", "field-selector",
	"force-conflicts", "interactive", "kubeconfig", "kustomize", "list", "local", "output", "patch-file", "prune", "raw", "record",
	"recursive", "resource-version", "save-config", "server-side", "show-managed-fields", "skip-wait-for-delete-timeout", "subresource",
	"template", "user", "v", "validate", "all-namespaces", "ignore-not-found",
}

// line is a command line split into words and flags.
type line struct {
	args  []string
	flags map[string][]string // by long name; the value of a boolean flag is "true" or "false"
	known flags               // all that the command has

	defined kinds.Catalog
}

// cutFlags separates the flags from the other words.
func cutFlags(in input, known flags) (line, error) {
	args := in.words
	set := pflag.NewFlagSet("", pflag.ContinueOnError)
	set.Usage = func() {}
	for name, takes := range known {
		f := pflag.Flag{Name: name, Shorthand: letters[name]}
		if takes != value {
			f.NoOptDefVal = "true"
		}
		set.AddFlag(&f)
	}
	c := line{flags: map[string][]string{}, known: known, defined: in.defined}
	err := set.ParseAll(args, func(f *pflag.Flag, text string) error {
		if known[f.Name] == toggle {
			on, err := strconv.ParseBool(text)
			if err != nil {
				return wrongf("omit it, or use it without a value", "the flag --%s takes only true or false as a value", f.Name)
			}
			text = strconv.FormatBool(on)
		}
		c.flags[f.Name] = append(c.flags[f.Name], text)
		return nil
	})
	c.args = set.Args()
	return c, ofSyntax(flagProblem(err, args, known))
}

// flagProblem turns an error about a flag into a Problem.
func flagProblem(err error, args []string, known flags) error {
	var missing *pflag.ValueRequiredError
	var syntax *pflag.InvalidSyntaxError
	var unknown *pflag.NotExistError
	switch {
	case errors.As(err, &missing):
		return wrongf("", "the flag --%s needs a value", missing.GetFlag().Name)
	case errors.As(err, &syntax):
		return unknownFlag(strings.TrimPrefix(syntax.GetSpecifiedFlag(), "--"), syntax.GetSpecifiedFlag(), known)
	case errors.Is(err, pflag.ErrHelp):
		return unknownFlag("help", "--help", known)
	case errors.As(err, &unknown) && unknown.GetSpecifiedShortnames() != "":
		name := unknown.GetSpecifiedName()
		for long, letter := range letters {
			if letter == name {
				name = long
			}
		}
		return unknownFlag(name, "-"+unknown.GetSpecifiedShortnames(), known)
	case errors.As(err, &unknown):
		name := unknown.GetSpecifiedName()
		at := slices.IndexFunc(args, func(arg string) bool { return arg == "--"+name || strings.HasPrefix(arg, "--"+name+"=") })
		return unknownFlag(name, args[at], known)
	}
	return err
}

// unknownFlag rejects a flag that the command does not have, or that is not simulated.
func unknownFlag(name, written string, known flags) error {
	if slices.Contains(unsimulated, name) {
		return wrongf(flagCure("", known), "the flag %s is not simulated", words.Quoted(written))
	}
	return wrongf(flagCure(name, known), "unknown flag %s", words.Quoted(written))
}

// flagCure returns the cure for a flag that a command does not have.
func flagCure(name string, known flags) words.Cure {
	return words.Suggest("--"+name, known.written())
}

// text returns a flag's value: the last one if it is given several times, and "" if it is not given.
func (c line) text(name string) string {
	if given := c.flags[name]; len(given) > 0 {
		return given[len(given)-1]
	}
	return ""
}

// has reports whether a flag is given.
func (c line) has(name string) bool { return len(c.flags[name]) > 0 }

// on returns the value of a boolean flag, or without if the flag is not given.
func (c line) on(name string, without bool) bool {
	if !c.has(name) {
		return without
	}
	return c.text(name) == "true"
}

// whole returns the value of a flag that takes a whole number, or without if the flag is not given.
func (c line) whole(name string, without int64) (int64, error) {
	if !c.has(name) {
		return without, nil
	}
	n, err := strconv.ParseInt(c.text(name), 10, 32)
	if err != nil {
		return 0, wrongf("--"+name+"=5", "%s is not a whole number for --%s", words.Quoted(c.text(name)), name)
	}
	return n, nil
}

// duration returns the value of a flag that takes a duration, or without if the flag is not given.
func (c line) duration(name string, without time.Duration) (time.Duration, error) {
	if !c.has(name) {
		return without, nil
	}
	d, err := time.ParseDuration(c.text(name))
	if err != nil {
		return 0, wrongf("--"+name+"=30s", "%s is not a duration for --%s", words.Quoted(c.text(name)), name)
	}
	return d, nil
}

// namespace returns the namespace of the command's objects; "" is the terminal's current one.
func (c line) namespace() (string, error) {
	name := c.text("namespace")
	if c.has("namespace") && !objectName.MatchString(name) {
		return "", wrongf("-n default", "%s is not a valid namespace name", words.Quoted(name))
	}
	return name, nil
}
