package why

import (
	"cmp"
	"slices"
	"time"

	"statefulsim/sim/record"
)

// The rules know one cluster. In a run with several they are applied to each, and the findings say where they are.

// Clusters returns the recording of each cluster of a run. A recording that is of one cluster already is the only one.
func Clusters(rec *record.Recording) (each []*record.Recording) {
	if rec.All != nil || rec.Scenario == nil {
		return []*record.Recording{rec}
	}
	for _, name := range rec.Scenario.ClusterNames() {
		each = append(each, rec.Of(name))
	}
	return each
}

// findAll finds what is stuck in each cluster of a recording.
func (d Finder) findAll(rec *record.Recording, at, patience time.Duration, asked []string) []Finding {
	var each [][]Finding
	for _, one := range Clusters(rec) {
		found := d.find(one, at, patience, asked)
		for i := range found {
			found[i].SetCluster(one.Scenario.Here)
		}
		each = append(each, found)
	}
	return Joined(each)
}

// Joined makes one list of the findings of several clusters. Lost clusters and cut links stand before what may wait for them. What two clusters
// report alike, a link or two primaries, is kept once.
func Joined(each [][]Finding) (all []Finding) {
	if len(each) == 1 {
		return each[0]
	}
	for _, f := range slices.Concat(each...) {
		same := func(known Finding) bool {
			return known.Object == f.Object && known.Since == f.Since && known.Rule == f.Rule
		}
		if !f.AboutClusters() && !f.Breaks() || !slices.ContainsFunc(all, same) {
			all = append(all, f)
		}
	}
	rank := func(f *Finding) int {
		if f.AboutClusters() {
			return 2*f.Urgency() + 1
		}
		return 2 * f.Urgency()
	}
	slices.SortStableFunc(all, func(a, b Finding) int { return cmp.Compare(rank(&b), rank(&a)) })
	return all
}
