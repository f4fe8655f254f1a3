// Package resourcequota maintains the status of ResourceQuotas, as kube-controller-manager does: the API server charges new
// objects to them, and this controller recalculates the use after objects were deleted.
package resourcequota

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"statefulsim/controller/api/admission"
	"statefulsim/controller/store"
)

// resync is how often each quota is recalculated without a reason.
// Source: pkg/controller/resourcequota/config/v1alpha1/defaults.go: ResourceQuotaSyncPeriod.
const resync = 5 * time.Minute

// Controller is the resourcequota controller. Its keys are quotas.
type Controller struct{}

// New returns the controller.
func New() Controller { return Controller{} }

// Keys returns the quotas in which a change may have freed room, and a quota that was created or whose limits changed.
func (Controller) Keys(change store.Change, cache *store.View) []store.Key {
	if change.Kind == store.ResourceQuota {
		if quota, is := change.New.(*corev1.ResourceQuota); is && !equality.Semantic.DeepEqual(quota.Spec.Hard, quota.Status.Hard) || is && change.Old == nil {
			return []store.Key{change.Key()}
		}
		return nil
	}
	if cache.Len(store.ResourceQuota) == 0 || !admission.Frees(change.Old, change.New) {
		return nil
	}
	var keys []store.Key
	for quota := range store.In[*corev1.ResourceQuota](cache, change.Object().GetNamespace()) {
		keys = append(keys, store.KeyOf(quota))
	}
	return keys
}

// Reconcile recalculates the use in a quota's namespace. It reads from the server: a stale cache would undo what the server has
// just charged.
// Source: pkg/controller/resourcequota/resource_quota_controller.go:syncResourceQuota.
func (Controller) Reconcile(key store.Key, _ *store.View, api *store.Client) (again time.Duration, err error) {
	quota, ok := store.Get[*corev1.ResourceQuota](api.View(), key.Namespace, key.Name)
	if !ok {
		return 0, nil
	}
	counted := *quota
	counted.Status = store.QuotaStatus(api.View(), quota, api.Now)
	if equality.Semantic.DeepEqual(counted.Status, quota.Status) {
		return resync, nil
	}
	_, err = api.UpdateStatus(&counted)
	return resync, err
}
