package main

import (
	"context"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"statefulsim/scenarios/objects"
)

// checkSurvive returns an error if the other flags do not go with --survive.
func (c *checking) checkSurvive(cmd *cobra.Command) error {
	if c.survive != "region" {
		return fmt.Errorf("--survive takes region, not %q: the usual drills cover pods, nodes and zones", c.survive)
	}
	if c.format != "text" && c.format != "json" {
		return fmt.Errorf("with --survive, --format is text or json, not %q", c.format)
	}
	for _, flag := range []string{"drills", "accept", "against", "fix", "write", "patch", "alerts", "alertmanager", "alerts-must"} {
		if cmd.Flags().Changed(flag) {
			return fmt.Errorf("--survive makes its own runs instead of the drills; leave out --%s", flag)
		}
	}
	return nil
}

// region compares the ways to get over the loss of the region.
func (c *checking) region(ctx context.Context, cmd *cobra.Command, files *objects.Given) error {
	region, warnings, err := c.runner.Region(ctx, files)
	defer c.warnAfterVerdict(cmd, warnings)
	switch {
	case ctx.Err() != nil:
		return interrupted("before the runs had ended: nothing is compared")
	case err != nil:
		return blamed(err, os.Args[1:])
	case c.format == "json":
		err = region.JSON(cmd.OutOrStdout())
	default:
		err = region.Text(cmd.OutOrStdout(), pageWidth(os.Stdout))
	}
	if err == nil && !region.Starts {
		return exit(wentBad)
	}
	return err
}
