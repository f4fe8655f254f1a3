package whatif

import (
	"statefulsim/sim"
	"statefulsim/sim/internal/measure"
	"statefulsim/sim/trace"
	"statefulsim/sim/whatif/workloads"
)

// Loss is data of the dump that a run destroys or leaves behind.
type Loss measure.StorageLoss

// SameData reports whether two losses are of the same data, whatever became of it.
func (l Loss) SameData(other Loss) bool {
	return l.Of == other.Of && l.Pod == other.Pod && l.Volume == other.Volume
}

// String returns the loss as a sentence without a full stop.
func (l Loss) String() string {
	if l.Kind == measure.NotKept {
		return "the data of " + trace.Name(l.Of.Namespace, l.Pod) + " is in " + l.Volume + ", and does not follow the pod"
	}
	text := "the data of the claim " + trace.Name(l.Of.Namespace, l.Claim) + map[measure.LossKind]string{
		measure.VolumeDeleted: " is deleted with the volume " + l.Volume,
		measure.LeftBehind:    " is left behind on the volume " + l.Volume,
		measure.NodeGone:      " is on the node " + l.Node + ", which is gone"}[l.Kind]
	switch {
	case l.Later:
		text += " as soon as " + l.Pod + " goes: the claim is Terminating"
	case l.Terminating && l.Pod != "":
		text += ": the claim is already Terminating, and only " + l.Pod + " keeps it"
	}
	if l.Empty {
		text += "; the new claim starts empty"
	}
	return text
}

// losses compares the last of some frames with the dump.
func losses(frames []sim.Frame, databases []*workloads.Database) (all []Loss) {
	lost := measure.LostVolumes(frames)
	for _, db := range databases {
		for _, m := range db.Members {
			if m.Unkept.Place != "" {
				lost = append(lost, measure.LostWithPods(frames, m.Pods, m.Unkept.Place, m.Unkept.OnNode)...)
			}
		}
	}
	for _, l := range lost {
		all = append(all, Loss(l))
	}
	return all
}
