package whatif

import (
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/controller/kubectl/cmdline"
)

// drainsWithin returns what became of the drains that a step ran by itself, as an upgrade does.
func (r *reader) drainsWithin(step int) (all []Drain) {
	result := r.rec.Steps[step]
	for _, run := range r.rec.Drains {
		if run.Step != step || !run.Over && result.Over { // the step has given up because of another node
			continue
		}
		d, view := Drain{Step: step, Node: run.Node, Over: run.Over, Finished: run.Over && !run.Failed, Since: run.From - r.Since}, r.End
		if run.Over {
			d.Took, view = run.Until-run.From, r.viewAt(run.Until-1)
		}
		if !d.Finished {
			d.Blockers = r.blockers(run.Node, labels.Everything(), cmdline.Drain{Force: true, DeleteEmptyDir: true, IgnoreDaemonSets: true}, view)
		}
		all = append(all, d)
	}
	return all
}
