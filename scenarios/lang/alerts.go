package lang

import (
	"bytes"
	"slices"
)

// Alerts are the alerting rules and the Alertmanager configuration by which a run is judged, as texts. Package sim/alerts reads them, together
// with the PrometheusRules among the objects.
type Alerts struct {
	Rules        []AlertsFile
	Alertmanager *AlertsFile // nil: Alertmanager's defaults
}

// AlertsFile is the content of a file, or a part of the scenario's file at the same lines and columns.
type AlertsFile struct {
	Name  string // for messages
	Data  []byte
	Found bool // found in a given directory: it is skipped if it has no rules
}

// With returns the rules of both, each text once. The Alertmanager configuration of more wins.
func (a Alerts) With(more Alerts) Alerts {
	a.Rules = slices.Clip(a.Rules)
	for _, f := range more.Rules {
		if !slices.ContainsFunc(a.Rules, func(has AlertsFile) bool { return bytes.Equal(has.Data, f.Data) }) {
			a.Rules = append(a.Rules, f)
		}
	}
	if more.Alertmanager != nil {
		a.Alertmanager = more.Alertmanager
	}
	return a
}
