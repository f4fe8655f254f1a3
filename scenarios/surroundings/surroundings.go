// Package surroundings creates what manifests need in order to run: a cluster on which their pods fit, the objects that they refer to but do
// not contain, and a first scenario.
package surroundings

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/printer"
)

// Surroundings has what manifests need in order to run: nodes on which their pods fit, and the objects that they refer to but do not contain.
type Surroundings struct {
	Cluster lang.Cluster
	Zones   int    // the number of zones
	Apart   string // why there are more zones than usual; "" if there are not
	Assumed []Assumed
}

// Room is the size of the cluster. Zero means as much as the pods need.
type Room struct {
	Zones, NodesPerZone int
	MostReplicas        int // the most pods of one set that count; 0: all

	Refused []string // the Services that the manifests have and that are not created, as namespace/name: a set that names one has it all the same
}

// Around returns the surroundings that manifests need.
func Around(objects []lang.Manifest, room Room) *Surroundings {
	all := workloadsOf(objects, cmp.Or(room.MostReplicas, 1<<30))
	nodes, zones := plan(all, objects, room)
	return &Surroundings{Cluster: lang.Cluster{Nodes: nodes, DNS: lang.DefaultDNS}, Zones: zones, Apart: apart(all, room), Assumed: append(unmet(all, objects, room.Refused), volumes(all, objects, nodes)...)}
}

// Missing lists the assumed objects, one line per kind: "Secret tls, mysql-root".
func (s *Surroundings) Missing() (lines []string) {
	for i := range s.Assumed {
		a := &s.Assumed[i]
		if i > 0 && s.Assumed[i-1].Kind == a.Kind {
			lines[len(lines)-1] += ", " + a.which()
		} else {
			lines = append(lines, a.String())
		}
	}
	return lines
}

// Texts returns the assumed objects that the simulation uses, each as a manifest on one line of YAML.
func (s *Surroundings) Texts() (all []string) {
	for i := range s.Assumed {
		if text := s.Assumed[i].Text; text != "" {
			all = append(all, text)
		}
	}
	return all
}

// Forbids returns why pods would not start without the first missing object, or "". It ignores claims, their classes and Services, which the
// simulation handles.
func (s *Surroundings) Forbids() string {
	for i := range s.Assumed {
		if a := &s.Assumed[i]; a.Text == "" || a.configures() || a.admits() {
			at := a.By.At(a.Path)
			return fmt.Sprintf("%s %s needs the %s, which does not exist "+
				"(%v)", a.By.Object.GetObjectKind().GroupVersionKind().Kind, a.By.Object.GetName(), a, at)
		}
	}
	return ""
}

// Text returns the cluster as part of a scenario file, or "" for the default cluster.
func (s *Surroundings) Text() string { return printer.Cluster(s.Cluster) }

// String describes the size of the cluster, and how its node pools differ.
func (s *Surroundings) String() string {
	var sizes []string
	labels := map[string]bool{}
	for _, n := range s.Cluster.Nodes {
		if is := n.CPU + " CPUs and " + n.Memory + " of memory"; !slices.Contains(sizes, is) {
			sizes = append(sizes, is)
		}
		var own []string
		for _, key := range slices.Sorted(maps.Keys(n.Labels)) {
			if n.Labels[key] != n.Zone {
				own = append(own, key+"="+n.Labels[key])
			}
		}
		if own != nil {
			labels[strings.Join(own, ", ")] = true
		}
	}
	nodes, zones := fmt.Sprintf("%d nodes", len(s.Cluster.Nodes)/s.Zones), fmt.Sprintf("each of %d zones", s.Zones)
	if len(s.Cluster.Nodes) == s.Zones {
		nodes = "1 node"
	}
	if s.Zones == 1 {
		zones = "1 zone"
	}
	told := fmt.Sprintf("the cluster has %s in %s, with %s", nodes, zones, strings.Join(sizes, " or "))
	if len(labels) > 0 {
		told += ", and the labels that the pods require: " + strings.Join(slices.Sorted(maps.Keys(labels)), "; ")
	}
	if s.Apart != "" {
		told += "; " + s.Apart
	}
	return told
}

// workload is an object that creates pods.
type workload struct {
	manifest lang.Manifest
	path     string // of the pods' spec
	labels   map[string]string
	spec     *corev1.PodSpec
	pods     int
	daemon   bool // one pod runs on every suitable node
}

func (w *workload) namespace() string { return w.manifest.Object.GetNamespace() }

// workloadsOf returns all workloads. It limits the replicas of each to most.
func workloadsOf(objects []lang.Manifest, most int) (all []*workload) {
	add := func(m lang.Manifest, path string, template *corev1.PodTemplateSpec, pods *int32) {
		n := 1 // the default of replicas and parallelism
		if pods != nil {
			n = int(*pods)
		}
		all = append(all, &workload{manifest: m, path: path, labels: template.Labels, spec: &template.Spec, pods: min(n, most)})
	}
	for _, m := range objects {
		switch o := m.Object.(type) {
		case *appsv1.StatefulSet:
			add(m, "spec.template.spec", &o.Spec.Template, o.Spec.Replicas)
		case *appsv1.Deployment:
			add(m, "spec.template.spec", &o.Spec.Template, o.Spec.Replicas)
		case *appsv1.ReplicaSet:
			add(m, "spec.template.spec", &o.Spec.Template, o.Spec.Replicas)
		case *appsv1.DaemonSet:
			add(m, "spec.template.spec", &o.Spec.Template, nil)
			all[len(all)-1].daemon = true
		case *batchv1.Job:
			add(m, "spec.template.spec", &o.Spec.Template, o.Spec.Parallelism)
		case *batchv1.CronJob:
			add(m, "spec.jobTemplate.spec.template.spec", &o.Spec.JobTemplate.Spec.Template, o.Spec.JobTemplate.Spec.Parallelism)
		case *corev1.Pod:
			all = append(all, &workload{manifest: m, path: "spec", labels: o.Labels, spec: &o.Spec, pods: 1})
		}
	}
	return all
}

// zoneNames returns zone-a, zone-b and so on, without names that are taken.
func zoneNames(n int, taken []string) []string {
	names := slices.Clone(taken)
	for i := 1; len(names) < n; i++ {
		letters := ""
		for j := i; j > 0; j = (j - 1) / 26 {
			letters = string(rune('a'+(j-1)%26)) + letters
		}
		if name := fmt.Sprintf("zone-%s", letters); !slices.Contains(taken, name) {
			names = append(names, name)
		}
	}
	return names
}
