// Package ksm compares statefulsim/sim/alerts/ksm with kube-state-metrics. It has only tests.
package ksm
