package kubectl

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
)

// revision is a present or earlier pod template.
type revision struct {
	number   int64
	cause    string
	template *corev1.PodTemplateSpec
	set      *appsv1.ReplicaSet // of a Deployment
}

const revisionAnnotation = "deployment.kubernetes.io/revision"

// revisionOf returns the number of the template of a Deployment or of one of its ReplicaSets, or 0.
// Source: k8s.io/kubectl pkg/util/deployment/deployment.go:Revision.
func revisionOf(obj store.Object) int64 {
	number, _ := strconv.ParseInt(obj.GetAnnotations()[revisionAnnotation], 10, 64)
	return number
}

// historyOf returns the revisions of a set or a Deployment, oldest first.
func historyOf(api *store.Client, obj store.Object) (all []revision, err error) {
	if _, is := obj.(*appsv1.Deployment); is {
		for set := range store.ControlledBy[*appsv1.ReplicaSet](api.View(), obj.GetUID()) {
			template, cause := &set.Spec.Template, set.Annotations[changeCause]
			if cause != "" {
				template = template.DeepCopy()
				metav1.SetMetaDataAnnotation(&template.ObjectMeta, changeCause, cause)
			}
			all = append(all, revision{revisionOf(set), template.Annotations[changeCause], template, set})
		}
	}
	for r := range store.ControlledBy[*appsv1.ControllerRevision](api.View(), obj.GetUID()) {
		restored, err := store.Patched(obj, types.StrategicMergePatchType, r.Data.Raw)
		if err != nil {
			return nil, fmt.Errorf("unable to parse history %s", r.Name)
		}
		all = append(all, revision{r.Revision, r.Annotations[changeCause], templateOf(restored), nil})
	}
	slices.SortFunc(all, func(a, b revision) int { return cmp.Compare(a.number, b.number) })
	return all, nil
}

// undo restores the template of an earlier revision; 0 means the previous one.
// Source: k8s.io/kubectl pkg/polymorphichelpers/rollback.go:StatefulSetRollbacker.Rollback, DeploymentRollbacker.Rollback.
func undo(api *store.Client, t Terminal, obj store.Object, number int64) error {
	if _, applied := obj.GetAnnotations()[corev1.LastAppliedConfigAnnotation]; applied {
		t.Print("Warning: resource " + resourcePath(obj) + " was previously managed with 'kubectl apply'. Rolling back will not update the " +
			corev1.LastAppliedConfigAnnotation + " annotation, which may cause unexpected behavior on future 'kubectl apply' operations. " +
			"Consider using 'kubectl apply' with your previous configuration file instead.")
	}
	history, err := historyOf(api, obj)
	if err != nil {
		return err
	}
	deployment, deploys := obj.(*appsv1.Deployment)
	if number == 0 && len(history) <= 1 {
		if deploys {
			return fmt.Errorf("no rollout history found for deployment %q", obj.GetName())
		}
		return errors.New("no last revision to roll back to")
	}
	to := find(history, number)
	switch {
	case to == nil:
		return fmt.Errorf("unable to find specified revision %d in history", number)
	case deploys && deployment.Spec.Paused:
		return errors.New("you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again")
	}
	update := copyOf(obj)
	template := to.template.DeepCopy()
	if to.set != nil {
		template = to.set.Spec.Template.DeepCopy()
		update.SetAnnotations(restoredAnnotations(obj, to.set))
	}
	delete(template.Labels, appsv1.DefaultDeploymentUniqueLabelKey)
	if equality.Semantic.DeepEqual(template, templateOf(update)) {
		t.done(obj, fmt.Sprintf("skipped rollback (current template already matches revision %d)", number))
		return nil
	}
	*templateOf(update) = *template
	if _, err := api.Update(update); err != nil {
		return fmt.Errorf("failed restoring revision %d: %v", number, err)
	}
	t.done(obj, "rolled back")
	return nil
}

// restoredAnnotations returns the annotations of a Deployment that returns to an earlier ReplicaSet: those of the ReplicaSet, such as
// the cause of the change, and what the controller and `kubectl apply` have noted in the Deployment.
// Source: k8s.io/kubectl pkg/polymorphichelpers/rollback.go:DeploymentRollbacker.Rollback.
func restoredAnnotations(deployment store.Object, set *appsv1.ReplicaSet) map[string]string {
	kept := []string{corev1.LastAppliedConfigAnnotation, revisionAnnotation, "deployment.kubernetes.io/revision-history",
		"deployment.kubernetes.io/desired-replicas", "deployment.kubernetes.io/max-replicas", appsv1.DeprecatedRollbackTo}
	all := map[string]string{}
	for key, value := range set.Annotations {
		if !slices.Contains(kept, key) {
			all[key] = value
		}
	}
	for _, key := range kept {
		if value, has := deployment.GetAnnotations()[key]; has {
			all[key] = value
		}
	}
	return all
}

func find(history []revision, number int64) *revision {
	if number == 0 {
		return &history[len(history)-2]
	}
	for i := range history {
		if history[i].number == number {
			return &history[i]
		}
	}
	return nil
}

// showHistory prints the list of revisions, or the template of one.
// Source: k8s.io/kubectl pkg/polymorphichelpers/history.go:printHistory.
func showHistory(api *store.Client, t Terminal, obj store.Object, number int64) error {
	history, err := historyOf(api, obj)
	if err != nil {
		return err
	}
	if len(history) == 0 {
		t.done(obj, "")
		t.Print("No rollout history found.")
		return nil
	}
	if number > 0 {
		return showRevision(t, obj, find(history, number), number)
	}
	t.done(obj, "")
	t.Print("REVISION  CHANGE-CAUSE")
	for _, r := range history {
		t.Print(fmt.Sprintf("%-10d%s", r.number, cmp.Or(r.cause, "<none>")))
	}
	t.Print("")
	return nil
}

// showRevision prints the template of a revision.
func showRevision(t Terminal, obj store.Object, r *revision, number int64) error {
	if r == nil {
		return errors.New("unable to find the specified revision")
	}
	t.done(obj, fmt.Sprintf("with revision #%d", number))
	for _, line := range describeTemplate(shown(t, r.template)) {
		t.Print(line)
	}
	t.Print("")
	return nil
}
