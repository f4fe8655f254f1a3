package parser

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"

	velerov1 "statefulsim/controller/addon/velero/v1"
	"statefulsim/controller/kinds"
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects"
)

// names has the names that exist in a scenario, to check those that its steps, clients and expectations use.
type names struct {
	cluster     string // the one that has them; "" in a scenario without the key clusters
	sets        map[string]*appsv1.StatefulSet
	homed       map[string]*appsv1.StatefulSet           // by namespace/name
	homedOthers map[cmdline.Name]*corev1.PodTemplateSpec // the pod templates in others, by namespace/name
	last        map[string]int                           // the highest ordinal that a set ever has by its manifest and the steps, by name and by namespace/name; -1: none
	runs        lang.Processes
	pods        []*corev1.Pod             // those of the dump, and those with their own manifest
	claims      []string                  // likewise
	services    map[string][]string       // by namespace
	homes       map[cmdline.Name][]string // the namespaces in which an object of the manifests ever exists
	exports     []string                  // the ServiceExports, as namespace/name
	cronJobs    []string
	generators  []string                                      // the workloads whose pods have generated names
	bareClaims  []string                                      // the sets whose real operator names each PVC like its pod
	backups     []string                                      // Jobs, and Velero's Schedules
	others      map[string]map[string]*corev1.PodTemplateSpec // the pod templates of Deployments and the like, by kind and name
	clients     []string
	nodes       []string
	nodeLabels  []string // as key=value
	replaces    bool     // a step replaces or adds nodes
	zones       []string
	steps       []string
	plans       map[string]*stepPlan  // the steps by name
	waits       []wait                // which steps follow others
	custom      map[string]bool       // the kinds that are not registered, but that the scenario defines or of which it has an object
	defined     []string              // the names of the custom kinds that have a definition
	kro         []string              // that component, if the scenario has it
	annotated   []*appsv1.StatefulSet // those that requests create, and that say what they run
	partial     bool                  // some manifests could not be read, so their objects are unknown
	real        bool                  // the scenario begins from a dump
}

// collect records the names in the cluster and the manifests.
func (k *names) collect(s *lang.Scenario) {
	k.sets, k.last, k.services = map[string]*appsv1.StatefulSet{}, map[string]int{}, map[string][]string{}
	k.others = map[string]map[string]*corev1.PodTemplateSpec{}
	k.homedOthers = map[cmdline.Name]*corev1.PodTemplateSpec{}
	k.homes, k.plans = map[cmdline.Name][]string{}, map[string]*stepPlan{}
	k.custom, k.homed = map[string]bool{}, map[string]*appsv1.StatefulSet{}
	k.real = s.From != nil
	k.define(s)
	if s.From != nil {
		for _, obj := range s.From.Objects {
			k.manifest(lang.Manifest{Object: obj}, obj.GetNamespace())
		}
	}
	for _, m := range slices.Concat(s.Objects, s.Others) {
		k.manifest(m, m.Object.GetNamespace())
	}
	for _, n := range s.Cluster.Nodes {
		k.nodes = append(k.nodes, n.Name)
		for _, key := range slices.Sorted(maps.Keys(n.Labels)) {
			k.nodeLabels = append(k.nodeLabels, key+"="+n.Labels[key])
		}
		if n.Zone != "" && !slices.Contains(k.zones, n.Zone) {
			k.zones = append(k.zones, n.Zone)
		}
	}
}

// manifest records an object that exists from the beginning, or that a step creates or changes.
func (k *names) manifest(m lang.Manifest, namespace string) {
	kind := ""
	switch o := m.Object.(type) {
	case *appsv1.StatefulSet:
		k.reaches(namespace, o.Name, objects.LastOrdinal(o, o.Spec.Replicas))
		kind, k.sets[o.Name], k.homed[namespace+"/"+o.Name] = "StatefulSet", o, o
		if d := m.MadeFor; d != nil && d.In(o.Name) != nil && d.In(o.Name).Prefix != "" {
			k.bareClaims = append(k.bareClaims, o.Name)
		}
	case *appsv1.Deployment:
		kind = k.other("Deployment", namespace, o.Name, &o.Spec.Template)
	case *appsv1.ReplicaSet:
		kind = k.other("ReplicaSet", namespace, o.Name, &o.Spec.Template)
	case *appsv1.DaemonSet:
		kind = k.other("DaemonSet", namespace, o.Name, &o.Spec.Template)
	case *corev1.Pod:
		kind, k.pods = "Pod", append(k.pods, o)
	case *corev1.PersistentVolumeClaim:
		kind, k.claims = "PersistentVolumeClaim", append(k.claims, o.Name)
	case *batchv1.CronJob:
		kind, k.cronJobs = "CronJob", append(k.cronJobs, o.Name)
	case *batchv1.Job, *velerov1.Schedule:
		k.backups = append(k.backups, o.GetName())
	case *velerov1.Restore:
		k.restored(o.Spec.NamespaceMapping)
	case *kinds.Other:
		if kinds.Of(o) == kinds.ServiceExports.Of() {
			k.exports = append(k.exports, namespace+"/"+o.Name)
		}
		k.custom[kinds.Of(o).FullName()] = true
	case *corev1.Service:
		kind, k.services[namespace] = "Service", append(k.services[namespace], o.Name)
	}
	if kind != "" {
		name := cmdline.Name{Kind: kind, Name: m.Object.GetName()}
		k.homes[name] = append(k.homes[name], namespace)
	}
}

// restored records that Velero copies objects into other namespaces.
func (k *names) restored(mapping map[string]string) {
	for _, from := range slices.Sorted(maps.Keys(mapping)) {
		to := mapping[from]
		k.services[to] = append(k.services[to], k.services[from]...)
		for name, homes := range k.homes {
			if slices.Contains(homes, from) {
				k.homes[name] = append(homes, to)
			}
		}
	}
}

// other records a workload whose pods have no stable names.
func (k *names) other(kind, namespace, name string, template *corev1.PodTemplateSpec) string {
	k.generators = append(k.generators, name)
	if k.others[kind] == nil {
		k.others[kind] = map[string]*corev1.PodTemplateSpec{}
	}
	k.others[kind][name], k.homedOthers[cmdline.Name{Kind: kind, Name: namespace + "/" + name}] = template, template
	return kind
}

// target checks that a well-formed target refers to something that exists or may exist. problem is "" if it does.
func (k *names) target(t lang.Target) (problem string, cure words.Cure) {
	switch t.Kind {
	case lang.TargetPod:
		return k.podTarget(t.Name)
	case lang.TargetPrimary, lang.TargetReplica, lang.TargetMajority, lang.TargetMinority:
		if (t.Kind == lang.TargetMajority || t.Kind == lang.TargetMinority) && k.runsOf(t.Set).Stores() {
			return k.set(t.Set)
		}
		return k.peers(t.Set)
	case lang.TargetPodsOf, lang.TargetNodesOf:
		return k.set(t.Set)
	case lang.TargetNode:
		return k.node(t.Name)
	case lang.TargetZone:
		return k.missing("zone", t.Name, k.zones)
	case lang.TargetClient:
		return missing("client", t.Name, k.clients)
	case lang.TargetNodeOf, lang.TargetZoneOf:
		return k.target(*t.Of)
	case lang.TargetLabelled:
		return k.labelled(t.Labels)
	case lang.TargetNodesWith:
		return k.nodesWith(t.Labels)
	}
	for _, of := range t.Among {
		if problem, cure = k.target(of); problem != "" {
			return problem, cure
		}
	}
	return "", ""
}

// missing returns a problem if a name is not among the known ones.
func missing(kind, name string, known []string) (problem string, cure words.Cure) {
	if slices.Contains(known, name) {
		return "", ""
	}
	cure = words.Suggest(name, known)
	if len(known) == 0 {
		cure = "there is none in the scenario"
	}
	return "no " + kind + " is named " + words.Quoted(name), cure
}

// here says where a name was sought.
func (k *names) here() string {
	if k.cluster == "" {
		return ""
	}
	return " in the cluster " + k.cluster
}

// missing is for the names that belong to one cluster.
func (k *names) missing(kind, name string, known []string) (problem string, cure words.Cure) {
	if problem, cure = missing(kind, name, known); problem != "" {
		problem += k.here()
	}
	return problem, cure
}

// absent is missing for objects of the manifests.
func (k *names) absent(kind, name string, known []string) (problem string, cure words.Cure) {
	if k.partial {
		return "", ""
	}
	return k.missing(kind, name, known)
}

// set checks the name of a set. Like those of pods and claims, it may have a namespace.
func (k *names) set(name string) (problem string, cure words.Cure) {
	return k.located("StatefulSet", name, func(name string) (string, words.Cure) {
		if k.sets[name] != nil {
			return "", ""
		}
		return k.absent("StatefulSet", name, slices.Sorted(maps.Keys(k.sets)))
	})
}

// peers checks that a set has a primary and replicas.
func (k *names) peers(set string) (problem string, cure words.Cure) {
	switch problem, cure = k.set(set); {
	case problem != "" || k.runsOf(set).Leads() || k.unrecognised(set):
	case k.runsOf(set).Is().Divides:
		return "the pods of " + words.Quoted(set) + " run " + k.runsOf(set).Name() + ", where each part of the data has a leader of its own, so the set has no primary or replicas",
			"name a pod, or write one of the pods of " + set
	case k.runsOf(set).Stores():
		return "the pods of " + words.Quoted(set) + " run " + k.runsOf(set).Name() + ", which has no primary or replicas", "name a pod, or write one of the pods of " + set
	default:
		return "the pods of " + words.Quoted(set) + " run no database, so the set has no primary or replicas", "runs: {" + set + ": raft}"
	}
	return problem, cure
}

// unrecognised reports whether a set may run a database that the scenario does not name: a run recognises the software in a dump by itself.
func (k *names) unrecognised(set string) bool { return k.real && k.runsOf(set).Kind == "" }

// raftSet checks that the pods of a set run raft.
func (k *names) raftSet(name string) (problem string, cure words.Cure) {
	if problem, cure = k.set(name); problem == "" && k.runsOf(name).Kind != lang.Raft {
		return "the pods of " + words.Quoted(name) + " do not run raft, so they have no election timers", "runs: {" + name + ": raft}"
	}
	return problem, cure
}

// memberPod checks that a pod runs a database.
func (k *names) memberPod(name string) (problem string, cure words.Cure) {
	set, _, _ := objects.CutOrdinal(name)
	if problem, cure = k.pod(name); problem == "" && !k.runsOf(set).Stores() && !k.unrecognised(set) {
		return "the pod " + words.Quoted(name) + " runs no database, so it is not a member", "say what it runs, as in runs: {" + set + ": raft}"
	}
	return problem, cure
}

// peerPod checks that a pod runs raft.
func (k *names) peerPod(name string) (problem string, cure words.Cure) {
	set, _, _ := objects.CutOrdinal(name)
	if problem, cure = k.pod(name); problem == "" && k.runsOf(set).Kind != lang.Raft {
		return "the pod " + words.Quoted(name) + " does not run raft, so it is not a peer", "runs: {" + set + ": raft}"
	}
	return problem, cure
}

// podTarget is pod for a target, where a name alone means a pod, not a node, a zone or a client.
func (k *names) podTarget(name string) (problem string, cure words.Cure) {
	if problem, cure = k.pod(name); problem == "" {
		return "", ""
	}
	for _, other := range []struct {
		kind  string
		known []string
	}{{"node", k.nodes}, {"zone", k.zones}, {"client", k.clients}} {
		if slices.Contains(other.known, name) {
			return problem, "did you mean " + words.Quoted(other.kind+" "+name) + "?"
		}
	}
	return problem, cure
}

// pod checks the name of a pod of the manifests, or of one that a set has at some time.
func (k *names) pod(name string) (problem string, cure words.Cure) {
	return k.located("Pod", name, k.podAnywhere)
}

func (k *names) podAnywhere(name string) (problem string, cure words.Cure) {
	if k.homes[cmdline.Name{Kind: "Pod", Name: name}] != nil || k.mayGenerate(name) {
		return "", ""
	}
	set, ordinal, found := objects.CutOrdinal(name)
	if found && k.sets[set] != nil {
		if ordinal <= k.last[set] {
			return "", ""
		}
		return "there is never a pod named " + words.Quoted(name), fmt.Sprintf("%s has only ordinals below %d; scale it in a step, or use "+
			"another pod", set, k.last[set]+1)
	}
	var known []string
	for _, pod := range k.pods {
		known = append(known, pod.Name)
	}
	for _, set := range slices.Sorted(maps.Keys(k.sets)) {
		known = append(known, set+"-"+strconv.Itoa(ordinal))
	}
	return k.absent("pod", name, known)
}

// generatedName matches what the API server makes of a generateName: at most 58 characters of it, and five random ones.
// Source: k8s.io/apiserver pkg/storage/names/generate.go, k8s.io/apimachinery pkg/util/rand/rand.go.
var generatedName = lazy.Regexp(`^(.*-|.{58})[bcdfghjklmnpqrstvwxz2456789]{5}$`)

// mayGenerate reports whether a workload may give this name to a pod. Only the run shows whether it does.
func (k *names) mayGenerate(pod string) bool {
	match := generatedName.FindStringSubmatch(pod)
	owners := slices.Concat(k.generators, k.cronJobs, k.backups)
	return match != nil && slices.ContainsFunc(owners, func(owner string) bool {
		isCut := !strings.HasSuffix(match[1], "-") && strings.HasPrefix(owner, match[1])
		return isCut || strings.HasPrefix(match[1], owner+"-")
	})
}

// claim checks the name of a claim of the manifests, or of one that a set creates.
func (k *names) claim(name string) (problem string, cure words.Cure) {
	return k.located("PersistentVolumeClaim", name, k.claimAnywhere)
}

func (k *names) claimAnywhere(name string) (problem string, cure words.Cure) {
	if len(k.homesOf("PersistentVolumeClaim", name)) > 0 {
		return "", ""
	}
	known := slices.Clone(k.claims)
	_, ordinal, _ := objects.CutOrdinal(name)
	for _, set := range slices.Sorted(maps.Keys(k.sets)) {
		for _, template := range k.sets[set].Spec.VolumeClaimTemplates {
			known = append(known, template.Name+"-"+set+"-"+strconv.Itoa(ordinal))
		}
	}
	return k.absent("claim", name, known)
}

// labelled checks that a pod of the manifests has these labels. It accepts labels that only running pods have: the role, and those that
// Kubernetes sets.
func (k *names) labelled(labels map[string]string) (problem string, cure words.Cure) {
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		if key == "role" || strings.Contains(key, "kubernetes.io/") || key == appsv1.ControllerRevisionHashLabelKey {
			continue
		}
		if slices.ContainsFunc(k.pods, func(pod *corev1.Pod) bool { value, has := pod.Labels[key]; return has && value == labels[key] }) {
			continue
		}
		known := []string{"role=primary", "role=replica"}
		for _, template := range k.templates() {
			for _, has := range slices.Sorted(maps.Keys(template.Labels)) {
				known = append(known, has+"="+template.Labels[has])
			}
		}
		if wanted := key + "=" + labels[key]; !slices.Contains(known, wanted) && !k.partial {
			return "no pod of the manifests has the label " + words.Quoted(wanted) + k.here(), words.Suggest(wanted, known)
		}
	}
	return "", ""
}

// templates returns all pod templates.
func (k *names) templates() (all []*corev1.PodTemplateSpec) {
	for _, set := range slices.Sorted(maps.Keys(k.homed)) {
		all = append(all, &k.homed[set].Spec.Template)
	}
	for _, kind := range slices.Sorted(maps.Keys(k.others)) {
		for _, name := range slices.Sorted(maps.Keys(k.others[kind])) {
			all = append(all, k.others[kind][name])
		}
	}
	return all
}

// nodesWith checks that a node has these labels, or gets them.
func (k *names) nodesWith(labels map[string]string) (problem string, cure words.Cure) {
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		wanted := key + "=" + labels[key]
		if !slices.Contains(k.nodeLabels, wanted) && !strings.Contains(key, "kubernetes.io/") {
			return "no node of the cluster has the label " + words.Quoted(wanted) + k.here(), words.Suggest(wanted, k.nodeLabels)
		}
	}
	return "", ""
}

// hasContainer reports whether any pod or template has a container of this name.
func (k *names) hasContainer(name string) bool {
	is := func(c corev1.Container) bool { return c.Name == name }
	in := func(spec *corev1.PodSpec) bool {
		return slices.ContainsFunc(spec.Containers, is) || slices.ContainsFunc(spec.InitContainers, is)
	}
	return slices.ContainsFunc(k.templates(), func(t *corev1.PodTemplateSpec) bool { return in(&t.Spec) }) ||
		slices.ContainsFunc(k.pods, func(pod *corev1.Pod) bool { return in(&pod.Spec) })
}

// containers returns the names of the containers of a set's pods.
func containers(set *appsv1.StatefulSet) []string {
	if set == nil {
		return nil
	}
	return containersIn(&set.Spec.Template)
}

func containersIn(template *corev1.PodTemplateSpec) []string {
	found := make([]string, len(template.Spec.Containers))
	for i := range found {
		found[i] = template.Spec.Containers[i].Name
	}
	return found
}

// withInits returns the main containers of a pod template, followed by its init containers.
func withInits(template *corev1.PodTemplateSpec) []string {
	found := containersIn(template)
	for i := range template.Spec.InitContainers {
		found = append(found, template.Spec.InitContainers[i].Name)
	}
	return found
}

// components returns the components of the control plane in this scenario.
func (k *names) components() []string {
	return slices.Concat(lang.Components(), lang.Operators(k.runs), k.kro)
}
