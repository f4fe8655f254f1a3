// Package propose writes alerting rules that may close a gap, and picks those that did when they were tried.
//
// ForSet, Gone and Stopped make candidates. The caller evaluates them on its runs, and Choose keeps the few that fired where nobody was told and
// nowhere else. Manifest writes them as a PrometheusRule.
package propose

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"statefulsim/sim/alerts/verdict"
)

// Rule is an alerting rule.
type Rule struct {
	Alert    string       `json:"alert"`
	Expr     string       `json:"expr"`
	For      verdict.Time `json:"forSeconds"`
	Severity string       `json:"severity"`
	Summary  string       `json:"summary"`

	// SeesStarts says that the expression can hold while a pod starts, so a slower start brings the rule closer to firing.
	SeesStarts bool `json:"-"`

	// Caveat is what to know before one installs it, as a clause; usually "".
	Caveat string `json:"caveat,omitempty"`

	needs need
}

// Object is a StatefulSet or a CronJob.
type Object struct {
	Name      string
	Namespace string // "" if the manifests leave it to whoever applies them: the rules then hold in every namespace
}

// Set is a StatefulSet.
type Set struct {
	Object
	Replicas int
	Claims   []string // the names of its volumeClaimTemplates
}

// health has the metrics by which exporters say that their database answers.
var health = []string{"mysql_up", "pg_up", "cnpg_collector_up", "redis_up", "mongodb_up"}

// ForSet returns the candidates for what happens to a set's pods, the most direct first. Several have the same name: they differ in how long they
// wait, or in the exporter that they ask. None fires on a single sample, since the phase of a scrape would decide what it tells.
func ForSet(s Set, l Labels) (all []Rule) {
	add := func(suffix, severity, summary, expr string, needs need, waits ...time.Duration) {
		for _, wait := range waits {
			all = append(all, Rule{Alert: s.title() + suffix, Expr: expr, For: verdict.Time(wait), Severity: severity, Summary: summary,
				SeesStarts: suffix != "VolumeFull" && suffix != "NodeDown", needs: needs})
		}
	}
	const m = time.Minute
	names := regexp.QuoteMeta(s.Name) + "-[0-9]+"
	up := s.series("up", "namespace", "pod", "=~", names)
	add("ExporterDown", "critical", "Prometheus cannot reach the exporter in {{ $labels.pod }}.", up.query+" == 0", up, 2*m, 5*m)
	for _, metric := range health {
		answers := s.series(metric, "namespace", "pod", "=~", names)
		add("NotAnswering", "critical", "The database in {{ $labels.pod }} does not answer its exporter.", answers.query+" == 0", answers, 2*m, 5*m)
	}
	if len(s.Claims) > 0 {
		free := s.series("kubelet_volume_stats_available_bytes", exportedIf(l.ExportedVolume, "namespace"), "persistentvolumeclaim", "=~", s.claims())
		add("VolumeFull", "critical", "The volume {{ $labels.persistentvolumeclaim }} is almost full.",
			free.query+"\n/ kubelet_volume_stats_capacity_bytes < 0.03", free, m)
	}
	ready := s.series("kube_statefulset_status_replicas_ready", l.namespace(), "statefulset", "=", s.Name)
	add("NoPodReady", "critical", "No pod of "+s.Name+" is Ready.", ready.query+" == 0\nand kube_statefulset_replicas > 0", ready, m/2, m, 2*m, 5*m)
	pod := exportedIf(l.ExportedPod, "pod")
	pods, kubelet := s.series("kube_pod_info", l.namespace(), pod, "=~", names), "and on (node) up{"+l.kubelets()+"}"
	add("NodeDown", "critical", "The node of {{ $labels."+pod+" }} does not answer.", pods.query+"\n"+kubelet+" == 0",
		need{pods.query + " " + kubelet, append(pods.labels, "node", l.kubelets())}, m, 2*m)
	if s.Replicas > 1 {
		add("PodNotReady", "warning", "A pod of "+s.Name+" is missing or not Ready.", ready.query+"\n< kube_statefulset_replicas", ready, 5*m, 10*m, 15*m)
	}
	return all
}

// Gone returns the candidate for a set that is scaled to zero or deleted. Its ready pods then equal those wanted, or it has no series at all. A bare
// absent would also fire with other labels, and whenever kube-state-metrics is down. So the set must have had pods, and the very instance that said so
// must still report: another one may be a different shard.
func Gone(s Object, l Labels) Rule {
	const reports = "and on (job, instance) kube_node_info"
	wanted := s.series("kube_statefulset_replicas", l.namespace(), "statefulset", "=", s.Name)
	return Rule{Alert: s.title() + "Gone", For: verdict.Time(2 * time.Minute), Severity: "critical",
		Expr:    "max_over_time(" + wanted.query + "[1h]) > 0\nunless on (" + l.namespace() + ", statefulset) kube_statefulset_replicas > 0\n" + reports,
		Summary: "The StatefulSet " + s.Name + " was scaled to zero or deleted in the last hour.",
		Caveat:  "it is silent while kube-state-metrics is down, and resolves after about an hour, or when kube-state-metrics is replaced, even if the set is still gone",
		needs:   need{wanted.query + " " + reports, append(wanted.labels, "job", "instance")}}
}

// Stopped returns the candidate for a CronJob that has had no success for twice the longest gap in its schedule. One that has never succeeded has no
// time of its last success, so its creation stands in.
func Stopped(job Object, gap time.Duration, l Labels) Rule {
	of := func(metric string) need { return job.series(metric, l.namespace(), "cronjob", "=", job.Name) }
	created, limit := of("kube_cronjob_created"), Overdue(gap)
	return Rule{Alert: job.title() + "Overdue", For: verdict.Time(5 * time.Minute), Severity: "warning", needs: created,
		Expr:    fmt.Sprintf("time() - (\n  %s\n  or %s\n) > %d", of("kube_cronjob_status_last_successful_time").query, created.query, int(limit.Seconds())),
		Summary: fmt.Sprintf("The CronJob %s has not succeeded for %v.", job.Name, verdict.Time(limit))}
}

// Overdue is how long Stopped lets a CronJob go without success.
func Overdue(gap time.Duration) time.Duration { return 2 * gap }

// series selects those of a metric by one label, and by the label for the namespace if the object has one.
func (o Object) series(metric, namespace, label, operator, value string) need {
	if o.Namespace == "" {
		return need{fmt.Sprintf("%s{%s%s%q}", metric, label, operator, value), []string{label}}
	}
	return need{fmt.Sprintf("%s{%s=%q, %s%s%q}", metric, namespace, o.Namespace, label, operator, value), []string{namespace, label}}
}

// title returns the name as alerts are usually spelt: "OrdersDb" for orders-db.
func (o Object) title() string {
	title := ""
	for word := range strings.FieldsFuncSeq(o.Name, func(r rune) bool { return r == '-' || r == '.' }) {
		title += strings.ToUpper(word[:1]) + word[1:]
	}
	return title
}

// claims returns a regular expression for the names of the set's claims.
func (s Set) claims() string {
	templates := make([]string, len(s.Claims))
	for i, name := range s.Claims {
		templates[i] = regexp.QuoteMeta(name)
	}
	prefix := strings.Join(templates, "|")
	if len(templates) > 1 {
		prefix = "(" + prefix + ")"
	}
	return prefix + "-" + regexp.QuoteMeta(s.Name) + "-[0-9]+"
}
