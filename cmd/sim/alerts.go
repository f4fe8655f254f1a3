package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"statefulsim/scenarios"
	"statefulsim/scenarios/objects"
	"statefulsim/sim/alerts"
	"statefulsim/sim/engine/fleet"
)

// alerting holds the flags about alerts, and the content of the files that they name.
type alerting struct {
	rules        []string
	alertmanager string
	must         bool
	given        scenarios.Alerts // set by read
}

// flags defines the flags that name rules and routes.
func (a *alerting) flags(set *pflag.FlagSet) {
	set.StringArrayVar(&a.rules, "alerts", nil, "say who would have been told by the alerting rules in this `file` or directory: Prometheus' rules files or PrometheusRules; - is stdin; repeatable")
	set.StringVar(&a.alertmanager, "alertmanager", "", "send the alerts through the Alertmanager configuration in this `file`, instead of its defaults")
}

// mustFlag defines the flag that makes silence a failure.
func (a *alerting) mustFlag(set *pflag.FlagSet) {
	set.BoolVar(&a.must, "alerts-must", false, "exit with code 1 if clients were hurt and no alert about it reached anybody")
}

// check returns an error if the flags do not fit together. others are the other files that the command reads.
func (a *alerting) check(set *pflag.FlagSet, others ...string) error {
	wantStdin := 0
	for _, names := range [][]string{a.rules, {a.alertmanager}, others} {
		if slices.Contains(names, objects.Stdin) {
			wantStdin++
		}
	}
	switch {
	case slices.Contains(a.rules, ""):
		return errors.New("--alerts takes the name of a file or a directory, and it is empty")
	case wantStdin > 1:
		return errors.New("stdin can be read only once, and - is given twice; name a file for --alerts or --alertmanager")
	}
	return checkNamed(set, "alertmanager")
}

// named reports whether the flags name any file.
func (a *alerting) named() bool { return len(a.rules) > 0 || a.alertmanager != "" }

// read reads the files. Call it before signals are caught: nothing could interrupt a read. A worker gets the files from its parent process,
// as it gets manifests.
func (a *alerting) read(worker bool) (err error) {
	if !a.named() {
		return nil
	}
	if !worker {
		a.given, err = scenarios.GiveAlerts(a.rules, a.alertmanager, os.Stdin)
		return err
	}
	data, err := fromParent()
	if err != nil {
		return err
	}
	return json.Unmarshal(data, &a.given)
}

// handOver returns what read reads in a worker.
func (a *alerting) handOver() []byte {
	if !a.named() {
		return nil
	}
	data, err := json.Marshal(a.given)
	if err != nil {
		panic(err) // it has only names and bytes
	}
	return fleet.Frame(data)
}

// addTo gives runs the files that read has read.
func (a *alerting) addTo(runs []*scenarios.Scenario) {
	for _, s := range runs {
		s.Alerts, s.Sources = s.Alerts.With(a.given), slices.Clip(s.Sources)
		for _, f := range a.given.Rules {
			s.Sources = append(s.Sources, f.Name)
		}
		if a.alertmanager != "" {
			s.Sources = append(s.Sources, a.alertmanager)
		}
	}
}

// load loads the runs of a file, with the files that read has read.
func (a *alerting) load(cmd *cobra.Command, file string, c scenarios.Choice) ([]*scenarios.Scenario, error) {
	runs, err := scenarios.Load(file, c)
	if err != nil {
		return nil, err
	}
	return a.vetted(cmd, runs)
}

// vetted adds the rules to runs, and returns the runs if they are valid.
func (a *alerting) vetted(cmd *cobra.Command, runs []*scenarios.Scenario) ([]*scenarios.Scenario, error) {
	a.addTo(runs)
	if err := vet(cmd, runs); err != nil {
		return nil, err
	}
	for _, s := range runs {
		switch {
		case alerts.Wanted(s):
		case a.must:
			return nil, flagError(cmd, withoutRules("--alerts-must", s))
		case a.alertmanager != "":
			return nil, flagError(cmd, withoutRules("--alertmanager", s))
		}
	}
	return runs, nil
}

// withoutRules returns the error for a flag that needs alerting rules.
func withoutRules(flag string, s *scenarios.Scenario) error {
	return fmt.Errorf("%s needs alerting rules, and %s has none; name them with --alerts", flag, s.Name)
}

// words returns the flags for a command that repeats a run.
func (a *alerting) words() (all []string) {
	for _, name := range a.rules {
		all = append(all, "--alerts", name)
	}
	if a.alertmanager != "" {
		all = append(all, "--alertmanager", a.alertmanager)
	}
	if a.must {
		all = append(all, "--alerts-must")
	}
	return all
}
