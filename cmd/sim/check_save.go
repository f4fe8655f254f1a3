package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"

	"github.com/spf13/cobra"

	"statefulsim/cmd/sim/internal/output"
	"statefulsim/controller/words"
	"statefulsim/sim/check"
	"statefulsim/sim/check/runner"
)

// prepareSave looks at the directory of --save before any drill runs.
func (c *checking) prepareSave(cmd *cobra.Command) error {
	switch {
	case !cmd.Flags().Changed("save"):
		return nil
	case c.save.Dir == "":
		return errors.New("--save needs a directory")
	case c.against != nil || c.wanted() || cmd.Flags().Changed("survive"):
		return errors.New("--save writes the drills of the manifests as they are; " +
			"run it without --against, --fix, --write, --patch, --only and --survive")
	}
	c.save = output.Folder{Flag: "save", Dir: c.save.Dir, Holds: "a drill that sim has saved", Is: check.IsReplay}
	return c.save.Look()
}

// saveDrills writes the worst runs as scenarios, and prints the commands that replay them.
func (c *checking) saveDrills(ctx context.Context, cmd *cobra.Command, checked runner.Checked) error {
	if c.save.Dir == "" {
		return nil
	}
	files, commands := map[string][]byte{}, ""
	for _, worst := range checked.Card.WorstRuns() {
		replay, err := checked.Suite.Replay(ctx, worst.Drill, words.Printable(worst.Target))
		if ctx.Err() != nil {
			return interrupted("before the drills were saved")
		}
		if err != nil {
			return err
		}
		name := worst.Drill + ".yaml"
		files[name] = []byte(replay.Text)
		command := []string{"sim", "run", filepath.Join(c.save.Dir, name), "--seed", fmt.Sprint(replay.Seed)}
		commands += "replay: " + harmless(quoted(command)) + "\n"
	}
	if err := c.save.Fill(maps.All(files)); err != nil {
		return err
	}
	if len(files) == 0 {
		commands = "note: nothing was saved, because no drill went wrong; name the drills to save with --drills\n"
	}
	cmd.PrintErr(commands)
	return nil
}
