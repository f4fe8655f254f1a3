package rules

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
	"statefulsim/sim/internal/workload"
)

// searches reports whether the set runs as Elasticsearch or OpenSearch.
func (s *subject) searches() bool {
	preset := s.preset(s.Set)
	return s.Divides() && (preset == software.Elasticsearch || preset == software.OpenSearch)
}

const (
	staysYellow = "A replica cannot go to a node that is older than its primary's, so the cluster can stay yellow and the rollout stops."
	goForward   = "If a rollout is stuck, wait until no shard is initializing, then delete the next old pod. Do not roll back: an upgraded node cannot be downgraded."
)

// waitsForGreen finds data nodes whose rollout waits for a status that a cluster of two versions may not reach (Elasticsearch reference, "Rolling
// upgrades"; https://github.com/elastic/cloud-on-k8s/issues/1643). probe-asks-others tells of a probe that asks for it all the time.
func waitsForGreen(s *subject) []Spot {
	if !s.searches() || !s.Duty(s.Set).Holds || s.Replicas < 2 || s.Copies(s.Set).N < 2 || s.Spec.UpdateStrategy.Type == appsv1.OnDeleteStatefulSetStrategyType || s.readyWithAllData() != nil {
		return nil
	}
	c := MainContainer(s.Set)
	for _, field := range []string{"readinessProbe", "startupProbe"} {
		if strings.Contains(s.askedBy(probed(c)[field]), "wait_for_status=green") {
			found := one(s.container()+"."+field, "the "+field+" waits for green, which a version upgrade may never reach "+
				"(fix: wait_for_status=yellow&wait_for_no_initializing_shards=true, with minReadySeconds: 60; Elastic's chart has clusterHealthCheckParams for the first)", "")
			found[0].Why, found[0].heed = staysYellow, goForward+s.startsLater()
			return found
		}
	}
	return nil
}

// askedBy returns the path or the script of one of the server's probes; "" if it has neither.
func (s *subject) askedBy(p *corev1.Probe) string {
	switch {
	case p != nil && p.HTTPGet != nil:
		return p.HTTPGet.Path
	case p != nil && p.Exec != nil:
		return software.Uncommented(s.script(s.Set, MainContainer(s.Set), p.Exec.Command))
	}
	return ""
}

// initialMasters finds the setting with which masters found a cluster, unless it is empty.
var initialMasters = lazy.Regexp(`(initial_(?:master|cluster_manager)_nodes)["']?(?:=|:[ \t]*|:\s+- )[\["']*[a-z$]`)

// bootstrapStays finds masters that keep that setting (Elasticsearch reference, "Bootstrapping a cluster"). no-data-volume tells of those without disks.
func bootstrapStays(s *subject) []Spot {
	if !s.searches() || !s.Duty(s.Set).Elects || !s.claims() {
		return nil
	}
	if found := initialMasters.FindStringSubmatch(s.serverTold()); found != nil {
		return one(s.container(), "cluster."+found[1]+" is still set after the first start", "")
	}
	return nil
}

// listener finds the names and ports in Kafka's listeners, and listeners the setting itself.
var (
	listener  = lazy.Regexp(`(\w+)://[^,\s]*:([0-9]+)`)
	listeners = lazy.Regexp(`(?m)(?:^\s*|kafka_(?:cfg_)?)listeners=(\S+)`)
)

// asksController finds brokers that are Ready as soon as their controller listens. The broker's port opens only once a majority of the controllers runs
// (apache/kafka: BrokerServer.scala, startup), so a probe can wait for it only if the pods start together and find each other before they are Ready.
func asksController(s *subject) []Spot {
	if !s.Divides() || s.preset(s.Set) != software.Kafka || !slices.Contains(s.Duty(s.Set).Roles, "controller") || !s.Duty(s.Set).Holds {
		return nil
	}
	c, service, told := MainContainer(s.Set), s.governing(), s.serverTold()
	all := listeners.FindStringSubmatch(told)
	if all == nil || c.ReadinessProbe == nil || c.ReadinessProbe.TCPSocket == nil || s.Spec.PodManagementPolicy != appsv1.ParallelPodManagement || service == nil || !service.Spec.PublishNotReadyAddresses {
		return nil
	}
	asked, wrong, right := c.ReadinessProbe.TCPSocket.Port.String(), false, ""
	if at := slices.IndexFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.Name == asked }); at >= 0 {
		asked = fmt.Sprint(c.Ports[at].ContainerPort)
	}
	controllers := strings.Split(workload.Configuration(told).Setting("controller.listener.names"), ",")
	for _, one := range listener.FindAllStringSubmatch(all[1], -1) {
		if slices.Contains(controllers, one[1]) {
			wrong = wrong || one[2] == asked
		} else if right == "" {
			right = one[2]
		}
	}
	if !wrong || right == "" {
		return nil
	}
	return one(s.container()+".readinessProbe.tcpSocket.port", "the readinessProbe checks the controller's port "+asked+", which says nothing about the broker", "port: "+right)
}
