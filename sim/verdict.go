package sim

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/cluster"
	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
)

// judgeHistories checks the clients' histories at the end of the run: that each register is linearizable, and that no acknowledged write is
// missing from applied, which has the values written to each register, oldest first.
func (w *world) judgeHistories(applied map[string][]string) {
	all := w.rec.History
	if ok, message := invariants.Linearizable(w.promised(all)); !ok {
		w.violate("linearizable", message)
	}
	w.judgeReads()
	for _, lost := range invariants.Lost(all, w.asSeen(applied)) {
		c := w.clients[lost.Client]
		c.result.Lost++
		w.rec.Lost = append(w.rec.Lost, LostWrite{Client: lost.Client, Key: lost.Key, Value: lost.Value, At: lost.Return})
		set := setOf(lost.Key)
		if w.Altered[set] { // somebody has deleted or replaced its data
			w.blameNobody(set)
			continue
		}
		w.blameFailover(lost)
		if !w.Scenario.Runs[set.Name].Promises(c.spec.Consistency, "").Durable {
			continue
		}
		w.violate("no-acknowledged-write-lost", "client "+c.spec.Name+"'s write "+lost.Key+"="+lost.Value+" was acknowledged at "+
			""+trace.Seconds(lost.Return)+", but is missing at the end")
	}
}

// judgeServed records the acknowledged writes that no member can serve at the end. People who recover a database need a member with the data:
// a volume that no process can open, or files of a lost disk that are still open, bring nothing back.
func (w *world) judgeServed() {
	w.rec.Unserved = w.missing((*cluster.Process).Holds)
	if len(w.rec.Unserved) > 0 {
		w.rec.Destroyed = w.missing((*cluster.Process).Stored)
	}
}

// missing returns the acknowledged writes that no member has, of those that count.
func (w *world) missing(counts func(*cluster.Process) bool) (all []LostWrite) {
	for _, op := range invariants.Lost(w.rec.History, w.asSeen(w.survivors(counts))) {
		all = append(all, LostWrite{Client: op.Client, Key: op.Key, Value: op.Value, At: op.Return})
	}
	return all
}

// asSeen returns the surviving values of each register as its clients see them: if their Service has led them to another set, as after a restore
// beside the old one, those of the other set.
func (w *world) asSeen(applied map[string][]string) map[string][]string {
	latest := map[store.Key]*invariants.Operation{} // through each Service
	for _, c := range w.clients {
		if n := len(c.history); n > 0 {
			if last := latest[c.service()]; last == nil || last.Call < c.history[n-1].Call {
				latest[c.service()] = &c.history[n-1]
			}
		}
	}
	homes := map[string][]string{} // for each register, those that its clients use now
	moved := false
	for _, c := range w.clients {
		last := latest[c.service()]
		if last == nil {
			continue
		}
		home := setOf(last.Key)
		for r, name := range c.keys {
			now := registerOf(home, r.key)
			moved = moved || now != name
			if !slices.Contains(homes[name], now) {
				homes[name] = append(homes[name], now)
			}
		}
	}
	if !moved {
		return applied
	}
	seen := maps.Clone(applied)
	for name, all := range homes {
		seen[name] = nil
		for _, now := range all {
			seen[name] = append(seen[name], applied[now]...)
		}
	}
	return seen
}

// use is a client of a set.
type use struct {
	set    string
	client int
}

// promises returns what each set promises to each of its clients, given the consistency levels of all that write to it.
func (w *world) promises() map[use]lang.Promise {
	all := map[use]lang.Promise{}
	for _, c := range w.clients {
		for r := range c.keys {
			all[use{r.set.Name, c.number}] = lang.Promise{Fresh: true, Linearizable: true}
		}
	}
	for u, p := range all {
		for _, writer := range w.clients {
			if _, uses := all[use{u.set, writer.number}]; uses && (writer.spec.Writes || writer.number == u.client) {
				reads := w.clients[u.client].spec.Consistency
				is := w.Scenario.Runs[u.set].Promises(writer.spec.Consistency, reads)
				p.Fresh, p.Linearizable = p.Fresh && is.Fresh, p.Linearizable && is.Linearizable
			}
		}
		all[u] = p
	}
	return all
}

// promised omits the reads that are not promised to be linearizable, and the registers of sets that promise this to nobody.
func (w *world) promised(all []invariants.Operation) []invariants.Operation {
	promises, some := w.promises(), map[string]bool{}
	for u, p := range promises {
		some[u.set] = some[u.set] || p.Linearizable
	}
	return slices.DeleteFunc(slices.Clone(all), func(op invariants.Operation) bool {
		set := setOf(op.Key).Name
		return !some[set] || !op.Write && !promises[use{set, op.Client}].Linearizable
	})
}

// judgeReads records the reads that returned old values. The first one of each client that was promised better is a violation.
func (w *world) judgeReads() {
	promises := w.promises()
	for _, old := range invariants.Old(w.rec.History) {
		set, c := setOf(old.Key), w.clients[old.Client]
		if w.Altered[set] {
			continue
		}
		w.rec.Old = append(w.rec.Old, old)
		if c.result.Old++; c.result.Old == 1 && promises[use{set.Name, old.Client}].Fresh {
			w.violate("no-old-read", "client "+c.spec.Name+"'s read of "+old.Key+" at "+trace.Seconds(old.Call)+" returned "+strconv.Quote(old.Value)+
				", although "+strconv.Quote(old.Missed.Value)+" was acknowledged at "+trace.Seconds(old.Missed.Return))
		}
	}
}

// setOf returns the set of a register.
func setOf(register string) store.Key {
	namespace, rest, _ := strings.Cut(register, "/")
	name, _, _ := strings.Cut(rest, "/")
	return store.Key{Kind: store.StatefulSet, Namespace: namespace, Name: name}
}

func (w *world) violate(name, message string) {
	w.breach(Violation{Invariant: name, At: w.Now(), Message: message})
}

// breach records a violation. It fails the run, unless the scenario declares it in breaks.
func (w *world) breach(v Violation) {
	if slices.Contains(w.Scenario.Breaks, v.Invariant) {
		w.rec.Broken = append(w.rec.Broken, v)
		return
	}
	w.rec.Violations = append(w.rec.Violations, v)
	w.broken = true
}

// notBroken is violated if a scenario declares an invariant in breaks that then holds.
const notBroken = "breaks-what-it-says"

// judgeBreaks checks that the invariants in breaks were violated.
func (w *world) judgeBreaks() {
	for _, name := range w.Scenario.Breaks {
		if !slices.ContainsFunc(w.rec.Broken, func(v Violation) bool { return v.Invariant == name }) {
			w.violate(notBroken, "the scenario declares "+name+" in breaks, but it held for the whole run")
		}
	}
}

// blameNobody records that it is not known how many writes the failovers of a set have lost.
func (w *world) blameNobody(set store.Key) {
	for i := range w.rec.Failovers {
		if f := &w.rec.Failovers[i]; f.Set == DisplayName(set.Namespace, set.Name) {
			f.Altered = true
		}
	}
}

// blameFailover attributes a lost write to the first failover of its set that ended after the write was acknowledged. If there is none,
// because an old primary acknowledged the write later, it uses the last failover.
func (w *world) blameFailover(lost invariants.Operation) {
	set := setOf(lost.Key)
	var last *Failover
	for i := range w.rec.Failovers {
		f := &w.rec.Failovers[i]
		if f.Set != DisplayName(set.Namespace, set.Name) {
			continue
		}
		if last = f; f.end() >= lost.Return {
			break
		}
	}
	if last != nil {
		last.LostWrites++
	}
}
