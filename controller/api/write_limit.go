package api

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
)

// checkReplicas refuses a workload with more pods than a scenario may have. Kubernetes would accept it.
func (w *writing) checkReplicas(obj store.Object) error {
	var replicas *int32
	switch o := obj.(type) {
	case *appsv1.StatefulSet:
		replicas = o.Spec.Replicas
	case *appsv1.Deployment:
		replicas = o.Spec.Replicas
	case *appsv1.ReplicaSet:
		replicas = o.Spec.Replicas
	}
	if replicas == nil || *replicas <= cmdline.MostReplicas {
		return nil
	}
	return apierrors.NewForbidden(w.GroupResource(), obj.GetName(),
		fmt.Errorf("%d replicas are more than can be simulated: use 0 to %d", *replicas, cmdline.MostReplicas))
}
