package stuck

import (
	"cmp"
	"slices"

	"statefulsim/sim/internal/fix"
	"statefulsim/sim/record"
)

// SetCluster says in which cluster a finding is, and where its commands are to run.
func (f *Finding) SetCluster(cluster string) {
	if f.Cluster = cluster; cluster == "" {
		return
	}
	f.Cure = slices.Clone(f.Cure)
	for i := range f.Cure {
		f.Cure[i].Within(cluster)
	}
}

// Within makes the commands of a cure name their cluster: the reader's current context may be another one.
func (c *Cure) Within(cluster string) {
	c.In = cmp.Or(c.In, cluster)
	c.Fix = c.Map(func(step *fix.Step) { step.In, step.Line = c.In, step.Line.In(c.In) })
}

// Name returns the object of a finding with its cluster: "Pod mysql-0 in west".
func (f *Finding) Name() string { return f.placed(f.Object) }

func (f *Finding) placed(objects string) string {
	if f.AboutClusters() {
		return objects
	}
	return record.InCluster(objects, f.Cluster)
}
