package serve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/story"
	"statefulsim/sim/why"
)

// Do carries out a line. The error says what is wrong with the line, or why the world refused it.
// It reads no files, because the line may have come over the network.
func (s *Server) Do(ctx context.Context, line Line) (Reply, error) { return s.do(ctx, line, nil) }

// DoLocal is Do for the terminal of the server's own process, whose user may name files with -f.
func (s *Server) DoLocal(ctx context.Context, line Line) (Reply, error) {
	return s.do(ctx, line, command.LocalFiles)
}

func (s *Server) do(ctx context.Context, line Line, files command.Files) (Reply, error) {
	lines, is, err := s.ownWord(strings.Fields(line.Text))
	if is {
		return Reply{Seconds: s.live.Now().Seconds(), Lines: lines}, err
	}
	rec, err := s.live.Snapshot()
	if err != nil {
		return Reply{}, err
	}
	if s.cluster(line.Cluster) == nil {
		return Reply{}, s.noCluster(line.Cluster)
	}
	typed := session.Line{Text: line.Text, At: rec.Virtual, Cluster: line.Cluster, Files: files}
	meaning, err := session.New(rec.Scenario).Read(story.Of(rec).World(), typed)
	switch err = cmp.Or(err, ctx.Err()); {
	case err != nil:
		return Reply{}, err
	case meaning.Request != nil:
		lines, err = answer(meaning.Story, meaning.Request)
		return Reply{Seconds: s.live.Now().Seconds(), Lines: lines}, err
	case len(meaning.Commands) > 1:
		return Reply{}, errors.New("a served cluster takes one command at a time: give them without &&")
	}
	return s.act(meaning.Commands[0].Step(rec.Scenario.Steps), rec.Total())
}

// CheckLine returns what is wrong with a line for Do in any cluster.
func CheckLine(text string) error {
	if isOwn(strings.Fields(text)) {
		return nil
	}
	return command.Check(text)
}

// isOwn reports whether a line begins with a word about the session.
func isOwn(said []string) bool {
	return len(said) > 0 && slices.Contains([]string{"quit", "status", "pause", "resume", "speed", "step"}, said[0])
}

// ownWord carries out a line about the session rather than the cluster, and reports whether it is one.
func (s *Server) ownWord(said []string) (lines []string, is bool, err error) {
	if !isOwn(said) {
		return nil, false, nil
	}
	switch word, rest := said[0], strings.Join(said[1:], " "); {
	case word == "quit" && rest == "":
		return []string{"The session ends."}, true, s.stop()
	case word == "status" && rest == "":
		status, err := s.Status()
		return status.Lines(), true, err
	case word == "pause" && rest == "":
		err = s.Time(Time{Speed: "paused"})
	case word == "resume" && rest == "":
		err = s.Time(Time{Speed: "resume"})
	case word == "speed" && rest != "":
		err = s.Time(Time{Speed: rest})
	case word == "step":
		if err = s.Time(Time{Step: cmp.Or(rest, "1s")}); rest == "" {
			lines = []string{"One second has passed. For more, write step 60s."}
		}
	case word != "speed":
		return nil, false, nil
	}
	return append(lines, clock(s.live.Now(), SpeedText(s.live.Speed()))), true, err
}

func clock(now time.Duration, speed string) string {
	pace := cmp.Or(map[string]string{"paused": "paused", "full": "running at full speed"}[speed], "running at "+speed)
	return fmt.Sprintf("The cluster is %v old, and %s.", now.Round(time.Millisecond), pace)
}

// Lines returns the status in words.
func (s Status) Lines() []string {
	lines := []string{clock(time.Duration(s.Seconds*float64(time.Second)), s.Speed)}
	for _, c := range s.Clusters {
		server := map[string]string{"running": "runs", "stopped": "is stopped", "no power": "has no power"}[c.APIServer]
		lines = append(lines, fmt.Sprintf("The %s %s. Ready pods: %d of %d.", sim.InCluster("API server", c.Name), server, c.ReadyPods, c.Pods))
		if len(c.NotReady) > 0 {
			lines = append(lines, "Not Ready: "+words.OneOf(c.NotReady))
		}
	}
	for _, f := range s.Faults {
		lines = append(lines, words.Printable(fmt.Sprintf("Fault %s, since %.0f s: %s", f.Step, f.Seconds, f.Text)))
	}
	return lines
}

// answer answers a question about the end of a story.
func answer(s *story.Story, r *command.Request) ([]string, error) {
	now := s.Rec.Virtual
	switch r.Word {
	case "for":
		return nil, errors.New("this cluster runs until you end it: to let time pass at once, write step " + r.Longer.String())
	case "why":
		trouble := session.Trouble{Story: s, At: now, About: r.About}
		found := trouble.Among(why.At(s.Rec.Clocked(), now))
		if len(found) == 0 {
			return []string{trouble.Fine()}, nil
		}
		const width = 80
		var text strings.Builder
		err := why.Text(&text, found, width)
		return strings.Split(strings.TrimSpace(text.String()), "\n"), err
	}
	out := session.Look(s.Rec, now, r)
	return out.Lines, out.Err
}

// act adds a step to the world. The reply has what a command of kubectl has printed at once, after the event with the number seen.
func (s *Server) act(step scenarios.Step, seen int) (Reply, error) {
	if err := s.writes.spend(&s.limits, 0); err != nil {
		return Reply{}, err
	}
	name, err := s.live.Do(step)
	if err != nil {
		return Reply{}, err
	}
	result, err := s.live.Result(name)
	reply := Reply{Step: name, Seconds: result.From.Seconds()}
	for _, e := range s.live.Events(seen) {
		if e.Kind == trace.KindTerminal && e.Verb == trace.VerbPrint && e.Name == name {
			e.Complete()
			reply.Lines = append(reply.Lines, strings.Split(strings.TrimRight(e.Detail, "\n"), "\n")...)
		}
	}
	switch at := result.From.Round(time.Millisecond); {
	case result.Over && reply.Lines == nil:
		reply.Lines = []string{fmt.Sprintf("Done at %v.", at)}
	case result.Over:
	case step.For > 0:
		reply.Lines = append(reply.Lines, fmt.Sprintf("Began at %v, and lasts %v. To end it earlier: heal %s", at, step.For, name))
	default:
		reply.Lines = append(reply.Lines, fmt.Sprintf("Began at %v. To end it: heal %s", at, name))
	}
	return reply, err
}
