// Package rules reads Prometheus' rules and evaluates them on recorded series, with Prometheus' own engine.
package rules

import (
	_ "github.com/prometheus/prometheus/model/rulefmt"
	_ "github.com/prometheus/prometheus/promql"
	_ "github.com/prometheus/prometheus/template"
)
