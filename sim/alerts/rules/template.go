package rules

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/promql"
	"github.com/prometheus/prometheus/template"
)

// variables are those that Prometheus defines in every template of an alert (rules/alerting.go).
const variables = "{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}{{$externalURL := .ExternalURL}}{{$value := .Value}}"

// expander prepares a template about a sample, whose time is the present.
func expander(ctx context.Context, alert, text string, sample promql.Sample, query template.QueryFunc) *template.Expander {
	data := template.AlertTemplateData(sample.Metric.Map(), nil, "", sample)
	return template.NewTemplateExpander(ctx, variables+text, "__alert_"+alert, data, model.Time(sample.T), query, &url.URL{}, nil)
}

// expand fills in a template. Like Prometheus, it puts an error in its place.
func (e *evaluator) expand(r *Rule, text string, sample promql.Sample, at time.Duration) string {
	if !strings.Contains(text, "{{") {
		return text
	}
	sample.T = e.db.Time(at).UnixMilli()
	expanded, err := expander(e.ctx, r.Alert, text, sample, e.query).Expand()
	if err != nil {
		return fmt.Sprintf("<error expanding template: %s>", err)
	}
	return expanded
}

func (e *evaluator) annotate(episode *Episode, sample promql.Sample, at time.Duration) {
	expanded := map[string]string{}
	for name, text := range episode.Rule.Annotations {
		expanded[name] = e.expand(episode.Rule, text, sample, at)
	}
	line, _, _ := strings.Cut(strings.TrimSpace(cmp.Or(expanded["description"], expanded["summary"], expanded["message"])), "\n")
	episode.Annotations, episode.Text, episode.Value = expanded, strings.TrimSpace(line), sample.F
}

// asking returns the templates that may call query.
func asking(all ...map[string]string) (found []string) {
	for _, templates := range all {
		for _, text := range templates {
			if calls(text, "query") {
				found = append(found, text)
			}
		}
	}
	return found
}

// varies reports whether one of the templates may expand differently for the same sample.
func varies(templates map[string]string) bool {
	for _, text := range templates {
		if calls(text, "query") || calls(text, "now") {
			return true
		}
	}
	return false
}

func calls(text, function string) bool {
	_, actions, _ := strings.Cut(text, "{{")
	return strings.Contains(actions, function)
}
