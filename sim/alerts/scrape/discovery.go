package scrape

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/prometheus/prometheus/model/relabel"
	"github.com/prometheus/prometheus/util/strutil"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/condition"
	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/sim/alerts/internal/exporter"
)

// The assumptions by which Prometheus finds a target.
const (
	byMonitor    = "Prometheus selects every ServiceMonitor and PodMonitor of the manifests."
	byAnnotation = "Prometheus follows the annotation prometheus.io/scrape, with the jobs kubernetes-pods and kubernetes-service-endpoints."
	byItself     = "Prometheus scrapes the exporters that no monitor or annotation names. Their job is the name of their Service or workload."
)

// finding is a port of a pod that Prometheus scrapes.
type finding struct {
	port
	endpoint
	labels []string // pairs, without instance; of two with one name the first counts
	via    *corev1.Service
	by     string
}

// scrapable reports whether a pod can be a target. It need not be Ready.
func scrapable(pod *corev1.Pod) bool { return pod.Status.PodIP != "" && !condition.PodTerminal(pod) }

// noteServices forgets the targets of all pods if a Service has changed.
func (w *world) noteServices(view *store.View) {
	if services := slices.Collect(store.All[*corev1.Service](view)); !slices.Equal(services, w.services) {
		w.services = services
		clear(w.inPods)
	}
}

// targetsIn returns the targets in a pod. A container that a monitor finds is not scraped again because of an annotation.
func (w *world) targetsIn(pod *corev1.Pod) []*target {
	all, known := w.inPods[pod]
	if known {
		return all
	}
	found := w.stateMetricsIn(pod)
	if found == nil {
		found = slices.Concat(w.monitored(pod), w.annotated(pod), w.unnamed(pod))
	}
	for i, f := range found {
		covered := slices.ContainsFunc(found[:i], func(first finding) bool { return first.container == f.container && first.by != f.by })
		left := f.via != nil && pod.DeletionTimestamp != nil && !f.via.Spec.PublishNotReadyAddresses // the Endpoints have dropped it
		if labels, keep := f.relabelled(pod); keep && !covered && !left {
			all = append(all, w.podTarget(pod, f, labels))
		}
	}
	w.inPods[pod] = all
	return all
}

// monitored has the labels of prometheus-operator: pkg/prometheus/promcfg.go.
func (w *world) monitored(pod *corev1.Pod) (all []finding) {
	for _, m := range w.monitors {
		add := func(p port, e endpoint, svc *corev1.Service, labels ...string) {
			labels = slices.Concat(labels, copied(pod, m.PodTargetLabels), []string{"namespace", pod.Namespace, "pod", pod.Name, "container", p.container})
			all = append(all, finding{p, e, labels, svc, byMonitor})
		}
		for _, e := range m.PodMetricsEndpoints {
			which, named := e.inPod()
			if e.Port != "" || !named {
				which = intstr.FromString(cmp.Or(e.Port, "metrics"))
			}
			if p, found := w.portOf(pod, which); found && m.selects(pod) {
				add(p, e, nil, "job", cmp.Or(pod.Labels[m.JobLabel], m.namespace+"/"+m.name), "endpoint", which.String())
			}
		}
		for _, svc := range w.services {
			for _, e := range m.Endpoints {
				if p, found := w.behind(svc, pod, &e); found && m.selects(svc) {
					add(p, e, svc, append(copied(svc, m.TargetLabels), "job", cmp.Or(svc.Labels[m.JobLabel], svc.Name), "service", svc.Name, "endpoint", cmp.Or(e.Port, p.name))...)
				}
			}
		}
	}
	return all
}

// behind returns the port of a pod that an endpoint of a ServiceMonitor leads to.
func (w *world) behind(svc *corev1.Service, pod *corev1.Pod, e *endpoint) (p port, found bool) {
	if !selects(svc, pod) {
		return port{}, false
	}
	if which, named := e.inPod(); named && e.Port == "" {
		return declared(pod, which)
	}
	for _, own := range svc.Spec.Ports {
		if own.Name == e.Port || e.Port == "" {
			return w.portOf(pod, own.TargetPort)
		}
	}
	return port{}, false
}

// portOf is declared, and also finds a port that the pod does not declare: by its number, or in a pod whose operator would declare it.
func (w *world) portOf(pod *corev1.Pod, which intstr.IntOrString) (p port, found bool) {
	if p, found = declared(pod, which); found {
		return p, true
	}
	server := w.serverOf(pod)
	if which.Type == intstr.String {
		e := exporter.Of(server, w.runsOf(pod))
		if e == nil || !w.operated(pod) {
			return port{}, false
		}
		return port{server.Name, which.StrVal, e.Port}, true
	}
	for _, c := range containersOf(pod) {
		if e := exporter.In(&c); e != nil && (e.Port == which.IntVal || len(c.Ports) == 0) {
			return port{container: c.Name, number: which.IntVal}, true
		}
	}
	return port{container: server.Name, number: which.IntVal}, true
}

// annotated has the labels of prometheus-community/helm-charts: charts/prometheus/values.yaml.
func (w *world) annotated(pod *corev1.Pod) (all []finding) {
	add := func(o metav1.Object, svc *corev1.Service, labels ...string) {
		if o.GetAnnotations()["prometheus.io/scrape"] != "true" {
			return
		}
		p, found := w.portOf(pod, intstr.Parse(o.GetAnnotations()["prometheus.io/port"]))
		if own := w.exposed(pod); (!found || o.GetAnnotations()["prometheus.io/port"] == "") && len(own) > 0 {
			p, found = own[0], true
		}
		if found {
			labels = slices.Concat(labels, []string{"namespace", pod.Namespace, "node", pod.Spec.NodeName}, copied(o, slices.Sorted(maps.Keys(o.GetLabels()))))
			all = append(all, finding{p, endpoint{HonorLabels: true}, labels, svc, byAnnotation})
		}
	}
	add(pod, nil, "job", "kubernetes-pods", "pod", pod.Name)
	for _, svc := range w.services {
		if selects(svc, pod) {
			add(svc, svc, "job", "kubernetes-service-endpoints", "service", svc.Name)
		}
	}
	return all
}

// unnamed finds each exporter of a pod as if it had a monitor.
func (w *world) unnamed(pod *corev1.Pod) (all []finding) {
	for _, p := range w.exposed(pod) {
		f := finding{port: p, by: byItself}
		job, service := cmp.Or(identity.SetOf(pod), pod.Labels["app.kubernetes.io/name"], pod.Labels["app"], p.container), ""
		for _, svc := range w.services {
			leads := func(own corev1.ServicePort) bool {
				return own.TargetPort.IntVal == p.number || p.name != "" && own.TargetPort.StrVal == p.name
			}
			if f.via == nil && selects(svc, pod) && slices.ContainsFunc(svc.Spec.Ports, leads) {
				f.via, job, service = svc, svc.Name, svc.Name
			}
		}
		f.labels = []string{"job", job, "service", service, "namespace", pod.Namespace, "pod", pod.Name, "container", p.container}
		all = append(all, f)
	}
	return all
}

// exposed returns the ports of a pod's exporters: of containers with such an image, and of a database with a port that is named for metrics.
func (w *world) exposed(pod *corev1.Pod) (all []port) {
	for _, c := range containersOf(pod) {
		at := slices.IndexFunc(c.Ports, func(p corev1.ContainerPort) bool {
			return strings.Contains(p.Name, "metrics") || strings.Contains(p.Name, "prometheus")
		})
		switch e := exporter.In(&c); {
		case len(c.Ports) > 0 && strings.Contains(imageName(&c), "exporter"), at >= 0 && c.Name == w.serverOf(pod).Name && exporter.Of(&c, w.runsOf(pod)) != nil:
			all = append(all, port{c.Name, c.Ports[max(at, 0)].Name, c.Ports[max(at, 0)].ContainerPort})
		case e != nil:
			all = append(all, port{container: c.Name, number: e.Port})
		}
	}
	return all
}

// relabelled returns the labels of the target after its relabelings, which can also drop it.
func (f *finding) relabelled(pod *corev1.Pod) (pairs []string, keep bool) {
	address := pod.Status.PodIP + ":" + strconv.Itoa(int(f.number))
	b := builderOf(append([]string{"__address__", address}, f.labels...))
	if f.Relabelings != nil {
		const meta = "__meta_kubernetes_"
		for name, value := range map[string]string{"namespace": pod.Namespace, "pod_node_name": pod.Spec.NodeName, "pod_ip": pod.Status.PodIP,
			"pod_host_ip": pod.Status.HostIP, "pod_container_name": f.container, "pod_container_port_name": f.name, "endpoint_port_name": f.Port,
			"pod_container_port_number": strconv.Itoa(int(f.number)), "pod_ready": strconv.FormatBool(condition.PodReady(pod)),
			"pod_phase": string(pod.Status.Phase), "pod_controller_name": identity.SetOf(pod)} {
			b.Set(meta+name, value)
		}
		describe := func(kind string, o metav1.Object) {
			b.Set(meta+kind+"_name", o.GetName())
			for what, all := range map[string]map[string]string{"_label_": o.GetLabels(), "_annotation_": o.GetAnnotations()} {
				for _, name := range slices.Sorted(maps.Keys(all)) {
					b.Set(meta+kind+what+strutil.SanitizeLabelName(name), all[name])
				}
			}
		}
		if describe("pod", pod); f.via != nil {
			describe("service", f.via)
		}
	}
	keep = relabel.ProcessBuilder(b, f.Relabelings...)
	b.Set("instance", cmp.Or(b.Get("instance"), b.Get("__address__")))
	return pairsOf(b), keep
}

// copied returns some labels of an object as labels of a target.
func copied(o metav1.Object, names []string) (pairs []string) {
	for _, name := range names {
		pairs = append(pairs, strutil.SanitizeLabelName(name), o.GetLabels()[name])
	}
	return pairs
}
