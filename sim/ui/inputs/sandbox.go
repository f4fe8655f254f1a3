package inputs

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/objects"
	"statefulsim/sim"
	"statefulsim/sim/check"
	"statefulsim/sim/ui/sandbox"
	"statefulsim/sim/ui/validate"
)

const (
	warmUp   = 10 * time.Second // from a healthy workload to the first request, and from there to the opening
	stuckFor = 3 * time.Minute  // when the clients of a workload that does not become healthy begin
)

// Sandbox returns a sandbox around the workload, in the cluster that sim check builds for it. The lines of the preface
// say what runs there, and what is only assumed. A workload that never becomes healthy gets a sandbox too.
func (w *Workload) Sandbox(ctx context.Context, seed uint64, c scenarios.Choice) (
	s *scenarios.Scenario, preface []string, err error) {
	if err := sandbox.CheckChoice(c); err != nil {
		return nil, nil, err
	}
	world, err := check.WithoutDrills(ctx, w.Files, check.Options{Seed: seed})
	if err != nil {
		return nil, nil, err
	}
	if s, err = w.openEnded(*world.Scenario, c); err != nil {
		return nil, nil, err
	}
	healthy, err := whenHealthy(ctx, s, seed, world.Scenario.Recovers)
	if err != nil {
		return nil, nil, err
	}
	begin := stuckFor
	if healthy > 0 {
		begin = (healthy + world.Settles + warmUp).Truncate(time.Second)
	}
	for i := range s.Clients {
		s.Clients[i].From = begin
	}
	s.For, s.Why = begin+warmUp, strings.Join(world.Running, "\n")
	return s, w.preface(s, world, c, healthy > 0), nil
}

// openEnded turns the scenario of the drills into a sandbox. It goes through the text of a file, so that the choice
// applies, and so that nothing remains that a saved session would lack.
func (w *Workload) openEnded(s scenarios.Scenario, c scenarios.Choice) (*scenarios.Scenario, error) {
	s.Name, s.Title = "sandbox-"+w.Name, "Your manifests, with simulated software"
	s.Planned, s.Recovers, s.Breaks = sandbox.Planned, 0, nil
	s.Clients, s.Alerts = fewClients(s.Clients), s.Alerts.With(w.rules)
	s.Others = objects.WithWholeDefinitions(s.Others, w.Files)
	var file bytes.Buffer
	if err := scenarios.Write(&file, &s); err != nil {
		return nil, err
	}
	runs, err := parser.ParseRuns("sandbox", file.Bytes(), nil, c)
	if err != nil {
		return nil, err
	}
	read, err := scenarios.Single(runs, validate.Runs(runs).Err())
	if err != nil {
		return nil, err
	}
	objects.NoteOrigin(read, w.Files, s.Secrets)
	return read, nil
}

// fewClients keeps one client for each Service, the writer if there is one, with one request a second.
func fewClients(all []lang.Client) []lang.Client {
	few := slices.CompactFunc(slices.Clone(all), func(a, b lang.Client) bool { // a writer comes before its reader
		return a.Namespace == b.Namespace && a.Service == b.Service
	})
	count := map[string]int{}
	for i := range few {
		name := "reader"
		if few[i].Writes {
			name = "writer"
		}
		if count[name]++; count[name] > 1 {
			name = fmt.Sprintf("%s-%d", name, count[name])
		}
		few[i].Name, few[i].Rate = name, 1
	}
	return few
}

// whenHealthy runs the start of a scenario, and returns since when all is healthy: 0 if not within the patience.
func whenHealthy(ctx context.Context, s *scenarios.Scenario, seed uint64, patience time.Duration) (time.Duration, error) {
	start := *s
	start.Recovers, start.For = patience, patience+time.Second
	rec, err := sim.Run(ctx, &start, sim.Options{Seed: seed, StopWhenDecided: true})
	if err != nil {
		return 0, err
	}
	return rec.RecoveredAt, ctx.Err()
}

func (w *Workload) preface(s *scenarios.Scenario, world *check.Undisturbed, c scenarios.Choice, healthy bool) []string {
	lines := []string{"sim simulates Kubernetes for your manifests. Your images do not run."}
	section := func(title string, items ...string) {
		if len(items) > 0 {
			lines = append(lines, "", title)
		}
		for _, item := range items {
			lines = append(lines, "  "+item)
		}
	}
	if !healthy {
		section("The workload does not become healthy", "In the sandbox, press y to see what is stuck and how to fix it.")
	}
	section("What runs", world.Running...)
	if len(c.Set) > 0 {
		lines = append(lines, "  This list does not include the changes that --set makes.")
	}
	added := append([]string{words.Count(len(s.Cluster.Nodes), "node")}, aboutClients(s.Clients)...)
	section("What sim adds", added...)
	section("What your manifests refer to, and sim assumes to exist", world.Missing...)
	var rejected []string
	for _, r := range world.Refused {
		for _, problem := range r.Problems {
			rejected = append(rejected, brief(problem))
		}
	}
	section("What kubectl apply would reject", rejected...)
	warnings := slices.Clone(w.Notes)
	for _, warning := range world.Warnings {
		warnings = append(warnings, brief(warning))
	}
	section("Warnings", warnings...)
	return append(lines, "", "sim may adapt selectors, probes and mounts to its models.", "sim check -v lists what it assumes.")
}

func aboutClients(all []lang.Client) (lines []string) {
	if len(all) == 0 {
		return []string{"No client, because no Service for clients routes to the pods"}
	}
	for _, c := range all {
		does := "reads from"
		if c.Writes {
			does = "writes to"
		}
		lines = append(lines, fmt.Sprintf("A client that %s the Service %s", does, c.Service))
	}
	return lines
}
