package oncall

import (
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/trace"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/describe"
)

// Look answers a question with what kubectl would print now. Unlike session.Look, it adds nothing that only the
// simulator knows.
func (s *Shift) Look(r *command.Request) describe.Output {
	switch {
	case r.Word == "logs":
		return s.logs(r)
	case r.Kubectl.Do != nil:
		return describe.Kubectl(s.Recording(), s.now(), r.Kubectl)
	case r.Word == "events":
		return describe.Output{Lines: describe.Events(s.Recording(), s.now(), r.About)}
	}
	return describe.Output{Err: ErrOnlyKubectl}
}

// Typed is a command of the learner that changes the cluster, with its output so far.
type Typed struct {
	Line    string
	Output  []string
	Running bool
	Failed  bool
	Deletes bool // it runs until its objects are gone
}

// Transcript returns the learner's commands in order.
func (s *Shift) Transcript() (all []Typed) {
	rec := s.Recording()
	printed := map[string][]string{}
	for i := range rec.Events {
		if e := &rec.Events[i]; e.Kind == trace.KindTerminal && e.Verb == trace.VerbPrint {
			printed[e.Name] = append(printed[e.Name], e.Detail)
		}
	}
	for i, c := range s.session.Commands() {
		step := len(s.session.Base.Steps) + i
		result := rec.Steps[step]
		typed := Typed{Line: c.Line, Output: printed[rec.Scenario.Steps[step].Name], Failed: result.Failed != ""}
		typed.Running = result.Began && !result.Over && !typed.Failed
		if kubectl, is := c.Do.(lang.Kubectl); is {
			_, typed.Deletes = kubectl.Do.(cmdline.Delete)
		}
		if typed.Failed && len(typed.Output) == 0 {
			typed.Output = strings.Split(result.Failed, "\n")
		}
		all = append(all, typed)
	}
	return all
}
