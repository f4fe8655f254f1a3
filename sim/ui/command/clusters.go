package command

import (
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
)

// CutContext removes the flag --context from a line of any kind. It returns the cluster that the flag names, or "" if the line has none.
func CutContext(line string, s *lang.Scenario) (rest, cluster string, err error) {
	all := pieces(line)
	at := slices.IndexFunc(all, func(word string) bool { return word == "--context" || strings.HasPrefix(word, "--context=") })
	if at < 0 {
		return line, "", nil
	}
	end := at + 1
	_, cluster, joined := strings.Cut(all[at], "=")
	if !joined && end < len(all) {
		cluster, end = all[end], end+1
	}
	cluster = strings.Trim(cluster, `"'`)
	switch names := s.ClusterNames(); {
	case len(s.Clusters) == 0:
		return "", "", mistake("this scenario has only one cluster", "leave out --context")
	case !slices.Contains(names, cluster):
		return "", "", mistake("no cluster is named "+words.Quoted(cluster), words.DidYouMean(cluster, names))
	}
	return strings.Join(slices.Delete(all, at, end), " "), cluster, nil
}

// clusters returns the names of the clusters, or nil if the scenario names none.
func (t *parser) clusters() []string {
	if len(t.scenario.Clusters) == 0 {
		return nil
	}
	return t.scenario.ClusterNames()
}

// others returns the clusters besides the one that is shown.
func (t *parser) others() []string {
	return slices.DeleteFunc(t.clusters(), func(name string) bool { return name == t.scenario.Here })
}

func (t *parser) regions() (names []string) {
	for i := range t.scenario.Clusters {
		if region := t.scenario.Clusters[i].Region; !slices.Contains(names, region) {
			names = append(names, region)
		}
	}
	return names
}

// wholeClusters returns the targets that are whole clusters.
func (t *parser) wholeClusters() []string {
	return append(prefixed("cluster ", t.clusters()), prefixed("region ", t.regions())...)
}

// offered reports whether completion offers a verb in this scenario.
func (t *parser) offered(v *verb) bool {
	return v.key == "" || len(t.scenario.Clusters) > 0 || !kindOf(v.key).NeedsClusters()
}

// forCluster offers the faults of the cluster that is shown, and of its links.
func (m *menu) forCluster() {
	region := lang.Target{Kind: lang.TargetRegion, Name: m.scenario.Region()}
	for _, f := range m.scene.Faults {
		if region.Name != m.name && slices.Contains(namesIn(f.Text), region.Name) {
			m.heal(f.Step)
		}
	}
	m.can("cut its power", "crash cluster %s", m.name)
	if len(m.scenario.ClustersOf(region)) > 1 {
		m.can("cut the power of its region "+region.Name, "crash region %s", region.Name)
	}
	m.can("cut it off from everything else", "cut cluster %s", m.name)
	for _, other := range m.others() {
		m.can("cut its link to "+other, "cut cluster %s from cluster %s", m.name, other)
		m.can("make its link to "+other+" slow and lossy", "degrade cluster %s to cluster %s latency=200ms loss=0.05", m.name, other)
	}
	for _, client := range m.clients() {
		m.can("move client "+client+" here", "move-client %s to %s", client, m.name)
	}
}

// moves offers to move a client to each cluster.
func (m *menu) moves() {
	for _, cluster := range m.clusters() {
		m.can("move it to "+cluster, "move-client %s to %s", m.name, cluster)
	}
}

// sides offers to change which set takes the writes, for one of several sets that follow each other.
func (m *menu) sides() {
	own := lang.Side{Cluster: m.scenario.Here, Set: m.scenario.Runs.Key(m.namespace, m.name)}
	if slices.ContainsFunc(m.scenario.Followed(), func(sides []lang.Side) bool { return slices.Contains(sides, own) }) {
		m.can("demote it: make it read-only", "demote %s", m.called(setKind))
		m.can("promote it once it has every write", "promote %s", m.called(setKind))
		m.can("promote it by force", "promote %s force", m.called(setKind))
	}
}
