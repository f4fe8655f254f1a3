package against

import (
	"fmt"
	"slices"
	"strings"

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
		dir := madeEphemeral(inventory.Volumes(was.Source()), inventory.Volumes(is.Source()))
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

// madeEphemeral returns the first directory that was stored on a lasting volume and no longer is, or "".
func madeEphemeral(before, after []inventory.Volume) string {
	var stored []string
	for _, v := range before {
		if v.Stores() && !v.System {
			stored = append(stored, v.Paths...)
		}
	}
	isNew := func(dir string) bool { return !slices.Contains(stored, dir) }
	mayHaveMoved := slices.ContainsFunc(after, func(v inventory.Volume) bool {
		return v.Stores() && !v.System && slices.ContainsFunc(v.Paths, isNew)
	})
	for _, dir := range stored {
		if mount, lasts := mountOf(dir, after); !lasts && (mount == dir || !mayHaveMoved) {
			return dir
		}
	}
	return ""
}

// mountOf returns the innermost mount that contains a directory, or "", and whether its volume lasts.
func mountOf(dir string, volumes []inventory.Volume) (mount string, lasts bool) {
	for _, v := range volumes {
		for _, at := range v.Paths {
			if strings.HasPrefix(dir+"/", at+"/") && (len(at) > len(mount) || at == mount && v.Lasts) {
				mount, lasts = at, v.Lasts
			}
		}
	}
	return mount, lasts
}

// storesData reports whether the pods of an object can write to a lasting volume. The object may be nil.
func (o *object) storesData() bool {
	return o != nil && slices.ContainsFunc(inventory.Volumes(o.Source()), inventory.Volume.Stores)
}
