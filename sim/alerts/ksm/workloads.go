package ksm

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

func statefulSets() source {
	type set = *appsv1.StatefulSet
	return sourceOf("kube_statefulset", named("statefulset"), metrics[set]{
		"_created":                    created[set],
		"_deletion_timestamp":         deleted[set],
		"_metadata_generation":        generation[set],
		"_replicas":                   func(s set, o *out) { optional(o, s.Spec.Replicas) },
		"_status_replicas":            func(s set, o *out) { o.count(s.Status.Replicas) },
		"_status_replicas_available":  func(s set, o *out) { o.count(s.Status.AvailableReplicas) },
		"_status_replicas_current":    func(s set, o *out) { o.count(s.Status.CurrentReplicas) },
		"_status_replicas_ready":      func(s set, o *out) { o.count(s.Status.ReadyReplicas) },
		"_status_replicas_updated":    func(s set, o *out) { o.count(s.Status.UpdatedReplicas) },
		"_status_observed_generation": func(s set, o *out) { o.value(float64(s.Status.ObservedGeneration)) },
		"_status_current_revision":    func(s set, o *out) { o.info("revision", s.Status.CurrentRevision) },
		"_status_update_revision":     func(s set, o *out) { o.info("revision", s.Status.UpdateRevision) },
		"_ordinals_start": func(s set, o *out) {
			if s.Spec.Ordinals != nil {
				o.count(s.Spec.Ordinals.Start)
			}
		},
		"_persistentvolumeclaim_retention_policy": func(s set, o *out) {
			if policy := s.Spec.PersistentVolumeClaimRetentionPolicy; policy != nil {
				o.info("when_deleted", string(policy.WhenDeleted), "when_scaled", string(policy.WhenScaled))
			}
		},
	})
}

func deployments() source {
	type deployment = *appsv1.Deployment
	return sourceOf("kube_deployment", named("deployment"), metrics[deployment]{
		"_created":                     created[deployment],
		"_deletion_timestamp":          deleted[deployment],
		"_metadata_generation":         generation[deployment],
		"_owner":                       deploymentOwners,
		"_spec_paused":                 func(d deployment, o *out) { o.flag(d.Spec.Paused) },
		"_spec_replicas":               func(d deployment, o *out) { optional(o, d.Spec.Replicas) },
		"_status_condition":            deploymentConditions,
		"_status_observed_generation":  func(d deployment, o *out) { o.value(float64(d.Status.ObservedGeneration)) },
		"_status_replicas":             func(d deployment, o *out) { o.count(d.Status.Replicas) },
		"_status_replicas_available":   func(d deployment, o *out) { o.count(d.Status.AvailableReplicas) },
		"_status_replicas_ready":       func(d deployment, o *out) { o.count(d.Status.ReadyReplicas) },
		"_status_replicas_unavailable": func(d deployment, o *out) { o.count(d.Status.UnavailableReplicas) },
		"_status_replicas_updated":     func(d deployment, o *out) { o.count(d.Status.UpdatedReplicas) },
		"_status_terminating_replicas": func(d deployment, o *out) { optional(o, d.Status.TerminatingReplicas) },
		"_spec_strategy_rollingupdate_max_surge": func(d deployment, o *out) {
			if rolling := d.Spec.Strategy.RollingUpdate; rolling != nil {
				share(o, rolling.MaxSurge, d.Spec.Replicas, true)
			}
		},
		"_spec_strategy_rollingupdate_max_unavailable": func(d deployment, o *out) {
			if rolling := d.Spec.Strategy.RollingUpdate; rolling != nil {
				share(o, rolling.MaxUnavailable, d.Spec.Replicas, false)
			}
		},
	})
}

// share adds a number of pods that may be given as a percentage of the replicas.
func share(o *out, part *intstr.IntOrString, replicas *int32, roundUp bool) {
	if replicas == nil {
		return
	}
	if n, err := intstr.GetScaledValueFromIntOrPercent(part, int(*replicas), roundUp); err == nil {
		o.value(float64(n))
	}
}

// deploymentOwners does not say which owner is the controller, unlike the metrics of other kinds.
func deploymentOwners(d *appsv1.Deployment, o *out) {
	if len(d.OwnerReferences) == 0 {
		o.info()
	}
	for _, owner := range d.OwnerReferences {
		o.info("owner_kind", owner.Kind, "owner_name", owner.Name)
	}
}

var deploymentReasons = []string{"", "DeploymentPaused", "DeploymentResumed", "FoundNewReplicaSet", "MinimumReplicasAvailable", "MinimumReplicasUnavailable",
	"NewReplicaSetAvailable", "NewReplicaSetCreated", "ProgressDeadlineExceeded", "ReplicaSetCreateError", "ReplicaSetUpdated"}

func deploymentConditions(d *appsv1.Deployment, o *out) {
	for _, c := range d.Status.Conditions {
		if !slices.Contains(deploymentReasons, c.Reason) {
			c.Reason = "unknown"
		}
		o.status("status", c.Status, "condition", string(c.Type), "reason", c.Reason)
	}
}

func replicaSets() source {
	type set = *appsv1.ReplicaSet
	return sourceOf("kube_replicaset", named("replicaset"), metrics[set]{
		"_created":                       created[set],
		"_metadata_generation":           generation[set],
		"_owner":                         owners[set],
		"_spec_replicas":                 func(s set, o *out) { optional(o, s.Spec.Replicas) },
		"_status_fully_labeled_replicas": func(s set, o *out) { o.count(s.Status.FullyLabeledReplicas) },
		"_status_observed_generation":    func(s set, o *out) { o.value(float64(s.Status.ObservedGeneration)) },
		"_status_ready_replicas":         func(s set, o *out) { o.count(s.Status.ReadyReplicas) },
		"_status_replicas":               func(s set, o *out) { o.count(s.Status.Replicas) },
		"_status_terminating_replicas":   func(s set, o *out) { optional(o, s.Status.TerminatingReplicas) },
	})
}

func daemonSets() source {
	type set = *appsv1.DaemonSet
	return sourceOf("kube_daemonset", named("daemonset"), metrics[set]{
		"_created":                         created[set],
		"_deletion_timestamp":              deleted[set],
		"_metadata_generation":             generation[set],
		"_status_current_number_scheduled": func(s set, o *out) { o.count(s.Status.CurrentNumberScheduled) },
		"_status_desired_number_scheduled": func(s set, o *out) { o.count(s.Status.DesiredNumberScheduled) },
		"_status_number_available":         func(s set, o *out) { o.count(s.Status.NumberAvailable) },
		"_status_number_misscheduled":      func(s set, o *out) { o.count(s.Status.NumberMisscheduled) },
		"_status_number_ready":             func(s set, o *out) { o.count(s.Status.NumberReady) },
		"_status_number_unavailable":       func(s set, o *out) { o.count(s.Status.NumberUnavailable) },
		"_status_observed_generation":      func(s set, o *out) { o.value(float64(s.Status.ObservedGeneration)) },
		"_status_updated_number_scheduled": func(s set, o *out) { o.count(s.Status.UpdatedNumberScheduled) },
	})
}
