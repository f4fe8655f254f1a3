package scrape

import "statefulsim/sim/alerts/ksm"

// successor is what became of a metric that its exporter no longer has.
type successor struct {
	exporter string
	name     string // "" if there is none
}

// former has the metrics that rules still read, although today's exporters do not have them.
var former = map[string]successor{
	"pg_replication_lag":                           {"postgres_exporter", "pg_replication_lag_seconds"},
	"pg_database_size":                             {"postgres_exporter", "pg_database_size_bytes"},
	"pg_replication_slot_slot_current_wal_lsn":     {"postgres_exporter", "pg_replication_slots_slot_current_wal_lsn"},
	"pg_replication_slot_slot_confirmed_flush_lsn": {"postgres_exporter", "pg_replication_slots_slot_confirmed_flush_lsn"},
	"patroni_master":                               {"Patroni 4", "patroni_primary"},
	"elasticsearch_cluster_health_up":              {"elasticsearch_exporter", ""},
	"elasticsearch_process_cpu_time_seconds_sum":   {"elasticsearch_exporter", "elasticsearch_process_cpu_seconds_total"},
	"etcd_http_failed_total":                       {"etcd 3.6", ""},
	"etcd_http_received_total":                     {"etcd 3.6", ""},
	"etcd_http_successful_duration_seconds_bucket": {"etcd 3.6", ""},
	"kubelet_running_pod_count":                    {"the kubelet", runningPods},
	"kubelet_running_container_count":              {"the kubelet", "kubelet_running_containers"},
	"apiserver_request_count":                      {"the API server", "apiserver_request_total"},
	"ark_backup_failure_total":                     {"Velero", backupFailures},
	"ark_backup_success_total":                     {"Velero", backupSuccesses},
}

// Gone reports whether the exporter of a metric has dropped or renamed it, so that a rule which needs it never fires. why is a sentence
// without a full stop, and names the successor.
func Gone(metric string) (why string, gone bool) {
	if absence, why := ksm.Absent(metric); absence == ksm.Removed {
		return why, true
	}
	is, gone := former[metric]
	switch {
	case !gone:
		return "", false
	case is.name == "":
		return is.exporter + " no longer has " + metric, true
	}
	return is.exporter + " has " + is.name + " instead of " + metric, true
}

// Off reports whether a metric has no series unless a flag of its exporter asks for them. why is as for Gone.
func Off(metric string) (why string, off bool) {
	absence, why := ksm.Absent(metric)
	return why, absence == ksm.Off
}
