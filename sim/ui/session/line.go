package session

import (
	"cmp"
	"fmt"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// Line is what a user has typed at an instant of a run.
type Line struct {
	Text     string
	At       time.Duration
	Cluster  string        // unless the text has --context; "" means the first
	Selected inspect.Thing // what a question without a name is about
	Stored   bool          // it comes from a link, so it is a command, and nobody can be asked what a name means
	Files    command.Files // reads the files of -f; nil refuses them
}

// Meaning is what a line asks for: either a request, or commands that follow each other.
type Meaning struct {
	Story    *story.Story // of the cluster that the line is about
	Request  *command.Request
	Commands []fork.Command
}

// Read finds the meaning of a line in a run of the session. It changes nothing. && stands between commands.
func (s *Session) Read(run *story.World, line Line) (m Meaning, err error) {
	scenario, parts := fork.Named(s.OpenEnded()), command.Split(line.Text)
	for i, part := range parts {
		text, named, err := command.CutContext(part, scenario)
		if err != nil {
			return m, err
		}
		if m.Story, err = In(run, cmp.Or(named, line.Cluster)); err != nil {
			return m, err
		}
		scene, here := m.Story.At(line.At), scenario.In(m.Story.Here())
		request, asks, err := command.ParseRequestWith(text, line.Selected, scene, here, line.Files)
		delaysNext := i < len(parts)-1 && waits(request.Kubectl.Do)
		if asks && !line.Stored && !delaysNext {
			if len(parts) > 1 {
				err = fmt.Errorf("&& joins only commands that change the cluster: type %s by itself", words.Quoted(text))
			}
			return Meaning{Story: m.Story, Request: &request}, err
		}
		c, err := line.parse(text, scene, here)
		if err != nil {
			return m, err
		}
		c.Follows = i > 0
		m.Commands = append(m.Commands, c)
		lang.AddStep(scenario, c.Step(scenario.Steps)) // its files take up their names
	}
	return m, nil
}

func (l Line) parse(text string, scene *story.Scene, s *lang.Scenario) (fork.Command, error) {
	if l.Stored {
		return command.ParseStored(text, scene, s)
	}
	return command.ParseWith(text, scene, s, l.Files)
}

// waits reports whether a read-only command takes time, which matters to the command after its &&.
func waits(do cmdline.Command) bool {
	rollout, _ := do.(cmdline.Rollout)
	_, isWait := do.(cmdline.Wait)
	return isWait || rollout.Verb == "status"
}

// In returns the story of a cluster; "" means the first.
func In(run *story.World, cluster string) (*story.Story, error) {
	for _, s := range run.Stories {
		if cluster == "" || s.Here() == cluster {
			return s, nil
		}
	}
	return nil, fmt.Errorf("the scenario has no cluster named %s", words.Quoted(cluster))
}
