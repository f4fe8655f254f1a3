package cluster

import (
	"errors"
	"hash/fnv"
	"io/fs"
	"path/filepath"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/addon/velero"
	"statefulsim/controller/store"
	"statefulsim/volume/files"
)

// transfer is a copy of files between a disk and a bucket.
type transfer struct {
	ended bool
	err   error
}

// moved begins a transfer with the first call for a name. Each call returns how far it is.
func (c *Cluster) moved(name string, begin func(*transfer)) (ended bool, err error) {
	t := c.transfers[name]
	if t == nil {
		if c.transfers == nil {
			c.transfers = map[string]*transfer{}
		}
		t = &transfer{}
		c.transfers[name] = t
		begin(t)
	}
	return t.ended, t.err
}

// Save copies a snapshot, or the live files of a claim. Those are read over some time. If they have changed by the end, the copy has parts of
// different moments, and a database that opens it finds it damaged.
func (b bucket) Save(name string, from velero.Source) (ended bool, err error) {
	if from.Volume != "" {
		return b.saveScratch(name, from.Place)
	}
	copy, size := b.name+"/"+name, b.dataOf(from.Claim.Namespace, from.Claim.Name)
	return b.moved(copy, func(t *transfer) {
		disk := b.diskOfClaim(from.Claim)
		save := func() error { return b.Disks.Duplicate(from.Snapshot, copy) }
		if from.Snapshot == "" {
			before := b.digest(disk)
			save = func() error { return b.Disks.Archive(disk, copy, b.digest(disk) != before) }
		}
		b.read(disk, size, func() {
			t.ended = true
			if t.err = b.put(name, nil, size); t.err == nil {
				t.err = save()
			}
		})
	})
}

// Load writes a copy to the disk of a claim. With a mark, that is done once a pod has mounted it, and the mark then shows the pod that it may
// start.
func (b bucket) Load(name string, to velero.Place, mark string) (ended bool, err error) {
	if to.Volume != "" {
		return b.loadScratch(name, to, mark)
	}
	if mark != "" && b.mountedBy(to.Claim) == nil {
		return false, nil
	}
	disk := b.diskOfClaim(to.Claim)
	return b.moved(b.name+"/"+name+" to "+to.Claim.String()+" for "+mark, func(t *transfer) {
		if t.err = b.fault(false); t.err != nil {
			t.ended = true
			return
		}
		f, _, err := b.Disks.Objects().Get(b.name, name)
		if t.ended, t.err = err != nil, err; err != nil {
			return
		}
		b.transfer(disk, f.Size, func() {
			t.ended, t.err = true, b.Disks.Fill(disk, b.name+"/"+name)
			if t.err == nil && mark != "" {
				t.err = leave(b.Disks.Path(disk), mark)
			}
		})
	})
}

// markPoll is how often a restored pod looks for its mark (cmd/velero-restore-helper).
const markPoll = time.Second

// marksDir is where the node agent leaves the marks of restores on a volume.
const marksDir = ".velero"

func leave(volume, mark string) error {
	dir := filepath.Join(volume, marksDir)
	if err := files.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	return files.WriteFile(filepath.Join(dir, mark), nil, 0o644)
}

// awaitRestored ends the init container that holds a pod back until its files are restored.
func (p *Process) awaitRestored() {
	s := p.Sandbox
	if p.Ended {
		return
	}
	spec := s.spec(p.Container)
	for _, mount := range spec.VolumeMounts {
		for i := range s.Pod.Spec.Volumes {
			v := &s.Pod.Spec.Volumes[i]
			if v.Name != mount.Name || len(spec.Args) == 0 {
				continue
			}
			mark := filepath.Join(p.volume(&mount).dir, marksDir, spec.Args[0])
			if _, err := files.Stat(mark); err != nil {
				p.cluster().After(markPoll, p.awaitRestored)
				return
			}
		}
	}
	p.complete()
}

// diskOfClaim returns the disk behind a claim, or "".
func (c *Cluster) diskOfClaim(key store.Key) string {
	claim, found := store.Get[*corev1.PersistentVolumeClaim](c.Store.View(), key.Namespace, key.Name)
	if !found {
		return ""
	}
	if volume, found := store.Get[*corev1.PersistentVolume](c.Store.View(), "", claim.Spec.VolumeName); found {
		return c.diskOf(volume)
	}
	return ""
}

// mountedBy returns a pod that has mounted a claim, or nil.
func (c *Cluster) mountedBy(claim store.Key) *Sandbox {
	for _, m := range c.Machines {
		for pod := range store.PodsOn(c.Store.View(), m.Place.Node) {
			if s := m.Pods[pod.UID]; s != nil && pod.Namespace == claim.Namespace && s.Volumes[claim.Name] != "" {
				return s
			}
		}
	}
	return nil
}

// read calls f when this many bytes have been read from a disk. A frozen file system can be read.
func (c *Cluster) read(disk string, bytes int64, f func()) {
	if c.Disks.Delay(disk) >= frozen {
		disk = ""
	}
	c.transfer(disk, bytes, f)
}

// digest returns a hash of the files on a disk, as programs have written them.
func (c *Cluster) digest(disk string) uint64 {
	c.Flush(disk)
	sum := fnv.New64a()
	err := fs.WalkDir(files.DirFS(c.Disks.Path(disk)), ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		content, err := files.ReadFile(filepath.Join(c.Disks.Path(disk), path))
		sum.Write([]byte(path))
		sum.Write(content)
		return err
	})
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		c.Fail("read disk "+disk, err)
	}
	return sum.Sum64()
}
