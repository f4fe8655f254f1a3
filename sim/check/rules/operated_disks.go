package rules

import "statefulsim/scenarios/operated"

// onLocalDisks finds a database of an operator that cannot follow its pods to another node, because its volumes are node-local disks.
func (s *subject) onLocalDisks(d *operated.Database) []Spot {
	local := d.OnLocalDisks
	if local == nil || !s.Manifests.OnMachines(s.Set) || s.OneNode && s.Replicas > 1 {
		return nil
	}
	return []Spot{{Object: operated.Title(local.In), In: manifestOf(local.In), Path: local.Path, What: local.What, Why: local.Why, heed: local.Heed,
		Explains: []string{"out-of-service", "node-upgrade"}, OfResource: true}}
}
