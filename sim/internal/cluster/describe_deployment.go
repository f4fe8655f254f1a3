package cluster

import appsv1 "k8s.io/api/apps/v1"

func (d *differences) deployment(was, is *appsv1.Deployment) {
	d.changed("replicas", *was.Spec.Replicas, *is.Spec.Replicas)
	d.changed("ready", was.Status.ReadyReplicas, is.Status.ReadyReplicas)
	d.changed("updated", was.Status.UpdatedReplicas, is.Status.UpdatedReplicas)
	d.changed("paused", was.Spec.Paused, is.Spec.Paused)
	d.images(&was.Spec.Template, &is.Spec.Template)
}

func (d *differences) replicaSet(was, is *appsv1.ReplicaSet) {
	d.changed("replicas", *was.Spec.Replicas, *is.Spec.Replicas)
	d.changed("ready", was.Status.ReadyReplicas, is.Status.ReadyReplicas)
}

func (d *differences) daemonSet(was, is *appsv1.DaemonSet) {
	d.changed("wanted", was.Status.DesiredNumberScheduled, is.Status.DesiredNumberScheduled)
	d.changed("ready", was.Status.NumberReady, is.Status.NumberReady)
	d.changed("updated", was.Status.UpdatedNumberScheduled, is.Status.UpdatedNumberScheduled)
	d.images(&was.Spec.Template, &is.Spec.Template)
}
