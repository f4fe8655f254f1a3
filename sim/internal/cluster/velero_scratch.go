package cluster

import (
	"io/fs"

	"statefulsim/controller/addon/velero"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/script"
	"statefulsim/volume/files"
)

// This file copies the files of volumes that last as long as their pod: those of the kind emptyDir.

func (c *Cluster) sandboxOf(pod store.Key) *Sandbox {
	for _, m := range c.Machines {
		for live := range store.PodsOn(c.Store.View(), m.Place.Node) {
			if s := m.Pods[live.UID]; s != nil && store.KeyOf(live) == pod {
				return s
			}
		}
	}
	return nil
}

func (s *Sandbox) scratchOf(volume string) string { return string(s.Pod.UID) + "/" + volume }

// saveScratch copies the files of a pod's volume to the bucket.
func (b bucket) saveScratch(name string, from velero.Place) (ended bool, err error) {
	s := b.sandboxOf(from.Pod)
	if s == nil {
		return true, nil
	}
	copy := b.name + "/" + name
	return b.moved(copy, func(t *transfer) {
		size := weightOf(b.Disks.Scratch(s.scratchOf(from.Volume)))
		b.transfer("", size, func() {
			t.ended = true
			if t.err = b.put(name, nil, size); t.err == nil {
				t.err = b.Disks.ArchiveScratch(s.scratchOf(from.Volume), copy)
			}
		})
	})
}

// loadScratch writes a copy to the volume of a pod that has started.
func (b bucket) loadScratch(name string, to velero.Place, mark string) (ended bool, err error) {
	s := b.sandboxOf(to.Pod)
	if s == nil {
		return false, nil
	}
	return b.moved(b.name+"/"+name+" to "+s.scratchOf(to.Volume), func(t *transfer) {
		if t.err = b.fault(false); t.err != nil {
			t.ended = true
			return
		}
		f, _, err := b.Disks.Objects().Get(b.name, name)
		if t.ended, t.err = err != nil, err; err != nil {
			return
		}
		b.transfer("", f.Size, func() {
			t.ended, t.err = true, b.Disks.FillScratch(s.scratchOf(to.Volume), b.name+"/"+name)
			if t.err == nil {
				t.err = leave(b.Disks.Scratch(s.scratchOf(to.Volume)), mark)
			}
		})
	})
}

// weightOf returns how many bytes the files in a directory stand for.
func weightOf(dir string) (bytes int64) {
	_ = files.WalkDir(dir, func(file string, entry fs.DirEntry, err error) error { // without a directory there are no files
		if err == nil && entry.Type().IsRegular() {
			bytes += script.Weight(file)
		}
		return nil
	})
	return bytes
}
