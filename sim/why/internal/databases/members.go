package databases

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/stuck"
)

// Sufficing reports whether a set is Serving, and one of its members hears from enough copies of each part.
func Sufficing(now *record.Frame, set string, leads bool) bool {
	return membership.Serving(now, set, leads) && slices.ContainsFunc(now.Members, func(m record.MemberState) bool {
		return m.Set == set && m.Trouble == nil && len(membership.ShortParts(&m, leads)) == 0
	})
}

// unmetSince returns the time since which no frame has passed a test, or since which the set has had members if none ever did.
func unmetSince(s *Snapshot, set string, test func(*record.Frame) bool) (since time.Duration) {
	var later *record.Frame
	for i := range slices.Backward(s.Rec.Frames) {
		frame := &s.Rec.Frames[i]
		if frame.At > s.At {
			continue
		}
		if (later == nil || !frame.SamePeers(later)) && test(frame) {
			return cmp.Or(later, frame).At
		}
		if later = frame; slices.ContainsFunc(frame.Members, func(m record.MemberState) bool { return m.Set == set }) {
			since = frame.At
		}
	}
	return since
}

// TooFewMembers reports databases whose members do not suffice: none serves, a part lacks copies, or clients fail while members are missing.
func TooFewMembers(s *Snapshot, earlier Earlier) (found []Finding) {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		g := membership.GroupOf(s, set)
		if !s.ReportsState(set) || g == nil || identity.Replicas(set) == 0 || toldByParts(earlier, set) || len(g.Voters) == 1 && earlier.Of("Pod "+g.Voters[0]) != nil {
			continue
		}
		f := insufficient(s, g)
		if f == nil || !s.Impatient(f.Since) {
			continue
		}
		f.Rule, f.Source = lack(s, g), cmp.Or(g.Runs.Is().Source, "kubernetes.io/docs/tasks/run-application/configure-pdb/#think-about-how-your-application-reacts-to-disruptions")
		f.Related, f.Details = s.PodsAndServices(set), views(s, g)
		if clients, _ := s.FailingClients(set); clients != nil && s.LastAnswer(clients[0]) != "" {
			f.Details = append(f.Details, "the last error of client "+s.Rec.Scenario.Clients[clients[0]].Name+": "+s.LastAnswer(clients[0]))
		}
		bringTogether(s, earlier, g, f)
		heedMembers(s, earlier, g, map[string]bool{}, f)
		if len(f.Cure) == 0 {
			f.Cure = []Cure{stuck.Manual("check the members' logs to see what they are waiting for")}
		}
		found = append(found, stuck.Complete(s, stuck.ObjectOf(set), *f))
	}
	return found
}

// insufficient begins the finding about a database whose members do not suffice; nil if they do. Clients that succeed outweigh a part that lacks copies: they
// may ask for fewer.
func insufficient(s *Snapshot, g *membership.Group) *Finding {
	name, leads := snapshot.NameOf(g.Set), g.Runs.Leads()
	clients, since := s.FailingClients(g.Set)
	serving, sufficing := func(now *record.Frame) bool { return membership.Serving(now, name, leads) }, func(now *record.Frame) bool { return Sufficing(now, name, leads) }
	switch {
	case !g.Serves && leads && g.Leader == "":
		return &Finding{State: "no leader", Symptom: stuck.NoLeader, Goal: stuck.QuorumGoal{},
			Forever: true, Since: unmetSince(s, name, serving)}
	case !g.Serves:
		return &Finding{State: "serves nobody", Symptom: stuck.ServesNobody, Goal: stuck.QuorumGoal{},
			Forever: true, Since: unmetSince(s, name, serving)}
	case clients != nil && len(g.Unheard()) > 0:
		return &Finding{State: "fails requests", Symptom: stuck.FailsRequests,
			Goal: stuck.ServedGoal{Clients: clients, Every: true}, Forever: true, Since: since}
	case len(s.ClientsOf(g.Set)) == 0 && !sufficing(s.Frame):
		return &Finding{State: "lacks copies", Goal: stuck.QuorumGoal{},
			Forever: true, Since: unmetSince(s, name, sufficing)}
	}
	return nil
}

// lack says in what way the members do not suffice: for which part, how many answer, and how many are needed.
func lack(s *Snapshot, g *membership.Group) string {
	name := g.Set.Name
	if len(g.Members) == 0 {
		return "No member of " + name + " is running; missing: " + strings.Join(g.Voters, ", ") + "."
	}
	m := g.Witness()
	absent, short := g.AbsentFor(m), membership.ShortParts(m, g.Runs.Leads())
	rule, whom := "Too few members of "+name+" are available", ""
	if len(absent) > len(g.Missing()) { // it depends on who is asked
		whom = " " + m.Pod
	}
	switch {
	case len(short) > 0:
		if rule += " for " + short[0].Name + ": "; whom != "" {
			rule += "as" + whom + " sees it, "
		}
		rule += answering(len(short[0].Copies), short[0].Missing, short[0].Needs, "copies", "") + "."
		if len(short) > 1 {
			rule += " The same goes for " + words.Count(len(short)-1, "more part") + " of the data."
		}
	case len(absent) > 0 && (m.Needs == 0 || len(g.Voters)-len(absent) < m.Needs):
		rule += ": " + answering(len(g.Voters), absent, m.Needs, "members", whom) + "."
	case g.Serves:
		rule = "Clients of " + name + " get errors while " + answering(len(g.Voters), absent, 0, "members", whom) + "."
	default:
		rule = g.Idleness()
	}
	return rule + separation(s, g)
}

// answering describes how many of some members answer: "1 of 3 members answers (2 needed); missing: db-1, db-2". needs is 0 if that is not known.
func answering(all int, missing []string, needs int, what, whom string) string {
	n := all - len(missing)
	text := fmt.Sprintf("%d of %d %s %s%s", n, all, what, words.Plural(n, "answers", "answer"), whom)
	if needs > 0 {
		text += fmt.Sprintf(" (%d needed)", needs)
	}
	if len(missing) > 0 {
		text += "; missing: " + strings.Join(missing, ", ")
	}
	return text
}

// separation describes what keeps members away that have no trouble with their pods: a scale-down, new addresses, or the network.
func separation(s *Snapshot, g *membership.Group) (text string) {
	if len(g.Dismissed()) > 0 {
		text += " " + g.Dismissal() + "."
	}
	if changes := membership.Renumbered(s, g); len(changes) > 0 {
		text += " They know each other by IP addresses that have changed: " + strings.Join(changes, "; ") + "."
	} else if faults := dividing(s, g); len(faults) > 0 {
		text += " The running members must reach each other, but " + stuck.StillLast(faults) + "."
	}
	return text
}

// dividing returns the faults of the network and the names, unless the members that do not run explain everything.
func dividing(s *Snapshot, g *membership.Group) []snapshot.Fault {
	if gone := len(g.Missing()); gone > 0 && gone == len(g.Unheard()) && len(g.Live) < max(g.Quorum(), 2) {
		return nil
	}
	return s.NetworkFaults()
}

// views lists what the members say about themselves. Those that say the same share a line.
func views(s *Snapshot, g *membership.Group) (details []string) {
	var order []string
	pods := map[string][]string{}
	for i := range g.Members {
		view := story.Standing(&g.Members[i], g.Runs.Is().Turn)
		if pods[view] == nil {
			order = append(order, view)
		}
		pods[view] = append(pods[view], g.Members[i].Pod)
	}
	for _, view := range order[:min(len(order), stuck.Few)] {
		details = append(details, words.And(pods[view])+": "+view)
	}
	if shared := membership.SharedNode(s, g); shared != "" {
		details = append(details, shared)
	}
	return details
}

// bringTogether adds why members are missing, and the cures that bring them back.
func bringTogether(s *Snapshot, earlier Earlier, g *membership.Group, f *Finding) {
	f.From = append(f.From, g.Seq)
	for _, name := range g.Missing() {
		if b := earlier.Of("Pod " + name); b != nil {
			f.From = append(f.From, b.From...)
		}
		f.From = append(f.From, lostWith(s, name))
	}
	if !nodes.CrowdedOut(earlier, g.Missing()...) {
		cures, files := membership.VotersCure(s, g)
		f.Cure = append(f.Cure, cures...)
		f.Needs(files)
	}
	f.Cure = append(f.Cure, membership.ReturnCure(s, g.Missing())...)
	if down := s.OutageOf(stuck.ApiServer); down != nil && len(g.Missing()) == 0 { // some databases keep their lock there
		f.From, f.Cure = append(f.From, down.Begun.Seq), append(f.Cure, stuck.Repair("bring the API server back"))
	}
	if faults := dividing(s, g); len(faults) > 0 {
		f.From, f.Cure = append(f.From, stuck.FaultStarts(faults)...), append(f.Cure, stuck.Repair("repair the network or DNS between the members"))
	} else if len(g.Missing()) > 0 && len(g.Dismissed()) == 0 && !g.NeedsPerson() && comes(s, earlier, g) {
		f.Forever, f.Hoped, f.Until = false, true, "enough of its members have started"
	}
}

// heedMembers adds the rules and the remedies that the members name. Those of a member whose pod has a finding stay there.
// The finding gets each rule once; cited has those that it has already.
func heedMembers(s *Snapshot, earlier Earlier, g *membership.Group, cited map[string]bool, f *Finding) {
	referred := false
	for i := range g.Members {
		m := &g.Members[i]
		if told := earlier.Of("Pod " + m.Pod); told != nil {
			f.From = append(f.From, told.From...)
			if !referred && slices.ContainsFunc(told.Cure, func(c Cure) bool { return c.Triable() && !c.Heals }) {
				referred = true
				f.Cure = append(f.Cure, stuck.FixFirst("Pod "+m.Pod, " ("+told.State+")"))
			}
			continue
		}
		if m.Trouble == nil {
			continue
		}
		if e := s.Last(trace.KindMember, m.Pod, stuck.Troubling); e != nil {
			f.From = append(f.From, e.Seq)
		}
		trouble := *m.Trouble
		if cited[trouble.Rule] {
			trouble.Rule = ""
		}
		cited[m.Trouble.Rule] = true
		membership.AddProblem(s, &trouble, f)
	}
	if !slices.ContainsFunc(g.Members, func(m record.MemberState) bool { return m.LastIndex > 0 }) {
		f.Accused = cmp.Or(f.Accused, lastWiped(s, g))
	}
}

// lastWiped returns the latest deletion of a claim of the members; 0 if there was none.
func lastWiped(s *Snapshot, g *membership.Group) (seq int) {
	for i := range g.Members {
		namespace, pod := trace.SplitName(g.Members[i].Pod)
		for _, claim := range g.Set.Spec.VolumeClaimTemplates {
			if e := s.LastAbout(store.PersistentVolumeClaim.String(), trace.Name(namespace, claim.Name+"-"+pod), trace.VerbDelete, ""); e != nil {
				seq = max(seq, e.Seq)
			}
		}
	}
	return seq
}
