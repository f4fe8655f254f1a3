package parser

import (
	"maps"
	"slices"
	"strings"

	"statefulsim/controller/words"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// readAlerts collects the texts of the alerting rules and of Alertmanager's configuration. Package sim/alerts checks what they say.
func (r *reader) readAlerts(root *source.Node) {
	var found lang.Alerts
	items := root.Get("alerts").Items()
	if n := root.Get("alerts"); n != nil && n.Kind != source.Sequence && n.Kind != source.Null {
		items = []*source.Node{n}
	}
	for _, item := range items {
		if item.Get("alert") != nil || item.Get("record") != nil {
			r.Wrong(item, "a rule has to be in a group", "alerts: [{name: mine, rules: [{alert: …, expr: …}]}]")
		} else if f, ok := r.alertsFile(inGroups(item), "alerting rules"); ok {
			found.Rules = append(found.Rules, f)
		}
	}
	if n := root.Get("alertmanager"); n != nil && n.Kind != source.Null {
		if f, ok := r.alertsFile(n, "Alertmanager's configuration"); ok {
			found.Alertmanager = &f
		}
	}
	r.scenario.Alerts = found
}

// inGroups turns a single group of rules into a rules file.
func inGroups(n *source.Node) *source.Node {
	if n.Get("rules") == nil {
		return n
	}
	list := &source.Node{Place: n.Place, Kind: source.Sequence, Values: []*source.Node{n}}
	return &source.Node{Place: n.Place, Kind: source.Mapping, Keys: []source.Key{{Name: "groups", Place: n.Place}}, Values: []*source.Node{list}}
}

// alertsFile reads a path, the content of a file as a text, or the same as a mapping.
func (r *reader) alertsFile(n *source.Node, of string) (f lang.AlertsFile, ok bool) {
	switch {
	case n.Kind == source.Mapping, n.Kind == source.String && (n.Style == source.Block || strings.Contains(n.Text, "\n")):
		return lang.AlertsWithin(n), true
	case n.Kind != source.String:
		r.Wrong(n, "this is "+source.Describe(n)+", not "+of, "write the path of a file, or its content")
		return f, false
	}
	f.Name, f.Data, ok = r.Content(n, r.Text(n))
	return f, ok
}

// duringTheRun reports a condition about alerts where the run itself would have to know the answer.
func (r *reader) duringTheRun(n *source.Node, e *condition.Expr, what string, cure words.Cure) *condition.Expr {
	if e.AboutAlerts() {
		r.Wrong(n, "alerts are judged after the run, so "+what, cure)
	}
	return e
}

// failure checks the name in told("mysql").
func (k *names) failure(name string) (problem string, cure words.Cure) {
	known := slices.Concat(slices.Sorted(maps.Keys(k.sets)), k.cronJobs, k.backups, k.nodes)
	if _, bare := lang.CutNamespace(name); k.sets[bare] != nil {
		return k.set(name)
	} else if slices.Contains(k.cronJobs, bare) {
		return k.fact("cronjob", name)
	}
	if slices.Contains(known, name) || k.partial {
		return "", ""
	}
	return "no StatefulSet, node, CronJob, Job or Schedule is named " + words.Quoted(name) + k.here(), words.Suggest(name, known)
}
