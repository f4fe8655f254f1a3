package cluster

import (
	"cmp"
	"slices"

	"statefulsim/controller/addon/velero"
	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// startVelero starts Velero's server when the cluster gets the first object that it acts on. Clusters without such objects have no server.
func (c *Cluster) startVelero(kind store.Kind) {
	if !slices.Contains(velero.Kinds, kind) || c.component(veleroServer) != nil {
		return
	}
	unwatched := slices.DeleteFunc(store.Kinds(), func(kind store.Kind) bool { return slices.Contains(velero.Kinds, kind) })
	c.AddComponent(veleroServer, unwatched...).Add(veleroServer, func() Reconciler { return velero.New(veleroHost{c}) })
}

// veleroHost is the surroundings of Velero's server. It implements velero.Host.
type veleroHost struct{ *Cluster }

// Log adds a line to the trace. Info is for those who read all of it, and a warning is a headline if data is missing from a copy.
func (h veleroHost) Log(about store.Object, line velero.Line) {
	e := trace.Event{Verb: trace.VerbLog, Kind: store.KindOf(about).String(), Name: trace.Name(about.GetNamespace(), about.GetName()), Detail: line.Text, Level: trace.Detail}
	if line.Without != nil || line.Topic != 0 {
		e.Data = line
	}
	switch line.Level {
	case velero.Warning:
		e.Reason, e.Level = "Warning", trace.Normal
		if line.Without != nil {
			e.Level = trace.Headline
		}
	case velero.Undecided:
		e.Reason, e.Level = trace.ReasonUndecided, trace.Headline
	case velero.Error:
		e.Reason, e.Level = "Error", trace.Headline
	}
	h.Tell(e)
}

func (h veleroHost) Bucket(name string) velero.Bucket { return bucket{h.Cluster, name} }

// bucket is a bucket of the object store. The files of volumes are stored as snapshots of the disks; the object store knows their sizes.
type bucket struct {
	*Cluster
	name string
}

// fault returns why the object store carries out no request. What it takes for one is left out, except for the files of volumes.
func (b bucket) fault(write bool) error {
	if all := b.Disks.Objects(); !all.Away(b.name) {
		return all.Fault(b.name, write)
	}
	return workload.ErrTimeout
}

func (b bucket) Put(name string, content []byte) error {
	return b.put(name, content, int64(len(content)))
}

func (b bucket) put(name string, content []byte, size int64) error {
	if err := b.fault(true); err != nil {
		return err
	}
	return b.checked(b.Disks.Objects().Put(volume.Object{Bucket: b.name, Key: name, Size: size, Written: b.Now()}, content))
}

func (b bucket) Get(name string) ([]byte, error) {
	if err := b.fault(false); err != nil {
		return nil, err
	}
	_, content, err := b.Disks.Objects().Get(b.name, name)
	return content, b.checked(err)
}

func (b bucket) List(prefix string) (names []string, err error) {
	if err := b.fault(false); err != nil {
		return nil, err
	}
	for _, f := range b.Disks.Objects().List(b.name, prefix) {
		names = append(names, f.Key)
	}
	return names, nil
}

func (b bucket) Delete(prefix string) error {
	names, err := b.List(prefix)
	for _, name := range names {
		delete(b.transfers, b.name+"/"+name)
		err = cmp.Or(err, b.checked(b.Disks.Objects().Delete(b.name, name)), b.Disks.DropSnapshot(b.name+"/"+name))
	}
	return err
}

// checked passes on an error of the simulated store. Those of the host end the run.
func (b bucket) checked(err error) error {
	if b.Disks.Refused(err) != nil {
		b.Fail("object store", err)
	}
	return err
}
