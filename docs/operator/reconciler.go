package main

import (
	"context"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

// poll is how often the operator checks a MysqlCluster that is not ready.
const poll = 5 * time.Second

type reconciler struct {
	client.Client
	Operator
}

// watch says which changes cause a reconcile.
func (r *reconciler) watch(manager ctrl.Manager) error {
	b := ctrl.NewControllerManagedBy(manager).For(&MysqlCluster{}).Owns(&appsv1.StatefulSet{}).Owns(&corev1.Service{})
	if r.Bug {
		// This is meant to ignore the operator's own writes to status. But it filters every watch, and the generation of a StatefulSet
		// stays the same when it loses a pod. Polling hides that until the set is ready for the first time.
		b = b.WithEventFilter(predicate.GenerationChangedPredicate{})
	}
	return b.Complete(r)
}

// Reconcile brings the Service, the StatefulSet and the status of a MysqlCluster up to date.
func (r *reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	db := &MysqlCluster{}
	if err := r.Get(ctx, req.NamespacedName, db); err != nil || db.DeletionTimestamp != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err) // the garbage collector deletes what it owned
	}
	service, set := serviceOf(db), setOf(db)
	if err := r.own(ctx, db, service, func() {}); err != nil {
		return ctrl.Result{}, err
	}
	if err := r.own(ctx, db, set, func() { set.Spec.Replicas = &db.Spec.Size }); err != nil {
		return ctrl.Result{}, err
	}
	if err := r.report(ctx, db, set.Status.ReadyReplicas); err != nil {
		return ctrl.Result{}, err
	}
	if db.Status.Ready != db.Spec.Size {
		return ctrl.Result{RequeueAfter: poll}, nil
	}
	return ctrl.Result{RequeueAfter: r.Resync}, nil
}

// own creates an object of db, or reads it and updates what change sets.
func (r *reconciler) own(ctx context.Context, db *MysqlCluster, object client.Object, change func()) error {
	_, err := ctrl.CreateOrUpdate(ctx, r.Client, object, func() error {
		change()
		return ctrl.SetControllerReference(db, object, scheme)
	})
	return err
}

// report writes status.ready if it has changed.
func (r *reconciler) report(ctx context.Context, db *MysqlCluster, ready int32) error {
	if db.Status.Ready == ready {
		return nil
	}
	ctrl.LoggerFrom(ctx).Info("Reporting", "ready", ready)
	db.Status.Ready = ready
	return r.Status().Update(ctx, db)
}

func labelsOf(db *MysqlCluster) map[string]string {
	return map[string]string{"app.kubernetes.io/name": "mysql", "app.kubernetes.io/instance": db.Name}
}

func serviceOf(db *MysqlCluster) *corev1.Service {
	return &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: db.Namespace, Name: db.Name, Labels: labelsOf(db)},
		Spec: corev1.ServiceSpec{
			ClusterIP: corev1.ClusterIPNone,
			Selector:  labelsOf(db),
			Ports:     []corev1.ServicePort{{Name: "mysql", Port: 3306}},
		},
	}
}

func setOf(db *MysqlCluster) *appsv1.StatefulSet {
	mysql := corev1.Container{
		Name:         "mysql",
		Image:        "mysql:8.4",
		Ports:        []corev1.ContainerPort{{Name: "mysql", ContainerPort: 3306}},
		VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/var/lib/mysql"}},
	}
	data := corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: "data"},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}
	return &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: db.Namespace, Name: db.Name, Labels: labelsOf(db)},
		Spec: appsv1.StatefulSetSpec{
			ServiceName: db.Name,
			Selector:    &metav1.LabelSelector{MatchLabels: labelsOf(db)},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labelsOf(db)},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{mysql}},
			},
			VolumeClaimTemplates: []corev1.PersistentVolumeClaim{data},
		},
	}
}
