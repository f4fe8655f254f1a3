package world

import (
	"fmt"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// spoilDisks makes all volumes of the target's pods fail until undo: they are full, read-only or slow, or report data as synced that is not.
// Corrupt or lost data is not restored. A raft peer that cannot write its term or open its log exits, like a process that panics. Processes
// of the kind plain have no files, so they are not affected.
func (c *watched) spoilDisks(a scenarios.Disk, step string) (undo func(), err error) {
	pods, err := c.pods(a.Target)
	if err != nil {
		return nil, err
	}
	var disks []string
	for _, s := range pods {
		own := c.DisksOf(s.Pod)
		if len(own) == 0 {
			return nil, fmt.Errorf("pod %s has no volume from a claim: add a volumeClaimTemplate to its set", s.Name())
		}
		disks = append(disks, own...)
	}
	for _, disk := range disks {
		if err := c.spoilDisk(disk, step, volume.Fault(a.Fault), a.By); err != nil {
			return nil, err
		}
	}
	return func() {
		for _, disk := range disks {
			if err := c.Disks.Mend(disk, step); err != nil {
				c.Fail("disk of volume "+c.Volumes[disk], err)
			}
			c.HastenDisk(disk)
		}
	}, nil
}

// spoilStorage makes an operation of the storage system fail or hang until undo. A call that hangs is never answered, even later.
func (c *watched) spoilStorage(a scenarios.Storage) (undo func(), err error) {
	nodes, err := c.affected(a.Target)
	if err != nil {
		return nil, err
	}
	return c.Faults.Storage.Begin(cluster.StorageFault{Operation: a.Operation, Hangs: a.How == "hangs", Nodes: nodes}), nil
}

func (c *watched) spoilDisk(disk, step string, fault volume.Fault, by time.Duration) error {
	c.Flush(disk)
	if err := c.Disks.Spoil(disk, step, fault, by); err != nil {
		c.heed("disk of volume "+c.Volumes[disk], err)
		return err
	}
	c.Spoilt[disk] = c.Tell(trace.Event{Verb: trace.VerbSpoil, Kind: trace.KindDisk, Name: c.Volumes[disk], Reason: trace.ReasonDiskFault, Detail: string(fault),
		Data: trace.DiskFault(fault), Level: trace.Normal})
	return nil
}

// loseStorage loses the content of all volumes of a CSI driver, and all its snapshots.
func (c *watched) loseStorage(driver, step string) error {
	disks := c.DisksBehind(driver)
	if len(disks) == 0 {
		return fmt.Errorf("no volume has the CSI driver %s: use the driver of a StorageClass, such as disk.csi.statefulsim", words.Quoted(driver))
	}
	for _, disk := range disks {
		if err := c.spoilDisk(disk, step, volume.Lost, 0); err != nil {
			return err
		}
	}
	return c.LoseSnapshots(driver)
}
