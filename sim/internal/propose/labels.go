package propose

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
)

// Labels are those that differ between installations of Prometheus. The zero value stands for kube-prometheus.
type Labels struct {
	Exported       bool   // kube-state-metrics is scraped without honorLabels, so its namespace is exported_namespace
	ExportedPod    bool   // and its pod is exported_pod
	ExportedVolume bool   // the same for the namespace of the kubelet's volumes
	Kubelet        string // the job of kubelets, if it is not "kubelet"
}

var (
	ofState  = lazy.Regexp(`\bkube_(pod|statefulset|deployment|daemonset|job|cronjob|persistentvolumeclaim)_`)
	ofVolume = lazy.Regexp(`\bkubelet_volume_`)
	withJob  = lazy.Regexp(`\b(up|kubelet_\w+)\s*\{[^}]*\bjob\s*=\s*["']([^"'\\\n]+)["']`)
)

// LabelsIn returns the labels that some rules show. Each text is the expression of one rule with its templates.
func LabelsIn(texts []string) (l Labels) {
	var jobs []string
	for _, text := range texts {
		exported := strings.Contains(text, "exported_namespace")
		state, volume := ofState.MatchString(text), ofVolume.MatchString(text)
		l.Exported = l.Exported || state && !volume && exported // of a join it is not clear which side has the label
		l.ExportedVolume = l.ExportedVolume || volume && !state && exported
		l.ExportedPod = l.ExportedPod || state && strings.Contains(text, "exported_pod")
		for _, match := range withJob.FindAllStringSubmatch(text, -1) {
			if match[1] != "up" || strings.Contains(match[2], "kubelet") {
				jobs = append(jobs, match[2])
			}
		}
	}
	if len(jobs) > 0 && !slices.Contains(jobs, "kubelet") {
		l.Kubelet = slices.Min(jobs)
	}
	return l
}

func exportedIf(is bool, label string) string {
	if is {
		return "exported_" + label
	}
	return label
}

func (l Labels) namespace() string { return exportedIf(l.Exported, "namespace") }

func (l Labels) kubelets() string { return "job=" + strconv.Quote(cmp.Or(l.Kubelet, "kubelet")) }

// need is what a rule takes for granted.
type need struct {
	query  string   // has a result in a healthy cluster
	labels []string // in words
}

// Assumed names the labels that some rules depend on, and returns a query that has a result in a healthy cluster only if it has them all.
func Assumed(rules []Rule) (labels, query string) {
	var names, queries []string
	for _, r := range rules {
		for _, name := range r.needs.labels {
			if !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
		if count := "count(" + r.needs.query + ")"; !slices.Contains(queries, count) {
			queries = append(queries, count)
		}
	}
	return words.And(names), strings.Join(queries, "\nand ")
}
