//go:build !slim

package workloads

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/check/rules"
)

// model gives the members of a database their processes. Only the parser knows the options of each kind, so it reads them in a scenario.
// Pods that no StatefulSet of the dump owns run as plain.
func (n *namespace) model(d *Database, sets []*rules.Set) error {
	if rules.KindOf(sets[0].Runs) == lang.Plain || slices.ContainsFunc(d.Members, func(m Member) bool { return m.Set == nil }) {
		return nil
	}
	var text strings.Builder
	text.WriteString("for: 1m\nmanifests:\n")
	for i := range n.Sets {
		s := &n.Sets[i]
		if slices.ContainsFunc(sets, func(member *rules.Set) bool { return member == s || option(member.Runs, "needs") == s.Name }) {
			fmt.Fprintf(&text, "- %s\n", outline(s.StatefulSet))
		}
	}
	text.WriteString("runs:\n")
	for _, s := range sets {
		fmt.Fprintf(&text, "  %q: {process: %s}\n", s.Name, strings.NewReplacer(",", ", ", "=", ": ").Replace(s.InServer()+n.probing(s)))
	}
	read, err := scenarios.Parse("--runs", []byte(text.String()), nil)
	if problems := (scenarios.Problems{}); errors.As(err, &problems) {
		return fmt.Errorf("--runs %s: %s", d.Name, strings.TrimSuffix(problems[0].What+": "+problems[0].Cure, ": "))
	} else if err != nil {
		return err
	}
	for i := range d.Members {
		d.Members[i].Process = read.Runs.In(corev1.NamespaceDefault, d.Members[i].Name).Unhurried()
	}
	d.Model = d.Members[0].Process.Name()
	return nil
}

// outline returns the manifest of a set with no more than the parser checks its process against.
func outline(set *appsv1.StatefulSet) []byte {
	var containers []map[string]string
	for _, c := range set.Spec.Template.Spec.Containers {
		containers = append(containers, map[string]string{"name": c.Name, "image": "db"})
	}
	labels := map[string]string{"set": "db"}
	text, _ := json.Marshal(map[string]any{ // plain data
		"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": map[string]string{"name": set.Name},
		"spec": map[string]any{"replicas": set.Spec.Replicas, "serviceName": "peers", "selector": map[string]any{"matchLabels": labels},
			"template": map[string]any{"metadata": map[string]any{"labels": labels}, "spec": map[string]any{"containers": containers}}},
	})
	return text
}

// probing returns the options that say what the probes of a set get from its process.
func (n *namespace) probing(s *rules.Set) (options string) {
	if n.OpensEarly(s) && option(s.Runs, "opensEarly") == "" {
		options = ",opensEarly=true"
	}
	switch {
	case rules.ProcessOf(s.Runs).Kind != lang.Raft || option(s.Runs, "ready") != "" || s.Said:
		return options
	case n.AsksAll(s):
		return options + ",ready=" + lang.ReadyLeader
	}
	return options + ",ready=" + lang.ReadyProcess
}
