package html

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/sim/view/story"
)

// Beyond these limits the picture would be unreadable. It then shows some nodes of each zone, and the others as dots.
const (
	mostNodes, mostPods = 16, 8 // pods: on a node, or waiting for one
	someNodes, somePods = 9, 2  // of a cluster with more than mostNodes
	mostServices        = 8
)

// crop is the part of a cluster that the picture shows.
type crop struct {
	nodes map[string]bool // nil: all
	pods  int
}

// cropOf chooses the nodes of a large cluster: from each zone in turn, the one that matters most at some of the instants.
func cropOf(s *story.Story, instants []time.Duration) crop {
	if len(s.Rec.Scenario.Cluster.Nodes) <= mostNodes {
		return crop{pods: mostPods}
	}
	weight, zone, served := map[string]int{}, map[string]string{}, map[string]bool{}
	for _, at := range instants {
		scene := s.At(at)
		for n := range scene.Nodes() {
			zone[words.Printable(n.Name)] = n.Zone
		}
		for _, r := range rowsOf(s.Rec, scene) {
			if served[r.Name] = served[r.Name] || r.trouble() == 0; served[r.Name] && (r.Is == "node" || r.Is == "pod") { // a first start is no news
				node := cmp.Or(r.On, r.Name)
				weight[node] = max(weight[node], r.weight())
			}
		}
	}
	names := slices.SortedFunc(maps.Keys(zone), func(a, b string) int { return cmp.Or(weight[b]-weight[a], cmp.Compare(a, b)) })
	turn, taken := map[string]int{}, map[string]int{}
	for _, name := range names {
		turn[name] = taken[zone[name]]
		taken[zone[name]]++
	}
	slices.SortStableFunc(names, func(a, b string) int { return turn[a] - turn[b] })
	c := crop{map[string]bool{}, somePods}
	for _, name := range names[:min(len(names), someNodes)] {
		c.nodes[name] = true
	}
	return c
}

// weight says how much a node or a pod matters: primaries most, then trouble, then the other members of a database.
func (r *filmRow) weight() (n int) {
	if r.State == string(story.Primary) {
		n += 8
	}
	if r.trouble() > 0 {
		n += 4
	}
	if r.member {
		n += 2
	}
	if r.Is == "pod" {
		n++
	}
	return n
}

func (c crop) shows(node string) bool { return c.nodes == nil || node == "" || c.nodes[node] }

// of returns the rows to show, with a row that counts what is left out.
func (c crop) of(rows []filmRow) (shown []filmRow) {
	hidden, full := c.surplus(rows)
	var pods tally
	zones, loose, troubled := map[string][]byte{}, 0, map[string]bool{}
	for _, r := range rows {
		troubled[r.On] = troubled[r.On] || r.Is == "pod" && r.trouble() > 0
	}
	for i, r := range rows {
		switch {
		case r.Is == "node" && !c.shows(r.Name):
			zones[r.zone] = append(zones[r.zone], r.dot(troubled[r.Name]))
		case r.Is == "volume" && r.On == "":
			if loose++; loose <= c.pods {
				shown = append(shown, r)
			}
		case r.Is == "fault":
			shown = append(shown, r.among(rows, c))
		case r.Is == "pod" && (hidden[i] || !c.shows(r.On)):
			pods.add(&r)
		case c.shows(r.On) && (r.Is != "volume" || !full[r.On] || r.trouble() > 0):
			shown = append(shown, r)
		}
	}
	for _, zone := range slices.Sorted(maps.Keys(zones)) {
		shown = append(shown, filmRow{Is: "nodes", Name: words.Printable(zone), Cells: string(zones[zone])})
	}
	if pods.all > 0 {
		shown = append(shown, filmRow{Is: "rest", Name: "Not shown: " + pods.told()})
	}
	return shown
}

// dot returns the digit for a node that is drawn as a dot in its zone: it is well, has pods in trouble, is in trouble, or is off.
func (r *filmRow) dot(podsInTrouble bool) byte {
	switch {
	case r.Off:
		return '3'
	case r.trouble() > 0:
		return '2'
	case podsInTrouble:
		return '1'
	}
	return '0'
}

// among returns a fault without the nodes that are not shown on its sides, and without their pods.
func (r filmRow) among(rows []filmRow, c crop) filmRow {
	if c.nodes == nil {
		return r
	}
	hidden := map[string]bool{}
	for _, other := range rows {
		hidden[other.Is+" "+other.Name] = other.Is == "node" && !c.shows(other.Name) || !c.shows(other.On)
	}
	for i := range r.Sides {
		r.Sides[i] = slices.DeleteFunc(r.Sides[i], func(thing string) bool { return hidden[thing] })
	}
	return r
}

// surplus returns the pods for which their node has no room, by their index, and those nodes. The pods that matter most stay.
func (c crop) surplus(rows []filmRow) (hidden map[int]bool, full map[string]bool) {
	hidden, full = map[int]bool{}, map[string]bool{}
	var pods []int
	for i := range rows {
		if rows[i].Is == "pod" {
			pods = append(pods, i)
		}
	}
	slices.SortStableFunc(pods, func(a, b int) int { return rows[b].weight() - rows[a].weight() })
	taken := map[string]int{}
	for _, i := range pods {
		if taken[rows[i].On]++; taken[rows[i].On] > c.pods {
			hidden[i], full[rows[i].On] = true, true
		}
	}
	return hidden, full
}

type tally struct{ all, troubled int }

func (t *tally) add(r *filmRow) { t.all, t.troubled = t.all+1, t.troubled+min(r.trouble(), 1) }

func (t *tally) told() string {
	if t.troubled == 0 {
		return words.Count(t.all, "pod")
	}
	return fmt.Sprintf("%s (%s not serving)", words.Count(t.all, "pod"), words.Thousands(t.troubled))
}

// thinned returns at most about so many of the instants, evenly spread among them. The first and the last stay.
func thinned(instants []time.Duration, most int) (some []time.Duration) {
	every := (len(instants) + most - 1) / most
	for i, at := range instants {
		if i%every == 0 || i == len(instants)-1 {
			some = append(some, at)
		}
	}
	return some
}
