package parser

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// The default timing of raft, as in hashicorp/raft's DefaultConfig.
const (
	defaultHeartbeat   = time.Second
	defaultElection    = time.Second
	defaultLeaderLease = 500 * time.Millisecond
)

func (r *reader) readRuns(n *source.Node) {
	if n == nil {
		return
	}
	if n.Kind != source.Mapping {
		r.Wrong(n, "runs must be a mapping, not "+string(n.Kind), "runs: {mysql: raft}")
		return
	}
	r.scenario.Runs = make(map[string]lang.Process, len(n.Keys))
	for i, k := range n.Keys {
		if deployment, is := strings.CutPrefix(k.Name, lang.DeploymentRuns); is && r.known.homed[k.Name] == nil {
			r.deploymentRuns(k, n.Values[i], deployment)
			continue
		}
		if problem, cure := r.known.set(k.Name); problem != "" {
			if r.known.templateOf("Deployment", k.Name) != nil {
				cure = lang.DeploymentRuns + k.Name
			}
			r.WrongKey(k, problem, cure)
			continue
		}
		set := r.known.setNamed(k.Name)
		r.scenario.Runs[k.Name] = r.process(n.Values[i], k.Name, containers(set))
		r.warnOfSharedRuns(n, i)
		r.warnOfFullVolume(n.Values[i].Get("data"), set, r.scenario.Runs[k.Name].Data)
		if r.scenario.Runs[k.Name].Kind == lang.Raft && set != nil && set.Spec.ServiceName == "" && set.Spec.Replicas != nil && *set.Spec.Replicas > 1 &&
			!r.gathered(set) {
			r.WrongKey(k, "the peers of "+words.Quoted(k.Name)+" cannot find each other: the StatefulSet has no serviceName, and no headless Service selects its pods",
				"add serviceName: "+words.Printable(set.Name)+" and a headless Service of that name")
		}
	}
	for i, k := range n.Keys {
		joins := r.scenario.Runs[k.Name].Joins
		if namespace, _ := lang.CutNamespace(k.Name); namespace != "" {
			joins = r.scenario.Runs.Key(namespace, joins)
		} else if joins != "" {
			joins = r.scenario.Runs.Find(joins)
		}
		if p, known := r.scenario.Runs[joins]; known {
			if problem, cure := r.scenario.Runs[k.Name].Disagrees(p); problem != "" {
				r.Wrong(n.Values[i].Get("joins"), problem, cure)
			}
			p.Joined = true
			r.scenario.Runs[joins] = p
		}
	}
	r.warnOfSetsApart(n)
	r.warnOfCopies(n)
}

// gathered reports whether a headless Service selects the pods of a set.
func (r *reader) gathered(set *appsv1.StatefulSet) bool {
	for service := range lang.Initial[*corev1.Service](r.scenario) {
		if service.Namespace == set.Namespace && lang.Gathers(service, set.Spec.Template.Labels) {
			return true
		}
	}
	return false
}

// warnOfSharedRuns warns of a key under runs that applies to several sets. A copy that Velero makes has to run what its original does.
func (r *reader) warnOfSharedRuns(runs *source.Node, at int) {
	name := runs.Keys[at].Name
	homes := slices.DeleteFunc(r.known.homesOf("StatefulSet", name), func(home string) bool {
		return r.known.homed[home+"/"+name] == nil || runs.Get(home+"/"+name) != nil
	})
	r.warnOfHomes(runs.Values[at], "StatefulSet", name, homes, meansAll)
}

// warnOfFullVolume warns of data that does not fit the claims of a set. Nothing fills up in a simulation, so that the run would be better than
// the real cluster.
func (r *reader) warnOfFullVolume(n *source.Node, set *appsv1.StatefulSet, data int64) {
	if n == nil || set == nil || len(set.Spec.VolumeClaimTemplates) == 0 {
		return
	}
	claim := &set.Spec.VolumeClaimTemplates[0]
	if size, asks := claim.Spec.Resources.Requests[corev1.ResourceStorage]; asks && size.CmpInt64(data) < 0 {
		r.Warnings = append(r.Warnings, n.Problem("the data ("+r.Text(n)+") does not fit the claim "+words.Quoted(claim.Name)+" of "+
			words.Printable(set.Name)+", which requests "+size.String(), "request more storage in its volumeClaimTemplates"))
	}
}

// deploymentRuns reads what runs in the pods of a Deployment. They have no stable names, so they cannot run a database.
func (r *reader) deploymentRuns(k source.Key, n *source.Node, name string) {
	problem, cure := r.known.located("Deployment", name, func(name string) (string, words.Cure) {
		return r.known.absent("Deployment", name, slices.Sorted(maps.Keys(r.known.others["Deployment"])))
	})
	if problem != "" {
		r.WrongKey(k, problem, cure)
	}
	template := r.known.templateOf("Deployment", name)
	if problem != "" || template == nil {
		return
	}
	runs := r.process(n, name, containersIn(template))
	if runs.Stores() {
		r.Wrong(n, "the pods of a Deployment cannot run "+runs.Name(), "use process: "+lang.Plain+", or a StatefulSet")
	}
	if runs.Operator.Exists() {
		r.Wrong(n.Get("operator"), "an operator looks after a StatefulSet, not a Deployment", "remove it")
	}
	r.scenario.Runs[k.Name] = runs
}

// process reads what runs in the pods of a set: only the kind, or a mapping. containers are the containers of the pods.
func (r *reader) process(n *source.Node, set string, containers []string) lang.Process {
	kind := n
	if n.Kind == source.Mapping {
		kind = n.Get("process")
	}
	p := lang.DefaultProcess(lang.Plain)
	if kind != nil {
		p = lang.DefaultProcess(r.Text(kind))
	}
	if n.Kind == source.Mapping {
		r.processKeys(n, &p)
	}
	if names := lang.ProcessNames(); !slices.Contains(names, p.Kind) {
		r.Wrong(kind, "unknown process "+words.Quoted(p.Kind), words.Suggest(p.Kind, names))
		return p
	}
	if n.Kind == source.Mapping {
		r.preset(n.Get("preset"), kind, &p)
		r.container(n.Get("container"), set, containers, &p)
		lang.ReadOptions(&r.Decoder, n, lang.AnyProcessOptions, &p)
		p.Waits = r.waits(n.Get("waits"), set)
		r.needs(n.Get("needs"), set, &p)
		r.processOptions(n, set, &p)
		r.operator(n, &p)
		if p.Kind == lang.Raft {
			r.raftTiming(n, &p)
		}
		r.leaseTiming(n, &p.Replication)
	}
	return p
}

// processKeys rejects keys that no process has. For a preset it offers only the keys of that, since those of all processes fill a screen.
func (r *reader) processKeys(n *source.Node, p *lang.Process) {
	if p.Preset == "" {
		r.fits(n, &lang.ProcessForm)
		return
	}
	all := lang.ProcessForm.Names()
	for _, k := range n.Keys {
		if slices.Contains(all, k.Name) {
			continue
		}
		var cure words.Cure = p.Name() + " has " + words.And(p.Is().OptionNames())
		if nearest := words.Nearest(k.Name, all); nearest != "" {
			cure = words.Typo{Typed: k.Name, Meant: nearest}
		}
		r.WrongKey(k, "a process has no field "+words.Quoted(k.Name), cure)
	}
}

func (r *reader) container(n *source.Node, set string, known []string, p *lang.Process) {
	if n == nil {
		return
	}
	p.Container = r.Text(n)
	if problem, cure := r.known.absent("container of "+set, p.Container, known); problem != "" {
		r.Wrong(n, problem, cure)
	}
}

// needs checks the set that a process needs.
func (r *reader) needs(n *source.Node, set string, p *lang.Process) {
	switch problem, cure := r.known.set(beside(set, p.Needs)); {
	case p.Needs == "":
	case beside(set, p.Needs) == set:
		r.Wrong(n, set+" cannot need itself", "name the StatefulSet of its keeper")
	case problem != "":
		r.Wrong(n, problem, cure)
	}
}

// beside returns the name of a set in the namespace of a key under runs, if that has one.
func beside(key, set string) string {
	if namespace, _ := lang.CutNamespace(key); namespace != "" {
		return namespace + "/" + set
	}
	return set
}

// preset reads which process of a family or a kind is meant.
func (r *reader) preset(n, process *source.Node, p *lang.Process) {
	if n == nil {
		return
	}
	name, of := r.Text(n), lang.Plain
	if process != nil {
		of = r.Text(process)
	}
	switch known := lang.PresetsOf(of); {
	case slices.Contains(known, name):
		*p = lang.DefaultProcess(name)
	case slices.Contains(lang.ProcessNames(), name):
		r.Wrong(n, words.Quoted(name)+" is not a preset of the process "+of, "write process: "+name+", without preset")
	case len(known) == 0:
		r.Wrong(n, "the process "+of+" has no presets", "remove it")
	default:
		r.Wrong(n, "unknown preset "+words.Quoted(name), words.Suggest(name, known))
	}
}

// processOptions reads the options of the process's kind, and rejects those that only other kinds have.
func (r *reader) processOptions(n *source.Node, set string, p *lang.Process) {
	for i, key := range n.Keys {
		var owners []string
		for _, k := range lang.ProcessKinds {
			if slices.Contains(k.OptionNames(), key.Name) {
				owners = append(owners, k.Name)
			}
		}
		if len(owners) == 0 || slices.Contains(owners, p.Kind) {
			continue
		}
		cure := "process: " + owners[0]
		if (p.Is().Software != "" || p.Is().Divides) && p.Kind != lang.Raft { // whoever names the software means it
			cure = "remove it; " + p.Name() + " has " + words.And(p.Is().OptionNames())
		}
		if key.Name == "joins" && p.Stores() {
			cure = "put all members into one StatefulSet: several sets of " + p.Name() + " are simulated as separate databases"
		}
		r.Wrong(n.Values[i], key.Name+" applies only to the "+words.Plural(len(owners), "process ", "processes ")+words.And(owners), cure)
	}
	lang.ReadOptions(&r.Decoder, n, p.Is().Options, p)
	if check := p.Is().Check; check != nil {
		r.Warnings = append(r.Warnings, check(&r.Decoder, n, p)...)
	}
	if problem, cure := r.known.set(beside(set, p.Joins)); p.Joins != "" && problem != "" {
		r.Wrong(n.Get("joins"), problem, cure)
	}
}

// raftTiming checks raft's timeouts against each other, as hashicorp/raft's ValidateConfig does.
func (r *reader) raftTiming(n *source.Node, p *lang.Process) {
	if p.Kind != lang.Raft {
		return
	}
	heartbeat := cmp.Or(p.HeartbeatTimeout, defaultHeartbeat)
	if cmp.Or(p.ElectionTimeout, defaultElection) < heartbeat {
		r.Wrong(n, "electionTimeout is below heartbeatTimeout", "it must be at least "+heartbeat.String())
	}
	if p.LeaderLeaseTimeout == 0 && heartbeat < defaultLeaderLease {
		p.LeaderLeaseTimeout = heartbeat // raft would refuse its own default, which the file does not mention
	}
	if cmp.Or(p.LeaderLeaseTimeout, defaultLeaderLease) > heartbeat {
		r.Wrong(n, "leaderLeaseTimeout is above heartbeatTimeout", "it must be at most "+heartbeat.String())
	}
}

// leaseTiming rejects a lease that would expire before it is renewed.
func (r *reader) leaseTiming(n *source.Node, o *lang.Replication) {
	if v := n.Get("leaseRenew"); v != nil && o.LeaseRenew >= o.LeaseDuration && o.LeaseDuration > 0 {
		r.Wrong(v, "leaseRenew is not below leaseDuration", "it must be less than "+o.LeaseDuration.String())
	}
}
