package why

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/engine/defect"
	"statefulsim/sim/record"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/network"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// scan has the rules of all subjects, for one instant of a run. They share one snapshot and one list of findings.
type scan struct {
	*stuck.Scan

	nodes     nodes.Scan
	storage   storage.Scan
	backups   backups.Scan
	pods      pods.Scan
	databases databases.Scan
	network   network.Scan

	podRules []func(*corev1.Pod) *Finding // aboutPods, made once
	bugs     *defect.List                 // see Finder
}

// newScan connects each subject with those that it asks. It is nil for a recording that shows nothing yet at that instant.
func newScan(rec *record.Recording, at time.Duration) *scan {
	base := stuck.NewScan(rec, at)
	if base == nil {
		return nil
	}
	s := &scan{Scan: base}
	s.nodes = nodes.NewScan(base, &s.storage, &s.pods)
	s.storage = storage.Scan{Scan: base, Nodes: &s.nodes, Backups: &s.backups, Databases: &s.databases}
	s.backups = backups.Scan{Scan: base, Storage: &s.storage, Databases: &s.databases}
	s.pods = pods.Scan{Scan: base, Nodes: &s.nodes, Storage: &s.storage, Backups: &s.backups, Databases: &s.databases}
	s.databases = databases.Scan{Scan: base, Nodes: &s.nodes, Storage: &s.storage, Backups: &s.backups, Pods: &s.pods, Network: &s.network}
	s.network = network.Scan{Scan: base, Nodes: &s.nodes, Backups: &s.backups, Pods: &s.pods, Databases: &s.databases}
	s.podRules = s.aboutPods()
	return s
}
