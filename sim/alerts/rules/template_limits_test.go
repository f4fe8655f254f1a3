package rules

import (
	"context"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/promql"
	"github.com/stretchr/testify/require"
)

func annotated(t *testing.T, template string) Result {
	t.Helper()
	result, err := Evaluate(t.Context(), group(t, "", "alert: A, expr: x,\n     annotations: {summary: "+strconv.Quote(template)+"}"), steady(), 0, minute, 1)
	require.NoError(t, err)
	require.Len(t, result.Episodes, 1)
	return result
}

// However a template grows, it ends at a limit, and its alert fires without it.
func TestLimitsOfTemplates(t *testing.T) {
	const big = `{{ $x := printf "%50000s" "" }}`
	for template, want := range map[string]error{
		`{{ range 99999999999 }}{{ end }}`:                                                errTemplateSteps,
		`{{ range 999 }}{{ range 999 }}{{ continue }}{{ end }}{{ end }}`:                  errTemplateSteps,
		`{{ range 9999 }}` + strings.Repeat("a", 9999) + `{{ end }}`:                      errTemplateSteps,
		`{{ $x := "a" }}{{ range 99 }}{{ $x = print $x $x }}{{ end }}`:                    errTemplateSteps,
		`{{ $x := 1 }}{{ range 99 }}{{ $x = args $x $x }}{{ end }}{{ $x }}`:               errTemplateSteps,
		`{{ printf "` + strings.Repeat("%999999[1]d", 999) + `" 1 }}`:                     errTemplateSteps,
		`{{ printf "` + strings.Repeat("%[1]*[1]d", 999) + `" 999999 }}`:                  errTemplateSteps,
		big + `{{ reReplaceAll "" $x $x }}`:                                               errTemplateSteps,
		big + `{{ match " {999}a" $x }}`:                                                  errTemplateSteps,
		`{{ range 9999 }}{{ query "x" | first | value }}{{ end }}`:                        errTemplateSteps,
		`{{ query "count_over_time(vector(1)[9y:1s])" }}`:                                 errTemplateSteps,
		`{{ define "a" }}{{ template "a" }}{{ template "a" }}{{ end }}{{ template "a" }}`: errTemplateDeep,
		strings.Repeat("{{ if 1 }}", 9999):                                                errTemplateLong,
	} {
		result := annotated(t, template)
		require.Equal(t, notSimulated, result.Episodes[0].Text, template)
		require.Len(t, result.Failures, 1, template)
		require.Equal(t, want.Error(), result.Failures[0].What, template)
		require.Equal(t, 6, result.Failures[0].Template.Line, template)
	}
}

// Within the limits a template gives what it does in Prometheus, errors too.
func TestMeterChangesNothing(t *testing.T) {
	sample := promql.Sample{Metric: labels.FromStrings("__name__", "x", "pod", "a"), F: 0.25}
	query := func(context.Context, string, time.Time) (promql.Vector, error) { return promql.Vector{sample}, nil }
	for _, template := range []string{
		`{ {{- $labels.pod }} {{ $labels.none }} {{/* why */}}"{{ .Value | printf "%5.2f" }}" {{ 1e3 }} {{ 'a' }} {{ print nil true }}`,
		`{{ range $i, $s := query "x" | sortByLabel "pod" }}{{ $i }} {{ .Labels.pod }} {{ (query "x" | first).Value }}{{ break }}{{ else }}none{{ end }}`,
		`{{ if eq $labels.pod "b" }}b{{ else if and (gt $value 0.1) (not $labels.none) }}c{{ else }}d{{ end }}{{ with $x := "" }}{{ else }}e{{ end }}`,
		`{{ define "t" }}{{ .arg0 }}{{ .arg9 }}{{ end }}{{ template "t" (args 1 2) }}{{ block "u" . }}{{ .Labels.pod }}{{ end }}`,
		`{{ $n := 1 }}{{ $n = 2 }}{{ $n }} {{ reReplaceAll "(a)" "$1$1" $labels.pod }} {{ match "^a" "a" }} {{ (toTime 9).Format "2006" }} {{ toDuration 9 }}`,
		`{{ index $labels "pod" | toUpper }} {{ len $labels }} {{ slice "abc" 1 }} {{ or $labels.none "x" | title }} {{ safeHtml "<" }}`,
		`{{ humanize "a" }}`, `{{ reReplaceAll "(" "" "" }}`,
	} {
		want, err := expander(t.Context(), "A", template, sample, query).Expand()
		if err != nil {
			want = "<error expanding template: " + err.Error() + ">"
		} else { // and not only at the second try, without the meter
			text, err := metered("A", variables+template)
			require.NoError(t, err)
			within := expander(t.Context(), "A", text, sample, query)
			within.Funcs((&meter{}).functions())
			_, err = within.Expand()
			require.NoError(t, err)
		}
		result := annotated(t, template)
		require.Empty(t, result.Failures)
		require.Equal(t, want, result.Episodes[0].Annotations["summary"])
	}
}
