package rules

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/model"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// The limits of a file, besides source.MaxManifestBytes.
const (
	maxRules    = 10_000
	maxExpr     = 64 << 10
	maxProblems = 20
	minInterval = time.Second
)

const dumpCure = "give a rules file, a PrometheusRule, or the output of: kubectl get prometheusrules -A -o yaml"

// reader checks what Prometheus checks when it loads a file (model/rulefmt), but knows positions inside other objects, too.
type reader struct {
	source.Decoder
	set   Set
	rules int
}

// Read reads a rules file, PrometheusRules, a List of them, or several documents. It skips other Kubernetes objects, and warns of a file
// without rules. If there are problems, the set is nil.
func Read(name string, data []byte) (*Set, source.Problems) {
	text, clean, problem := source.ReadText(name, data, source.MaxManifestBytes)
	if problem != nil {
		if problem.Cure == "" || problem.Cure == source.UsualSize {
			problem.Cure = dumpCure
		}
		return nil, source.Problems{*problem}
	}
	r := &reader{set: Set{Warnings: text.Warnings}}
	for _, part := range source.SplitManifest(string(clean)) {
		if len(r.Problems) >= source.MaxProblems {
			break
		}
		at := *text
		at.Line, at.Warnings = at.Line+part.Line, nil
		r.document(source.ParseManifest(&at, part.Text, r.Report), "")
		r.set.Warnings = append(r.set.Warnings, at.Warnings...)
	}
	slices.SortStableFunc(r.Problems, func(a, b source.Problem) int { return a.Pos.Line - b.Pos.Line })
	if more := len(r.Problems) - maxProblems; more > 0 {
		r.Problems = append(r.Problems[:maxProblems], source.Problem{Pos: source.Pos{File: name}, What: "and " + words.Count(more, "more problem")})
	}
	if len(r.Problems) > 0 {
		return nil, r.Problems
	}
	if r.rules == 0 {
		r.set.Warnings = append(r.set.Warnings, source.Problem{Pos: source.Pos{File: name}, What: "the file has no rules", Cure: dumpCure})
	}
	return Merge(&r.set), nil
}

// document reads a document or an item of a list. The API server leaves the kind out of the items of a typed list.
func (r *reader) document(n *source.Node, kind string) {
	if n == nil || n.Kind == source.Null {
		return
	}
	if n.Get("kind") != nil {
		kind = n.TextAt("kind")
	}
	switch {
	case kind == "PrometheusRule":
		spec := r.Required(n, "the PrometheusRule", "spec", "put its groups under spec")
		r.groups(spec, "spec", strings.TrimPrefix(n.TextAt("metadata", "namespace")+"/"+n.TextAt("metadata", "name"), "/"))
	case strings.HasSuffix(kind, "List"):
		for _, item := range r.List(n.Get("items"), "items") {
			r.document(item, strings.TrimSuffix(kind, "List"))
		}
	case kind != "":
	case n.Get("groups") != nil:
		r.groups(n, "a rules file", "")
	case n.Get("rule_files") != nil:
		r.Wrong(n.Get("rule_files"), "this file only names rules files", "give the files that rule_files lists")
	case n.Get("rules") != nil || len(n.Items()) > 0 && (n.Values[0].Get("expr") != nil || n.Values[0].Get("rules") != nil):
		r.Wrong(n, "these rules are not under the key groups", "write: groups: [{name: mine, rules: […]}]")
	default:
		r.Wrong(n, "this is neither a rules file nor a Kubernetes object", dumpCure)
	}
}

func (r *reader) groups(n *source.Node, of, object string) {
	if n == nil || n.Kind == source.Null || !r.Mapping(n, of, "groups") {
		return
	}
	lines := map[string]int{}
	for _, item := range r.List(n.Get("groups"), "groups") {
		// The Operator drops partial_response_strategy, which only Thanos reads.
		if !r.Mapping(item, "a group", "name", "interval", "query_offset", "limit", "labels", "rules", "partial_response_strategy") {
			continue
		}
		g := r.group(item)
		if line, twice := lines[g.Name]; g.Name == "" {
			r.Wrong(item, "the group has no name", "add one, such as name: databases")
		} else if twice {
			r.Wrong(item.Get("name"), fmt.Sprintf("a second group is named %s, like the one in line %d", words.Quoted(g.Name), line), "rename one, or join them")
		}
		g.Object, lines[g.Name] = object, item.Pos().Line
		r.set.Groups = append(r.set.Groups, g)
	}
}

func (r *reader) group(n *source.Node) *Group {
	g := &Group{Name: r.text(n.Get("name")), Interval: r.duration(n.Get("interval")), QueryOffset: r.duration(n.Get("query_offset"))}
	if g.Interval == 0 {
		g.Interval = DefaultInterval
	} else if g.Interval < minInterval {
		r.Wrong(n.Get("interval"), "an interval below 1s is too short to simulate", "use 1s or more")
	}
	if limit := n.Get("limit"); r.text(limit) != "" {
		g.Limit = int(r.Int(limit, math.MinInt32, math.MaxInt32))
	}
	common := r.labels(n.Get("labels"), "label")
	for _, item := range r.List(n.Get("rules"), "rules") {
		if r.rules++; r.rules == maxRules+1 {
			r.Wrong(item, "the file has more than "+words.Thousands(maxRules)+" rules", "give only those about Kubernetes and your databases")
		}
		if r.rules > maxRules || !r.Mapping(item, "a rule", "alert", "record", "expr", "for", "keep_firing_for", "labels", "annotations") {
			continue
		}
		rule, all := r.rule(item), maps.Clone(common)
		maps.Copy(all, rule.Labels)
		rule.Labels = all
		rule.asking = asking(rule.Labels, rule.Annotations)
		g.Rules = append(g.Rules, rule)
	}
	return g
}

// text returns a scalar as it is written: Prometheus reads "on" and "1.0" as strings.
func (r *reader) text(n *source.Node) string {
	switch {
	case n == nil || n.Kind == source.Null:
		return ""
	case n.Kind != source.Mapping && n.Raw != "":
		return n.Raw
	}
	return r.Text(n)
}

func (r *reader) duration(n *source.Node) time.Duration {
	text := r.text(n)
	if text == "" {
		return 0
	}
	d, err := model.ParseDuration(text)
	if err != nil {
		r.Wrong(n, words.Quoted(text)+" is not a duration that Prometheus reads", "use whole numbers with units, such as 30s, 5m or 1h30m")
	}
	return time.Duration(d)
}

func (r *reader) labels(n *source.Node, what string) map[string]string {
	found := map[string]string{}
	if n == nil || n.Kind == source.Null {
		return found
	}
	if n.Kind != source.Mapping {
		r.Wrong(n, what+"s must be a mapping, not "+string(n.Kind), "write one name: value on each line")
	}
	for i, key := range n.Keys {
		if key.Name == "" || key.Name == model.MetricNameLabel && what == "label" {
			r.WrongKey(key, fmt.Sprintf("no %s may be named %s", what, words.Quoted(key.Name)), "rename it")
		}
		found[key.Name] = r.text(n.Values[i])
	}
	return found
}
