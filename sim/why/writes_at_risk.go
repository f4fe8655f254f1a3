package why

import (
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/stuck"
)

// Doomed is a member of a database, or a volume that one has left behind, with acknowledged writes that are lost if nobody does anything.
type Doomed struct {
	record.Holder
	Count int // how many
}

// Stop stops the database of such a member, so that nothing overwrites its data. It is nil if that would do harm, or if the member does not run: one that
// has a primary serves clients, and a set may delete the claims of the pods that it gives up.
func Stop(rec *record.Recording, at time.Duration, d *Doomed) *Cure {
	s := stuck.At(rec, at)
	namespace, name := trace.SplitName(d.Set)
	set, there := store.Get[*appsv1.StatefulSet](s.View, namespace, name)
	if !there || !d.Runs || d.Claim == "" {
		return nil
	}
	if policy := set.Spec.PersistentVolumeClaimRetentionPolicy; policy != nil && policy.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
		return nil
	}
	if lost, _ := databases.LostPrimary(s, set); lost == nil {
		return nil
	}
	c := stuck.Typed(kubecmd.On(set).Scale(0))
	stuck.Address(s, &Finding{}, &c)
	c.Within(s.Here())
	return &c
}

// besides tells the writes that are still to be lost from those that a cut-over has lost so far, which a note counts.
func besides(rec *record.Recording) string {
	if slices.ContainsFunc(rec.Cutovers, func(c record.Cutover) bool { return c.Lost > 0 }) {
		return ", besides those that are missing already"
	}
	return ""
}

// atRisk says, between two texts, that so many writes are lost by waiting.
func atRisk(head string, writes int, tail string) Remark {
	tail = words.Plural(writes, " is", " are") + " lost if you just wait" + tail
	return Remark{Topic: WritesAtRisk, Text: head + words.Count(writes, "acknowledged write") + tail, Uncounted: head + "acknowledged writes" + tail}
}

// Save is what comes before any cure if acknowledged writes are lost meanwhile. Of the members that still have them, the first has the most; there is none if clients
// are still to write them. stops means that stopping the database was tried and keeps them.
func Save(rec *record.Recording, at time.Duration, doomed []Doomed, lost int, stops bool) Cure {
	if len(doomed) == 0 {
		c := stuck.Manual("stop all client writes until this is resolved").WithRemarks(atRisk("", lost, besides(rec)))
		c.First = true
		return c
	}
	d := &doomed[0]
	held := fmt.Sprintf(", but %s still has %s", d.Pod, words.Plural(d.Count, "it", "them"))
	where := d.Pod
	if d.Claim != "" {
		where = "the claim " + d.Claim
	}
	if stop := Stop(rec, at, d); stops && stop != nil {
		stop.First, stop.Tried = true, true
		held += "; tried: this stops " + d.Set + " and keeps the data on " + where + "; copy that volume before you start " + d.Set + " again"
		stop.Note = ""
		return stop.WithRemarks(atRisk("right away: ", d.Count, held))
	}
	c := stuck.Manual("first save the data on " + where + ", for example with a snapshot").WithRemarks(atRisk("", d.Count, held))
	c.First = true
	return c
}
