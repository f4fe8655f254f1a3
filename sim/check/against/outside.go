package against

import (
	"fmt"
	"slices"

	"statefulsim/sim/view/inventory"
)

// This file compares the workloads that hold data outside StatefulSets. No drill covers them.

// isListed reports whether either version's inventory has an object for some reason.
func (c *Comparison) isListed(o *object, reason inventory.Reason) bool {
	if o.Source() == nil {
		return false
	}
	id := inventory.ObjectOf(o.Source())
	return c.before.inventory.With(reason).Has(id) || c.after.inventory.With(reason).Has(id)
}

// bearsOnOutsideData reports whether an object is such a workload, or storage or settings that one names.
func (c *Comparison) bearsOnOutsideData(o *object) bool {
	namedBy := map[string][]string{
		"PersistentVolumeClaim": {"claimName"}, "ConfigMap": {"name"}, "Secret": {"name", "secretName"},
	}
	for _, holder := range slices.Concat(c.before.outside, c.after.outside) {
		names := func(key string) bool { return holder.has(key, o.Object.GetName()) }
		isNear := holder.Object.GetNamespace() == o.Object.GetNamespace()
		if holder.same(o) || isNear && slices.ContainsFunc(namedBy[o.kind], names) {
			return true
		}
	}
	return false
}

// findLostVolumes reports the directories that such a workload takes off persistent storage.
func (c *Comparison) findLostVolumes() {
	for _, was := range c.before.outside {
		is := c.after.find(was)
		if is == nil {
			continue
		}
		before, after := inventory.Volumes(was.Source()), inventory.Volumes(is.Source())
		dir := madeEphemeral(before, after)
		if stillHoldsData := slices.Contains(c.after.outside, is); stillHoldsData && firstLasting(after) == "" {
			dir = firstLasting(before)
		}
		if dir == "" {
			continue
		}
		f := &Finding{
			Kind: Worse, ID: wiped, Accepted: c.accepts(wiped, is), Place: c.after.place(is.Pos), about: is.String(),
			Says:   fmt.Sprintf("%s no longer keeps %s on a persistent volume.", is, dir),
			Detail: "The directory is empty after this change, and again in each new pod.",
		}
		for _, e := range c.edits {
			if e.after == is && e.in("volumes", "volumeMounts") {
				f.Causes = append(f.Causes, c.cause(e, nil))
			}
		}
		c.add(f)
	}
}

// madeEphemeral returns the first directory that was on a lasting volume and is now on an ephemeral one, or "".
func madeEphemeral(before, after []inventory.Volume) string {
	for _, is := range after {
		for _, dir := range is.Paths {
			lasted := func(was inventory.Volume) bool { return was.Lasts && slices.Contains(was.Paths, dir) }
			if !is.Lasts && slices.ContainsFunc(before, lasted) {
				return dir
			}
		}
	}
	return ""
}

// firstLasting returns the first directory on a lasting volume, or "".
func firstLasting(volumes []inventory.Volume) string {
	for _, v := range volumes {
		if v.Lasts && v.Paths != nil {
			return v.Paths[0]
		}
	}
	return ""
}
