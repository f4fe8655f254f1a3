package cluster

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"statefulsim/controller/store"
)

// Poller is a reconciler that calls itself again and again for a key until something has happened. Thousands of pods can wait for their volumes
// in this way, so the calls that would find nothing are left out. All others happen at the same times as without that.
type Poller interface {
	// Idle returns for how long calls for the key would change nothing, unless Stirred names it before.
	Idle(key store.Key, now time.Time) time.Duration
	// Stirred returns the keys for which something in the cache has changed since the last call.
	Stirred() []store.Key
}

// pause leaves out the next calls for a key, as long as they would change nothing. They are due at regular intervals.
func (c *Controller) pause(key store.Key, job *work, interval time.Duration) {
	if c.poller == nil || job.event == nil {
		return
	}
	now := c.component.cluster.Now()
	idle := c.poller.Idle(key, c.component.cluster.Time())
	if now+idle <= job.event.At {
		return
	}
	job.first, job.every = job.event.At, interval+c.lag()
	job.event.Cancel()
	job.event = c.component.cluster.Loop.Push(job.due(now+idle), func() { c.run(key, job) })
}

// due returns when the first call is due at that time or later.
func (w *work) due(at time.Duration) time.Duration {
	return w.first + (max(at-w.first, 0)+w.every-1)/w.every*w.every
}

// resume ends a pause: the next call that is due happens.
func (c *Controller) resume(job *work) {
	if job.every == 0 {
		return
	}
	if sooner := job.event.Hasten(job.due(c.component.cluster.Now() + 1)); sooner != nil {
		job.event = sooner
	}
	job.every = 0
}

// resumeSome ends the pauses of these jobs, in an order that does not depend on that of a map.
func (c *Controller) resumeSome(jobs []*work) {
	slices.SortFunc(jobs, func(a, b *work) int { return cmp.Compare(a.first, b.first) })
	for _, job := range jobs {
		c.resume(job)
	}
}

// stir ends the pauses of the keys for which something has changed.
func (c *Controller) stir() {
	if c.poller == nil {
		return
	}
	var jobs []*work
	for _, key := range c.poller.Stirred() {
		if job := c.Work[key]; job != nil {
			jobs = append(jobs, job)
		}
	}
	c.resumeSome(jobs)
}

// resumeAll ends all pauses, because the intervals between calls change.
func (c *Cluster) resumeAll() {
	for _, p := range c.Components {
		for _, controller := range p.Controllers {
			controller.resumeSome(slices.Collect(maps.Values(controller.Work)))
		}
	}
}
