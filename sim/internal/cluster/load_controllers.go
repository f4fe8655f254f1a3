package cluster

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/attachdetach"
	"statefulsim/controller/cronjob"
	"statefulsim/controller/disruption"
	"statefulsim/controller/endpoints"
	"statefulsim/controller/garbagecollector"
	"statefulsim/controller/job"
	"statefulsim/controller/nodelifecycle"
	"statefulsim/controller/podautoscaler"
	"statefulsim/controller/podgc"
	"statefulsim/controller/resourcequota"
	"statefulsim/controller/scheduler"
	"statefulsim/controller/statefulset/reconcile"
	"statefulsim/controller/store"
	"statefulsim/controller/volumebinding"
	"statefulsim/sim/internal/loaded"
)

// surveyed are the processes whose work on a real cluster is found out once for all runs.
var surveyed = []string{"kube-controller-manager", "kube-scheduler"}

// otherControllers is the process that stands in for the controllers of a real cluster that are not simulated.
const otherControllers = "other-controllers"

// survey returns what our controllers make of the real cluster. It draws nothing from the run's dice, since other runs get the same result.
func (c *Cluster) survey() *loaded.Survey {
	return c.found.Survey(fmt.Sprint(c.Scenario.Kubernetes), c.Store.Gates, func(s *loaded.Survey) {
		for _, name := range surveyed {
			for _, one := range c.component(name).Controllers {
				r := c.informed(one.Fresh())
				switch own := r.(type) {
				case *volumebinding.Binder:
					r = volumebinding.New(func(_, _ string) time.Duration { return time.Second }, idleStorage{Storage{c}})
				case *scheduler.Scheduler:
					first := scheduler.New(func(string, int) int { return 0 })
					first.Gates, r = own.Gates, first
				}
				s.Try(one.Name, r, c.show(r, true))
			}
		}
	})
}

// idleStorage makes no volumes.
type idleStorage struct{ Storage }

func (idleStorage) Provisions() bool { return false }

// informed gives a new controller what it must know about the real cluster, also after a restart.
func (c *Cluster) informed(r Reconciler) Reconciler {
	switch r := r.(type) {
	case garbagecollector.Collector:
		return garbagecollector.Collector{Unseen: c.found.Unseen}
	case *disruption.Controller:
		r.Scales, r.Labelled = c.found.Owners.Scales, c.found.Labelled
	case *endpoints.Controller:
		r.Labelled = c.found.Labelled
	case *podautoscaler.Controller:
		r.Found = c.found.View
	case *nodelifecycle.Controller:
		r.Alive = c.Asleep
	case *cronjob.Controller:
		r.Since = c.found.Taken
	}
	return r
}

// resumer is a controller that can go on with the timers of a real one.
type resumer interface {
	Resume(cache *store.View, now time.Time)
}

// show shows a new controller the real cluster. With all, it returns the keys that this would have it reconcile.
func (c *Cluster) show(r Reconciler, all bool) (keys []store.Key) {
	view, seen := c.found.View, map[store.Key]bool{}
	for _, kind := range store.Kinds() {
		_, sets := r.(*reconcile.Controller) // it reads all that belongs to a set from its cache
		if kind == store.Pod && !listsPods(r, all) || sets && kind != store.StatefulSet {
			continue
		}
		for change := range view.Listed(kind) {
			for _, key := range r.Keys(change, view) {
				if all && !seen[key] && !countsUnseen(r, key, view) && !repeats(r, key) {
					seen[key], keys = true, append(keys, key)
				}
			}
		}
	}
	if r, is := r.(resumer); is {
		r.Resume(view, c.found.Taken)
	}
	return keys
}

// listsPods reports whether a new controller must hear of each pod: to remember it, or to name its key. The others read pods from their caches.
func listsPods(r Reconciler, forKeys bool) bool {
	switch r.(type) {
	case *attachdetach.Controller, *podgc.Collector, *job.Controller:
		return true
	case garbagecollector.Collector:
		return forKeys
	}
	return false
}

// repeats reports whether a key only asks for a second sync of a Service, a moment after the first. It would count as work, and every run would
// sync all Services.
func repeats(r Reconciler, key store.Key) bool {
	_, is := r.(*endpoints.Controller)
	return is && key.Kind == store.EndpointSlice
}

// countsUnseen reports whether a key is that of a quota on numbers of objects, of which a dump may have only some.
func countsUnseen(r Reconciler, key store.Key, view *store.View) bool {
	if _, is := r.(resourcequota.Controller); !is {
		return false
	}
	quota, _ := store.Get[*corev1.ResourceQuota](view, key.Namespace, key.Name)
	partial := []corev1.ResourceName{corev1.ResourceSecrets, corev1.ResourceConfigMaps, corev1.ResourceReplicationControllers}
	for name := range quota.Spec.Hard {
		if strings.HasPrefix(string(name), "count/") || slices.Contains(partial, name) {
			return true
		}
	}
	return false
}

// loadControllers fills the caches of the control plane, and queues the work that the real one has left.
func (c *Cluster) loadControllers(survey *loaded.Survey) {
	if !c.found.Owners.Idle() {
		unwatched := slices.DeleteFunc(store.Kinds(), func(kind store.Kind) bool { return kind == store.Pod })
		c.AddComponent(otherControllers, unwatched...).Add(otherControllers, func() Reconciler { return &c.found.Owners })
	}
	for _, p := range c.Components {
		if p.idle != nil {
			continue
		}
		p.listed = c.revision
		if !slices.Contains(surveyed, p.name) && p.name != csiDriver {
			p.fill(0)
			continue
		}
		p.list()
		for _, one := range p.Controllers {
			fresh := one.Fresh
			one.Fresh = func() Reconciler { return c.informed(fresh()) }
			one.Use(one.Fresh())
			c.show(one.Reconciler, false)
			for _, key := range survey.Busy[one.Name] {
				one.Dirty(key, one.delay(), 0)
			}
		}
	}
	c.loadDriver()
}

// loadDriver queues the attachments and the claims that the CSI driver is working on. It keeps failing at those with an error.
func (c *Cluster) loadDriver() {
	p := c.component(csiDriver)
	for change := range c.found.View.Listed(store.VolumeAttachment) {
		a := change.New.(*storagev1.VolumeAttachment)
		if a.Status.AttachError == nil && a.Status.DetachError == nil && (!a.Status.Attached || a.DeletionTimestamp != nil) {
			p.notify(change, 0)
		}
	}
	for change := range c.found.View.Listed(store.PersistentVolumeClaim) {
		claim := change.New.(*corev1.PersistentVolumeClaim)
		if claim.Status.Phase == corev1.ClaimBound && claim.Spec.Resources.Requests.Storage().Cmp(*claim.Status.Capacity.Storage()) > 0 {
			p.notify(change, 0)
		}
	}
}
