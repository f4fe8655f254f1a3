package exporter

import "statefulsim/scenarios/lang"

// postgres follows prometheus-community/postgres_exporter: collector/pg_replication.go.
var postgres = &Exporter{Name: "postgres_exporter", Port: 9187, images: "postgres-exporter postgresql-exporter", prefixes: "pg_", servers: "postgres cloudnative-pg",
	families: []family{
		up("pg_up"), startTime("pg_postmaster_start_time_seconds"),
		{names: "pg_exporter_last_scrape_error", always: true, emit: func(s *Server, emit Emit) { emit("pg_exporter_last_scrape_error", truth(!s.Answers)) }},
		{names: "pg_replication_is_replica pg_replication_lag_seconds", needs: leads, assumes: lagAssumed, emit: func(s *Server, emit Emit) {
			emit("pg_replication_is_replica", truth(!primary(&s.MemberState)))
			emit("pg_replication_lag_seconds", standbyLag(s))
		}},
	}}

// standbyLag is 0 for a standby that has replayed all that it has received, so also for one that has lost its primary.
func standbyLag(s *Server) float64 {
	if !s.streams() {
		return 0
	}
	return s.Behind().Seconds()
}

// cloudNativePG follows cloudnative-pg/cloudnative-pg: docs/src/monitoring.md and docs/src/samples/monitoring/prometheusrule.yaml.
var cloudNativePG = &Exporter{Name: "CloudNativePG's metrics endpoint", Port: 9187, BuiltIn: true, prefixes: "cnpg_",
	families: []family{
		startTime("cnpg_pg_postmaster_start_time"),
		{names: "cnpg_collector_up", always: true, emit: func(s *Server, emit Emit) { emit("cnpg_collector_up", truth(s.Answers), "cluster", s.Database) }},
		{names: cnpg + "in_recovery " + cnpg + "is_wal_receiver_up " + cnpg + "streaming_replicas " + cnpg + "lag", needs: leads, assumes: lagAssumed,
			emit: func(s *Server, emit Emit) {
				emit(cnpg+"in_recovery", truth(!primary(&s.MemberState)))
				emit(cnpg+"is_wal_receiver_up", truth(s.streams()))
				emit(cnpg+"streaming_replicas", s.replicas())
				emit(cnpg+"lag", standbyLag(s))
			}},
	}}

const cnpg = "cnpg_pg_replication_"

// patroni follows patroni/patroni: patroni/api.py, do_GET_metrics.
var patroni = &Exporter{Name: "Patroni's metrics endpoint", Port: 8008, BuiltIn: true, prefixes: "patroni_",
	families: []family{
		{names: "patroni_primary patroni_standby_leader patroni_replica patroni_sync_standby patroni_postgres_running patroni_postgres_streaming " +
			"patroni_postgres_timeline patroni_cluster_unlocked", needs: modelled(lang.Patroni), emit: patroniStatus},
	}}

func patroniStatus(s *Server, emit Emit) {
	running, own := postgres.Listens(&s.MemberState), []string{"scope", s.Database, "name", host(s.Pod)}
	emit("patroni_primary", truth(s.Leads), own...)
	emit("patroni_standby_leader", 0, own...)
	emit("patroni_replica", truth(running && !s.Leads), own...)
	emit("patroni_sync_standby", truth(s.Role == "Sync Standby"), own...)
	emit("patroni_postgres_running", truth(running), own...)
	emit("patroni_postgres_streaming", truth(!s.Leads && s.Trouble == nil), own...)
	emit("patroni_postgres_timeline", truth(running)*float64(s.Term), own...)
	emit("patroni_cluster_unlocked", truth(s.Leader == ""), own...)
}
