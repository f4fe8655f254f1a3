package cluster

import (
	"time"

	"statefulsim/network"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/workload"
	"statefulsim/volume"
)

// The object store: how many bytes it reads or writes in a second for one caller, how long it takes to answer, and how long a caller tries to
// reach it.
const (
	storeRate    = 100 << 20
	storeAnswers = 30 * time.Millisecond
	storeTimeout = time.Minute
)

// objectStore is the object store as seen from a place. It implements workload.ObjectStore.
type objectStore struct {
	cluster *Cluster
	from    network.Place
	gone    func() bool // whether the caller has ended
}

// ObjectStore returns the object store as a program of the control plane sees it.
func (c *Cluster) ObjectStore() workload.ObjectStore {
	return objectStore{c, c.controlPlane, func() bool { return false }}
}

// ObjectStore returns the object store as the process sees it.
func (s *seat) ObjectStore() workload.ObjectStore {
	if isScript(s.p.Program) {
		s.p.doubtStore()
	}
	return objectStore{s.p.cluster(), s.place(), s.Ended}
}

// call sends a request to a bucket. do carries it out and returns how many bytes are transferred for it. done gets its error, or why there is
// no answer.
func (o objectStore) call(kind, bucket string, size int64, write bool, do func() (int64, error), done func(error)) {
	c, all, there := o.cluster, o.cluster.Disks.Objects(), network.Place{Client: "object store"}
	takes := transferred(size, storeRate)
	silentFor := func(transfer time.Duration) *engine.Event {
		return c.After(storeTimeout+transfer+all.Delay(bucket), func() { done(workload.ErrTimeout) })
	}
	expired := silentFor(takes)
	answer := func(after time.Duration, err error) {
		c.After(after+all.Delay(bucket), func() {
			c.send(there, o.from, kind+" answer", func() {
				if expired.Cancel() {
					done(err)
				}
			})
		})
	}
	c.send(o.from, there, kind, func() {
		if all.Away(bucket) {
			return
		}
		if err := all.Fault(bucket, write); err != nil {
			answer(storeAnswers, err)
			return
		}
		c.After(takes+storeAnswers, func() {
			if o.gone() { // a file that is not complete does not appear
				expired.Cancel()
				return
			}
			read, err := do()
			if c.Disks.Refused(err) != nil {
				c.Fail("object store", err)
			}
			if read > 0 && expired.Cancel() { // a caller waits for as long as data arrives
				expired = silentFor(transferred(read, storeRate))
			}
			answer(transferred(read, storeRate), err)
		})
	})
}

// transferred returns how long a transfer takes at a rate in bytes per second.
func transferred(bytes, rate int64) time.Duration {
	return time.Duration(float64(bytes) / float64(rate) * float64(time.Second))
}

func (o objectStore) Put(f volume.Object, content []byte, done func(error)) {
	o.call("put", f.Bucket, f.Size, true, func() (int64, error) {
		f.Written = o.cluster.Now()
		return 0, o.cluster.Disks.Objects().Put(f, content)
	}, done)
}

func (o objectStore) Get(bucket, key string, done func(volume.Object, []byte, error)) {
	var f volume.Object
	var content []byte
	o.call("get", bucket, 0, false, func() (_ int64, err error) {
		f, content, err = o.cluster.Disks.Objects().Get(bucket, key)
		return f.Size, err
	}, func(err error) { done(f, content, err) })
}

func (o objectStore) List(bucket, prefix string, done func([]volume.Object, error)) {
	var found []volume.Object
	o.call("list", bucket, 0, false, func() (int64, error) {
		found = o.cluster.Disks.Objects().List(bucket, prefix)
		return 0, nil
	}, func(err error) { done(found, err) })
}

func (o objectStore) Delete(bucket, key string, done func(error)) {
	o.call("delete", bucket, 0, true, func() (int64, error) {
		return 0, o.cluster.Disks.Objects().Delete(bucket, key)
	}, done)
}
