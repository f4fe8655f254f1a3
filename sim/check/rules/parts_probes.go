package rules

import (
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
)

const (
	staysYellow = "A replica cannot go to a node that is older than its primary's, so the cluster can stay yellow and the rollout stops."
	goForward   = "If a rollout is stuck, wait until no shard is initializing, then delete the next old pod. Do not roll back: an upgraded node cannot be downgraded."
)

// waitsForGreen finds data nodes whose rollout waits for a status that a cluster of two versions may not reach (Elasticsearch reference, "Rolling
// upgrades"; https://github.com/elastic/cloud-on-k8s/issues/1643). probe-asks-others tells of a probe that asks for it all the time.
func waitsForGreen(s *subject) []Spot {
	if !s.Divides() || !s.Duty(s.Set).Holds || s.Replicas < 2 || s.Copies(s.Set).N < 2 || s.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType || s.readyWithAllData() != nil {
		return nil
	}
	c := MainContainer(s.Set)
	for _, field := range []string{"readinessProbe", "startupProbe"} {
		if m := s.check(probed(c)[field], func(m *profile.Match) bool { return m.Copies }); m != nil {
			found := one(s.container()+"."+field, "the "+field+" "+m.Says, "")
			found[0].Why, found[0].heed = staysYellow, goForward+s.startsLater()
			return found
		}
	}
	return nil
}

// asksController finds brokers that are Ready as soon as their controller listens. The broker's port opens only once a majority of the
// controllers runs, so a probe can wait for it only if the pods start together and find each other before they are Ready.
func asksController(s *subject) []Spot {
	c, service := MainContainer(s.Set), s.governing()
	if c.ReadinessProbe == nil || c.ReadinessProbe.TCPSocket == nil || !s.Divides() || !s.Duty(s.Set).Holds || !s.opensLate() {
		return nil
	}
	asked, gathers := numberOf(c, c.ReadinessProbe), service != nil && service.Spec.PublishNotReadyAddresses
	if !gathers || s.Spec.PodManagementPolicy != appsv1.ParallelPodManagement || asked == s.clientPort() || s.clientPort() == 0 ||
		!slices.Contains(settingOf(s.Manifests, s.Set, fact.ControllerPorts), fmt.Sprint(asked)) {
		return nil
	}
	return one(s.container()+".readinessProbe.tcpSocket.port",
		fmt.Sprintf("the readinessProbe checks the controller's port %d, which says nothing about the broker", asked), "port: "+s.port())
}
