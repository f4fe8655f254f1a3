package graph

import (
	"errors"
	"fmt"
	"maps"
	"slices"
)

// State is what a pass can do about a resource.
type State string

// The states of a resource.
const (
	Resolved State = "resolved" // its objects are known
	Excluded State = "excluded" // includeWhen leaves it out, or something that it needs
	Waiting  State = "waiting"  // for another resource, or for a field
)

// Node is a resource of one instance.
type Node struct {
	*Resource
	State    State
	Desired  []Object // if it is Resolved
	Observed []Object // those of Desired that exist
	WaitsFor *Node    // if it is Waiting for a resource that is not ready
	Lacks    error    // if it is Waiting for a field

	undecided bool // it is not known whether it is included
}

// Pass is one walk through the resources of an instance.
type Pass struct {
	Nodes []*Node // in the order of the graph

	graph     *Graph
	namespace string
	variables Object
	hopeful   bool // whatever exists counts as ready
}

// Lookup returns the object of the cluster that has the kind, namespace and name of a desired one, or nil.
type Lookup func(r *Resource, desired Object) Object

// Walk resolves the resources of an instance against the cluster. After an error nothing may be applied; the pass then has the nodes before it.
// Source: controller/instance/resources.go:processNodes.
func (g *Graph) Walk(instance Object, find Lookup) (*Pass, error) {
	return g.walk(instance, find, false)
}

func (g *Graph) walk(instance Object, find Lookup, hopeful bool) (*Pass, error) {
	instance = maps.Clone(instance)
	delete(instance, "status")
	p := &Pass{graph: g, namespace: Text(instance, "metadata", "namespace"), variables: Object{self: g.instance.typed(instance)}, hopeful: hopeful}
	for _, r := range g.Resources {
		n := &Node{Resource: r}
		if err := p.resolve(n); err != nil {
			return p, fmt.Errorf("resource %s: %w", r.ID, err)
		}
		p.Nodes = append(p.Nodes, n)
		if n.State != Resolved {
			continue
		}
		var observed []Object
		for _, o := range n.Desired {
			if live := find(r, o); live != nil {
				observed = append(observed, live)
			}
		}
		p.Observe(n, observed)
	}
	return p, nil
}

// Observe tells the pass which objects of a resolved node exist.
func (p *Pass) Observe(n *Node, objects []Object) {
	n.Observed = objects
	typed := make([]any, len(objects))
	for i := range objects {
		typed[i] = n.schema.typed(objects[i])
	}
	if n.Collection {
		p.variables[n.ID] = typed
	} else if len(typed) > 0 {
		p.variables[n.ID] = typed[0]
	}
}

// among returns the nodes with these ids.
func (p *Pass) among(ids []string) (nodes []*Node) {
	for _, n := range p.Nodes {
		if slices.Contains(ids, n.ID) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// resolve sets the state of a node. Source: runtime/node.go:resolve.
func (p *Pass) resolve(n *Node) error {
	if err := p.include(n); err != nil || n.State != "" {
		return err
	}
	if err := p.await(n, n.Needs); err != nil || n.State != "" {
		return err
	}
	desired, err := p.objects(n.Resource)
	if isAbsent(err) {
		n.State, n.Lacks = Waiting, err
		return nil
	}
	n.State, n.Desired = Resolved, desired
	return err
}

// include leaves the state empty if the node is included. An absent field of the instance is an error here, which stops the whole pass.
// Source: runtime/node.go:IsIgnored.
func (p *Pass) include(n *Node) error {
	needed := p.among(n.Needs)
	if slices.ContainsFunc(needed, func(other *Node) bool { return other.State == Excluded }) {
		n.State = Excluded
		return nil
	}
	if at := slices.IndexFunc(needed, func(other *Node) bool { return other.undecided }); at >= 0 {
		n.State, n.WaitsFor, n.undecided = Waiting, needed[at], true
		return nil
	}
	for _, e := range n.includeWhen {
		if err := p.await(n, e.uses); err != nil || n.State != "" {
			n.undecided = true
			return err
		}
	}
	for _, e := range n.includeWhen {
		switch holds, err := e.holds(p.variables); {
		case p.hopeful && len(p.among(e.uses)) > 0:
		case isAbsent(err) && len(p.among(e.uses)) > 0:
			n.State, n.Lacks, n.undecided = Waiting, err, true
			return nil
		case err != nil:
			return fmt.Errorf("includeWhen %w", err)
		case !holds:
			n.State = Excluded
			return nil
		}
	}
	return nil
}

// await lets a node wait for the first of some resources that is not ready.
func (p *Pass) await(n *Node, ids []string) error {
	for _, other := range p.among(ids) {
		switch why, err := other.Unready(); {
		case err != nil && !p.hopeful:
			return err
		case why != "" && !(p.hopeful && other.State == Resolved):
			n.State, n.WaitsFor = Waiting, other
			return nil
		}
	}
	return nil
}

// Unready returns why a node is not ready, or "". Source: runtime/node_readiness.go.
func (n *Node) Unready() (why string, err error) {
	switch {
	case n.State == Excluded:
		return "", nil
	case n.WaitsFor != nil:
		return "it waits for " + n.WaitsFor.ID, nil
	case n.Lacks != nil:
		return "a field is absent in " + n.Lacks.Error(), nil
	case len(n.Observed) < len(n.Desired) && n.Collection:
		return fmt.Sprintf("%d of %d objects exist", len(n.Observed), len(n.Desired)), nil
	case len(n.Observed) < len(n.Desired):
		return Describe(n.Desired[0]) + " does not exist", nil
	}
	for _, o := range n.Observed {
		for _, e := range n.readyWhen {
			if holds, err := e.holds(Object{n.ID: o, eachItem: o}); err != nil && !isAbsent(err) {
				return "readyWhen fails", fmt.Errorf("readyWhen of %s: %w", n.ID, err)
			} else if !holds {
				return Describe(o) + " does not meet " + e.text, nil
			}
		}
	}
	return "", nil
}

func (e *expression) holds(variables Object) (bool, error) {
	v, err := e.eval(variables)
	holds, is := v.(bool)
	if err == nil && !is && v != nil {
		err = errors.New(e.text + " is neither true nor false")
	}
	return holds, err
}

// Status returns the fields of the instance's status that can be told.
func (p *Pass) Status() (Object, error) {
	v, _, err := partly(p.graph.status, p.variables)
	if status, is := v.(Object); is {
		return status, nil
	}
	return Object{}, err
}

// Describe returns the kind and the name of an object.
func Describe(o Object) string { return Text(o, "kind") + " " + Text(o, "metadata", "name") }
