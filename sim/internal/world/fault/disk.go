package fault

import (
	"fmt"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// spoilDisks makes all volumes of the target's pods fail until undo: they are full, read-only or slow, or report data
// as synced that is not. Corrupt or lost data is not restored. A raft peer that cannot write its term or open its log
// exits, like a process that panics. Processes of the kind plain have no files, so they are not affected.
func (f *Injector) spoilDisks(a scenarios.Disk, step string) (undo func(), err error) {
	pods, err := f.targets.Pods(a.Target)
	if err != nil {
		return nil, err
	}
	var disks []string
	for _, s := range pods {
		own := f.site.DisksOf(s.Pod)
		if len(own) == 0 {
			return nil, fmt.Errorf("pod %s has no volume from a claim: add a volumeClaimTemplate to its set", s.Name())
		}
		disks = append(disks, own...)
	}
	for _, disk := range disks {
		if err := f.spoilDisk(disk, step, volume.Fault(a.Fault), a.By); err != nil {
			return nil, err
		}
	}
	return func() {
		for _, disk := range disks {
			if err := f.site.Disks.Mend(disk, step); err != nil {
				f.site.Fail("disk of volume "+f.site.Volumes[disk], err)
			}
			f.site.HastenDisk(disk)
		}
	}, nil
}

// spoilStorage makes an operation of the storage system fail or hang until undo. A call that hangs is never answered,
// even later.
func (f *Injector) spoilStorage(a scenarios.Storage) (undo func(), err error) {
	nodes, err := f.targets.Nodes(a.Target)
	if err != nil {
		return nil, err
	}
	return f.site.Faults.Storage.Begin(cluster.StorageFault{
		Operation: a.Operation, Hangs: a.How == "hangs", Nodes: nodes,
	}), nil
}

func (f *Injector) spoilDisk(disk, step string, fault volume.Fault, by time.Duration) error {
	f.site.Flush(disk)
	if err := f.site.Disks.Spoil(disk, step, fault, by); err != nil {
		f.heed("disk of volume "+f.site.Volumes[disk], err)
		return err
	}
	f.site.Spoilt[disk] = f.site.Tell(trace.Event{
		Verb: trace.VerbSpoil, Kind: trace.KindDisk, Name: f.site.Volumes[disk], Reason: trace.ReasonDiskFault,
		Detail: string(fault), Data: trace.DiskFault(fault), Level: trace.Normal,
	})
	return nil
}

// loseStorage loses the content of all volumes of a CSI driver, and all its snapshots.
func (f *Injector) loseStorage(driver, step string) error {
	disks := f.site.DisksBehind(driver)
	if len(disks) == 0 {
		return fmt.Errorf("no volume has the CSI driver %s: use the driver of a StorageClass, such as "+
			"disk.csi.statefulsim", words.Quoted(driver))
	}
	for _, disk := range disks {
		if err := f.spoilDisk(disk, step, volume.Lost, 0); err != nil {
			return err
		}
	}
	return f.site.LoseSnapshots(driver)
}

// heed stops the run on an error of the host computer, since the result of the simulation would be wrong.
func (f *Injector) heed(what string, err error) {
	if f.site.Disks.Refused(err) != nil {
		f.site.Fail(what, err)
	}
}
