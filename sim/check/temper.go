package check

import (
	"regexp"
	"slices"
	"strings"

	"statefulsim/controller/identity"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
	"statefulsim/sim/why"
)

// temper removes from a run's fixes what is true only of the simulated process: that nothing was lost, and files that the program does not read.
func (b *Suite) temper(r *Result) {
	stuck := r.Stuck
	r.Stuck = slices.DeleteFunc(slices.Clone(stuck), func(s Stuck) bool {
		return s.State == "no leader" && (b.base.leaderless(s.Object) || slices.ContainsFunc(stuck, func(pod Stuck) bool { return b.base.onlyPod(s.Object, pod.Object) }))
	})
	if slices.ContainsFunc(stuck, func(s Stuck) bool { return strings.Contains(s.Rule, why.WentWithMachine) && b.base.onlyCopy(s.Object) }) {
		r.doubt([]string{lossFigure}) // nobody is served who could miss the data
	}
	begins := slices.ContainsFunc(stuck, func(s Stuck) bool { return strings.HasPrefix(s.State, "ImagePullBackOff") }) // a pod that has never run
	for i := range r.Stuck {
		s := &r.Stuck[i]
		s.Cure = slices.Clone(s.Cure)
		for j := range s.Cure {
			if slices.Contains(r.Doubtful, lossFigure) {
				s.Cure[j] = unlost.Replace(s.Cure[j])
			}
			if slices.Contains(r.Doubtful, outageFigure) {
				s.Cure[j] = readyLater.ReplaceAllString(s.Cure[j], "is Ready again")
			}
			s.Cure[j] = withoutFile(writesLost.ReplaceAllString(s.Cure[j], "acknowledged writes"))
		}
		if len(s.Cure) == 0 && strings.Contains(s.Rule, why.WentWithMachine) && b.base.onlyCopy(s.Object) {
			s.Cure = []string{broughtBack}
		}
		if scratch := b.base.scratch(s.Object); scratch != "" && !begins {
			for j := range s.Cure {
				if strings.Contains(s.Cure[j], "kubectl delete pod ") {
					s.Cure[j] += "; what is in its emptyDir " + scratch + " is lost"
				}
			}
		}
		if b.base.deletes(s.Object) && slices.ContainsFunc(s.Cure, replaces.MatchString) {
			if s.Cure = slices.DeleteFunc(s.Cure, replaces.MatchString); len(s.Cure) == 0 {
				s.Cure = []string{"# save the data first: a command in the manifests deletes it when the pod is replaced"}
			}
		}
		if b.base.emptied(s.Object) && s.State == "ImagePullBackOff" {
			s.Cure = b.base.replacing(s)
		} else if b.base.emptied(s.Object) {
			s.Cure = withoutLoss(s.Cure)
		}
		if set := b.base.setOf(s.Object); set != nil && b.base.Forgets(set) {
			for j := range s.Cure {
				s.Cure[j] = strings.Replace(s.Cure[j], "; its volume is kept", "", 1)
			}
		}
		if set := b.base.setOf(s.Object); set != nil && strings.Contains(s.Rule, why.WentWithMachine) {
			if _, kind := b.base.Recognised(set); kind.Collects() {
				for j := range s.Cure {
					s.Cure[j] = strings.Replace(s.Cure[j], why.FromPeers, "the data it had collected is lost with the disk", 1)
				}
			}
		}
		b.base.temperOperated(s)
		b.base.temperMade(s)
		b.base.readmit(s)
		b.base.heedReplicas(s)
		b.base.unlinked(s, r.Stuck)
		if sealed := b.base.sealedPod(s.Object); sealed != nil {
			for j := range s.Cure {
				s.Cure[j] = readyAgain.ReplaceAllString(s.Cure[j], "the new pod is sealed until someone runs "+rules.Tool(sealed)+" operator unseal in it")
			}
		}
		if without := b.base.without(s.Object); without != "" {
			for j := range s.Cure {
				if strings.Contains(s.Cure[j], "node.kubernetes.io/out-of-service=") {
					s.Cure[j] = readyAgain.ReplaceAllString(s.Cure[j], without)
				}
				s.Cure[j] = unlost.Replace(s.Cure[j])
			}
		}
		if !b.base.readsPeers(s.Object) {
			s.Cure = slices.DeleteFunc(s.Cure, func(cure string) bool { return strings.Contains(cure, "peers.json") })
		}
		if deletes := func(cure string) bool {
			return strings.Contains(cure, "kubectl delete pvc ") && !strings.Contains(cure, why.HadNoVolume)
		}; b.base.onlyCopy(s.Object) && slices.ContainsFunc(s.Cure, deletes) {
			if s.Cure = slices.DeleteFunc(s.Cure, deletes); len(s.Cure) == 0 {
				s.Cure = []string{broughtBack}
			}
		}
	}
}

// readmissions say, by process, what a member needs before it can start with a new volume (https://etcd.io/docs/v3.5/op-guide/runtime-configuration/, "Replace a
// failed machine"; Cassandra documentation, "Replacing a dead node").
var readmissions = map[string]string{
	"etcd": "DANGER: etcd exits if a known member has an empty volume. Unless the start script does it, first run etcdctl member remove and " +
		"etcdctl member add on another member, then start this one with --initial-cluster-state=existing; the others must have a quorum",
	"ring": "DANGER: only if other members have copies. See the database's manual for how an empty member " +
		"replaces the old one (Cassandra: replace_address_first_boot or nodetool removenode)",
}

// readmit adds the database's own steps to a fix that gives a member a new volume.
func (b *baseScenario) readmit(s *Stuck) {
	set := b.setOf(s.Object)
	if set == nil {
		return
	}
	if steps := readmissions[rules.ProcessOf(set.Runs).Kind]; steps != "" {
		for i := range s.Cure {
			s.Cure[i] = strings.Replace(s.Cure[i], why.FromPeers, steps, 1)
		}
	}
}

// linked finds a pod that must be fixed first.
var linked = regexp.MustCompile(`^# cure (Pod \S+) first`)

// unlinked takes out of the fixes of a set without disks those that send the reader to a pod that the card does not mention: it runs, and has lost its data.
func (b *baseScenario) unlinked(s *Stuck, all []Stuck) {
	set := b.setOf(s.Object)
	if set == nil || b.Outlives(set) && !b.Forgets(set) {
		return
	}
	nowhere := func(cure string) bool {
		found := linked.FindStringSubmatch(cure)
		return found != nil && !slices.ContainsFunc(all, func(is Stuck) bool { return is.Object == found[1] })
	}
	if slices.ContainsFunc(s.Cure, nowhere) {
		if s.Cure = slices.DeleteFunc(s.Cure, nowhere); len(s.Cure) == 0 {
			s.Cure = []string{"# the replaced pods have lost their data, including the member list"}
		}
	}
}

// applied finds the file with new volumes that a fix applies, and filed what it says of that.
var (
	applied = regexp.MustCompile(`kubectl apply -f \S+-volumes\.yaml && `)
	filed   = regexp.MustCompile(`\S+-volumes\.yaml has local PersistentVolumes for [^;]*`)
)

// withoutFile says in words what is in a file that a card does not have.
func withoutFile(cure string) string {
	return filed.ReplaceAllString(applied.ReplaceAllString(cure, ""), "first create a PersistentVolume of the same class for each of these claims, on a node that has a disk mounted for it")
}

// broughtBack is what helps where the only copy of the data is on a disk that is away.
const broughtBack = "# bring back the disk with the data or restore from a backup: no other pod has the data"

// readyLater finds how long a simulated pod takes to become Ready.
var readyLater = regexp.MustCompile(`is Ready [0-9][^;,]* later`)

// writesLost finds how many writes the simulated clients have lost: those of others lose as much as they write.
var writesLost = regexp.MustCompile(`\b[0-9]+ acknowledged writes?`)

// setOf is the set that something is, or the one that has a pod; nil if it is neither.
func (b *baseScenario) setOf(object string) *rules.Set {
	name, is := strings.CutPrefix(object, "StatefulSet ")
	if !is {
		name, _ = identity.OfName(strings.TrimPrefix(object, "Pod "))
	}
	at := slices.IndexFunc(b.Sets, func(s rules.Set) bool { return name == trace.Name(s.Namespace, s.Name) })
	if at < 0 {
		return nil
	}
	return &b.Sets[at]
}

// replaces finds commands after which a pod is recreated.
var replaces = regexp.MustCompile(`kubectl (?:delete|patch|apply|replace|scale|drain|rollout) |out-of-service=`)

// deletes reports whether a pod deletes the only copy of its data when it is replaced.
func (b *baseScenario) deletes(object string) bool {
	s := b.setOf(object)
	return s != nil && s.Replicas == 1 && b.Deletes(s)
}

// emptied reports whether a pod that is recreated may have none of the data, which no other pod has.
func (b *baseScenario) emptied(object string) bool {
	s := b.setOf(object)
	return s != nil && s.Replicas == 1 && !b.KeepsNothing(s) && (b.Left(s) != "" || !b.Outlives(s))
}

// without says that a pod which is recreated elsewhere has none of its data; "" if it has them.
func (b *baseScenario) without(object string) string {
	switch s := b.setOf(object); {
	case s == nil:
		return ""
	case b.OneDisk(s, "node-lost").Says != "":
		return "the new pod starts if the only copy of its volume is on another node"
	case b.NodeLabel(s) != "":
		return "the new pod has its data only if it runs on the same node"
	case !b.StaysBehind(s):
		return ""
	case b.PerNode(s):
		return "the new pod has none of its data on another node"
	}
	return "the new pod has none of the old pod's data"
}

// unlost takes back that a fix loses nothing.
var unlost = strings.NewReplacer(", nothing more lost", "", ", nothing lost", "")

// scratch is the emptyDir in which a pod may have its data; "" if there is none.
func (b *baseScenario) scratch(object string) string {
	if s := b.setOf(object); s != nil {
		return b.Scratch(s)
	}
	return ""
}

// replacing are the fixes of a pod whose image cannot be pulled, and which has no data yet: they are where the pod before it had them, or went with that.
func (b *baseScenario) replacing(s *Stuck) (cures []string) {
	set := b.setOf(s.Object)
	is := strings.TrimPrefix(b.Left(set), ": ")
	switch program, _ := b.Recognised(set); {
	case is == "" && (program == nil || program.Data == ""): // it may have none
	case is == "":
		is = "its data went with the previous pod"
	case !strings.Contains(is, " went with "):
		is += ": cordon the other nodes first, or the new pod starts empty"
	}
	for _, cure := range s.Cure {
		command, _, _ := strings.Cut(cure, before)
		if is != "" {
			command += before + is
		}
		cures = append(cures, command)
	}
	return cures
}

// withoutLoss leaves out the fixes after which a database is empty, and says so if no other is left.
func withoutLoss(cures []string) []string {
	some := slices.DeleteFunc(slices.Clone(cures), func(cure string) bool { return strings.Contains(cure, "acknowledged writes are lost") })
	switch {
	case len(some) > 0 || len(cures) == 0:
	case slices.ContainsFunc(cures, func(cure string) bool { return strings.Contains(cure, "node.kubernetes.io/out-of-service=") }): // nobody reaches the data
		return []string{broughtBack}
	default:
		return []string{"# save the data before you replace the pod: the new one starts empty"}
	}
	return some
}

// readyAgain finds what came of a fix, up to what is to know of it.
var readyAgain = regexp.MustCompile(`tried(?: in the same case)?: [^;]*`)

// sealedPod is the set of a pod that waits for a person when it has started, however well its fix went with the simulated process; nil if it does not.
func (b *baseScenario) sealedPod(object string) *rules.Set {
	if s := b.setOf(object); s != nil && b.StartsSealed(s) {
		return s
	}
	return nil
}

// onlyPod reports whether a pod is all that a set has: what keeps it away says why there is no leader.
func (b *baseScenario) onlyPod(set, pod string) bool {
	s := b.setOf(pod)
	return s != nil && s.Replicas == 1 && set == "StatefulSet "+trace.Name(s.Namespace, s.Name)
}

// leaderless reports whether the members of a set have no leader, as those of Cassandra, or share theirs with those of other sets.
func (b *baseScenario) leaderless(object string) bool {
	for i := range b.Sets {
		s := &b.Sets[i]
		if program, kind := b.Recognised(s); object == "StatefulSet "+trace.Name(s.Namespace, s.Name) && program != nil && !s.Said {
			return kind.Leaderless() || b.Split(s)
		}
	}
	return false
}

// onlyCopy reports whether no other pod has the data of a pod.
func (b *baseScenario) onlyCopy(object string) bool {
	s := b.setOf(object)
	if s == nil {
		return false
	}
	_, kind := b.Recognised(s)
	return s.Replicas == 1 && len(b.Ensemble(s)) == 1 || kind == software.Alone
}

// readsPeers reports whether the members of a set can be given a new list of them in peers.json, as those that are built with hashicorp/raft can. What is not
// recognised may.
func (b *baseScenario) readsPeers(object string) bool {
	for i := range b.Sets {
		s := &b.Sets[i]
		if program, _ := b.Recognised(s); object == "StatefulSet "+trace.Name(s.Namespace, s.Name) && program != nil && !s.Said {
			return program.PeersFile
		}
	}
	return true
}
