package check

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/identity"
	"statefulsim/controller/kinds"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inventory"
)

// baseScenario is the scenario on which every drill takes place: a cluster, the manifests, what runs, and clients.
type baseScenario struct {
	rules.Manifests
	fsys     fs.FS
	used     fs.FS   // the part of it that its scenarios read
	file     string  // the name under which the scenario is read; there is no such file
	text     string  // the scenario without what runs in the sets, their clients, and what differs between the drills
	parts    outline // of which that is made
	runs     []process
	clients  []client
	assumed  []string
	guesses  map[string][]string // those of them that Options.Runs corrects, with the values that they suggest
	forbids  string              // why the pods cannot start, for what the simulation does not look at: a Secret that is missing; "" if nothing does
	warnings []scenarios.Problem
	refused  []scenarios.Refusal
	derived  kinds.Catalog   // see Scenario.Derived
	taken    map[string]bool // what the manifests do not have and the cluster is taken to have, as "Service default/db"
	lacking  []string        // see Card.Missing
	absent   []string        // as in a Focus
	standBy  bool            // there are sets that are not in Sets: their pods only take up their room

	manifests []string // the names of the files
	options   Options

	crowd *crowd // nil unless the manifests are too large to have all in each run
	near  bool   // its scenarios have only what bears on some of these
}

// mostReplicas is how many pods of a set or a Deployment take part in the drills. What can go wrong with more goes wrong with these.
const mostReplicas = 9

// newBaseScenario reads manifests. What kubectl apply refuses of them is no part of the scenario, unless nothing is left then that could be judged.
func newBaseScenario(fsys fs.FS, file string, manifests []string, o Options) (*baseScenario, error) {
	b, err := readBase(fsys, file, manifests, o, nil)
	var wrong scenarios.Problems
	given, is := fsys.(*scenarios.Given)
	if !errors.As(err, &wrong) || !is {
		return b, err
	}
	if rest, refused := given.Admitted(invalid); refused != nil {
		if left, still := readBase(rest, file, manifests, o, refused); still == nil {
			return left, nil
		}
	}
	return nil, err
}

// readBase reads manifests without what was refused of them.
func readBase(fsys fs.FS, file string, manifests []string, o Options, refused []scenarios.Refusal) (*baseScenario, error) {
	b := &baseScenario{fsys: fsys, used: fsys, file: file, manifests: manifests, options: o, refused: refused, guesses: map[string][]string{}}
	b.Software, b.Bugs = o.Software, new(defect.List)
	listed := quotedNames(manifests)
	s, err := scenarios.Parse(file, []byte("for: 1m\nmanifests: ["+strings.Join(listed, ", ")+"]\n"), fsys)
	if err != nil {
		return nil, err
	}
	s.Objects = withoutTests(s.Objects)
	if problems := sim.Validate(s); len(problems) > 0 {
		return nil, problems
	}
	if problems := scenarios.NoNodes(s.Objects); len(problems) > 0 {
		return nil, problems
	}
	rules.Replace(s.Objects)
	for _, service := range rules.Pointed(s.Objects) {
		b.assume("the Service %s has no selector because the database writes its endpoints: it routes to the primary", trace.Name(service.Namespace, service.Name))
	}
	b.Objects, b.warnings, b.Others, b.Autoscaled = s.Objects, s.Warnings, s.Others, s.Autoscaled
	b.derived = s.Derived
	if given, is := fsys.(*scenarios.Given); is {
		b.warnings = append(b.warnings, sim.ResourceWarnings(given.WithDefinitions(s.Others))...)
	}
	b.OpenShift = slices.ContainsFunc(b.Others, func(m scenarios.Manifest) bool {
		return strings.HasSuffix(m.Object.GetObjectKind().GroupVersionKind().Group, ".openshift.io")
	})
	if err := b.takeSets(manifests[0]); err != nil && (o.focus == nil || slices.ContainsFunc(refused, mayBeSet)) {
		return nil, err
	}
	if err := b.takeAnswers(o); err != nil {
		return nil, err
	}
	if o.focus != nil {
		b.absent = o.focus.Absent
		b.Remember() // for good: a comparison asks again and again, and changes nothing in these manifests
	}
	b.ByHand, b.lacking = b.Unprovisioned(), missingKinds(b.Objects)
	b.assumeResources()
	b.assumeOneCluster()
	processes, err := b.processes(o)
	if err != nil {
		return nil, err
	}
	if len(b.Sets) == 0 || b.idle() != "" {
		b.assumed = []string{}
		return b, nil
	}
	b.runs = processes
	b.takeClients()
	if o.focus != nil && o.focus.Nodes != nil {
		b.shareClients(o.focus.Uses)
	}
	b.assumeRest()
	b.parts = b.written(listed, o)
	b.text = b.parts.String()
	if o.focus == nil {
		b.KeepServers() // each run asks for them several times
		b.findCrowd()
	}
	return b, nil
}

// quotedNames returns the names of files as entries of a scenario's manifests.
func quotedNames(files []string) (listed []string) {
	for _, name := range files {
		listed = append(listed, strconv.Quote(name))
	}
	return listed
}

// mayBeSet reports whether what is refused is a StatefulSet, or the rest of a file that may have one.
func mayBeSet(r scenarios.Refusal) bool { return r.Kind == "StatefulSet" || r.Kind == "" || r.Operated }

// takeSets finds the sets; the first manifest is where one is missed.
func (b *baseScenario) takeSets(first string) error {
	for _, m := range b.Objects {
		if _, n := scaled(m.Object); n != nil && *n > mostReplicas {
			b.assume("%s has %d replicas; the drills use %d of them", m.Object.GetName(), *n, mostReplicas)
		}
		object, is := m.Object.(*appsv1.StatefulSet)
		if !is {
			continue
		}
		replicas := identity.Replicas(object)
		b.Sets = append(b.Sets, rules.Set{StatefulSet: object, Manifest: m, Replicas: min(replicas, mostReplicas), Runs: scenarios.Plain})
		b.FindServer(&b.Sets[len(b.Sets)-1])
	}
	if why := b.unmade(); len(b.Sets) == 0 && why != nil {
		return why
	}
	if len(b.Sets) == 0 {
		p := scenarios.Problem{Pos: scenarios.Pos{File: first}, What: "the given manifests contain no StatefulSet"}
		if names := b.inventory().AtLeast(inventory.Open).Summary(); names != "" {
			p.What += ", and sim cannot check " + names
		} else {
			p.Cure = "add the file that defines it"
		}
		return scenarios.Problems{p}
	}
	return nil
}

// scenario is the one of a run.
func (b *baseScenario) scenario(r *run) (*scenarios.Scenario, error) {
	s, err := scenarios.Parse(b.file, []byte(b.inhabited()+r.clusters), b.used)
	if err == nil {
		s.Clients, err = b.clientsIn(s, max(r.at+r.early-calm, 0)) // until then nothing happens that a client could notice
	}
	if err == nil {
		s.Steps, err = flatten(r.steps, r.files)
	}
	if err != nil {
		return nil, fmt.Errorf("drill %s: %w", r.drill.ID, err)
	}
	s.Name, s.Recovers, s.Partial = "check", r.patience, true
	s.For = cmp.Or(r.until, r.at+r.length+r.patience+time.Second)
	for _, cluster := range s.ClusterNames() {
		s = s.In(cluster)
		b.adapt(s)
		r.forceLatencies(s)
	}
	return s.In(""), nil
}

// adapt changes the objects and processes of a cluster as the drills assume them to be.
func (b *baseScenario) adapt(s *scenarios.Scenario) {
	s.WithoutKro()
	s.Objects = withoutTests(s.Objects)
	b.unsaid(s)
	cut(s.Objects)
	scenarios.FillSecrets(s.Objects)
	ungate(s.Objects)
	rules.FitBeside(s.Objects)
	if b.standBy {
		s.Objects = slices.DeleteFunc(s.Objects, b.isAbsent)
		b.standingBy(s.Objects)
	}
	rules.Pointed(s.Objects)
	b.MeanProbes(s.Objects)
	b.ByHand.Bind(s.Objects)
	b.lead(s.Objects)
	b.Unmount(s.Objects)
	if takes := b.startTime(); takes > 0 {
		s.Latencies = map[string]lang.Distribution{"processStart": lang.Constant(takes)}
	}
	for set, runs := range s.Runs {
		s.Runs[set] = runs.Unhurried()
	}
}

// withoutTests leaves out what only "helm test" creates: its pods often have the labels of the set, and would be asked as members of it.
func withoutTests(objects []scenarios.Manifest) []scenarios.Manifest {
	return slices.DeleteFunc(objects, func(m scenarios.Manifest) bool {
		return strings.HasPrefix(m.Object.GetAnnotations()["helm.sh/hook"], "test")
	})
}

// cut makes large sets smaller, and leaves the budgets of their pods as many disruptions as they allow the whole sets.
func cut(objects []scenarios.Manifest) {
	for _, m := range objects {
		template, replicas := scaled(m.Object)
		if replicas == nil || *replicas <= mostReplicas {
			continue
		}
		for _, b := range rules.BudgetsOf(m.Object.GetNamespace(), template.Labels, objects) {
			if least := b.Spec.MinAvailable; least != nil && least.Type == intstr.Int {
				least.IntVal = max(mostReplicas-max(*replicas-least.IntVal, 0), 0)
			}
		}
		*replicas = mostReplicas
	}
}

// scaled returns the template and the number of replicas of what has both; the number is nil if it is not said.
func scaled(object scenarios.Object) (template *corev1.PodTemplateSpec, replicas *int32) {
	switch o := object.(type) {
	case *appsv1.StatefulSet:
		return &o.Spec.Template, o.Spec.Replicas
	case *appsv1.Deployment:
		return &o.Spec.Template, o.Spec.Replicas
	case *appsv1.ReplicaSet:
		return &o.Spec.Template, o.Spec.Replicas
	}
	return nil, nil
}

// patience is how long after its last fault a world may take until all is well. A rollout goes through all pods, one after the other.
func (b *baseScenario) patience() time.Duration {
	patience := 5 * time.Minute
	for i := range b.Sets {
		s := &b.Sets[i]
		each := 30*time.Second + b.startTime() + time.Duration(s.Spec.MinReadySeconds)*time.Second
		if c := rules.MainContainer(s); c != nil && c.ReadinessProbe != nil {
			each += time.Duration(c.ReadinessProbe.InitialDelaySeconds) * time.Second
		}
		patience += min(time.Duration(s.Replicas)*each, 12*time.Hour)
	}
	return patience
}

// untilAvailable is how long Ready pods take to count as available. Before that, a rollout under Parallel takes them for broken and replaces them all.
func (b *baseScenario) untilAvailable() (longest time.Duration) {
	for i := range b.Sets {
		longest = max(longest, time.Duration(b.Sets[i].Spec.MinReadySeconds)*time.Second)
	}
	return min(longest, 12*time.Hour)
}
