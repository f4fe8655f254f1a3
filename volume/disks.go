// Package volume keeps the disks of a cluster: one directory each, all below one root, and the nodes that each is attached to.
// A disk belongs to its ID alone: it keeps its content whatever nodes it is attached to, until it is deleted.
package volume

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"sync"

	"statefulsim/volume/files"
)

// Errors that a caller may want to distinguish.
var (
	ErrNotFound          = errors.New("no such volume")
	ErrExists            = errors.New("the volume exists already")
	ErrAttached          = errors.New("the volume is still attached")
	ErrAttachedElsewhere = errors.New("the volume is attached to another node")
	ErrNotEmpty          = errors.New("the directory is not empty")
	ErrInUse             = fmt.Errorf("%w: another run uses it, or has left its volumes there", ErrNotEmpty)
)

// temporaryPrefix begins the name of a temporary root.
const temporaryPrefix = "statefulsim-"

// The directories below the root.
const (
	volumesDir   = "volumes"
	scratchDir   = "scratch"
	imagesDir    = "images" // what disks held when they began to lie about what is synced
	snapshotsDir = "snapshots"
	objectsDir   = "objects"
)

// Disks are all the disks of one world, and the file systems of its containers, which end with the containers. They are not
// safe for concurrent use.
type Disks struct {
	root      files.Root
	temporary *temporary // removes the root; nil for a root that stays
	disks     map[string]*disk
	snapshots map[string]copied
	objects   *Objects

	noted   sync.Mutex
	changed []string // see Changed
}

// disk is one volume: where it is attached, and what is wrong with it.
type disk struct {
	nodes   []string // sorted
	holders int      // how many programs have files of it open
	faults  []ongoing

	copyOf    string // the volume whose file system this one is a copy of; "" if it has its own
	corrupt   bool
	lost      bool // and a program still has files open
	powerLost bool // while a program had files open

	pace *pace // nil for a disk without limits
}

// Open prepares the disks below root, which must be empty and is created if it is missing. If root is "", it creates a
// temporary directory. Unless keep is set, Close removes that directory, or a later Open does if this process is killed. The
// error is a *RootError.
func Open(root string, keep bool) (*Disks, error) {
	d := &Disks{disks: map[string]*disk{}, snapshots: map[string]copied{}}
	dir, err := d.makeRoot(root, keep)
	if err == nil {
		d.root, err = files.OpenRoot(dir)
	}
	if err == nil && root != "" {
		err = claim(d.root)
	}
	d.objects = &Objects{root: d.root, known: map[[2]string]Object{}}
	if err != nil {
		if d.temporary != nil {
			_ = d.temporary.remove()
		}
		if root == "" {
			dir = temporaryParent()
		}
		return nil, &RootError{dir, root == "", err}
	}
	return d, nil
}

// makeRoot creates the directory if it is missing, and returns its absolute path.
func (d *Disks) makeRoot(root string, keep bool) (dir string, err error) {
	switch {
	case root != "":
		if dir, err = filepath.Abs(root); err != nil {
			return root, err
		}
		return dir, files.MkdirAll(dir, 0o755)
	case keep:
		return files.MkdirTemp(temporaryParent(), temporaryPrefix)
	}
	if d.temporary, err = makeTemporary(); err != nil {
		return "", err
	}
	return d.temporary.dir, nil
}

// claim takes an empty directory for one run. If several runs find it empty, the one that creates the directory for volumes
// wins.
func claim(root files.Root) error {
	entries, err := fs.ReadDir(root.FS(), ".")
	switch _, used := root.Stat(volumesDir); {
	case err != nil:
		return err
	case used == nil:
		return ErrInUse
	case len(entries) > 0:
		return ErrNotEmpty
	}
	if err := root.Mkdir(volumesDir, 0o755); !errors.Is(err, fs.ErrExist) {
		return err
	}
	return ErrInUse
}

// Objects returns the object store of the world.
func (d *Disks) Objects() *Objects { return d.objects }

// Root returns the directory that holds everything.
func (d *Disks) Root() string { return d.root.Name() }

// Create makes an empty volume. Its directory is created by the first write: most volumes of a large world are never written
// to.
func (d *Disks) Create(id string) error {
	if d.Has(id) {
		return fmt.Errorf("create volume %q: %w", id, ErrExists)
	}
	d.disks[id] = &disk{}
	return nil
}

// Delete removes a volume and its content. The volume must not be attached.
func (d *Disks) Delete(id string) error {
	v, err := d.find(id)
	if err == nil && len(v.nodes) > 0 {
		err = fmt.Errorf("%w to %s", ErrAttached, v.nodes[0])
	}
	if err == nil {
		err = d.empty(id, v)
	}
	if err != nil {
		return fmt.Errorf("delete volume %q: %w", id, err)
	}
	delete(d.disks, id)
	return nil
}

// Empty removes the content of a volume, corruption included.
func (d *Disks) Empty(id string) error {
	v, err := d.find(id)
	if err == nil {
		err = d.empty(id, v)
	}
	if err != nil {
		return fmt.Errorf("empty volume %q: %w", id, err)
	}
	return nil
}

func (d *Disks) empty(id string, v *disk) error {
	v.corrupt, v.lost, v.powerLost = false, false, false
	return cmp.Or(d.root.RemoveAll(within(volumesDir, id)), d.root.RemoveAll(within(imagesDir, id)))
}

// Has reports whether the volume exists.
func (d *Disks) Has(id string) bool { return d.disks[id] != nil }

// Attach attaches the volume to a node. If it is attached to another node, the error is ErrAttachedElsewhere unless many is
// set. Attaching it again changes nothing.
func (d *Disks) Attach(id, node string, many bool) error {
	v, err := d.find(id)
	if err != nil {
		return fmt.Errorf("attach volume %q to %s: %w", id, node, err)
	}
	at, attached := slices.BinarySearch(v.nodes, node)
	if attached {
		return nil
	}
	if len(v.nodes) > 0 && !many {
		return fmt.Errorf("attach volume %q to %s: %w, %s", id, node, ErrAttachedElsewhere, v.nodes[0])
	}
	v.nodes = slices.Insert(v.nodes, at, node)
	return nil
}

// Detach detaches the volume from a node. It does nothing if the volume is not attached there.
func (d *Disks) Detach(id, node string) error {
	v, err := d.find(id)
	if err != nil {
		return fmt.Errorf("detach volume %q from %s: %w", id, node, err)
	}
	if at, attached := slices.BinarySearch(v.nodes, node); attached {
		v.nodes = slices.Delete(v.nodes, at, at+1)
	}
	return nil
}

// AttachedTo returns the nodes that the volume is attached to, sorted.
func (d *Disks) AttachedTo(id string) []string {
	if v := d.disks[id]; v != nil {
		return slices.Clone(v.nodes)
	}
	return nil
}

// Path returns the directory of a volume. It may not exist until something is written there.
func (d *Disks) Path(id string) string { return d.path(volumesDir, id) }

// Scratch returns the directory of a container's own file system. It may not exist until something is written there.
func (d *Disks) Scratch(id string) string { return d.path(scratchDir, id) }

func (d *Disks) path(dir, id string) string { return filepath.Join(d.root.Name(), within(dir, id)) }

// DropScratch removes a container's own file system, if there is one.
func (d *Disks) DropScratch(id string) error {
	if err := d.root.RemoveAll(within(scratchDir, id)); err != nil {
		return fmt.Errorf("drop the file system of %q: %w", id, err)
	}
	return nil
}

// Clear removes all disks and file systems, so that another world can begin.
func (d *Disks) Clear() error {
	clear(d.disks)
	clear(d.snapshots)
	d.objects = &Objects{root: d.root, known: map[[2]string]Object{}}
	d.changed = nil
	for _, dir := range []string{volumesDir, scratchDir, imagesDir, snapshotsDir, objectsDir} {
		if err := d.root.RemoveAll(dir); err != nil {
			return fmt.Errorf("clear the directory for volumes: %w", err)
		}
	}
	return nil
}

// Close ends the use of the disks, and removes them if they are temporary.
func (d *Disks) Close() error {
	_ = d.root.Remove(volumesDir) // fails unless it is empty
	err := d.root.Close()
	if d.temporary != nil {
		err = errors.Join(err, d.temporary.remove())
	}
	if err != nil {
		return fmt.Errorf("close the directory for volumes: %w", err)
	}
	return nil
}

func (d *Disks) find(id string) (*disk, error) {
	if v := d.disks[id]; v != nil {
		return v, nil
	}
	return nil, ErrNotFound
}
