package failures

import (
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/record"
	"statefulsim/sim/view/inventory"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/harm"
	"statefulsim/sim/whatif/workloads"
)

func (t *Table) mark() string {
	switch {
	case t.Passed && len(t.Limits) == 0:
		return "PASS"
	case len(t.open())+len(t.stillBroken()) == 0:
		return "OPEN"
	}
	return "FAIL"
}

// open returns the findings that are not accepted.
func (t *Table) open() []Finding {
	return slices.DeleteFunc(slices.Clone(t.Findings), func(f Finding) bool { return f.Accepted != "" })
}

func (t *Table) stillBroken() []Broken {
	return slices.DeleteFunc(slices.Clone(t.Cluster.Broken), func(b Broken) bool { return b.Accepted != "" })
}

// down returns the workloads that have an outage in any failure, unless it is accepted.
func (t *Table) down() whatif.Outages {
	down := whatif.Outages{}
	for _, f := range t.open() {
		for _, c := range f.Cases {
			if c.Cause.Kind == harm.OnlyNode { // that finding counts them itself
				return nil
			}
			if c.Effect.Outage() {
				down.Add(measure.Ref(c.Cause.Of), c.Lasts)
			}
		}
	}
	return down
}

// summary is the verdict without its mark.
func (t *Table) summary() string {
	var parts []string
	for _, of := range []struct {
		kind Kind
		noun string
	}{{LoseZone, "lost zone"}, {LoseNode, "lost node"}, {Drain, "drain"}} {
		all := slices.DeleteFunc(slices.Clone(t.Failures), func(r Result) bool { return r.Kind != of.kind })
		if n := len(all); n > 0 {
			fine := len(slices.DeleteFunc(all, func(r Result) bool { return r.Cost.hurts() }))
			parts = append(parts, fmt.Sprintf("%d of %s", fine, words.Count(n, of.noun)))
		}
	}
	text := t.Cluster.Name + ": no failure was played"
	if parts != nil {
		text = t.Cluster.Name + " gets through " + words.And(parts) + " unhurt"
	}
	open := len(t.open())
	if open > 0 {
		text += "; " + words.Count(open, "cause")
	}
	if down := t.down(); len(down) > 0 {
		text += "; " + down.String()
	}
	if n := len(t.stillBroken()); n > 0 {
		text += "; " + words.Count(n, "thing") + words.Plural(n, " is", " are") + " already broken"
	}
	if n := len(t.Findings) - open + len(t.Cluster.Broken) - len(t.stillBroken()); n > 0 {
		text += fmt.Sprintf("; %d accepted", n)
	}
	if n := len(t.Limits); n > 0 {
		text += "; " + words.Count(n, "situation") + words.Plural(n, " is", " are") + " not simulated"
	}
	if t.Passed && len(t.caveats) > 0 {
		text += "; not simulated: " + inventory.Few(t.caveats)
	}
	if len(t.Bugs) > 0 {
		text += "; " + t.Bugs.Summary()
	}
	if len(t.Failures) < t.Planned {
		text = fmt.Sprintf("Only %d of %d failures were played. So far %s", len(t.Failures), t.Planned, text)
	}
	var doubts []string
	for _, d := range t.Cluster.Doubts {
		doubts = append(doubts, d.What)
	}
	if doubts != nil {
		text = "Cannot tell for sure: " + strings.Join(doubts, "; ") + ". As far as the dump goes, " + text
	}
	return text + "."
}

// assumed returns what the answers rest on.
func (t *Table) assumed() []string {
	all := []string{
		fmt.Sprintf("A lost node stays off. After %s somebody taints it out-of-service; only then is a StatefulSet's pod replaced.", words.Length(givenUp)),
		fmt.Sprintf("A drain has --ignore-daemonsets --delete-emptydir-data --force, and gives up after %s.", words.Length(patience)),
		"The control plane survives every failure, and no node is added.",
		fmt.Sprintf("Each failure is played once, with the seed %d. Among equal nodes the real scheduler may choose another.", t.Cluster.Seed),
	}
	if len(t.Cluster.Databases) > 0 {
		all = append(all, "Recognised as databases: "+words.And(t.Cluster.Databases)+".")
	}
	return append(all, "A workload that is no known database serves while one of its pods is Ready; --runs SET=PROCESS names a database.")
}

// notes returns what limits the answers for this cluster.
func (t *Table) notes() (all []string) {
	if t.Cluster.Agreement != "" {
		all = append(all, "The copy, as of "+t.Cluster.Taken.Format("2006-01-02 15:04 MST")+", "+t.Cluster.Agreement+".")
	}
	for _, d := range t.Cluster.Doubts {
		all = append(all, "For a sure answer, "+d.Fix) // a full stop would become part of its command
	}
	if len(t.Cluster.Lacks) > 0 {
		all = append(all, "The dump lacks "+words.And(t.Cluster.Lacks)+", so causes may be missing.")
	}
	if t.Complete && !slices.ContainsFunc(t.Failures, func(r Result) bool { return r.Kind == LoseZone }) {
		all = append(all, "No zone was lost, because the Ready nodes are not in several: the loss of their zone takes everything down.")
	}
	for _, l := range t.Limits {
		all = append(all, fmt.Sprintf("In %s %s: %s", l.In.Kind, l.In.Target, l.Says))
	}
	for _, text := range t.Depends {
		all = append(all, "Note: "+text+".")
	}
	for _, id := range t.Unused {
		all = append(all, "--accept "+id+" matches nothing.")
	}
	return all
}

func (b *Broken) String() string {
	text := fmt.Sprintf("%s has %d of %s Ready", b.Of, b.Ready, words.Count(b.Wants, "pod"))
	if b.Of.Kind == "Node" {
		text = "node " + b.Of.Name + " is not Ready"
	}
	if b.Message != "" {
		text += "; one fits nowhere"
	}
	return text + acceptedAs(b.Accepted)
}

func acceptedAs(reason string) string {
	if reason == "" {
		return ""
	}
	return " (accepted: " + reason + ")"
}

// story is the cases of a finding that come to the same.
type story struct {
	cause, result, remedy string
	failures              []Failure
	commands              []string
	message               string
	effect                harm.Effect
}

// stories returns those of a finding, the worst first.
func (f *Finding) stories() (all []story) {
	for i := range f.Cases {
		c := &f.Cases[i]
		s := story{cause: c.Cause.String(), result: c.Cause.Of.String() + " " + c.Result(), remedy: remedyOf(&c.Harm), message: c.Message,
			effect: c.Effect}
		if n := c.Cause.There; c.Cause.Kind == harm.OnlyNode {
			s.result = words.Count(n, "workload") + words.Plural(n, " is down and stays so", " are down and stay so")
		}
		at := slices.IndexFunc(all, func(o story) bool { return o.cause == s.cause && o.result == s.result && o.remedy == s.remedy })
		if at < 0 {
			for i := 0; c.Remedy != nil && i < len(c.Remedy.Changes); i++ {
				s.commands = append(s.commands, c.Remedy.Changes[i].Commands...)
			}
			at, all = len(all), append(all, s)
		}
		all[at].failures = append(all[at].failures, c.Failure)
	}
	return all
}

// needsContext reports whether a command leaves it to the reader to name the cluster.
func (t *Table) needsContext() bool {
	needs := func(s story) bool { return slices.ContainsFunc(s.commands, cmdline.NeedsContext) }
	return slices.ContainsFunc(t.Findings, func(f Finding) bool { return slices.ContainsFunc(f.stories(), needs) })
}

// consequence is "If data-b1 is drained or lost, data/orders is down for 20 s." It names so many targets of each kind; 0: all.
func (s *story) consequence(most int) string {
	if s.failures[0].Kind == Nothing && s.effect == harm.LosesData {
		return "That is under way, and needs no failure."
	}
	if s.failures[0].Kind == Nothing {
		return "A pod that uses it would stay Pending."
	}
	targets := map[Kind][]string{}
	for _, f := range s.failures {
		targets[f.Kind] = append(targets[f.Kind], f.Target)
	}
	var parts []string
	add := func(names []string, what string) {
		if most > 0 && len(names) > most+1 {
			names = append(names[:most:most], fmt.Sprintf("one of %d others", len(names)-most))
		}
		if last := len(names) - 1; last > 0 {
			parts = append(parts, strings.Join(names[:last], ", ")+" or "+names[last]+what)
		} else if last == 0 {
			parts = append(parts, names[0]+what)
		}
	}
	add(targets[Restart], " is deleted")
	add(targets[LoseZone], " is lost")
	if slices.Equal(targets[LoseNode], targets[Drain]) {
		add(targets[Drain], " is drained or lost")
	} else {
		add(targets[LoseNode], " is lost")
		add(targets[Drain], " is drained")
	}
	return "If " + strings.Join(parts, ", or ") + ", " + s.result + "."
}

// remedyOf says what was tried against some harm, and what came of it.
func remedyOf(h *harm.Harm) string {
	r := h.Remedy
	switch {
	case h.Doubt != nil:
		return doubted(h.Doubt)
	case r == nil:
		return "Not tried: " + byHand(h.Cause.Kind) + "."
	case r.Unfinished:
		return "No fix is known, because a bug in sim ended the trials."
	case len(r.Changes) == 0:
		return "No change that was tried helps: " + listed(r.InVain, "; ") + "."
	}
	text, leaves := "Tried: "+listed(r.Changes, ", and ")+".", r.Leaves
	if len(r.Destroys) > 0 {
		text += " This loses data: " + r.Destroys[0]
		if more := len(r.Destroys) - 1; more > 0 {
			text += " (and " + words.Count(more, "more volume") + ")"
		}
		text += ". Back up first; sim found no harmless fix."
		leaves = record.Only(leaves, func(h harm.Harm) bool { return h.Effect != harm.LosesData })
	} else if len(leaves) == 0 {
		text += " Then it is not hurt."
	}
	if len(leaves) > 0 {
		text += " Then it " + leaves[0].Result() + ", because " + leaves[0].Cause.String() + "."
	}
	return text
}

// doubted says why more replicas were not tried.
func doubted(d *workloads.Doubt) string {
	switch d.Kind {
	case workloads.SharedVolume:
		return "Do not just scale it: its pods would all mount the volume " + d.Name + ". Can it keep its data elsewhere, or replicate it?"
	case workloads.SeparateData:
		return "Do not just scale it: it runs " + d.Name + ", and a second pod may have separate data. Can you set up replication?"
	case workloads.NeedsMembers:
		return "Do not just scale it: it runs " + d.Name + ", which needs a majority, so two members are no safer than one. Can you configure three?"
	}
	return "Does its software replicate between its pods? Only then do more replicas help: each gets its own, empty volume."
}

func listed(changes []harm.Change, separator string) string {
	var all []string
	for _, c := range changes {
		all = append(all, c.Says)
	}
	return strings.Join(all, separator)
}

// byHand is the advice for a cause against which the copy has no change to try.
func byHand(kind harm.Kind) string {
	switch kind {
	case harm.OnlyNode:
		return "add a second node and ask again; until then no change to a workload helps"
	case harm.NoController:
		return "run it from a Deployment or a StatefulSet"
	case harm.LocalVolume:
		return "use storage that other nodes can attach, or accept that it waits for its node"
	case harm.ClaimTerminating:
		return "keep the pod running and save the volume first; sim why --from says how"
	case harm.DataNotKept:
		return "give it volumeClaimTemplates, or accept this if a new pod copies all data from the others"
	case harm.StrandedVolume:
		return "add a node there, or copy the data to another volume"
	case harm.FewReady, harm.BudgetSpent, harm.InOrder:
		return "first get its other pods Ready; sim why --from says how"
	case harm.OneZone, harm.OneNode:
		return "it needs more pods, or more places with room for them"
	case harm.SingleReplica:
		return "ask its operator for more replicas"
	}
	return "sim knows no change against this; sim what-if tells the whole story"
}

// section is findings under a title.
type section struct {
	title    string
	findings []Finding
}

// sections divides findings, and leaves out the empty parts.
func sections(findings []Finding) []section {
	all := []section{{title: "What hurts"}, {title: "Runs now, and would not come back or cannot be evicted"}, {title: "Accepted"}}
	for _, f := range findings {
		at := 0
		if f.Accepted != "" {
			at = 2
		} else if f.Latent {
			at = 1
		}
		all[at].findings = append(all[at].findings, f)
	}
	return slices.DeleteFunc(all, func(s section) bool { return s.findings == nil })
}
