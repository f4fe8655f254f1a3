package condition

import (
	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/ast"
	"github.com/google/cel-go/common/operators"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
)

// World is Facts in a run that can have several clusters.
type World interface {
	Clusters() []*ClusterFact // in the order of the scenario
	Links() []*LinkFact
}

// ClusterFact is a cluster as expressions see it. Every variable is also a field of it: cluster.west.pods.
type ClusterFact struct {
	Name, Region string
	Lost         bool // it has no power
	Facts        Facts
}

// LinkFact is the link between two clusters as expressions see it.
type LinkFact struct {
	Name         string  // "east-west"
	Bytes        int64   // carried so far, in both directions
	Cost         float64 // of these, in dollars
	QueueSeconds float64 // how long a message that is sent now waits, in the direction with the longer queue
	Cut          bool    // no message gets through, in at least one direction
}

const (
	clusterList = "clusters"
	linkList    = "links"
)

var (
	clusterKind = kindOf[ClusterFact]("cluster",
		textField("name", func(c *ClusterFact) string { return c.Name }),
		textField("region", func(c *ClusterFact) string { return c.Region }),
		boolField("lost", func(c *ClusterFact) bool { return c.Lost }),
	)
	linkKind = kindOf[LinkFact]("link",
		textField("name", func(l *LinkFact) string { return l.Name }),
		intField("bytes", func(l *LinkFact) int64 { return l.Bytes }),
		secondsField("cost", func(l *LinkFact) float64 { return l.Cost }),
		secondsField("queueSeconds", func(l *LinkFact) float64 { return l.QueueSeconds }),
		boolField("cut", func(l *LinkFact) bool { return l.Cut }),
	)
)

// ofWorld adapts a method of World to Facts, which need not be one.
func ofWorld[T any](get func(World) []*T) func(Facts) []*T {
	return func(f Facts) []*T {
		if w, is := f.(World); is {
			return get(w)
		}
		return nil
	}
}

// init makes the variables fields of a cluster. They are not among its Fields, which are compared to find out what has changed.
func init() {
	add := func(name string, typ *cel.Type) {
		clusterKind.byName[name] = &types.FieldType{Type: typ, IsSet: func(any) bool { return true }, GetFrom: func(of any) (any, error) {
			value, _ := (&activation{facts: of.(*ClusterFact).Facts}).ResolveName(name)
			return value.(ref.Val), nil
		}}
	}
	for i := range variables {
		if v := &variables[i]; v.local() {
			if add(v.list, cel.ListType(v.kind.typ)); v.named != "" {
				add(v.named, cel.MapType(cel.StringType, v.kind.typ))
			}
		}
	}
}

// local reports whether each cluster has facts of this kind of its own.
func (v *variable) local() bool {
	return v.list != clusterList && v.list != linkList && v.list != "clients"
}

// Local reports whether the expression reads facts of a cluster without naming it.
func (e *Expr) Local() (local bool) {
	ast.PreOrderVisit(e.checked.Expr(), ast.NewExprVisitor(func(x ast.Expr) {
		if x.Kind() == ast.IdentKind {
			v, _ := variableNamed(x.AsIdent())
			local = local || v != nil && v.local()
		}
	}))
	return local
}

// clusterOf returns the name in cluster.west or cluster["us-west"], or "" for any other expression.
func clusterOf(x ast.Expr) string {
	isMap := func(x ast.Expr) bool { return x.Kind() == ast.IdentKind && x.AsIdent() == clusterKind.Name }
	if x.Kind() == ast.SelectKind && isMap(x.AsSelect().Operand()) {
		return x.AsSelect().FieldName()
	}
	if x.Kind() == ast.CallKind && x.AsCall().FunctionName() == operators.Index && isMap(x.AsCall().Args()[0]) {
		name, _ := x.AsCall().Args()[1].AsLiteral().(types.String)
		return string(name)
	}
	return ""
}
