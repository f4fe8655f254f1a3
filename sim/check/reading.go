package check

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/trace"
)

// Reading is what manifests say before anything runs. Two versions of them are compared by it first. Its sets are named with their namespaces.
type Reading struct{ base *baseScenario }

// Read reads one version of manifests, which may have no StatefulSet, or no file. It passes over a text of Options.Runs about a set that the version lacks.
// The error is as for New.
func Read(files *scenarios.Given, o Options) (*Reading, error) {
	if _, err := chosen(o.Drills); err != nil {
		return nil, err
	}
	if _, err := readAcceptances(o.Accept, o.Software); err != nil {
		return nil, err
	}
	if len(files.Files) == 0 {
		return &Reading{&baseScenario{}}, nil
	}
	o.focus = &Focus{}
	base, err := newBaseScenario(files, "check", files.Names(), o)
	return &Reading{base}, err
}

// Objects are those that kubectl apply creates: first of the kinds that are simulated, then of the others.
func (r *Reading) Objects() (simulated, others []scenarios.Manifest) {
	return r.base.Objects, r.base.Others
}

// Refused is what kubectl apply does not create, with the advice for each.
func (r *Reading) Refused() ([]scenarios.Refusal, []Advice) {
	advice := r.base.refusals()
	for i := range advice {
		advice[i].locate(r.base.fsys)
	}
	return r.base.refused, advice
}

// Warnings are as those of a Suite.
func (r *Reading) Warnings() []scenarios.Problem { return r.base.warnings }

// Groups divides the sets that have pods by what has to run together.
func (r *Reading) Groups() [][]string { return r.base.groups() }

// Copies tell what would bring the data of the sets back.
func (r *Reading) Copies() []Copy { return r.base.copies() }

// Traits is all that is derived from the manifests about some sets, as a text. If two versions differ in it, their drills may differ.
func (r *Reading) Traits(sets []string) string {
	own := r.base.only(sets)
	why, _ := own.astray()
	copies := slices.DeleteFunc(r.Copies(), func(c Copy) bool { return !slices.Contains(sets, c.Set) })
	traits := own.lines()
	for _, c := range own.clients {
		traits = append(traits, fmt.Sprint(c.name, c.use(), c.stale, c.parted))
	}
	slices.Sort(traits)
	return fmt.Sprint(traits, why, copies)
}

// Hint is a piece of advice that has yet to be tried.
type Hint struct {
	Set, Rule string
	Key       string // the same in each version of the manifests that has this problem
}

// Hints is what the rules say about some sets.
func (r *Reading) Hints(sets []string) (all []Hint) {
	for i, key := range r.base.keys() {
		if !slices.Contains(sets, key) {
			continue
		}
		for _, t := range r.base.JudgeSet(i) {
			all = append(all, Hint{key, t.Rule.ID, keyOf(&t)})
		}
	}
	return all
}

// inContainer finds the container that a path leads into.
var inContainer = lazy.Regexp(`^spec\.template\.spec\.(containers|initContainers)\[([0-9]+)\]`)

// keyOf names a container, since its number changes when another one is added.
func keyOf(t *rules.Tip) string {
	container, pod := "", &t.Set.Spec.Template.Spec
	if found := inContainer.FindStringSubmatch(t.Path); found != nil {
		list := map[string][]corev1.Container{"containers": pod.Containers, "initContainers": pod.InitContainers}[found[1]]
		if i, _ := strconv.Atoi(found[2]); i < len(list) {
			container = list[i].Name
		}
	}
	must := cmp.Or(t.Severity, t.Rule.Severity) == rules.Must && !t.Slight
	return strings.Join([]string{t.Rule.ID, t.Object, t.Set.Name, container, strconv.FormatBool(must)}, "|")
}

// Key is that of the Hint from which the advice comes; "" for an object that is refused.
func (a *Advice) Key() string {
	if a.tip == nil {
		return ""
	}
	return keyOf(a.tip)
}

// Use is what a client does through a Service.
type Use struct {
	Service string // with its namespace
	Writes  bool   // or else it reads
}

func (c *client) use() Use {
	return Use{trace.Name(c.service.Namespace, c.service.Name), c.writes}
}

// Uses are those of the clients that a check of this version gives to some sets.
func (r *Reading) Uses(sets []string) (all []Use) {
	for _, c := range r.base.clients {
		if slices.ContainsFunc(r.base.Sets, func(s rules.Set) bool {
			return slices.Contains(sets, trace.Name(s.Namespace, s.Name)) && leadsTo(c.service, &s)
		}) {
			all = append(all, c.use())
		}
	}
	return all
}

// Offers reports whether a Service leads to a pod that a client can use in some way.
func (r *Reading) Offers(u Use) bool {
	trial := *r.base
	trial.Sets, trial.clients = slices.Clone(trial.Sets), nil
	if service := trial.service(u.Service); service != nil {
		trial.serve(service)
	}
	return slices.ContainsFunc(trial.clients, func(c client) bool { return c.use() == u })
}

// service returns the Service with a name, or nil.
func (b *baseScenario) service(name string) *corev1.Service {
	for _, m := range b.Objects {
		if service, is := m.Object.(*corev1.Service); is && trace.Name(service.Namespace, service.Name) == name {
			return service
		}
	}
	return nil
}

// leadsTo reports whether a Service leads to any pod of a set, be it only to its replicas.
func leadsTo(service *corev1.Service, s *rules.Set) bool {
	return s.Serves(service) || s.Leads() && rules.Selects(service, s, rules.Replica)
}

// Image is that of the container that serves in a set; "" if there is no such set.
func (r *Reading) Image(set string) string {
	if !slices.Contains(r.base.keys(), set) || rules.MainContainer(r.base.set(set)) == nil {
		return ""
	}
	return rules.MainContainer(r.base.set(set)).Image
}

// Server returns the pods of a set as profiles read them, and their server if one recognises it. Both are nil if there is no such set.
func (r *Reading) Server(set string) (*profile.Workload, *profile.Server) {
	if !slices.Contains(r.base.keys(), set) {
		return nil, nil
	}
	return r.base.Workload(r.base.set(set)), r.base.Server(r.base.set(set))
}

// Stores reports whether a set runs a database.
func (r *Reading) Stores(set string) bool {
	return slices.Contains(r.base.keys(), set) && r.base.set(set).Stores()
}

// Fleeting says why a set loses its data whenever its pods are replaced, and with which command to dump the data, if that is known.
// why is "" if the set loses nothing, or accepts that.
func (r *Reading) Fleeting(set string) (why, dump string) {
	at := slices.Index(r.base.keys(), set)
	if at < 0 {
		return "", ""
	}
	for _, t := range r.base.JudgeSet(at) {
		if !r.base.fleeting(&t) {
			continue
		}
		if a := adviceOf(&t); a.annotated == "" && a.Rule == "no-data-volume" {
			return a.What, a.Save
		} else if a.annotated == "" {
			return a.What, "" // its command moves the data to where the advice would put them
		}
	}
	return "", ""
}

// Zones is how many zones the cluster has that is assumed for some sets.
func (r *Reading) Zones(sets []string, o Options) int {
	objects := slices.DeleteFunc(slices.Clone(r.base.Objects), func(m scenarios.Manifest) bool {
		set, is := m.Object.(*appsv1.StatefulSet)
		return is && !slices.Contains(sets, trace.Name(set.Namespace, set.Name))
	})
	return scenarios.Around(objects, r.base.room(o)).Zones
}
