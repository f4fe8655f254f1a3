package exporter

import (
	"slices"
	"strings"
	"time"

	"statefulsim/sim/internal/workload"
)

var searches = modelled("elasticsearch", "opensearch")

// elasticsearch follows prometheus-community/elasticsearch_exporter: collector/cluster_health.go.
var elasticsearch = &Exporter{Name: "elasticsearch_exporter", Port: 9114, images: "elasticsearch-exporter", prefixes: "elasticsearch_", servers: "elasticsearch opensearch",
	families: []family{
		{names: healthOf + "status " + healthOf + "number_of_nodes " + healthOf + "number_of_data_nodes " + healthOf + "active_primary_shards " +
			healthOf + "active_shards " + healthOf + "initializing_shards " + healthOf + "unassigned_shards", needs: searches, emit: clusterHealth},
	}}

const healthOf = "elasticsearch_cluster_health_"

// openSearch is the plugin opensearch-prometheus-exporter.
var openSearch = &Exporter{Name: "OpenSearch's metrics plugin", Port: 9200, BuiltIn: true, prefixes: "opensearch_", servers: "opensearch",
	families: []family{
		{names: "opensearch_cluster_status opensearch_cluster_nodes_number opensearch_cluster_datanodes_number opensearch_cluster_shards_active_percent",
			needs: searches, emit: clusterStatus},
	}}

var colours = []string{"green", "yellow", "red"}

// followerTimeout is how long the master counts a silent node.
const followerTimeout = 32 * time.Second

// health is the answer to GET _cluster/health.
type health struct {
	colour                                      int // in colours
	nodes, dataNodes                            float64
	primaries, active, initializing, unassigned float64
}

// askHealth fails on a node without a master, so that the worst state of a cluster has no colour at all.
func askHealth(s *Server) (h health, answered bool) {
	joined := func(m *workload.MemberState) bool {
		return m != nil && m.Trouble == nil && s.Connected(m.Pod, followerTimeout)
	}
	at := slices.IndexFunc(s.Members, func(m workload.MemberState) bool { return m.Directs && joined(&m) })
	if s.Trouble != nil || at < 0 {
		return h, false
	}
	master, keeps := &s.Members[at], map[string]bool{}
	h.colour = slices.IndexFunc(colours, func(colour string) bool { return strings.Contains(master.Role, colour) })
	for i := range master.Parts {
		p := &master.Parts[i]
		active, initializing := float64(inSync(p)), count(p.Missing, func(pod *string) bool { return joined(s.member(*pod)) })
		h.primaries += truth(p.Leader != "")
		h.active, h.initializing = h.active+active, h.initializing+initializing
		h.unassigned += max(float64(p.Wants)-active-initializing, 0)
		for _, pod := range p.Copies {
			keeps[pod] = true
		}
	}
	h.nodes = count(s.Members, joined)
	h.dataNodes = count(s.Members, func(m *workload.MemberState) bool { return joined(m) && (m.Role == "data node" || keeps[m.Pod]) })
	return h, true
}

func clusterHealth(s *Server, emit Emit) {
	h, answered := askHealth(s)
	if !answered {
		return
	}
	of := []string{"cluster", s.Database}
	for i, colour := range colours {
		emit(healthOf+"status", truth(i == h.colour), "cluster", s.Database, "color", colour)
	}
	emit(healthOf+"number_of_nodes", h.nodes, of...)
	emit(healthOf+"number_of_data_nodes", h.dataNodes, of...)
	emit(healthOf+"active_primary_shards", h.primaries, of...)
	emit(healthOf+"active_shards", h.active, of...)
	emit(healthOf+"initializing_shards", h.initializing, of...)
	emit(healthOf+"unassigned_shards", h.unassigned, of...)
}

func clusterStatus(s *Server, emit Emit) {
	h, answered := askHealth(s)
	if !answered {
		return
	}
	of, percent := []string{"cluster", s.Database}, 100.0
	if wanted := h.active + h.initializing + h.unassigned; wanted > 0 {
		percent *= h.active / wanted
	}
	emit("opensearch_cluster_status", float64(h.colour), of...)
	emit("opensearch_cluster_nodes_number", h.nodes, of...)
	emit("opensearch_cluster_datanodes_number", h.dataNodes, of...)
	emit("opensearch_cluster_shards_active_percent", percent, of...)
}
