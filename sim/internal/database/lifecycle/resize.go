package lifecycle

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
)

// A claim template cannot change. So the operator grows the claims, deletes the set without its pods, and creates it with the new size
// (percona-xtradb-cluster-operator: pkg/controller/pxc/volumes.go; ECK: pvc_expansion.go). RabbitMQ's deletes the set first (internal/scaling).

// savedSet is the key under which a ConfigMap keeps the set while that is deleted.
const savedSet = "statefulset.json"

// recreatePause is the least time between two deletions of a set. It is an assumption.
const recreatePause = 10 * time.Second

// resize gives the claims and their template the size that is asked for. It reports whether other changes must wait.
func (p *pass) resize(asked requests) (busy bool, err error) {
	size := asked.storage
	if size.IsZero() {
		delete(p.said, trace.TopicResize)
		return false, nil
	}
	claims, left := p.claims(p.set, max(asked.replicas, identity.Replicas(p.set)))
	if refusal := p.resizeRefusal(size, claims); refusal != "" {
		p.hold(trace.VerbRefuse, trace.TopicResize, "refuses to resize the volumes of "+p.key.Name+" to "+size.String()+": "+refusal)
		p.after(max(p.options.Resync, time.Minute)) // a StorageClass may change
		return false, nil
	}
	stale := templateSize(p.set).Cmp(size) < 0
	if !stale || p.options.Resize != lang.ResizeDeleteFirst {
		if done, err := p.grow(claims, size); !done || err != nil {
			return true, err
		}
	}
	switch left = smaller(left, size); {
	case stale:
		return true, p.deleteSet(size, "to create it with "+size.String()+" in its claim template", nil)
	case p.options.CountsLeftClaims && len(left) > 0:
		return true, p.deleteSet(size, "to create it again, because "+words.And(namesOf(left))+" still "+words.Plural(len(left), "has", "have")+" the old size",
			trace.OldClaims{})
	}
	delete(p.said, trace.TopicResize)
	return false, nil
}

func templateSize(set *appsv1.StatefulSet) *resource.Quantity {
	return set.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests.Storage()
}

// claims returns the first claims of a set's pods: those to grow, and those that a scale-down has left. The former include those that a
// scale-up is about to use again, unless the operator has the bug of percona/percona-server-mysql-operator#1503.
func (p *pass) claims(set *appsv1.StatefulSet, replicas int) (used, left []*corev1.PersistentVolumeClaim) {
	if len(set.Spec.VolumeClaimTemplates) == 0 {
		return nil, nil
	}
	if p.options.CountsLeftClaims {
		replicas = identity.Replicas(set)
	}
	for claim := range store.In[*corev1.PersistentVolumeClaim](p.api.View(), set.Namespace) {
		pod, fits := strings.CutPrefix(claim.Name, set.Spec.VolumeClaimTemplates[0].Name+"-")
		_, ordinal := identity.OfName(pod)
		switch at := ordinal - identity.Start(set); {
		case !fits || !p.owns(pod) || claim.DeletionTimestamp != nil:
		case at >= 0 && at < replicas:
			used = append(used, claim)
		default:
			left = append(left, claim)
		}
	}
	return used, left
}

// resizeRefusal returns why the claims cannot get a size, or "".
func (p *pass) resizeRefusal(size resource.Quantity, claims []*corev1.PersistentVolumeClaim) string {
	switch {
	case len(p.set.Spec.VolumeClaimTemplates) == 0:
		return "it has no claim template"
	case templateSize(p.set).Cmp(size) > 0:
		return "they have " + templateSize(p.set).String() + ", and a volume cannot shrink"
	case templateSize(p.set).Cmp(size) < 0 && p.options.Resize == lang.ResizeRefuse:
		return "it does not resize volumes"
	}
	for _, claim := range smaller(claims, size) {
		name := ""
		if claim.Spec.StorageClassName != nil {
			name = *claim.Spec.StorageClassName
		}
		if class, there := store.Get[*storagev1.StorageClass](p.api.View(), "", name); !there || class.AllowVolumeExpansion == nil || !*class.AllowVolumeExpansion {
			return "the StorageClass of " + claim.Name + " does not allow expansion"
		}
	}
	return ""
}

// smaller returns the claims that request less than a size.
func smaller(claims []*corev1.PersistentVolumeClaim, size resource.Quantity) []*corev1.PersistentVolumeClaim {
	return slices.DeleteFunc(slices.Clone(claims), func(c *corev1.PersistentVolumeClaim) bool { return c.Spec.Resources.Requests.Storage().Cmp(size) >= 0 })
}

func namesOf(claims []*corev1.PersistentVolumeClaim) (names []string) {
	for _, claim := range claims {
		names = append(names, claim.Name)
	}
	return names
}

// grow raises the requests of claims, and reports whether their volumes have grown. File systems grow only where a pod mounts them.
func (p *pass) grow(claims []*corev1.PersistentVolumeClaim, size resource.Quantity) (done bool, err error) {
	bound := slices.DeleteFunc(smaller(claims, size), func(c *corev1.PersistentVolumeClaim) bool { return c.Status.Phase != corev1.ClaimBound })
	for _, claim := range bound {
		larger := claim.DeepCopy()
		larger.Spec.Resources.Requests[corev1.ResourceStorage] = size
		if _, err := p.api.Update(larger); err != nil {
			p.hold(trace.VerbRefuse, trace.TopicResize, "cannot grow "+claim.Name+": "+err.Error())
			return false, err
		}
	}
	if len(bound) > 0 {
		p.act(trace.TopicResize, "grows "+words.And(namesOf(bound))+" to "+size.String())
	}
	for _, claim := range claims {
		unmounted := slices.ContainsFunc(claim.Status.Conditions, func(c corev1.PersistentVolumeClaimCondition) bool {
			return c.Type == corev1.PersistentVolumeClaimFileSystemResizePending
		})
		fresh := claim.Status.Phase == corev1.ClaimPending && claim.Spec.Resources.Requests.Storage().Cmp(size) >= 0
		if claim.Status.Capacity.Storage().Cmp(size) < 0 && !unmounted && !fresh {
			p.await(trace.TopicResize, "waits until the volume of "+claim.Name+" has grown")
			return false, nil
		}
	}
	return true, nil
}

// deleteSet saves the set with a new size, and deletes it without its pods.
func (p *pass) deleteSet(size resource.Quantity, purpose string, fact any) error {
	if wait := p.recreated.Add(recreatePause).Sub(p.api.Now); wait > 0 {
		p.after(wait)
		return nil
	}
	next := &appsv1.StatefulSet{Spec: *p.set.Spec.DeepCopy(), ObjectMeta: metav1.ObjectMeta{Namespace: p.key.Namespace, Name: p.key.Name, UID: p.set.UID,
		Labels: p.set.Labels, Annotations: p.set.Annotations, OwnerReferences: p.set.OwnerReferences}}
	next.Spec.VolumeClaimTemplates[0].Spec.Resources.Requests[corev1.ResourceStorage] = size
	text, err := json.Marshal(next)
	if err != nil {
		return err
	}
	saved := &corev1.ConfigMap{ObjectMeta: p.meta(p.key.Name + lang.SavedSetSuffix), Data: map[string]string{savedSet: string(text)}}
	if _, err := p.api.Create(saved); err != nil {
		return err
	}
	p.recreated = p.api.Now
	p.actOn(fact, trace.TopicRecreate, "deletes the StatefulSet "+p.key.Name+" without its pods, "+purpose)
	return p.recreate(saved)
}

// recreate takes the next step from the old set to the saved one.
func (p *pass) recreate(saved *corev1.ConfigMap) error {
	next := &appsv1.StatefulSet{}
	if err := json.Unmarshal([]byte(saved.Data[savedSet]), next); err != nil || len(next.Spec.VolumeClaimTemplates) == 0 {
		return fmt.Errorf("the ConfigMap %s holds no StatefulSet with a claim template: delete it, and apply the set again", saved.Name)
	}
	switch {
	case p.set != nil && p.set.DeletionTimestamp != nil:
		return nil // the garbage collector releases the pods
	case p.set != nil && p.set.UID == next.UID:
		return p.api.Delete(p.key, store.DeleteOptions{UID: next.UID, Propagation: string(metav1.DeletePropagationOrphan)})
	case p.set == nil:
		claims, _ := p.claims(next, identity.Replicas(next))
		if done, err := p.grow(claims, *templateSize(next)); !done || err != nil {
			return err
		}
		next.UID = ""
		if _, err := p.api.Create(next); err != nil {
			return err
		}
		p.act(trace.TopicRecreate, "creates the StatefulSet "+p.key.Name+" again, which adopts the pods")
	}
	return p.api.Delete(store.KeyOf(saved), store.DeleteOptions{})
}
