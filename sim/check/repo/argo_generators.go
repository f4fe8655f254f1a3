package repo

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/scenarios/source"
)

// generator makes the parameters of Applications. Without goTemplate they are flat, with keys such as "path.basename".
//
// Source: argoproj/argo-cd, applicationset/generators.
type generator struct {
	List *struct {
		Elements     []tree
		ElementsYaml string
		Template     tree
	}
	Git      *gitGenerator
	Clusters *clusterGenerator
	Matrix   *struct {
		Generators []generator
		Template   tree
	}
	Merge *struct {
		Generators []generator
		MergeKeys  []string
		Template   tree
	}
	Selector selector
	Fields   original

	SCMProvider, PullRequest, ClusterDecisionResource, Plugin tree // these ask a server, which generate reports
}

// kinds returns the keys that say what kind of generator it is. There should be one.
func (g generator) kinds() []string {
	return slices.DeleteFunc(sortedKeys(g.Fields), func(key string) bool {
		return key == "selector" || g.Fields[key] == nil
	})
}

func (g generator) template() tree {
	own, _ := valueAt(tree(g.Fields), append(g.kinds(), "template")).(tree)
	return own
}

// maxApplications bounds a matrix, whose size is a product.
const maxApplications = 10_000

// generate returns the parameters of the generator at a path.
func (s *setRendering) generate(g generator, at fieldPath) (all []tree, err error) {
	if len(g.kinds()) != 1 {
		return nil, fmt.Errorf("%s must have exactly one generator", at)
	}
	switch at = at.with(g.kinds()...); {
	case g.List != nil:
		all, err = mappingsIn(parse("elementsYaml", []byte(g.List.ElementsYaml)))
		all = slices.Concat(g.List.Elements, all)
		for i := range all {
			all[i] = s.parameters(all[i])
		}
	case g.Git != nil:
		all, err = s.fromGit(g.Git)
	case g.Clusters != nil:
		all, err = s.fromClusters(g.Clusters, at)
	case g.Matrix != nil:
		all, err = s.matrix(g.Matrix.Generators, at.with("generators"))
	case g.Merge != nil:
		all, err = s.merge(g.Merge.Generators, g.Merge.MergeKeys, at.with("generators"))
	default:
		err = s.needsServer(at)
	}
	if err != nil {
		return nil, err
	}
	if len(g.Selector.requirements()) > 0 && s.unlisted.within(at) {
		s.skip(s.needsServer(s.unlisted))
	}
	return g.Selector.filter(all, flattened)
}

func (s *setRendering) needsServer(generator fieldPath) *Skip {
	return &Skip{Why: "a generator needs data that is not in the repository",
		Detail: s.cite(s.object, generator), Fix: "check what argocd appset generate prints"}
}

// matrix combines each result of one generator with each of another, which may use the parameters of the first.
func (s *setRendering) matrix(pair []generator, at fieldPath) (all []tree, err error) {
	if len(pair) != 2 {
		return nil, fmt.Errorf("%s must have two generators", at)
	}
	rows, err := s.generate(pair[0], at.with(entryStep(0)))
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		second, err := s.interpolated(pair[1], row)
		if err != nil {
			return nil, err
		}
		columns, err := s.generate(second, at.with(entryStep(1)))
		if err != nil {
			return nil, err
		}
		for _, column := range columns {
			all = append(all, merged(column, row))
		}
		if len(all) > maxApplications {
			return nil, fmt.Errorf("%s make more than %d Applications", at, maxApplications)
		}
	}
	return all, nil
}

// interpolated fills in a generator. A value that needs the generator's own parameters is left for later.
//
// Source: argoproj/argo-cd, applicationset/utils/utils.go (RenderGeneratorParams).
func (s *setRendering) interpolated(g generator, parameters tree) (filled generator, err error) {
	at := append(g.kinds(), "values")
	fields, err := s.templates.mapping(mergePatch(g.Fields, nested(at, nil)), parameters)
	if err != nil {
		return filled, err
	}
	strict := templater{functions: s.templates.functions, options: []string{"missingkey=error"}}
	values, _ := valueAt(tree(g.Fields), at).(tree)
	for key, value := range values {
		if early, err := strict.value(value, parameters); err == nil {
			value = early
		}
		fields = merged(fields, nested(at, tree{key: value}))
	}
	_, err = decode(fields, &filled) // the unknown fields were recorded with the ApplicationSet
	return filled, err
}

// merge overrides the results of the first generator with those of the others that agree in some keys.
func (s *setRendering) merge(generators []generator, keys []string, at fieldPath) (all []tree, err error) {
	if len(generators) < 2 || len(keys) == 0 {
		return nil, errors.New("a merge generator needs mergeKeys and at least two generators")
	}
	places := map[string]int{}
	for i, g := range generators {
		results, err := s.generate(g, at.with(entryStep(i)))
		if err != nil {
			return nil, err
		}
		seen := map[string]bool{}
		for _, parameters := range results {
			identity := ""
			for _, key := range keys {
				identity += strconv.Quote(scalar(parameters[key]))
			}
			switch place, inFirst := places[identity]; {
			case seen[identity]:
				return nil, fmt.Errorf("%s has two results with the same mergeKeys", at.with(entryStep(i)))
			case i == 0:
				places[identity] = len(all)
				all = append(all, parameters)
			case inFirst:
				all[place] = merged(all[place], parameters)
			}
			seen[identity] = true
		}
	}
	return all, nil
}

// parameters gives some fields the form that the templates of the ApplicationSet expect.
func (s *setRendering) parameters(fields tree) tree {
	if s.spec.GoTemplate {
		return fields
	}
	return flattened(fields)
}

// withValues adds the values of a generator, which are templates themselves, to each of its results.
func (s *setRendering) withValues(all []tree, values tree) ([]tree, error) {
	if len(values) == 0 {
		return all, nil
	}
	for i, parameters := range all {
		filled, err := s.templates.mapping(values, parameters)
		if err != nil {
			return nil, err
		}
		delete(parameters, "values")
		all[i] = merged(parameters, s.parameters(tree{"values": filled}))
	}
	return all, nil
}

// flattened returns all scalars of a mapping as texts, by their paths with dots.
func flattened(fields tree) tree {
	flat := tree{}
	var add func(at fieldPath, value any)
	add = func(at fieldPath, value any) {
		switch value := value.(type) {
		case tree:
			for _, key := range sortedKeys(value) {
				add(at.with(key), value[key])
			}
		case []any:
			for i, item := range value {
				add(at.with(strconv.Itoa(i)), item)
			}
		default:
			flat[strings.Join(at, ".")] = scalar(value)
		}
	}
	add(nil, fields)
	return flat
}

// mappingsIn returns the mapping in a file, or its list of mappings.
func mappingsIn(f *file) (all []tree, err error) {
	if f = f.verbatim(); f.err != nil || len(f.documents) == 0 {
		return nil, f.err
	}
	nodes := f.documents[:1]
	if nodes[0].Kind == source.Sequence {
		nodes = nodes[0].Items()
	}
	for _, n := range nodes {
		if n.Kind != source.Mapping {
			return nil, errors.New(f.name + " is neither a mapping nor a list of mappings")
		}
		all = append(all, treeOf(n))
	}
	return all, nil
}

// selector is a label selector. Unlike Kubernetes, Argo CD allows any text as a value, such as a URL.
type selector struct {
	MatchLabels      tree
	MatchExpressions []requirement
}

type requirement struct {
	Key, Operator string
	Values        []string
}

func (s selector) requirements() []requirement {
	all := slices.Clone(s.MatchExpressions)
	for key, value := range s.MatchLabels {
		all = append(all, requirement{key, "In", []string{scalar(value)}})
	}
	return all
}

// filter keeps the items whose labels match.
func (s selector) filter(items []tree, labelsOf func(tree) tree) ([]tree, error) {
	for _, r := range s.requirements() {
		byValue := r.Operator == "In" || r.Operator == "NotIn"
		negated := r.Operator == "NotIn" || r.Operator == "DoesNotExist"
		if !byValue && !negated && r.Operator != "Exists" {
			return nil, fmt.Errorf("%q is not an operator of a selector", r.Operator)
		}
		items = slices.DeleteFunc(items, func(item tree) bool {
			value, has := labelsOf(item)[r.Key]
			matches := has && (!byValue || slices.Contains(r.Values, scalar(value)))
			return matches == negated
		})
	}
	return items, nil
}
