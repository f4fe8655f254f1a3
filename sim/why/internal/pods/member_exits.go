package pods

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/why/internal/membership"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// Outlives reports whether the member of a pod has been running for much longer than before its last end, so that the crash loop is over.
func Outlives(s *Snapshot, pod *corev1.Pod, c *corev1.ContainerStatus) bool {
	return s.ReportsState(s.SetOf(pod)) && stuck.MemberIn(s.Frame, snapshot.NameOf(pod)) != nil && c.State.Running != nil && c.LastTerminationState.Terminated != nil &&
		s.At-s.Since(c.State.Running.StartedAt.Time) > 2*LastRun(c)+stuck.UsualPatience
}

// Quits completes the finding about a crash loop if the member itself gives up each time, and reports whether it does.
func Quits(s *Snapshot, pod *corev1.Pod, f *Finding) bool {
	halt, g := stuck.Quit(s, pod), membership.GroupOf(s, s.SetOf(pod))
	if halt == nil || g == nil {
		return false
	}
	trouble := halt.Data.(*trace.Trouble)
	f.Overrule("The member in " + pod.Name + " exits each time it starts: " + trouble.Says + ".")
	f.From, f.Goal = append(f.From, halt.Seq), stuck.PodGoal{Needs: stuck.MemberServes}
	f.Details, f.Cure = append(f.Details, inspect.BackOff.Text), append(storage.LargerClaims(s, pod),
		stuck.Renewal(s, pod)...)
	EmptiedWith(s, pod, f)
	membership.AddProblem(s, trouble, f)
	if len(trouble.Remedies) == 0 { // it needs the others
		others := slices.DeleteFunc(g.Missing(), func(name string) bool { return name == halt.Name })
		cures, files := membership.VotersCure(s, g)
		f.Cure = slices.Concat(f.Cure, cures, membership.ReturnCure(s, others))
		f.Needs(files)
		if faults := s.NetworkFaults(); len(faults) > 0 {
			f.From, f.Cure = append(f.From, stuck.FaultStarts(faults)...), append(f.Cure, stuck.Repair("repair the network or DNS between the members"))
		}
		f.Cure = append(f.Cure, stuck.Typed(kubecmd.On(pod).Delete(), "resets the back-off"))
	}
	return true
}

// OtherRelease completes a finding about a container that exits each time, if it is a database whose files another version of it has written. It reports
// whether that is so.
func OtherRelease(s *Snapshot, pod *corev1.Pod, status *corev1.ContainerStatus, f *Finding) bool {
	last := s.LastAbout(trace.KindContainer, snapshot.NameOf(pod)+"/"+status.Name, trace.VerbExit, "")
	if last == nil {
		return false
	}
	files, is := last.Data.(*trace.Incompatible)
	if !is {
		return false
	}
	f.Overrule("This version of the database cannot start on the files in its volume, which are from " + files.Files + ".")
	f.Details = append([]string{status.Name + " says: " + files.Says, files.Way}, f.Details...)
	f.Accused = s.Introduced(pod, func(older *corev1.Pod) bool {
		was := stuck.Container(older, status.Name)
		return was != nil && was.Image == stuck.Container(pod, status.Name).Image
	})
	f.Cure = stuck.Renewal(s, pod)
	if set := s.SetOf(pod); set != nil && len(f.Cure) == 0 {
		f.Cure = stuck.UndoRollout(s, set, pod)
	}
	if len(f.Cure) == 0 {
		f.Cure = []Cure{stuck.Manual("give " + status.Name + " an image of " + files.Files + " again and delete the pod")}
	}
	return true
}

// EmptiedWith is the deletion of a claim of a pod, to which it puts a finding down; nil if none was deleted.
func EmptiedWith(s *Snapshot, pod *corev1.Pod, f *Finding) (deleted *record.Event) {
	for _, name := range snapshot.ClaimsOf(pod) {
		if e := s.Predecessor(pod.Namespace, name); e != nil {
			deleted, f.From, f.Accused = e, append(f.From, e.Seq), e.Seq
		}
	}
	return deleted
}
