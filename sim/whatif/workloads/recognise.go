//go:build !slim

package workloads

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
)

// namespace has the sets of one namespace as the rules of sim check read them.
type namespace struct {
	rules.Manifests
	workloads map[string]*Workload // by the names of the sets
}

// recognise returns the databases among the workloads of one namespace.
func (k *Known) recognise(workloads []*Workload, catalogue *profile.Catalogue, given map[*Workload]string) ([]*Database, error) {
	all, rest := operatorsPods(workloads)
	n := k.namespace(rest, catalogue)
	if len(n.Sets) == 0 {
		return all, nil
	}
	defer n.Remember()()
	operated := k.operatedRuns(workloads[0].Namespace)
	for i := range n.Sets {
		s, w := &n.Sets[i], n.workloads[n.Sets[i].Name]
		declared := cmp.Or(given[w], n.AnsweredRuns(s), operated[s.Name]) != ""
		if !declared && w.Set != nil && !w.showsRoles() {
			n.FindOperator(s)
		}
	}
	for i := range n.Sets {
		s := &n.Sets[i]
		said := cmp.Or(given[n.workloads[s.Name]], n.AnsweredRuns(s), operated[s.Name])
		if s.Runs, s.Said = said, said != ""; !s.Said {
			s.Runs = n.guess(s)
			if rules.KindOf(s.Runs) == lang.Replicated && k.staysOnCordoned(n.workloads[s.Name]) {
				s.Runs += ",switchover=" + lang.SwitchoverNever
			}
		}
	}
	for i := range n.Sets {
		if s := &n.Sets[i]; n.Watching(s) != nil {
			s.Runs = software.Watched.Runs + ",joins=" + n.Watching(s).Name
		}
	}
	for _, sets := range n.groups() {
		d := n.database(sets)
		if err := n.model(d, sets); err != nil && slices.ContainsFunc(d.Members, func(m Member) bool { return given[m.Workload] != "" }) {
			return nil, err
		}
		if d.Software != "" || d.Model != "" || d.Needs != Neither {
			all = append(all, d)
		}
	}
	return all, nil
}

func (k *Known) namespace(workloads []*Workload, catalogue *profile.Catalogue) *namespace {
	n := &namespace{Manifests: rules.Manifests{Software: catalogue}, workloads: map[string]*Workload{}}
	for _, w := range workloads {
		if set := w.asSet(); set != nil && w.Replicas > 0 && n.workloads[w.Name] == nil {
			n.workloads[w.Name], n.Objects = w, append(n.Objects, lang.Manifest{Object: set})
			n.Sets = append(n.Sets, rules.Set{StatefulSet: set, Manifest: lang.Manifest{Object: set}, Replicas: w.Replicas, Runs: lang.Plain})
		}
	}
	if len(n.Sets) == 0 {
		return n
	}
	for _, obj := range k.objects[workloads[0].Namespace] {
		switch obj.(type) {
		case *corev1.Service, *corev1.ConfigMap, *corev1.Secret, *appsv1.Deployment:
			n.Objects = append(n.Objects, lang.Manifest{Object: obj.DeepCopyObject().(lang.Object)}) // the rules change them
		}
	}
	rules.Replace(n.Objects)
	rules.Pointed(n.Objects)
	for i := range n.Sets {
		n.FindServer(&n.Sets[i])
	}
	return n
}

// showsRoles reports whether something in the cluster has given one of the pods a role.
func (w *Workload) showsRoles() bool {
	return w.Primary.Pod != "" || slices.ContainsFunc(w.Pods, func(pod *corev1.Pod) bool {
		return slices.ContainsFunc(w.Labels, func(label RoleLabel) bool { return pod.Labels[label.Key] != "" })
	})
}

// asSet returns a copy of its set, or else a set with such pods as its first; nil if it cannot be a database.
func (w *Workload) asSet() *appsv1.StatefulSet {
	switch {
	case w.Set != nil && len(w.Set.Spec.Template.Spec.Containers) > 0:
		return w.Set.DeepCopy()
	case !w.mayStore() || len(w.Pods) == 0 || len(w.Pods[0].Spec.Containers) == 0:
		return nil
	}
	pod := w.Pods[0].DeepCopy()
	for _, label := range w.Labels {
		delete(pod.Labels, label.Key)
	}
	return &appsv1.StatefulSet{ObjectMeta: metav1.ObjectMeta{Namespace: w.Namespace, Name: w.Name}, Spec: appsv1.StatefulSetSpec{
		Replicas: new(int32(w.Replicas)), ServiceName: pod.Spec.Subdomain, Selector: &metav1.LabelSelector{},
		Template: corev1.PodTemplateSpec{ObjectMeta: metav1.ObjectMeta{Labels: pod.Labels}, Spec: pod.Spec}}}
}

// guess returns the process of a set, in the words of --runs. Unlike sim check it takes no stand-in that is only similar, such as one group
// of raft for the shards of a database: that would invent outages.
func (n *namespace) guess(s *rules.Set) string {
	if n.LacksPeers(s) { // someone may have joined them by hand, which no model knows
		return lang.Plain
	}
	program, kind := n.Recognised(s)
	if program != nil {
		if model := n.Model(s); model != "" {
			return model
		}
	}
	switch {
	case s.Replicas < 2 || len(n.Ensemble(s)) > 1:
	case kind.Votes && kind.Preset == "":
		return lang.Raft + n.timers(s)
	case program != nil && rules.ProcessOf(kind.Runs).Kind == lang.Replicated:
		return kind.Runs
	case n.WantsPrimary(s) != "" && n.LabelsOnce(s):
		return software.Unrelieved.Runs
	case n.WantsPrimary(s) != "": // as plain, no new pod would get the label
		return software.Guessed
	}
	return lang.Plain
}

// timers returns the options of raft peers that stand for the members of a set.
func (n *namespace) timers(s *rules.Set) string {
	if timers := n.Timers(s); timers != nil {
		return "," + timers.Settings
	}
	return rules.Untimed
}

// groups returns the sets of each database. The first of them is the one that the others join.
func (n *namespace) groups() (all [][]*rules.Set) {
	at := map[string]int{}
	for i := range n.Sets {
		s := &n.Sets[i]
		head := n.head(n.head(s))
		if _, has := at[head.Name]; !has {
			at[head.Name], all = len(all), append(all, []*rules.Set{head})
		}
		if s != head {
			all[at[head.Name]] = append(all[at[head.Name]], s)
		}
	}
	return all
}

// head returns the set that a set joins or copies, or the first of its ensemble.
func (n *namespace) head(s *rules.Set) *rules.Set {
	name := option(s.Runs, "joins")
	joined := slices.ContainsFunc(n.Sets, func(other rules.Set) bool { return option(other.Runs, "joins") == s.Name })
	if name == "" && !joined && !s.Said {
		name = cmp.Or(n.Source(s), n.Ensemble(s)[0].Name)
	}
	if at := slices.IndexFunc(n.Sets, func(other rules.Set) bool { return other.Name == name }); at >= 0 {
		return &n.Sets[at]
	}
	return s
}

// option returns the value of an option in the words of --runs, or "".
func option(runs, name string) string {
	_, rest, _ := strings.Cut(runs, ","+name+"=")
	value, _, _ := strings.Cut(rest, ",")
	return value
}

// database describes the sets of a group, without their model.
func (n *namespace) database(sets []*rules.Set) *Database {
	head := sets[0]
	d := &Database{Namespace: head.Namespace, Name: head.Name}
	_, d.clustered = n.Server(head).Clustered()
	program, kind := n.Recognised(head)
	process := rules.ProcessOf(head.Runs)
	switch {
	case program != nil && (program.Stores() || process.Stores()):
		d.Software = cmp.Or(kind.Name, program.Called(rules.MainContainer(head).Image))
	case software.IsModel(head.Runs):
		d.Software = process.Software()
	}
	if !process.Stores() && program != nil {
		process = rules.ProcessOf(kind.Runs)
	}
	divided := process.Is().Divides || kind.Preset != "" || kind.Leaderless()
	votes := kind.Votes || kind.Elects || kind.Queued() && kind.Preset != "" || process.Is().Family == lang.Quorum && !divided
	for _, s := range sets {
		m := Member{Workload: n.workloads[s.Name], Votes: votes && n.elects(s), Unkept: n.Unkept(s)}
		if d.Members = append(d.Members, m); m.Votes {
			d.Voters += m.Replicas
		}
		if d.Primary.Pod == "" && !divided {
			d.Primary = m.Primary
		}
	}
	copied := slices.ContainsFunc(sets, func(s *rules.Set) bool { return n.Source(s) != "" })
	switch {
	case d.Voters > 0:
		d.Needs, d.Leads = Majority, process.Leads() && !divided
	case process.Is().Family == lang.Primary || copied || d.Primary.Pod != "" && len(d.Members[0].Labels) > 0:
		d.Needs, d.Leads = Primary, true
	default:
		d.Primary = Leader{}
	}
	if pods := d.Members[0].Pods; d.Primary.Pod == "" && d.Needs == Primary && len(pods) > 0 && (copied && head.Replicas == 1 || kind == software.Unrelieved) {
		d.Primary = Leader{head.Pod(0), "its config, which names no other primary"}
	}
	return d
}

// elects reports whether the members of a set vote, if their database does.
func (n *namespace) elects(s *rules.Set) bool {
	if roles := option(s.Runs, "roles"); roles != "" && s.Said {
		return slices.ContainsFunc(strings.Fields(roles), func(role string) bool { return role == "master" || role == "controller" })
	}
	return n.Program(s) == nil || n.Duty(s).Elects
}

type unkept = rules.Unkept

// roleOf reports whether a label names a role in a database, and whether that is the primary's.
func roleOf(key, value string) (is, primary bool) {
	role := rules.RoleOf(key, value)
	return role != "", role == rules.Primary
}
