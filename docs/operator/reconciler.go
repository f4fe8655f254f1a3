package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/rand"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

// poll is how often the operator checks a MysqlCluster that is not ready.
const poll = 5 * time.Second

type reconciler struct {
	client.Client
	Operator
	live client.Reader // it has no cache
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

// Reconcile brings the objects and the status of a MysqlCluster up to date.
func (r *reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	db := &MysqlCluster{}
	if r.Flaw == FlawStale && r.Get(ctx, req.NamespacedName, db) == nil && db.DeletionTimestamp != nil {
		return ctrl.Result{}, r.finalize(ctx, db)
	}
	// The cache may still have an earlier MysqlCluster of this name.
	db = &MysqlCluster{}
	if err := r.live.Get(ctx, req.NamespacedName, db); err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err)
	} else if db.DeletionTimestamp != nil {
		return ctrl.Result{}, r.finalize(ctx, db)
	}
	if controllerutil.AddFinalizer(db, finalizer) {
		if err := r.Update(ctx, db); err != nil {
			return ctrl.Result{}, err
		}
	}
	set := setOf(db)
	if err := r.configure(ctx, db); err != nil {
		return ctrl.Result{}, err
	}
	if err := r.expose(ctx, db); err != nil {
		return ctrl.Result{}, err
	}
	if err := r.scale(ctx, db, set); err != nil {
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

// finalizer keeps a MysqlCluster until its claims are deleted.
const finalizer = "db.example.com/claims"

// finalize deletes the claims. The garbage collector deletes the rest.
func (r *reconciler) finalize(ctx context.Context, db *MysqlCluster) error {
	if err := r.DeleteAllOf(ctx, &corev1.PersistentVolumeClaim{}, client.InNamespace(db.Namespace), client.MatchingLabels(labelsOf(db))); err != nil {
		return err
	}
	controllerutil.RemoveFinalizer(db, finalizer)
	return client.IgnoreNotFound(r.Update(ctx, db))
}

// configure creates the Secret and the ConfigMap.
func (r *reconciler) configure(ctx context.Context, db *MysqlCluster) error {
	secret := &corev1.Secret{ObjectMeta: metaOf(db), StringData: map[string]string{"password": rand.String(20)}}
	created, err := r.own(ctx, db, secret, func() {})
	if err != nil || r.Flaw == FlawCrash && !created {
		return err
	}
	_, err = r.own(ctx, db, &corev1.ConfigMap{ObjectMeta: metaOf(db), Data: map[string]string{"my.cnf": "[mysqld]\n"}}, func() {})
	return err
}

// expose brings the Service up to date.
func (r *reconciler) expose(ctx context.Context, db *MysqlCluster) error {
	service := serviceOf(db)
	_, err := r.own(ctx, db, service, func() {
		if r.Flaw != FlawChange {
			service.Annotations = nil
		}
		for name, value := range db.Spec.Annotations {
			metav1.SetMetaDataAnnotation(&service.ObjectMeta, name, value)
		}
	})
	return err
}

// scale brings the StatefulSet up to date.
func (r *reconciler) scale(ctx context.Context, db *MysqlCluster, set *appsv1.StatefulSet) error {
	_, err := r.own(ctx, db, set, func() {
		size := db.Spec.Size
		if r.Flaw == FlawUnseen {
			if set.Spec.Replicas != nil && set.Annotations["size"] == fmt.Sprint(size) {
				return
			} else if set.Spec.Replicas != nil {
				size = min(size, *set.Spec.Replicas+1)
			}
			metav1.SetMetaDataAnnotation(&set.ObjectMeta, "size", fmt.Sprint(db.Spec.Size))
		}
		set.Spec.Replicas = &size
	})
	if r.Flaw == FlawError && set.UID == "" && apierrors.IsInternalError(err) {
		return errors.Join(err, r.Delete(ctx, &corev1.Secret{ObjectMeta: metaOf(db)}))
	}
	return err
}

// own creates an object of db, or reads it and updates what change sets.
func (r *reconciler) own(ctx context.Context, db *MysqlCluster, object client.Object, change func()) (created bool, err error) {
	did, err := ctrl.CreateOrUpdate(ctx, r.Client, object, func() error {
		change()
		return ctrl.SetControllerReference(db, object, scheme)
	})
	return did == controllerutil.OperationResultCreated, err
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

func metaOf(db *MysqlCluster) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: db.Namespace, Name: db.Name, Labels: labelsOf(db)}
}

func serviceOf(db *MysqlCluster) *corev1.Service {
	return &corev1.Service{
		ObjectMeta: metaOf(db),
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
		ObjectMeta: metaOf(db),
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
