package lang

import (
	"maps"
	"slices"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/source"
)

// Adapted has a user's manifests before and after sim adapted them to its models. Files that the user applies later
// get the same changes.
type Adapted struct {
	Namespace string         // of the objects that name none; "" is default
	Before    []*source.Node // with stand-ins for their secrets
	After     []Manifest
}

// Implied is what the reader of a scenario derives from the files of its steps, among other things.
type Implied struct {
	defined, derived kinds.Catalog
	runs             map[string]Processes // by cluster
}

// ImpliedIn returns what the reader has derived for a scenario.
func ImpliedIn(s *Scenario) *Implied {
	implied := &Implied{s.Defined, s.Derived, map[string]Processes{}}
	for _, cluster := range s.ClusterNames() {
		implied.runs[cluster] = s.In(cluster).Runs
	}
	return implied
}

// AddStep appends a step to a scenario, together with what its files imply.
func AddStep(s *Scenario, step Step) {
	s.Steps = append(s.Steps, step)
	k, _ := step.Do.(Kubectl)
	if k.Implies == nil {
		return
	}
	s.Defined, s.Derived = k.Implies.defined, k.Implies.derived
	s.Runs, s.Clusters = k.Implies.completed(s.Here, s.Runs), slices.Clone(s.Clusters)
	for i, site := range s.Clusters {
		s.Clusters[i].Runs = k.Implies.completed(site.Name, site.Runs)
		s.Clusters[i].Others = s.scoped(site.Others)
	}
	s.Others, s.Steps = s.scoped(s.Others), slices.Clone(s.Steps)
	for i := range s.Steps {
		if earlier, is := s.Steps[i].Do.(Kubectl); is {
			earlier.Files = maps.Clone(earlier.Files)
			for name, objects := range earlier.Files {
				earlier.Files[name] = s.scoped(objects)
			}
			s.Steps[i].Do = earlier
		}
	}
}

// scoped takes the namespace from the objects of cluster-scoped kinds that were read before their definitions.
func (s *Scenario) scoped(objects []Manifest) []Manifest {
	objects, custom := slices.Clone(objects), slices.Concat(s.Derived, s.Defined)
	for i, m := range objects {
		if names, _ := custom.Find(kinds.Of(m.Object)); names.Cluster && m.Object.GetNamespace() != "" {
			objects[i].Object = m.Object.DeepCopyObject().(Object)
			objects[i].Object.SetNamespace("")
		}
	}
	return objects
}

// completed returns the processes of a cluster together with those of new StatefulSets.
func (i *Implied) completed(cluster string, had Processes) Processes {
	if len(i.runs[cluster]) == 0 {
		return had
	}
	all := maps.Clone(i.runs[cluster])
	maps.Copy(all, had)
	return all
}
