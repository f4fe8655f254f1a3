package propose

import (
	"maps"
	"slices"
	"strings"

	"statefulsim/scenarios/source"
)

// keepFiring outlasts Alertmanager's default group_interval. An alert that resolves before its group's next notification is never sent.
const keepFiring = "6m"

// YAML returns the rule as an item of a group's rules.
func (r Rule) YAML() string {
	text := "- alert: " + source.Scalar(r.Alert) + "\n  expr: |\n" + indented("    ", r.Expr+"\n")
	text += "  for: " + r.For.String() + "\n"
	text += "  keep_firing_for: " + keepFiring + "\n  labels:\n    severity: " + r.Severity + "\n"
	return text + "  annotations:\n    summary: " + source.Scalar(r.Summary) + "\n"
}

// File returns a rules file with one group.
func File(rules []Rule) string {
	text := "groups:\n  - name: sim-check\n    rules:\n"
	for _, r := range rules {
		text += indented("      ", r.YAML())
	}
	return text
}

// Home is the namespace and the labels of a PrometheusRule, by which a Prometheus selects it.
type Home struct {
	Namespace string // "" if it names none
	Labels    map[string]string
}

// owned has the labels that say which tool or release made an object. No Prometheus needs them, and they would be wrong on a new one.
var owned = []string{"app.kubernetes.io/managed-by", "app.kubernetes.io/version", "helm.sh/chart", "chart", "heritage",
	"helm.toolkit.fluxcd.io/name", "helm.toolkit.fluxcd.io/namespace", "kustomize.toolkit.fluxcd.io/name", "kustomize.toolkit.fluxcd.io/namespace"}

// Beside returns a home that every selector of labels which selects all the others selects too. It is in the wanted namespace if one of the others is,
// or if there are none, and otherwise in that of the first.
func Beside(others []Home, wanted string) Home {
	if len(others) == 0 {
		return Home{Namespace: wanted}
	}
	home := Home{Namespace: others[0].Namespace, Labels: maps.Clone(others[0].Labels)}
	for _, other := range others {
		maps.DeleteFunc(home.Labels, func(key, value string) bool {
			theirs, has := other.Labels[key]
			return !has || theirs != value || slices.Contains(owned, key)
		})
		if other.Namespace == wanted {
			home.Namespace = wanted
		}
	}
	return home
}

// Manifest returns the rules as a PrometheusRule.
func Manifest(name string, home Home, rules []Rule) string {
	text := "apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\nmetadata:\n  name: " + source.Scalar(name) + "\n"
	if home.Namespace != "" {
		text += "  namespace: " + source.Scalar(home.Namespace) + "\n"
	}
	if len(home.Labels) > 0 {
		text += "  labels:\n"
	}
	for _, key := range slices.Sorted(maps.Keys(home.Labels)) {
		text += "    " + source.Scalar(key) + ": " + source.Scalar(home.Labels[key]) + "\n"
	}
	return text + "spec:\n" + indented("  ", File(rules))
}

func indented(indent, text string) (all string) {
	for line := range strings.Lines(text) {
		all += indent + line
	}
	return all
}
