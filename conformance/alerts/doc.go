// Package alerts compares statefulsim/sim/alerts/rules with the package rules of Prometheus, evaluation by evaluation.
package alerts
