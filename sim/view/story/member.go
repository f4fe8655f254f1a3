package story

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/identity"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Reports tells whether the members of a database report their whole state in the words of their kind. Peers of hashicorp/raft and instances of a replicated
// database do not: each has events of its own.
func Reports(p lang.Process) bool {
	return p.Stores() && p.Kind != lang.Raft && p.Kind != lang.Replicated
}

// Turn words a term in the word of its kind: "epoch 3". It is "" if the kind counts none, or has not begun to.
func Turn(word string, term uint64) string {
	if word == "" || term == 0 {
		return ""
	}
	return word + " " + trace.Number(term)
}

// Standing words the state of a member: "Follower in term 3; follows db-0; does not hear from db-2". turn is its kind's word for a term.
func Standing(m *record.MemberState, turn string) string {
	facts := []string{m.Role + after(" in ", Turn(turn, m.Term), "")}
	if m.Leader != "" && !m.Leads {
		facts = append(facts, "follows "+m.Leader)
	}
	return strings.Join(append(facts, Worries(m)...), "; ")
}

// Unserving returns the usual words for a member in trouble, or others if it does serve clients: it takes their writes without its group.
func Unserving(trouble *trace.Trouble, usual string) string {
	if trouble != nil && trouble.Alone {
		return "is outside the group"
	}
	return usual
}

// Worries lists what is not well with a member: its trouble, those that it does not hear from, and what it owes.
func Worries(m *record.MemberState) (all []string) {
	if m.Trouble != nil {
		all = append(all, Unserving(m.Trouble, "does not serve")+": "+m.Trouble.Says)
	}
	if len(m.Missing) > 0 {
		all = append(all, "does not hear from "+strings.Join(m.Missing, ", "))
	}
	if m.Owes != "" {
		all = append(all, "pending: "+m.Owes)
	}
	return all
}

// Serves reports whether a member of the group serves clients, and it has a leader if it needs one.
func (g *Group) Serves() bool {
	return slices.ContainsFunc(g.Peers, func(p Peer) bool {
		return p.Runs && p.Trouble == nil && (!g.Runs.Leads() || p.Leader != "" || p.Leads || len(p.Parts) > 0)
	})
}

// Headline sums up the group: "db-0 leads in epoch 3; 2 of 3 members serve, 2 must answer".
func (g *Group) Headline() string {
	serving, all, needs, follows := 0, len(g.Peers), 0, ""
	for i := range g.Peers {
		if p := &g.Peers[i]; p.Runs {
			all, needs, follows = max(all, len(p.Voters)), max(needs, p.Needs), cmp.Or(follows, p.Leader)
			if p.Trouble == nil {
				serving++
			}
		}
	}
	if all == 0 {
		return "no member has started yet"
	}
	text := fmt.Sprintf("%d of %s %s", serving, words.Count(all, "member"), words.Plural(serving, "serves", "serve"))
	if needs > 1 {
		text += fmt.Sprintf(", %d must answer", needs)
	}
	turn := after(" in ", Turn(g.Runs.Is().Turn, g.Term), "")
	switch of, _ := identity.OfName(follows); {
	case !g.Runs.Leads() || len(g.parts()) > 0:
		return text
	case g.Leader != "":
		return g.Leader + " leads" + turn + "; " + text
	case follows != "" && of != g.Set: // a set that joins another one
		return follows + " leads" + turn + "; " + text
	}
	return "no leader" + turn + "; " + text
}

// parts returns the parts of the data as the running member sees them that hears from the most others.
func (g *Group) parts() []record.PartState {
	var best *Peer
	for i := range g.Peers {
		if p := &g.Peers[i]; p.Runs && len(p.Parts) > 0 && (best == nil || len(p.Missing) < len(best.Missing)) {
			best = p
		}
	}
	if best == nil {
		return nil
	}
	return best.Parts
}

// PartLines words each part of the data that has a leader or misses a copy, those with missing copies first. One line sums up the others.
func (g *Group) PartLines() (lines []string) {
	if g.Data != nil {
		return g.Data.lines()
	}
	var led []string
	parts := g.parts()
	for _, part := range parts {
		text := part.Name + ": " + after("", part.Leader, " leads, ") + fmt.Sprintf("%d of %d copies", len(part.Copies)-len(part.Missing), len(part.Copies))
		if part.Needs > 0 {
			text += fmt.Sprintf(", needs %d", part.Needs)
		}
		if len(part.Missing) > 0 {
			lines = append(lines, text+"; missing: "+strings.Join(part.Missing, ", "))
		} else if part.Leader != "" {
			led = append(led, text)
		}
	}
	lines = append(lines, led...)
	if whole := len(parts) - len(lines); whole > 0 {
		lines = append(lines, words.Count(whole, "part")+" of the data with all copies")
	}
	return lines
}

// member describes an event of a member of a database. The member is its actor, so its name is left out.
func member(e *record.Event, level record.Level) string {
	switch e.Verb {
	case trace.VerbOpen:
		return "opens its volume" + also(e.Detail)
	case trace.VerbBecome:
		trouble, _ := e.Data.(*trace.Trouble)
		role := e.Detail
		if trouble != nil {
			role = trouble.Role
		}
		if level == record.Headline {
			return "becomes " + role
		}
		return "becomes " + role + after(" but "+Unserving(trouble, "serves no clients")+": ", trouble.String(), "")
	case trace.VerbFollow:
		return "follows " + e.Detail
	case trace.VerbServe:
		return "serves clients" + after(" as ", e.Detail, "")
	case trace.VerbRefuse:
		if trouble, troubled := e.Data.(*trace.Trouble); troubled {
			return Unserving(trouble, "serves no clients") + because(e.Detail)
		}
	case trace.VerbHalt:
		return "gives up" + because(e.Detail)
	case trace.VerbType:
		return "gets a command" + because(e.Detail)
	case trace.VerbFail:
		return "reports an error" + because(e.Detail)
	case trace.VerbCatchUp:
		return "has caught up" + because(e.Detail)
	case trace.VerbLog:
		return e.Detail
	}
	return deed(e)
}

// deed describes an event of a member that only its kind knows.
func deed(e *record.Event) string {
	switch own, is := e.Data.(trace.Deed); {
	case is:
		return string(own)
	case trace.Has[trace.Object](e), e.Verb == trace.VerbMiss:
		return thirdPerson(inWords(e.Verb)) + " " + e.Detail
	}
	return thirdPerson(inWords(e.Verb)) + because(e.Detail)
}

// thirdPerson conjugates the verb with which a phrase begins: "hands over".
func thirdPerson(phrase string) string {
	verb, rest, _ := strings.Cut(phrase, " ")
	switch n := len(verb); {
	case strings.HasSuffix(verb, "s"), strings.HasSuffix(verb, "sh"), strings.HasSuffix(verb, "ch"), strings.HasSuffix(verb, "x"), strings.HasSuffix(verb, "o"):
		verb += "es"
	case n > 1 && verb[n-1] == 'y' && !strings.ContainsAny(verb[n-2:n-1], "aeiou"):
		verb = verb[:n-1] + "ies"
	default:
		verb += "s"
	}
	return verb + after(" ", rest, "")
}
