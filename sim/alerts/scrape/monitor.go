package scrape

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/relabel"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/kinds"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// monitor is the spec of a ServiceMonitor or a PodMonitor (prometheus-operator: pkg/apis/monitoring/v1).
type monitor struct {
	Selector          metav1.LabelSelector
	NamespaceSelector struct {
		Any        bool
		MatchNames []string
	}
	JobLabel                       string
	TargetLabels, PodTargetLabels  []string
	Endpoints, PodMetricsEndpoints []endpoint

	namespace, name string
	selector        labels.Selector
}

// endpoint is an entry of a monitor's endpoints or podMetricsEndpoints.
type endpoint struct {
	Port                           string
	PortNumber                     int32
	TargetPort                     *intstr.IntOrString
	Interval                       model.Duration
	HonorLabels                    bool
	Relabelings, MetricRelabelings relabelings
}

// interval is at least a second, which bounds the work.
func (e *endpoint) interval() time.Duration {
	return max(cmp.Or(time.Duration(e.Interval), Interval), time.Second)
}

// inPod returns the port of the pod that the endpoint names by other fields than port.
func (e *endpoint) inPod() (which intstr.IntOrString, named bool) {
	if e.TargetPort != nil {
		return *e.TargetPort, true
	}
	return intstr.FromInt32(e.PortNumber), e.PortNumber != 0
}

// relabelings are read from the operator's form, which has other keys than Prometheus' own.
type relabelings []*relabel.Config

func (r *relabelings) UnmarshalJSON(data []byte) error {
	var rules []struct {
		SourceLabels           model.LabelNames
		Separator, Replacement *string
		TargetLabel, Action    string
		Regex                  string
		Modulus                uint64
	}
	if err := json.Unmarshal(data, &rules); err != nil {
		return err
	}
	for _, rule := range rules {
		c := relabel.DefaultRelabelConfig
		c.SourceLabels, c.TargetLabel, c.Modulus = rule.SourceLabels, rule.TargetLabel, rule.Modulus
		c.Separator, c.Replacement = *cmp.Or(rule.Separator, &c.Separator), *cmp.Or(rule.Replacement, &c.Replacement)
		c.Action = cmp.Or(relabel.Action(strings.ToLower(rule.Action)), c.Action)
		var err error
		if rule.Regex != "" {
			c.Regex, err = relabel.NewRegexp(rule.Regex)
		}
		known := c.Action.UnmarshalYAML(func(into any) error { *into.(*string) = string(c.Action); return nil })
		if err = cmp.Or(err, known, c.Validate(model.UTF8Validation)); err != nil {
			return err
		}
		*r = append(*r, &c)
	}
	return nil
}

// readMonitors finds the monitors among the manifests. The operator skips one that is invalid, and so does this.
func (w *world) readMonitors() {
	for _, manifest := range w.rec.Scenario.Others {
		o, is := manifest.Object.(*kinds.Other)
		if !is || !lang.IsMonitor(o.APIVersion, o.Kind) {
			continue
		}
		m := &monitor{namespace: cmp.Or(o.Namespace, corev1.NamespaceDefault), name: o.Name}
		if err := m.read(o.Body["spec"]); err != nil {
			w.invalid = append(w.invalid, "The "+o.Kind+" "+o.Name+" is skipped because it is invalid: "+err.Error()+".")
			continue
		}
		w.monitors = append(w.monitors, m)
	}
	for _, manifest := range w.rec.Scenario.Objects {
		if m := createdFor(manifest); m != nil {
			w.monitors = append(w.monitors, m)
		}
	}
}

func (m *monitor) read(spec any) error {
	data, err := json.Marshal(spec)
	if err == nil {
		err = json.Unmarshal(data, m)
	}
	if err == nil {
		m.selector, err = metav1.LabelSelectorAsSelector(&m.Selector)
	}
	return err
}

// createdFor returns the PodMonitor that CloudNativePG creates for the set of a Cluster with enablePodMonitor, or nil.
func createdFor(set scenarios.Manifest) *monitor {
	d := set.MadeFor
	if d == nil || len(d.Members) == 0 || set.Object != d.Members[0].Set {
		return nil
	}
	if enabled := d.Sources[0].Get("spec").Get("monitoring").Get("enablePodMonitor"); enabled == nil || enabled.Text != "true" {
		return nil
	}
	return &monitor{namespace: set.Object.GetNamespace(), name: d.Name, selector: labels.SelectorFromSet(d.Members[0].Set.Spec.Selector.MatchLabels),
		PodMetricsEndpoints: []endpoint{{Port: "metrics"}}}
}

// selects reports whether the monitor is about a Service or a pod.
func (m *monitor) selects(o metav1.Object) bool {
	names := m.NamespaceSelector.MatchNames
	within := m.NamespaceSelector.Any || slices.Contains(names, o.GetNamespace()) || len(names) == 0 && o.GetNamespace() == m.namespace
	return within && m.selector.Matches(labels.Set(o.GetLabels()))
}
