package elastic

import "statefulsim/sim/internal/database/partitions/layout"

func (st *state) countZones() int {
	zones := map[string]bool{}
	for _, n := range st.Nodes {
		if n.data() && n.Zone != "" {
			zones[n.Zone] = true
		}
	}
	return len(zones)
}

// crowds reports whether a copy on a node, in place of the one on a disk, is more than its zone's share (AwarenessAllocationDecider.java).
func (a *allocator) crowds(ix *index, sh *shard, n *node, replaces string) bool {
	if a.zones == 0 || n.Zone == "" {
		return false
	}
	there := 1
	for _, c := range sh.Copies {
		if c.Stage != away && c.Disk != replaces && a.onDisk(c.Disk).Zone == n.Zone {
			there++
		}
	}
	return there > (ix.Copies+a.zones-1)/a.zones
}

// spread gives an index started copies on some disks, as if it had been balanced long ago.
func (a *allocator) spread(ix *index, disks []string) {
	zoneOf := func(disk string) string {
		if a.zones == 0 {
			return ""
		}
		return a.onDisk(disk).Zone
	}
	disks = layout.Alternating(disks, zoneOf)
	for n := range ix.Shards {
		on, sh := layout.Across(layout.InTurn(disks, n, len(disks)), ix.Copies, zoneOf), &ix.Shards[n]
		*sh = shard{Term: a.Version, Primary: on[0]}
		for _, disk := range on {
			if !a.crowds(ix, sh, a.onDisk(disk), "") {
				sh.Copies = append(sh.Copies, placed{Node: nameOf(disk), Disk: disk, ID: a.Version, Stage: started, InSync: true})
			}
		}
	}
}
