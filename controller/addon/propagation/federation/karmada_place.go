package federation

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

type placement struct {
	ClusterAffinity   affinity `json:"clusterAffinity"`
	ClusterAffinities []struct {
		affinity           `json:",inline"`
		AffinityName       string `json:"affinityName"`
		OverflowAffinities []any  `json:"overflowAffinities"`
	} `json:"clusterAffinities"`
	SpreadConstraints []struct {
		SpreadByField string `json:"spreadByField"`
		SpreadByLabel string `json:"spreadByLabel"`
		MaxGroups     int    `json:"maxGroups"`
		MinGroups     int    `json:"minGroups"`
	} `json:"spreadConstraints"`
	ReplicaScheduling  *scheduling    `json:"replicaScheduling"`
	WorkloadAffinity   map[string]any `json:"workloadAffinity"`
	ClusterTolerations []any          `json:"clusterTolerations"` // no cluster has a taint
}

type affinity struct {
	ClusterNames  []string              `json:"clusterNames"`
	Exclude       []string              `json:"exclude"`
	LabelSelector *metav1.LabelSelector `json:"labelSelector"`
	FieldSelector struct {
		MatchExpressions []metav1.LabelSelectorRequirement `json:"matchExpressions"`
	} `json:"fieldSelector"`
}

type scheduling struct {
	ReplicaSchedulingType     string `json:"replicaSchedulingType"`
	ReplicaDivisionPreference string `json:"replicaDivisionPreference"`
	WeightPreference          struct {
		StaticWeightList []struct {
			TargetCluster affinity `json:"targetCluster"`
			Weight        int32    `json:"weight"`
		} `json:"staticWeightList"`
		DynamicWeight string `json:"dynamicWeight"`
	} `json:"weightPreference"`
}

// has reports whether a cluster meets all parts of an affinity (pkg/util/selector.go:ClusterMatches). A cluster has no provider.
func (a *affinity) has(c Cluster) bool {
	for _, e := range a.FieldSelector.MatchExpressions {
		values := map[string][]string{"region": {c.Region}, "zone": c.Zones}[e.Key]
		if slices.ContainsFunc(values, func(v string) bool { return slices.Contains(e.Values, v) }) != (e.Operator == metav1.LabelSelectorOpIn) {
			return false
		}
	}
	return !slices.Contains(a.Exclude, c.Name) && (a.LabelSelector == nil || selects(a.LabelSelector, c.Labels)) &&
		(len(a.ClusterNames) == 0 || slices.Contains(a.ClusterNames, c.Name))
}

func (p *placement) check(o *Object) *Error {
	const at = "spec.placement."
	for i, s := range p.SpreadConstraints {
		if s.SpreadByLabel != "" || cmp.Or(s.SpreadByField, "cluster") != "cluster" {
			return &Error{o, fmt.Sprintf(at+"spreadConstraints[%d]", i), "Karmada's spreading is simulated only by cluster", "name the clusters in clusterAffinity"}
		}
	}
	for i, a := range p.ClusterAffinities {
		if a.OverflowAffinities != nil {
			return notModelled(o, fmt.Sprintf(at+"clusterAffinities[%d].overflowAffinities", i), "remove it")
		}
	}
	switch s := p.ReplicaScheduling; {
	case p.WorkloadAffinity != nil:
		return notModelled(o, at+"workloadAffinity", "name the clusters in clusterAffinity")
	case s == nil:
	case !slices.Contains([]string{"", "Duplicated", "Divided"}, s.ReplicaSchedulingType):
		return &Error{o, at + "replicaScheduling.replicaSchedulingType", fmt.Sprintf("unknown type %q", s.ReplicaSchedulingType), "use Duplicated or Divided"}
	case !slices.Contains([]string{"", "Weighted", "Aggregated"}, s.ReplicaDivisionPreference):
		return &Error{o, at + "replicaScheduling.replicaDivisionPreference", fmt.Sprintf("unknown preference %q", s.ReplicaDivisionPreference), "use Weighted or Aggregated"}
	}
	return nil
}

// choose returns the clusters of a placement. Of several affinities the first that has enough clusters counts
// (pkg/scheduler/scheduler.go:scheduleResourceBindingWithClusterAffinities). Where only some may be used, it takes those with the most room.
func (p *placement) choose(o *Object, among []Cluster) ([]Cluster, *Error) {
	least, most := 1, len(among)
	for _, s := range p.SpreadConstraints {
		least, most = max(least, s.MinGroups), min(most, cmp.Or(max(s.MaxGroups, 0), most))
	}
	chosen := only(among, p.ClusterAffinity.has)
	for _, a := range p.ClusterAffinities {
		if chosen = only(among, a.has); len(chosen) >= least {
			break
		}
	}
	if len(chosen) < least {
		return nil, tooFew(o, among, len(chosen), least)
	}
	best := slices.SortedFunc(slices.Values(chosen), roomier)[:min(most, len(chosen))]
	return only(chosen, func(c Cluster) bool {
		return slices.ContainsFunc(best, func(b Cluster) bool { return b.Name == c.Name })
	}), nil
}

// roomier sorts clusters by their free room. Karmada estimates how many replicas fit; here the number of nodes stands for that.
func roomier(a, b Cluster) int { return cmp.Or(b.Nodes-a.Nodes, strings.Compare(a.Name, b.Name)) }

// divides reports whether the replicas are divided. That is the default as soon as a policy has replicaScheduling at all
// (pkg/apis/policy/v1alpha1/propagation_types.go:ReplicaSchedulingStrategy).
func (s *scheduling) divides() bool { return s != nil && s.ReplicaSchedulingType != "Duplicated" }

// weights returns the weight of each cluster (pkg/scheduler/core/division_algorithm.go:getStaticWeightInfoList). Aggregated assumes that the
// cluster with the most room has enough for all replicas.
func (s *scheduling) weights(clusters []Cluster) []int64 {
	weights := make([]int64, len(clusters))
	for i, c := range clusters {
		switch {
		case s.ReplicaDivisionPreference == "Aggregated":
			if c.Name == slices.MinFunc(clusters, roomier).Name {
				weights[i] = 1
			}
		case s.WeightPreference.DynamicWeight != "":
			weights[i] = int64(c.Nodes)
		default:
			for _, w := range s.WeightPreference.StaticWeightList {
				if w.TargetCluster.has(c) {
					weights[i] = max(weights[i], int64(w.Weight))
				}
			}
		}
	}
	if !slices.ContainsFunc(weights, func(w int64) bool { return w > 0 }) {
		return slices.Repeat([]int64{1}, len(clusters))
	}
	return weights
}

// mostDivided bounds the work for a number of replicas that no run could have.
const mostDivided = 1 << 20

// divide returns the replicas of each cluster by Webster's method: the next one goes to the highest weight / (2 × replicas + 1), and of equals to
// the one with fewer replicas (pkg/util/helper/webstermethod.go). Then the first name wins; Karmada takes the first or the last, by the object's UID.
func (s *scheduling) divide(replicas int64, clusters []Cluster) []int64 {
	weights, shares := s.weights(clusters), make([]int64, len(clusters))
	for n := min(replicas, mostDivided); n > 0 && len(clusters) > 0; n-- {
		best := 0
		for i := range clusters {
			if cmp.Or(cmp.Compare(weights[i]*(2*shares[best]+1), weights[best]*(2*shares[i]+1)), cmp.Compare(shares[best], shares[i]),
				strings.Compare(clusters[best].Name, clusters[i].Name)) > 0 {
				best = i
			}
		}
		shares[best]++
	}
	return shares
}
