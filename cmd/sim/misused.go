package main

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/controller/words"
)

// flagError explains in plain words what is wrong with the flags or arguments of a command, what was probably meant, and where to find help.
func flagError(cmd *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	var empty *pflag.ValueRequiredError
	var invalid *pflag.InvalidValueError
	var malformed *pflag.InvalidSyntaxError
	switch {
	case errors.As(err, &unknown):
		err = unknownFlag(cmd, unknown)
	case errors.As(err, &empty):
		value, _ := pflag.UnquoteUsage(empty.GetFlag())
		err = fmt.Errorf("--%s needs a value: --%s %s", empty.GetFlag().Name, empty.GetFlag().Name, strings.ToUpper(value))
	case errors.As(err, &invalid):
		flag := invalid.GetFlag()
		if takes := wanted[flag.Value.Type()]; takes != "" {
			err = fmt.Errorf("--%s is %s, not %q", flag.Name, takes, invalid.GetValue())
		} else {
			err = fmt.Errorf("--%s cannot be %q: %w", flag.Name, invalid.GetValue(), errors.Unwrap(invalid))
		}
	case errors.As(err, &malformed):
		err = fmt.Errorf("%q is not a flag: write --name, or --name=value", malformed.GetSpecifiedFlag())
	}
	return fmt.Errorf("%w\n\nRun '%s --help' for usage", err, cmd.CommandPath())
}

func unknownFlag(cmd *cobra.Command, unknown *pflag.NotExistError) error {
	name := unknown.GetSpecifiedName()
	if together := unknown.GetSpecifiedShortnames(); together != "" {
		return fmt.Errorf("%s has no flag -%s", cmd.CommandPath(), name[:1])
	}
	if meant := nearestFlag(cmd, name); meant != "" {
		return fmt.Errorf("%s has no flag --%s\n\nDid you mean this?\n\t--%s", cmd.CommandPath(), name, meant)
	}
	return fmt.Errorf("%s has no flag --%s", cmd.CommandPath(), name)
}

// wanted describes the valid values of flags, by type.
var wanted = map[string]string{
	"uint64":   "a whole number from 0 to 18446744073709551615",
	"int":      "a whole number",
	"count":    "a whole number, or repeated without a value",
	"bool":     "true or false",
	"duration": "a duration, such as 90s or 5m",
}

// noArguments rejects arguments of commands that take only flags.
func noArguments(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) == 0:
		return nil
	case cmd.HasAvailableSubCommands():
		return flagError(cmd, fmt.Errorf("%s has no command %s", cmd.CommandPath(), words.Quoted(args[0])))
	}
	return flagError(cmd, fmt.Errorf("%s takes no arguments; leave out %s", cmd.CommandPath(), words.Quoted(args[0])))
}
