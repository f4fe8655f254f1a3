package parser

import (
	"cmp"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// checkFollows checks the sets that others follow, once the processes of all clusters are known.
func (r *reader) checkFollows(root *source.Node) {
	r.eachCluster(root, func(own *source.Node) {
		checked := map[string]bool{}
		for _, runs := range []*source.Node{own.Get("runs"), root.Get("runs")} {
			for i := 0; runs != nil && i < len(runs.Keys); i++ {
				set, n := runs.Keys[i].Name, runs.Values[i].Get("follows")
				if n == nil || checked[set] {
					continue
				}
				checked[set] = true
				if problem, cure := r.follows(lang.Side{Cluster: r.scenario.Here, Set: set}); problem != "" {
					r.Wrong(n, problem, cure)
				}
			}
		}
	})
}

// follows checks the set that one set follows.
func (r *reader) follows(side lang.Side) (problem string, cure words.Cure) {
	own := r.scenario.Runs[side.Set].Replication
	from, follows := r.scenario.SourceOf(side)
	switch {
	case own.Follows.By == "":
		return "", ""
	case own.Follows.Cluster != "":
		problem, cure = r.cluster(own.Follows.Cluster)
	case !follows:
		return words.Printable(side.Set) + " cannot follow itself", "name another StatefulSet, or another cluster"
	}
	if problem != "" || !follows {
		return problem, cure
	}
	if own.Recovers != "" {
		return "a set that follows gets its data from there, so it cannot recover from an archive", "remove recoverFrom"
	}
	return r.followed(side, from)
}

func (r *reader) followed(side, from lang.Side) (problem string, cure words.Cure) {
	defer r.enter(from.Cluster)()
	if problem, cure = r.known.set(from.Set); problem != "" {
		if slices.Contains(r.scenario.ClusterNames(), from.Set) {
			cure = from.Set + " is a cluster: write follows: {cluster: " + from.Set + "}"
		}
		return problem, cure
	}
	if runs := r.scenario.Runs[from.Set]; runs.Kind != lang.Replicated {
		return words.Printable(from.String()) + " runs " + cmp.Or(runs.Name(), lang.Plain) + ", but only a replicated database can be followed",
			"runs: {" + words.Printable(from.Set) + ": replicated}"
	}
	if _, ends := r.scenario.OriginOf(side); !ends {
		return "these sets follow each other in a circle, so none takes writes", "remove follows from the set that takes them at first"
	}
	return "", ""
}
