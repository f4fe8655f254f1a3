package exporter

import (
	"slices"

	"statefulsim/sim/internal/workload"
)

const (
	sentinelRole = "sentinel"
	redisCluster = "redis-cluster"
	redisSlots   = 16384
)

// redis follows oliver006/redis_exporter: exporter/exporter.go and info.go.
var redis = &Exporter{Name: "redis_exporter", Port: 9121, images: "redis-exporter", prefixes: "redis_", servers: "redis sentinel",
	families: []family{
		up("redis_up"), uptime("redis_uptime_in_seconds"), startTime("redis_start_time_seconds"),
		{names: replication, emit: redisReplication, needs: func(s *Setup) bool { return s.Runs.Leads() && !sentinels(s) || s.Runs.Kind == "single" }},
		{names: replication + " redis_cluster_state redis_cluster_size redis_cluster_known_nodes redis_cluster_slots_assigned redis_cluster_slots_ok " +
			"redis_cluster_slots_pfail redis_cluster_slots_fail", needs: modelled(redisCluster), emit: func(s *Server, emit Emit) {
			shardReplication(s, emit)
			clusterInfo(s, emit)
		}},
		{names: "redis_sentinel_masters redis_sentinel_master_sentinels redis_sentinel_master_ok_sentinels redis_sentinel_master_ckquorum_status",
			needs: sentinels, emit: sentinelInfo},
	}}

const replication = "redis_instance_info redis_connected_slaves redis_master_link_up"

// sentinels reports whether the set has only Sentinels.
func sentinels(s *Setup) bool { return s.Runs.Kind == sentinelRole && s.Runs.Joins != "" }

func redisReplication(s *Server, emit Emit) {
	emit("redis_connected_slaves", s.replicas())
	if primary(&s.MemberState) || s.Role == "standalone" {
		emit("redis_instance_info", 1, "role", "master", "redis_mode", "standalone")
		return
	}
	emit("redis_instance_info", 1, "role", "slave", "redis_mode", "standalone")
	emit("redis_master_link_up", truth(s.streams()), "master_host", host(s.Leader), "master_port", "6379")
}

func shardReplication(s *Server, emit Emit) {
	var shard workload.PartState
	if at := slices.IndexFunc(s.Parts, func(p workload.PartState) bool { return slices.Contains(p.Copies, s.Pod) }); at >= 0 {
		shard = s.Parts[at]
	}
	if s.Role == "master" {
		emit("redis_instance_info", 1, "role", "master", "redis_mode", "cluster")
		emit("redis_connected_slaves", float64(max(inSync(&shard)-1, 0)))
		return
	}
	emit("redis_instance_info", 1, "role", "slave", "redis_mode", "cluster")
	emit("redis_connected_slaves", 0)
	emit("redis_master_link_up", truth(s.Owes == ""), "master_host", host(shard.Leader), "master_port", "6379")
}

func clusterInfo(s *Server, emit Emit) {
	var ok, suspected, failed float64
	known := map[string]bool{s.Pod: true}
	for i, p := range s.Parts {
		switch slots := float64(redisSlots*(i+1)/len(s.Parts) - redisSlots*i/len(s.Parts)); {
		case len(p.Copies) == 0: // no node has them
		case p.Leader == "":
			failed += slots
		case s.misses(p.Leader):
			suspected += slots
		default:
			ok += slots
		}
		for _, pod := range p.Copies {
			known[pod] = true
		}
	}
	emit("redis_cluster_state", truth(s.Trouble == nil))
	emit("redis_cluster_size", float64(len(s.Voters)))
	emit("redis_cluster_known_nodes", float64(len(known)))
	emit("redis_cluster_slots_assigned", ok+suspected+failed)
	emit("redis_cluster_slots_ok", ok)
	emit("redis_cluster_slots_pfail", suspected)
	emit("redis_cluster_slots_fail", failed)
}

func sentinelInfo(s *Server, emit Emit) {
	emit("redis_sentinel_masters", truth(s.Leader != ""))
	if s.Leader == "" {
		return
	}
	master := []string{"master_name", s.Database, "master_address", host(s.Leader) + ":6379"}
	emit("redis_sentinel_master_sentinels", float64(len(s.Voters)), master...)
	emit("redis_sentinel_master_ok_sentinels", s.heard(), master...)
	emit("redis_sentinel_master_ckquorum_status", truth(s.heard() >= float64(s.Needs)), master[:2]...)
}
