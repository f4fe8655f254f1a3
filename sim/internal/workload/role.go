package workload

import (
	"slices"
	"time"
)

// RoleLabel is the label with which Services select the primary and the replicas of a set.
const RoleLabel = "role"

// The values of the role label.
const (
	PrimaryRole = "primary"
	ReplicaRole = "replica"
)

// OwnRole reports whether the labels already contain another role, by which the set and its Services may select the pods. Such pods are not
// relabelled.
func OwnRole(labels map[string]string) bool {
	return !slices.Contains([]string{"", PrimaryRole, ReplicaRole}, labels[RoleLabel])
}

// The delay between two attempts to reach another process, and the timeout for its answer.
const (
	Retry   = time.Second
	Timeout = 2 * time.Second
)
