package rules

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"statefulsim/controller/identity"
	"statefulsim/sim/check/software"
)

// neverCreated finds members of Redis Cluster that nobody makes one cluster: each has no slots, and refuses every key (redis/redis-doc: docs/management/scaling.md, "Create a Redis Cluster").
func (s *subject) neverCreated(program *software.Program) []Spot {
	all := s.Ensemble(s.Set)
	if s.members() < 3 || all[0].StatefulSet != s.StatefulSet || s.Manifests.Scripted(s.Set) || s.Manifests.once(s.Set) == "" || s.toldElsewhere() {
		return nil
	}
	tool := "redis-cli --cluster create"
	if s.beforeClusterOption() {
		tool = "redis-trib.rb create"
	}
	found := one(s.container(), "nothing in these files joins the members into a cluster ("+tool+")", "")
	found[0].Why = "Until someone runs that once, every member answers reads and writes with CLUSTERDOWN."
	if len(all) == 1 {
		found[0].Command = s.create(program)
	}
	return found
}

// create is the command with which somebody does that; "" if it takes a password, or the labels of the pods are not theirs alone. Members are told by their addresses: CLUSTER MEET takes no names.
func (s *subject) create(program *software.Program) string {
	c, n := MainContainer(s.Set), identity.Replicas(s.StatefulSet)
	ask, labels, port := program.Alive(c), s.Spec.Selector.MatchLabels, s.clientPort()
	if ask == nil || port == 0 || encrypted.MatchString(s.Manifests.said(s.Set)) || len(labels) == 0 || len(s.others(labels)) > 0 || software.WantsPassword(s.Manifests.said(s.Set)) || software.Since(c.Image, "0") && !software.Since(c.Image, "5") {
		return ""
	}
	var pods []string
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		pods = append(pods, key+"="+labels[key])
	}
	command := "kubectl exec -it " + s.Pod(0) + s.flag() + s.among()
	copies := 0 // three primaries at least
	if n >= 6 {
		copies = 1
	}
	return fmt.Sprintf("%s -- %s --cluster create --cluster-replicas %d $(kubectl get pods%s -l %s -o jsonpath='{range .items[*]}{.status.podIP}:%d {end}')",
		command, ask.Exec.Command[0], copies, s.flag(), strings.Join(pods, ","), port)
}
