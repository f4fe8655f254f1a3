package world

import (
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/store"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/invariants"
	"statefulsim/sim/record"
)

// judgeData checks at the end of the run what the databases of a cluster have done with the requests of its clients.
func (c *watched) judgeData() {
	if len(c.world.clients) == 0 {
		return
	}
	for _, cl := range c.clients {
		cl.judgePart()
	}
	c.judgeHistories(c.survivors((*cluster.Process).Kept))
	if c.Scenario.Drill != nil {
		c.judgeServed()
	}
}

// history returns the operations that the cluster's pods got. It leaves out reads of what was written in another cluster: a database promises
// nothing about its copies there.
func (c *watched) history() []invariants.Operation {
	all := c.world.rec.History
	if len(c.world.clusters) == 1 {
		return all
	}
	foreign := map[string]bool{}
	for i := range all {
		if all[i].Write && all[i].Cluster != c.ClusterName {
			foreign[all[i].Value] = true
		}
	}
	return record.Only(all, func(op invariants.Operation) bool { return op.Cluster == c.ClusterName && !foreign[op.Value] })
}

// owed returns the operations whose writes the cluster should have at the end: all of the clients that used it last, wherever they began.
func (c *watched) owed() []invariants.Operation {
	if len(c.world.clusters) == 1 {
		return c.world.rec.History
	}
	return record.Only(c.world.rec.History, func(op invariants.Operation) bool { return c.world.clients[op.Client].lastIn() == c })
}

// judgeHistories checks the clients' histories at the end of the run: that each register is linearizable, and that no acknowledged write is
// missing from applied, which has the values written to each register, oldest first.
func (c *watched) judgeHistories(applied map[string][]string) {
	if ok, message := invariants.Linearizable(c.promised(c.history())); !ok {
		c.violate("linearizable", message)
	}
	c.judgeReads()
	for _, lost := range invariants.Lost(c.owed(), c.asSeen(applied)) {
		cl := c.world.clients[lost.Client]
		cl.result.Lost++
		c.world.rec.Lost = append(c.world.rec.Lost, LostWrite{Cluster: lost.Cluster, Client: lost.Client, Key: lost.Key, Value: lost.Value, At: lost.Return, Part: cl.partOf(path.Base(lost.Key))})
		if lost.Cluster != c.ClusterName || c.world.leftBehind(lost.Value) != nil { // it was left behind, which breaks no promise of either database
			continue
		}
		set := setOf(lost.Key)
		if c.Altered[set] { // somebody has deleted or replaced its data
			c.blameNobody(set)
			continue
		}
		c.blameFailover(lost)
		if !c.Scenario.Runs.In(set.Namespace, set.Name).Promises(cl.spec.Consistency, "").Durable {
			continue
		}
		c.violateAt("no-acknowledged-write-lost", record.Text("client "+cl.spec.Name+"'s write "+lost.Key+"="+lost.Value+" was acknowledged at ").
			At(lost.Return).Text(", but is missing at the end"))
	}
}

// judgeServed records the acknowledged writes that no member can serve at the end. People who recover a database need a member with the data:
// a volume that no process can open, or files of a lost disk that are still open, bring nothing back.
func (c *watched) judgeServed() {
	if rec, unserved := c.world.rec, c.missing((*cluster.Process).Holds); len(unserved) > 0 {
		rec.Unserved, rec.Destroyed = append(rec.Unserved, unserved...), append(rec.Destroyed, c.missing((*cluster.Process).Stored)...)
	}
}

// missing returns the acknowledged writes that no member has, of those that count.
func (c *watched) missing(counts func(*cluster.Process) bool) (all []LostWrite) {
	for _, op := range invariants.Lost(c.owed(), c.asSeen(c.survivors(counts))) {
		all = append(all, LostWrite{Cluster: op.Cluster, Client: op.Client, Key: op.Key, Value: op.Value, At: op.Return})
	}
	return all
}

// asSeen returns the surviving values of each register as its clients see them: if their Service has led them to another set, as after a restore
// beside the old one, those of the other set.
func (c *watched) asSeen(applied map[string][]string) map[string][]string {
	latest := map[store.Key]*invariants.Operation{} // through each Service
	users := record.Only(c.world.clients, func(cl *client) bool { return cl.lastIn() == c })
	for _, cl := range users {
		if n := len(cl.history); n > 0 {
			if last := latest[cl.service()]; last == nil || last.Call < cl.history[n-1].Call {
				latest[cl.service()] = &cl.history[n-1]
			}
		}
	}
	homes := map[string][]string{} // for each register, those that its clients use now
	moved := false
	for _, cl := range users {
		last := latest[cl.service()]
		if last == nil {
			continue
		}
		home := setOf(last.Key)
		for r, name := range cl.keys {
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
	set    store.Key
	client int
}

// promises returns what each set promises to each of its clients, given the consistency levels of all that write to it.
func (c *watched) promises() map[use]lang.Promise {
	all := map[use]lang.Promise{}
	for _, cl := range c.world.clients {
		for r := range cl.keys {
			if r.cluster == c.ClusterName {
				all[use{r.set, cl.number}] = lang.Promise{Fresh: true, Linearizable: true}
			}
		}
	}
	for u, p := range all {
		for _, writer := range c.world.clients {
			if _, uses := all[use{u.set, writer.number}]; uses && (writer.spec.Writes || writer.number == u.client) {
				reads := c.world.clients[u.client].spec.Consistency
				is := c.Scenario.Runs.In(u.set.Namespace, u.set.Name).Promises(writer.spec.Consistency, reads)
				p.Fresh, p.Linearizable = p.Fresh && is.Fresh, p.Linearizable && is.Linearizable
			}
		}
		all[u] = p
	}
	return all
}

// promised omits the reads that are not promised to be linearizable, and the registers of sets that promise this to nobody.
func (c *watched) promised(all []invariants.Operation) []invariants.Operation {
	promises, some := c.promises(), map[store.Key]bool{}
	for u, p := range promises {
		some[u.set] = some[u.set] || p.Linearizable
	}
	return slices.DeleteFunc(slices.Clone(all), func(op invariants.Operation) bool {
		set := setOf(op.Key)
		return !some[set] || !op.Write && !promises[use{set, op.Client}].Linearizable
	})
}

// judgeReads records the reads that returned old values. The first one of each client that was promised better is a violation.
func (c *watched) judgeReads() {
	promises := c.promises()
	for _, old := range invariants.Old(c.history()) {
		set, cl := setOf(old.Key), c.world.clients[old.Client]
		if c.Altered[set] {
			continue
		}
		c.world.rec.Old = append(c.world.rec.Old, old)
		if cl.result.Old++; cl.result.Old == 1 && promises[use{set, old.Client}].Fresh {
			c.violateAt("no-old-read", record.Text("client "+cl.spec.Name+"'s read of "+old.Key+" at ").At(old.Call).
				Text(" returned "+strconv.Quote(old.Value)+", although "+strconv.Quote(old.Missed.Value)+" was acknowledged at ").At(old.Missed.Return))
		}
	}
}

// setOf returns the set of a register.
func setOf(register string) store.Key {
	namespace, rest, _ := strings.Cut(register, "/")
	name, _, _ := strings.Cut(rest, "/")
	return store.Key{Kind: store.StatefulSet, Namespace: namespace, Name: name}
}

func (c *watched) violate(name, message string) {
	c.world.breach(Violation{Cluster: c.ClusterName, Invariant: name, At: c.Now(), Message: message})
}

func (c *watched) violateAt(name string, message record.Timed) {
	c.world.breach(Violation{Cluster: c.ClusterName, Invariant: name, At: c.Now(), Message: message.String(), Timed: message})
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
func (c *watched) blameNobody(set store.Key) {
	for i := range c.world.rec.Failovers {
		if f := &c.world.rec.Failovers[i]; f.Cluster == c.ClusterName && f.Set == DisplayName(set.Namespace, set.Name) {
			f.Altered = true
		}
	}
}

// blameFailover attributes a lost write to the first failover of its set that ended after the write was acknowledged. If there is none,
// because an old primary acknowledged the write later, it uses the last failover.
func (c *watched) blameFailover(lost invariants.Operation) {
	set := setOf(lost.Key)
	var last *Failover
	for i := range c.world.rec.Failovers {
		f := &c.world.rec.Failovers[i]
		if f.Cluster != c.ClusterName || f.Set != DisplayName(set.Namespace, set.Name) {
			continue
		}
		if last = f; f.End() >= lost.Return {
			break
		}
	}
	if last != nil {
		last.LostWrites++
	}
}
