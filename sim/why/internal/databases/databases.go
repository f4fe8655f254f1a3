// Package databases explains why a database does not serve although its pods may run: no quorum, no primary or two of them, partitions
// without copies, stale reads, replication between sets, and what an operator has been asked for and has not done.
package databases

import (
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// Scan applies the rules of this package to one instant of a run.
type Scan struct {
	*stuck.Scan

	Nodes   *nodes.Scan
	Storage *storage.Scan
	Backups *backups.Scan
	Pods    *pods.Scan
	Network Network

	placements map[string]*story.Placements // by database; nil until somebody asks
}

// Network is what these rules ask of package network, which builds on this one.
type Network interface {
	OtherLabels(service *corev1.Service, set *appsv1.StatefulSet, f *Finding)
	PointTo(cluster string, clients []int) Cure
}

// The results of all rules.
type (
	Finding = stuck.Finding
	Cure    = stuck.Cure
)
