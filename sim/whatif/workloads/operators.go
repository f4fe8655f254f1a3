package workloads

import (
	"encoding/json"
	"slices"
	"strings"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios/operated"
	"statefulsim/scenarios/source"
)

// operatorsPods returns the databases of operators that create pods themselves, by the labels of the pods, and the other workloads
// (cloudnative-pg: docs/src/labels_annotations.md; strimzi: operator-common, Labels.java).
func operatorsPods(workloads []*Workload) (all []*Database, rest []*Workload) {
	kafkas := map[string]*Database{}
	for _, w := range workloads {
		if w.Set != nil || !w.mayStore() {
			rest = append(rest, w)
			continue
		}
		labels := w.Pods[0].Labels
		d, cluster := &Database{Namespace: w.Namespace, Name: w.Name, Members: []Member{{Workload: w}}}, labels["strimzi.io/cluster"]
		switch {
		case labels["cnpg.io/cluster"] != "":
			d.Software, d.Needs, d.Leads, d.Primary = "PostgreSQL", Primary, true, w.Primary
		case cluster != "" && labels["strimzi.io/name"] == cluster+"-zookeeper":
			d.Software, d.Needs, d.Leads, d.Voters, d.Members[0].Votes = "ZooKeeper", Majority, true, w.Replicas, true
		case cluster != "" && labels["strimzi.io/name"] == cluster+"-kafka":
			if kafkas[cluster] == nil {
				kafkas[cluster] = &Database{Namespace: w.Namespace, Name: cluster, Software: "Kafka", clustered: true}
				all = append(all, kafkas[cluster])
			}
			kafkas[cluster].addPool(Member{Workload: w, Votes: labels["strimzi.io/controller-role"] == "true"})
			continue
		default:
			rest = append(rest, w)
			continue
		}
		all = append(all, d)
	}
	return all, rest
}

func (d *Database) addPool(m Member) {
	if d.Members = append(d.Members, m); m.Votes {
		d.Needs, d.Voters = Majority, d.Voters+m.Replicas
	}
}

// operatedRuns returns what the sets of a namespace run according to the resources of their operators, in the words of --runs. The operators
// themselves are not simulated: they would write to objects that the real ones have made in another way.
func (k *Known) operatedRuns(namespace string) map[string]string {
	var resources []*source.Node
	for _, obj := range k.objects[namespace] {
		o, is := obj.(*kinds.Other)
		if is && slices.ContainsFunc(operated.Operators, func(op *operated.Operator) bool { return op.Group == o.GroupVersionKind().Group }) {
			text, _ := json.Marshal(o) // it was read from JSON
			if n := source.ParseManifest(source.NewText("", text), string(text), func(source.Problem) {}); n != nil {
				resources = append(resources, n)
			}
		}
	}
	all := map[string]string{}
	for _, n := range resources {
		op := operated.Of(n)
		if op == nil || op.OwnsPods {
			continue
		}
		if d := op.Read(n, resources, func(string) string { return "" }); len(d.Problems) == 0 && d.Lacks == nil {
			for _, m := range d.Members {
				all[m.Set.Name], _, _ = strings.Cut(m.Runs, ",operator=")
			}
		}
	}
	return all
}
