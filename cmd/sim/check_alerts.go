package main

import (
	"context"
	"encoding/json"

	"github.com/spf13/cobra"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/check"
)

// read reads the manifests and the alerting rules: those that flags name, and the rules files among the manifests. A worker gets both from its parent.
func (c *checking) read(cmd *cobra.Command, manifests []string) (*objects.Given, error) {
	files, err := c.manifests(cmd, manifests)
	if err != nil {
		return nil, err
	}
	if c.worker {
		data, err := fromParent()
		if err != nil {
			return nil, err
		}
		return files, json.Unmarshal(data, &briefing{&c.alerts.given, &c.options.Started, &c.options.Partial, &c.options.Kept})
	}
	err = c.alerts.read(false)
	c.alerts.given = c.alerts.given.With(check.TakeRules(files))
	return files, err
}

// briefing is what a worker is told besides the manifests.
type briefing struct {
	Rules   *scenarios.Alerts
	Started *bool
	Partial *bool
	Answers *[]check.KeptAnswer
}

// briefing returns that in the form that read takes in a worker.
func (c *checking) briefing(work *check.Schedule) []byte {
	data, err := json.Marshal(briefing{&c.alerts.given, new(work.Started()), &c.options.Partial, &c.options.Kept})
	if err != nil {
		panic(err) // it has only names and bytes
	}
	return data
}

// suite returns the drills for some manifests, with the alerting rules to hold against them.
func (c *checking) suite(ctx context.Context, files *objects.Given) (*check.Suite, error) {
	r := check.Request{Options: c.options, Watching: check.Watching{Given: c.alerts.given, Must: c.alerts.must, Halved: c.verbose}}
	return r.Suite(ctx, files)
}
