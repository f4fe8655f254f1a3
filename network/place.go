package network

import (
	"slices"
	"strings"
)

// Place is one end of a link. A pod also has its node and that node's zone, a kubelet is a node with its zone, and a client
// inside the cluster has its zone. A client outside has only its name.
type Place struct {
	Cluster      string // "" if there is only one, and for a client outside all clusters
	Pod          string // "namespace/name"
	Node, Zone   string
	Client       string // unique across clusters
	ControlPlane bool
}

func (p Place) outside() bool { return p.Client != "" && p.Zone == "" && p.Node == "" }

// String returns the most specific name of the place: "pod default/web-0", "client writer", "control plane" or "node a", and
// with a named cluster "west: node a".
func (p Place) String() string {
	if p.Cluster != "" {
		within := p
		within.Cluster = ""
		return p.Cluster + ": " + within.String()
	}
	switch {
	case p.Pod != "":
		return "pod " + p.Pod
	case p.Client != "":
		return "client " + p.Client
	case p.ControlPlane:
		return "control plane"
	case p.Node != "":
		return "node " + p.Node
	}
	return "zone " + p.Zone
}

// Side is a set of places: everything in the listed pods, nodes and zones, the listed clients, and the control plane if that is
// set. A node includes its pods, and a zone everything in it.
type Side struct {
	Cluster                     string   // where the pods, nodes, zones and the control plane are
	Pods, Nodes, Zones, Clients []string // Pods as "namespace/name"
	Clusters                    []string // everything in these
	ControlPlane                bool
	Except                      bool // the complement: all places except those
}

// Rest returns the complement: everything else.
func (s Side) Rest() Side {
	s.Except = !s.Except
	return s
}

// empty reports whether no place can belong to the side.
func (s *Side) empty() bool {
	return !s.Except && !s.ControlPlane && len(s.Pods)+len(s.Nodes)+len(s.Zones)+len(s.Clients)+len(s.Clusters) == 0
}

// Has reports whether a place belongs to the side.
func (s Side) Has(p Place) bool {
	return s.lists(p) != s.Except
}

func (s *Side) lists(p Place) bool {
	if len(s.Clusters) > 0 && slices.Contains(s.Clusters, p.Cluster) {
		return true
	}
	return p.Client != "" && slices.Contains(s.Clients, p.Client) || p.Cluster == s.Cluster && (p.ControlPlane && s.ControlPlane ||
		p.Pod != "" && slices.Contains(s.Pods, p.Pod) ||
		p.Node != "" && slices.Contains(s.Nodes, p.Node) ||
		p.Zone != "" && slices.Contains(s.Zones, p.Zone))
}

// String returns "pod default/web-0 and zone a", "everything but node b", "everything" or "nothing".
func (s Side) String() string {
	var names []string
	for _, list := range []struct {
		kind  string
		names []string
	}{{"pod ", s.Pods}, {"node ", s.Nodes}, {"zone ", s.Zones}, {"client ", s.Clients}} {
		for _, name := range list.names {
			names = append(names, list.kind+name)
		}
	}
	if s.ControlPlane {
		names = append(names, "control plane")
	}
	if s.Cluster != "" {
		for i := range names {
			names[i] = s.Cluster + ": " + names[i]
		}
	}
	for _, name := range s.Clusters {
		names = append(names, "cluster "+name)
	}
	switch listed := strings.Join(names, " and "); {
	case listed == "" && s.Except:
		return "everything"
	case listed == "":
		return "nothing"
	case s.Except:
		return "everything but " + listed
	default:
		return listed
	}
}
