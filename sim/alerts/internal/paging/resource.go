package paging

import (
	"cmp"
	"slices"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// resource is an AlertmanagerConfig with the matchers that its top route has as written.
type resource struct {
	name, namespace string
	matchers        matchers
}

// outOfScope says that only its namespace keeps an alert from the AlertmanagerConfigs, or returns "".
func (c *Config) outOfScope(labels map[string]string) string {
	wanting := slices.DeleteFunc(slices.Clone(c.resources), func(r resource) bool { return !r.matchers.match(labels) })
	if len(wanting) == 0 || slices.ContainsFunc(wanting, func(r resource) bool { return r.namespace == labels["namespace"] }) {
		return ""
	}
	has := "no namespace"
	if labels["namespace"] != "" {
		has = "the namespace " + labels["namespace"]
	}
	return "it has " + has + ", and the AlertmanagerConfig " + wanting[0].name + " takes only alerts of its own namespace"
}

// addResources adds AlertmanagerConfigs to a configuration as the Prometheus Operator does by default (pkg/alertmanager/amcfg.go): each
// takes only the alerts of its own namespace, stands before the other routes, and lets every alert go on to them.
func addResources(d *source.Decoder, c *Config, resources []*source.Node) {
	namespaceOf := func(n *source.Node) string { return cmp.Or(n.TextAt("metadata", "namespace"), "default") }
	nameOf := func(n *source.Node) string { return namespaceOf(n) + "/" + n.TextAt("metadata", "name") }
	slices.SortStableFunc(resources, func(a, b *source.Node) int { return cmp.Compare(nameOf(a), nameOf(b)) })
	var routes []*route
	for _, n := range resources {
		r := newReader(d, c)
		r.resource = nameOf(n) + "/"
		r.assume("Alertmanager selects every AlertmanagerConfig, and each takes only alerts with the label of its own namespace.")
		spec := r.Required(n, "the AlertmanagerConfig", "spec", "give it a route and receivers")
		if !r.fields(spec, "the spec of an AlertmanagerConfig", "route", "receivers", "inhibit_rules", "mute_time_intervals", "time_intervals") {
			continue
		}
		within := matchers{{name: "namespace", value: namespaceOf(n)}}
		r.readParts(spec, within)
		if top := r.get(spec, "route"); top != nil {
			own := r.route(top, c.root)
			c.resources = append(c.resources, resource{nameOf(n), namespaceOf(n), slices.Clone(own.matchers)})
			own.matchers, own.goesOn = append(own.matchers, within...), true
			routes = append(routes, own)
		}
	}
	c.root.children = append(routes, c.root.children...)
}

// structured reads a matcher of an AlertmanagerConfig.
func (r *reader) structured(n *source.Node) matchers {
	if !r.fields(n, "a matcher", "name", "value", "match_type", "regex") {
		return nil
	}
	operator := "="
	if r.Bool(r.get(n, "regex")) {
		operator = "=~"
	}
	operator = cmp.Or(r.Text(r.get(n, "match_type")), operator)
	if operators := []string{"=", "!=", "=~", "!~"}; !slices.Contains(operators, operator) {
		r.Wrong(n.Get("matchType"), words.Quoted(operator)+" is not a matchType", "use "+words.OneOf(operators))
		return nil
	}
	name := r.Text(r.Required(n, "the matcher", "name", "name the label"))
	return matchers{r.matcher(n, name, operator, r.value(n.Get("value")))}
}
