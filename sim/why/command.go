package why

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/sim/record"
	"statefulsim/sim/trace"
	"statefulsim/sim/why/internal/stuck"
)

// waitingCommands reports the commands of the scenario that wait for something which does not come.
func waitingCommands(s *stuck.Snapshot, earlier stuck.Earlier) (found []Finding) {
	causes := slices.Collect(earlier.All())
	if len(causes) == 0 {
		return nil // whatever they wait for is on its way
	}
	for i := range s.Events {
		e := &s.Events[i]
		if e.Kind != trace.KindTerminal || e.Verb != trace.VerbType || !s.Impatient(e.At) || !stillWaits(s, e) {
			continue
		}
		f := Finding{State: "waiting", Since: e.At, Forever: true, From: []int{e.Seq}}
		f.Rule = "A command that waits for a state checks nothing else. It cannot tell that the state will never be reached."
		f.Source = "k8s.io/kubectl pkg/cmd/wait/wait.go:RunWait; pkg/cmd/rollout/rollout_status.go:Run"
		f.Cure = []Cure{stuck.Manual("Ctrl-C stops only the command")}
		if cause := awaited(s, s.CommandOf(e), causes); cause != nil {
			f.Cure[0].Manual += "; fix " + cause.Object + " first (" + cause.State + ")"
		}
		if end := s.TimeoutOf(e); end > 0 {
			f.Forever, f.Until = false, "its timeout"+s.When(" at ", end)
		}
		found = append(found, stuck.Complete(s, stuck.TypedLine(e).For(s.Rec.Scenario.CommandContext()).String(), f))
	}
	return found
}

// awaited returns the first finding about what a command waits for, or nil. Other findings may be bystanders.
func awaited(s *stuck.Snapshot, command cmdline.Command, findings []Finding) *Finding {
	var objects cmdline.Objects
	switch c := command.(type) {
	case cmdline.Wait:
		objects = c.Objects
	case cmdline.Rollout:
		objects = c.Objects
	}
	for _, name := range objects.Names {
		about, err := Named(s.Rec, s.At, name.Kind+" "+cmp.Or(objects.Namespace, corev1.NamespaceDefault)+"/"+name.Name)
		for i := range findings {
			if err == nil && about.Has(&findings[i]) {
				return &findings[i]
			}
		}
	}
	return nil
}

// stillWaits reports whether a wait or a rollout status that began with the event has not ended, as far as what it printed shows.
func stillWaits(s *stuck.Snapshot, begun *record.Event) bool {
	step := s.Step(begun.Name)
	if step == nil || step.For > 0 && begun.At+step.For <= s.At {
		return false
	}
	last := s.LastAbout(trace.KindTerminal, begun.Name, trace.VerbPrint, "")
	switch c := s.CommandOf(begun).(type) {
	case cmdline.Wait:
		return last == nil && s.TimeoutOf(begun) > s.At
	case cmdline.Rollout:
		waits := last == nil
		if last != nil {
			_, waits = last.Data.(cmdline.Waits)
		}
		return c.Verb == "status" && c.Watch && waits && (c.Timeout == 0 || s.TimeoutOf(begun) > s.At)
	}
	return false
}
