package report

import (
	"statefulsim/controller/words"
	"statefulsim/sim/record"
)

// SplitBrain is a period in which several primaries of a set accepted writes.
type SplitBrain struct {
	Cluster      string   `json:"cluster,omitempty"`
	Set          string   `json:"set"`            // name of the StatefulSet
	Part         string   `json:"part,omitempty"` // of its data, if its kind divides that
	Pods         []string `json:"pods"`           // the pods that accepted writes, in the order in which they began: "db-0 on node-a"
	FromSeconds  float64  `json:"fromSeconds"`
	UntilSeconds float64  `json:"untilSeconds"` // 0 if it lasted until the end of the run
	Writes       int      `json:"writes"`       // acknowledged in that period by others than the newest primary
	BecauseSeq   int      `json:"becauseSeq"`   // of the event that made the second one a primary
}

func splitBrain(s record.SplitBrain) SplitBrain {
	return SplitBrain{Cluster: s.Cluster, Set: s.Set, Part: s.Part, Pods: each(s.Pods, func(pod string) string { return pod }), FromSeconds: s.From.Seconds(),
		UntilSeconds: s.Until.Seconds(), Writes: s.Writes, BecauseSeq: s.Because}
}

// splitBrains writes each period in which a set had several primaries: the pods, the time, the affected writes, and the cause.
func (p *page) splitBrains(rec *record.Recording) {
	if len(rec.SplitBrains) == 0 {
		return
	}
	p.heading("More than one writable primary")
	for i := range rec.SplitBrains {
		s := &rec.SplitBrains[i]
		lasted := "to the end of the run"
		if s.Until > 0 {
			lasted = "to " + words.Seconds(s.Until) + ", " + words.Seconds(s.Until-s.From) + " long"
		}
		p.put(plain("  "), bad(record.InCluster(Subject(s.Set, s.Part), s.Cluster)), plain(": "+words.And(s.Pods)+" accepted writes from "+words.Seconds(s.From)+" "+lasted))
		p.put(plain("    "), plain("the old primary acknowledged "+words.Count(s.Writes, "write")+" in that time"))
		p.chain(rec, "why there was a second primary:", s.Because)
	}
}
