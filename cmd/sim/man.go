package main

import (
	"errors"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/manpage"
)

func manCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "man DIR",
		Short: "Write the man pages into a directory",
		Long: `Write a man page for each command into a directory. For man to find them, use
the man1 subdirectory of a directory in your MANPATH.`,
		Example: `  sim man ~/.local/share/man/man1`,
		Args:    oneDirectory,
		Hidden:  true, // needed only once, during installation
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := os.MkdirAll(args[0], 0o755); err != nil {
				return err
			}
			var err error
			eachCommand(cmd.Root(), func(c *cobra.Command) {
				if err == nil && (c.IsAvailableCommand() || !c.HasParent()) {
					file := strings.ReplaceAll(c.CommandPath(), " ", "-") + ".1"
					err = os.WriteFile(filepath.Join(args[0], file), manpage.Of(c), 0o644)
				}
			})
			return err
		},
	}
}

// oneDirectory requires exactly one argument.
func oneDirectory(cmd *cobra.Command, args []string) error {
	if len(args) != 1 || args[0] == "" {
		return flagError(cmd, errors.New("which directory? Name the one for the manual pages"))
	}
	return nil
}
