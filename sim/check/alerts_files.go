package check

import (
	"bytes"
	"fmt"
	"io/fs"
	"slices"

	"statefulsim/scenarios"
	"statefulsim/scenarios/source"
	alerting "statefulsim/sim/alerts/rules"
	"statefulsim/sim/internal/propose"
)

const prometheusRule = "PrometheusRule"

// TakeRules removes Prometheus' rules files from manifests, and returns them. A file stays if it is not a valid one, since other tools have groups too.
func TakeRules(manifests *scenarios.Given) (found scenarios.Alerts) {
	rest := slices.DeleteFunc(slices.Clone(manifests.Files), func(f scenarios.GivenFile) bool {
		is := bytes.Contains(f.Data, []byte("groups")) && isRulesFile(f.Name, f.Data)
		if is {
			found.Rules = append(found.Rules, scenarios.AlertsFile{Name: f.Name, Data: f.Data})
		}
		return is
	})
	if len(rest) == 0 {
		return scenarios.Alerts{}
	}
	manifests.Files = rest
	return found
}

func isRulesFile(name string, data []byte) bool {
	if bytes.Contains(data, []byte("\napiVersion:")) || bytes.HasPrefix(data, []byte("apiVersion:")) { // spares parsing manifests twice
		return false
	}
	all := documents(name, data)
	if len(all) == 0 || slices.ContainsFunc(all, func(n *source.Node) bool { return n.Get("groups") == nil || n.Get("kind") != nil }) {
		return false
	}
	_, problems := alerting.Read(name, data)
	return len(problems) == 0
}

// documents returns the mappings of a file, with the items of a list in place of the list.
func documents(name string, data []byte) (all []*source.Node) {
	text, content, problem := source.ReadText(name, data, source.MaxManifestBytes)
	if problem != nil {
		return nil
	}
	for _, part := range source.SplitDocuments(string(content)) {
		switch n := source.ParseManifest(text, part.Text, func(source.Problem) {}); {
		case n == nil || n.Kind != source.Mapping:
		case n.Get("items") != nil:
			all = append(all, n.Get("items").Items()...)
		default:
			all = append(all, n)
		}
	}
	return all
}

// homes returns the namespaces and labels of the user's PrometheusRules. Those among the manifests are applied in the same way as a new one, so
// others count only without any.
func (a *Alerts) homes() (all []propose.Home) {
	for _, m := range a.objects {
		if m.Object.GetObjectKind().GroupVersionKind().Kind == prometheusRule {
			all = append(all, propose.Home{Namespace: namespaceAsWritten(m), Labels: m.Object.GetLabels()})
		}
	}
	if all != nil {
		return all
	}
	for _, f := range a.files {
		for _, n := range documents(f.Name, f.Data) {
			if n.TextAt("kind") != prometheusRule {
				continue
			}
			home := propose.Home{Namespace: n.TextAt("metadata", "namespace"), Labels: map[string]string{}}
			if labels := n.Get("metadata").Get("labels"); labels != nil {
				for _, key := range labels.Keys {
					home.Labels[key.Name] = labels.TextAt(key.Name)
				}
			}
			all = append(all, home)
		}
	}
	return all
}

// ruleTexts returns the expression of each rule of the user, followed by its templates.
func ruleTexts(files []scenarios.AlertsFile, objects []scenarios.Manifest) (texts []string) {
	files = slices.Clone(files)
	for _, m := range objects {
		if m.Object.GetObjectKind().GroupVersionKind().Kind == prometheusRule && m.Source() != nil {
			files = append(files, scenarios.AlertsFile{Name: m.Pos.File, Data: m.Source().AppendJSON(nil)})
		}
	}
	for _, f := range files {
		set, _ := alerting.Read(f.Name, f.Data)
		for _, group := range alerting.Merge(set).Groups {
			for _, rule := range group.Rules {
				texts = append(texts, fmt.Sprintln(rule.Expr, rule.Labels, rule.Annotations))
			}
		}
	}
	return texts
}

// places returns where the alerts are defined, by their names. One that is not in a text has the place of its PrometheusRule.
func (a *Alerts) places(manifests fs.FS) map[string]scenarios.Pos {
	places, files := map[string]scenarios.Pos{}, slices.Clone(a.files)
	for _, m := range a.objects {
		if m.Object.GetObjectKind().GroupVersionKind().Kind != prometheusRule || m.Source() == nil {
			continue
		}
		set, _ := alerting.Read(m.Pos.File, m.Source().AppendJSON(nil))
		for _, rule := range set.Alerts() {
			places[rule.Alert] = m.Pos
		}
		if !slices.ContainsFunc(files, func(f scenarios.AlertsFile) bool { return f.Name == m.Pos.File }) {
			data, _ := source.ReadFS(manifests, m.Pos.File, source.MaxManifestBytes)
			files = append(files, scenarios.AlertsFile{Name: m.Pos.File, Data: data})
		}
	}
	for _, f := range files {
		set, _ := alerting.Read(f.Name, f.Data)
		for _, rule := range set.Alerts() {
			places[rule.Alert] = rule.Pos
		}
	}
	return places
}
