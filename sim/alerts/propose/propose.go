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

	labels [][2]string // that the expression does not yield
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
func ForSet(s Set) (all []Rule) {
	add := func(suffix, severity, summary, expr string, waits ...time.Duration) {
		for _, wait := range waits {
			all = append(all, Rule{Alert: s.title() + suffix, Expr: expr, For: verdict.Time(wait), Severity: severity, Summary: summary,
				SeesStarts: suffix != "VolumeFull" && suffix != "NodeDown"})
		}
	}
	const m = time.Minute
	set, pods := s.selector("statefulset", "=", s.Name), s.selector("pod", "=~", regexp.QuoteMeta(s.Name)+"-[0-9]+")
	add("ExporterDown", "critical", "Prometheus cannot reach the exporter in {{ $labels.pod }}.", "up"+pods+" == 0", 2*m, 5*m)
	for _, metric := range health {
		add("NotAnswering", "critical", "The database in {{ $labels.pod }} does not answer its exporter.", metric+pods+" == 0", 2*m, 5*m)
	}
	if len(s.Claims) > 0 {
		claims := s.selector("persistentvolumeclaim", "=~", s.claims())
		add("VolumeFull", "critical", "The volume {{ $labels.persistentvolumeclaim }} is almost full.",
			"kubelet_volume_stats_available_bytes"+claims+"\n/ kubelet_volume_stats_capacity_bytes < 0.03", m)
	}
	ready := "kube_statefulset_status_replicas_ready" + set
	add("NoPodReady", "critical", "No pod of "+s.Name+" is Ready.", ready+" == 0\nand kube_statefulset_replicas > 0", m/2, m, 2*m, 5*m)
	add("NodeDown", "critical", "The node of {{ $labels.pod }} does not answer.",
		"kube_pod_info"+pods+"\nand on (node) up{job=\"kubelet\"} == 0", m, 2*m)
	if s.Replicas > 1 {
		add("PodNotReady", "warning", "A pod of "+s.Name+" is missing or not Ready.", ready+"\n< kube_statefulset_replicas", 5*m, 10*m, 15*m)
	}
	return all
}

// Gone returns the candidate for a set that is scaled to zero or deleted. Its ready pods then equal those wanted, or it has no series at all, so only
// absent can tell.
func Gone(s Object) Rule {
	return Rule{Alert: s.title() + "Gone", Expr: "absent(kube_statefulset_replicas" + s.selector("statefulset", "=", s.Name) + " > 0)",
		For: verdict.Time(2 * time.Minute), Severity: "critical", Summary: "The StatefulSet " + s.Name + " is scaled to zero or deleted.", labels: s.labels("statefulset")}
}

// Stopped returns the candidate for a CronJob that has had no success for twice the longest gap in its schedule. One that has never succeeded has no
// time of its last success, so its creation stands in.
func Stopped(job Object, gap time.Duration) Rule {
	of := job.selector("cronjob", "=", job.Name)
	limit := Overdue(gap)
	return Rule{Alert: job.title() + "Overdue", For: verdict.Time(5 * time.Minute), Severity: "warning",
		Expr:    fmt.Sprintf("time() - (\n  kube_cronjob_status_last_successful_time%s\n  or kube_cronjob_created%s\n) > %d", of, of, int(limit.Seconds())),
		Summary: fmt.Sprintf("The CronJob %s has not succeeded for %v.", job.Name, verdict.Time(limit))}
}

// Overdue is how long Stopped lets a CronJob go without success.
func Overdue(gap time.Duration) time.Duration { return 2 * gap }

func (o Object) selector(label, operator, value string) string {
	if o.Namespace == "" {
		return fmt.Sprintf("{%s%s%q}", label, operator, value)
	}
	return fmt.Sprintf("{namespace=%q, %s%s%q}", o.Namespace, label, operator, value)
}

func (o Object) labels(kind string) [][2]string {
	if o.Namespace == "" {
		return [][2]string{{kind, o.Name}}
	}
	return [][2]string{{"namespace", o.Namespace}, {kind, o.Name}}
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
