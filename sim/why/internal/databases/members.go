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
	"statefulsim/sim/why/internal/stuck"
)

// Serving reports whether a member of a set serves clients in a frame. With leads, it has to be a leader that serves, or to follow one.
func Serving(now *record.Frame, set string, leads bool) bool {
	return slices.ContainsFunc(now.Members, func(m record.MemberState) bool {
		if m.Set != set || m.Trouble != nil {
			return false
		}
		if !leads || m.Leads || len(m.Parts) > 0 {
			return true
		}
		leader := stuck.MemberIn(now, m.Leader)
		return leader != nil && leader.Leads && leader.Trouble == nil
	})
}

// Sufficing reports whether a set is Serving, and one of its members hears from enough copies of each part.
func Sufficing(now *record.Frame, set string, leads bool) bool {
	return Serving(now, set, leads) && slices.ContainsFunc(now.Members, func(m record.MemberState) bool {
		return m.Set == set && m.Trouble == nil && len(shortParts(&m, leads)) == 0
	})
}

// shortParts returns the parts for which a member hears from too few copies or, with leads, knows no leader.
func shortParts(m *record.MemberState, leads bool) (short []record.PartState) {
	for _, part := range m.Parts {
		if len(part.Copies)-len(part.Missing) < max(part.Needs, 1) || leads && part.Leader == "" {
			short = append(short, part)
		}
	}
	return short
}

// unmetSince returns the time since which no frame has passed a test, or since which the set has had members if none ever did.
func (s *Scan) unmetSince(set string, test func(*record.Frame) bool) (since time.Duration) {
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
func (s *Scan) TooFewMembers() {
	for set := range store.All[*appsv1.StatefulSet](s.View) {
		g := s.Group(set)
		if !s.ReportsState(set) || g == nil || identity.Replicas(set) == 0 || s.toldByParts(set) || len(g.voters) == 1 && s.FindingOf("Pod "+g.voters[0]) != nil {
			continue
		}
		f := s.insufficient(g)
		if f == nil || !s.Impatient(f.Since) {
			continue
		}
		f.Rule, f.Source = s.lack(g), cmp.Or(g.runs.Is().Source, "kubernetes.io/docs/tasks/run-application/configure-pdb/#think-about-how-your-application-reacts-to-disruptions")
		f.Related, f.Details = s.PodsAndServices(set), s.views(g)
		if clients, _ := s.FailingClients(set); clients != nil && s.LastAnswer(clients[0]) != "" {
			f.Details = append(f.Details, "the last error of client "+s.Rec.Scenario.Clients[clients[0]].Name+": "+s.LastAnswer(clients[0]))
		}
		s.bringTogether(g, f)
		s.heedMembers(g, f)
		if len(f.Cure) == 0 {
			f.Cure = []Cure{stuck.Manual("check the members' logs to see what they are waiting for")}
		}
		s.Add(stuck.ObjectOf(set), *f)
	}
}

// insufficient begins the finding about a database whose members do not suffice; nil if they do. Clients that succeed outweigh a part that lacks copies: they
// may ask for fewer.
func (s *Scan) insufficient(g *Group) *Finding {
	name, leads := snapshot.NameOf(g.set), g.runs.Leads()
	clients, since := s.FailingClients(g.set)
	serving, sufficing := func(now *record.Frame) bool { return Serving(now, name, leads) }, func(now *record.Frame) bool { return Sufficing(now, name, leads) }
	switch {
	case !g.Serves && leads && g.leader == "":
		return &Finding{State: "no leader", Symptom: stuck.NoLeader, Group: true, Forever: true, Since: s.unmetSince(name, serving)}
	case !g.Serves:
		return &Finding{State: "serves nobody", Symptom: stuck.ServesNobody, Group: true, Forever: true, Since: s.unmetSince(name, serving)}
	case clients != nil && len(g.unheard()) > 0:
		return &Finding{State: "fails requests", Symptom: stuck.FailsRequests, Clients: clients, Late: true, Forever: true, Since: since}
	case len(s.ClientsOf(g.set)) == 0 && !sufficing(s.Frame):
		return &Finding{State: "lacks copies", Group: true, Forever: true, Since: s.unmetSince(name, sufficing)}
	}
	return nil
}

// unheard returns the members that do not run, or that one of those that run does not hear from.
func (g *Group) unheard() []string {
	names := g.missing()
	for i := range g.members {
		names = append(names, g.members[i].Missing...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// absentFor returns the voters that do not answer a member.
func (g *Group) absentFor(m *record.MemberState) []string {
	gone := g.missing()
	return slices.DeleteFunc(slices.Clone(g.voters), func(name string) bool {
		return !slices.Contains(gone, name) && !slices.Contains(m.Missing, name)
	})
}

// witness returns the member whose view explains the shortage: of those that cannot serve everything, the one that hears from the most. If all can, it is
// the one that hears from the fewest.
func (g *Group) witness() *record.MemberState {
	byAbsent := func(a, b record.MemberState) int { return cmp.Compare(len(g.absentFor(&a)), len(g.absentFor(&b))) }
	short := slices.DeleteFunc(slices.Clone(g.members), func(m record.MemberState) bool { return g.Serves && len(shortParts(&m, g.runs.Leads())) == 0 })
	if len(short) == 0 {
		return new(slices.MaxFunc(g.members, byAbsent))
	}
	return new(slices.MinFunc(short, byAbsent))
}

// lack says in what way the members do not suffice: for which part, how many answer, and how many are needed.
func (s *Scan) lack(g *Group) string {
	name := g.set.Name
	if len(g.members) == 0 {
		return "No member of " + name + " is running; missing: " + strings.Join(g.voters, ", ") + "."
	}
	m := g.witness()
	absent, short := g.absentFor(m), shortParts(m, g.runs.Leads())
	rule, whom := "Too few members of "+name+" are available", ""
	if len(absent) > len(g.missing()) { // it depends on who is asked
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
	case len(absent) > 0 && (m.Needs == 0 || len(g.voters)-len(absent) < m.Needs):
		rule += ": " + answering(len(g.voters), absent, m.Needs, "members", whom) + "."
	case g.Serves:
		rule = "Clients of " + name + " get errors while " + answering(len(g.voters), absent, 0, "members", whom) + "."
	default:
		rule = g.idleness()
	}
	return rule + s.separation(g)
}

// idleness describes that no member serves although enough of them answer.
func (g *Group) idleness() string {
	gone, does := g.missing(), "serves no clients"
	if g.runs.Leads() {
		does = "has no serving leader"
	}
	run := len(g.voters) - len(gone)
	text := fmt.Sprintf("%s %s, although %d of its %d members %s", g.set.Name, does, run, len(g.voters), words.Plural(run, "runs", "run"))
	if len(gone) > 0 {
		text += "; missing: " + strings.Join(gone, ", ")
	}
	return text + "."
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
func (s *Scan) separation(g *Group) (text string) {
	if len(g.dismissed()) > 0 {
		text += " " + g.dismissal() + "."
	}
	if changes := s.renumbered(g); len(changes) > 0 {
		text += " They know each other by IP addresses that have changed: " + strings.Join(changes, "; ") + "."
	} else if faults := s.dividing(g); len(faults) > 0 {
		text += " The running members must reach each other, but " + stuck.StillLast(faults) + "."
	}
	return text
}

// dividing returns the faults of the network and the names, unless the members that do not run explain everything.
func (s *Scan) dividing(g *Group) []snapshot.Fault {
	if gone := len(g.missing()); gone > 0 && gone == len(g.unheard()) && len(g.live) < max(g.quorum(), 2) {
		return nil
	}
	return s.NetworkFaults()
}

// views lists what the members say about themselves. Those that say the same share a line.
func (s *Scan) views(g *Group) (details []string) {
	var order []string
	pods := map[string][]string{}
	for i := range g.members {
		view := story.Standing(&g.members[i], g.runs.Is().Turn)
		if pods[view] == nil {
			order = append(order, view)
		}
		pods[view] = append(pods[view], g.members[i].Pod)
	}
	for _, view := range order[:min(len(order), stuck.Few)] {
		details = append(details, words.And(pods[view])+": "+view)
	}
	if shared := s.sharedNode(g); shared != "" {
		details = append(details, shared)
	}
	return details
}

// bringTogether adds why members are missing, and the cures that bring them back.
func (s *Scan) bringTogether(g *Group, f *Finding) {
	f.From = append(f.From, g.seq)
	for _, name := range g.missing() {
		if b := s.FindingOf("Pod " + name); b != nil {
			f.From = append(f.From, b.From...)
		}
		f.From = append(f.From, s.lostWith(name))
	}
	if !slices.ContainsFunc(g.missing(), s.Nodes.CrowdedOut) {
		cures, files := s.votersCure(g)
		f.Cure = append(f.Cure, cures...)
		f.Needs(files)
	}
	f.Cure = append(f.Cure, s.returnCure(g.missing())...)
	if down := s.OutageOf(stuck.ApiServer); down != nil && len(g.missing()) == 0 { // some databases keep their lock there
		f.From, f.Cure = append(f.From, down.Begun.Seq), append(f.Cure, stuck.Repair("bring the API server back"))
	}
	if faults := s.dividing(g); len(faults) > 0 {
		f.From, f.Cure = append(f.From, stuck.FaultStarts(faults)...), append(f.Cure, stuck.Repair("repair the network or DNS between the members"))
	} else if len(g.missing()) > 0 && len(g.dismissed()) == 0 && !g.needsPerson() && s.comes(g) {
		f.Forever, f.Hoped, f.Until = false, true, "enough of its members have started"
	}
}

// needsPerson reports whether a member names a remedy: then it does not expect its trouble to end by itself.
func (g *Group) needsPerson() bool {
	return slices.ContainsFunc(g.members, func(m record.MemberState) bool { return m.Trouble != nil && len(m.Trouble.Remedies) > 0 })
}

// heedMembers adds the rules and the remedies that the members name. Those of a member whose pod has a finding stay there.
func (s *Scan) heedMembers(g *Group, f *Finding) {
	referred := false
	for i := range g.members {
		m := &g.members[i]
		if told := s.FindingOf("Pod " + m.Pod); told != nil {
			f.From = append(f.From, told.From...)
			if !referred && slices.ContainsFunc(told.Cure, func(c Cure) bool { return len(c.Do) > 0 && !c.Heals }) {
				referred = true
				f.Cure = append(f.Cure, stuck.FixFirst("Pod "+m.Pod, " ("+told.State+")"))
			}
			continue
		}
		if e := s.Last(trace.KindMember, m.Pod, troubling); e != nil && m.Trouble != nil {
			f.From = append(f.From, e.Seq)
		}
		s.AddProblem(m.Trouble, f)
	}
	if !slices.ContainsFunc(g.members, func(m record.MemberState) bool { return m.LastIndex > 0 }) {
		f.Accused = cmp.Or(f.Accused, s.lastWiped(g))
	}
}

// lastWiped returns the latest deletion of a claim of the members; 0 if there was none.
func (s *Scan) lastWiped(g *Group) (seq int) {
	for i := range g.members {
		namespace, pod := trace.SplitName(g.members[i].Pod)
		for _, claim := range g.set.Spec.VolumeClaimTemplates {
			if e := s.LastAbout(store.PersistentVolumeClaim.String(), trace.Name(namespace, claim.Name+"-"+pod), trace.VerbDelete, ""); e != nil {
				seq = max(seq, e.Seq)
			}
		}
	}
	return seq
}
