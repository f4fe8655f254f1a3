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
	t := e.prepared(r, text)
	if t.stopped {
		return notSimulated
	}
	sample.T = e.db.Time(at).UnixMilli()
	m := &meter{}
	within := expander(e.ctx, r.Alert, t.metered, sample, func(ctx context.Context, text string, at time.Time) (promql.Vector, error) {
		steps := float64(querySteps + len(text)/8)
		if len(text) > maxExpr {
			steps = mostTemplateSteps
		} else if q, err := parse(text); err == nil {
			steps += q.times
		}
		if err := m.spend(steps); err != nil {
			return nil, err
		}
		return e.query(ctx, text, at)
	})
	within.Funcs(m.functions())
	expanded, err := within.Expand()
	if t.steps += max(m.steps-usualSteps, 0); m.excess == nil && t.steps > mostInAll {
		m.excess = errTemplateInAll
	}
	if excess := cmp.Or(t.excess, m.excess); excess != nil {
		t.stopped = true
		e.failures = append(e.failures, &Failure{Rule: r, At: at, Times: 1, What: excess.Error(), Template: new(cmp.Or(r.places[text], r.Pos))})
		return notSimulated
	}
	if err != nil { // it ends within the limits, and Prometheus' error quotes the template as it was written
		expanded, err = expander(e.ctx, r.Alert, text, sample, e.query).Expand()
	}
	if err != nil {
		return fmt.Sprintf("<error expanding template: %s>", err)
	}
	return expanded
}

// notSimulated stands in the place of a template that is beyond a limit.
const notSimulated = "<template not simulated>"

// prepared is a template of a rule, with what it has cost.
type prepared struct {
	metered string
	excess  error // why it is not even tried
	steps   int
	stopped bool
}

type templateOf struct {
	rule *Rule
	text string
}

func (e *evaluator) prepared(r *Rule, text string) *prepared {
	key := templateOf{r, text}
	if e.templates[key] == nil {
		t := &prepared{excess: errTemplateLong}
		if len(text) <= maxExpr {
			var err error
			if t.metered, err = metered("__alert_"+r.Alert, variables+text); err != nil { // a label of its group, which nobody has checked
				t.metered = text
			}
			t.excess = nil
		}
		e.templates[key] = t
	}
	return e.templates[key]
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
