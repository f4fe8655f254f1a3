// Package scrape plays Prometheus' scrapes of one cluster, after the run and from its recording.
//
// A target is a kubelet, a component of the control plane, kube-state-metrics, Velero, or the exporter of a database. Each has its own phase
// within the interval. A scrape succeeds if the target's process runs and Prometheus can reach it. Fill writes the samples, and Fed says which
// metrics can be expected at all, so that a missing metric is never taken for silence.
package scrape
