package raftnode

import (
	"runtime"
	"slices"
	"sync"
	"time"
)

// uses are the uses of a disk that are under way, in the order in which they began.
type uses struct {
	mu  sync.Mutex // never held across a wait
	all []*use
}

type use struct {
	what  DiskUse
	n     uint64 // counts the uses of the disk
	began time.Time
	until time.Time
	timer *time.Timer
}

// wait waits for the duration of one use of the disk.
func (d *disk) wait(what DiskUse) error {
	n := d.used.Add(1) - 1
	takes := max(d.latency(n), 1)
	now := time.Now()
	u := &use{what, n, now, now.Add(takes), time.NewTimer(takes)}
	d.uses.begin(u)
	defer d.uses.end(u)
	select {
	case <-u.timer.C:
	case <-d.dead:
	}
	if closed(d.dead) {
		return errDead
	}
	return nil
}

func (a *uses) begin(u *use) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.all = append(a.all, u)
	if runtime.GOARCH == "wasm" && u.what == ReadSnapshot {
		a.overtake(u)
	}
}

// overtake makes the newest use swap places with the first of its kind that began at the same instant. After a restore, a leader wakes its
// goroutines for all followers at once, and each reads the snapshot. Go runs first the goroutine that was woken last, except in WebAssembly
// (runtime/proc.go:runqput). Without the swap, the followers would get each other's latencies there.
func (a *uses) overtake(u *use) {
	at := slices.IndexFunc(a.all, func(other *use) bool { return other.what == u.what && other.began.Equal(u.began) })
	first := a.all[at]
	a.all[at], a.all[len(a.all)-1] = u, first
	u.n, first.n, u.until, first.until = first.n, u.n, first.until, u.until
	u.timer.Reset(time.Until(u.until))
	first.timer.Reset(time.Until(first.until))
}

func (a *uses) end(u *use) {
	u.timer.Stop()
	a.mu.Lock()
	defer a.mu.Unlock()
	a.all = slices.DeleteFunc(a.all, func(other *use) bool { return other == u })
}

// DiskMended says that the disk is faster than before: uses under way now end as soon as if they began now.
func (p *Peer) DiskMended() {
	d := p.disk
	d.uses.mu.Lock()
	defer d.uses.mu.Unlock()
	for i, u := range d.uses.all {
		takes := max(d.latency(u.n), 1) + time.Duration(i) // no two end at once, even if all take the same time
		if until := time.Now().Add(takes); until.Before(u.until) {
			u.until = until
			u.timer.Reset(takes)
		}
	}
}
