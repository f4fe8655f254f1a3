package worker

import (
	"fmt"
	"strings"
	"time"

	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/story"
)

// typed is a command line at an instant of a run.
type typed struct {
	Spec    spec   `json:"spec"`
	At      micros `json:"at"`
	Line    string `json:"line"`
	Cluster string `json:"cluster"`
}

// doing is a line, or the steps of a cure that stand for it.
type doing struct {
	typed
	Steps []order `json:"steps"`
}

// instant returns the end of a microsecond. The picture rounds instants down, so it shows all that has happened until then.
func (m micros) instant() time.Duration { return (m + 1).duration() - 1 }

type forked struct {
	*shown
	From    micros   `json:"from"`
	Parting micros   `json:"parting"`
	Differs bool     `json:"differs"`
	Dropped int      `json:"dropped"`
	Before  *outcome `json:"before"`
	Refusal string   `json:"refusal"`
	Answer  []string `json:"answer"`
}

var errLongLine = fmt.Errorf("a command has at most %d characters", longestLine)

// forkAt executes a line: it answers a question, or changes the run.
func forkAt(args doing, tell func(any)) (any, error) {
	p, was, err := args.Spec.play(tell)
	if err != nil {
		return nil, err
	}
	at := min(args.At.instant(), was.rec.Virtual)
	var meaning session.Meaning
	if len(args.Steps) > 0 {
		meaning.Commands, err = p.sequence(at, args.Steps)
	} else {
		meaning, err = p.read(was, session.Line{Text: args.Line, At: at, Cluster: args.Cluster})
	}
	switch {
	case err != nil:
		return nil, err
	case meaning.Request == nil:
		return p.change(was, meaning.Commands, tell)
	case meaning.Request.Word == "for":
		return p.lengthen(was, meaning.Request.Longer, tell)
	}
	answer, err := was.answer(meaning.Story, at, meaning.Request)
	return map[string][]string{"answer": list(answer)}, err
}

// change simulates the run with further commands.
func (p *plan) change(was *played, commands []fork.Command, tell func(any)) (any, error) {
	left, err := p.act(commands)
	if err != nil {
		return nil, err
	}
	p.runner = &sim.Runner{Seed: p.seed}
	defer p.runner.Close()
	simulate := func() (*played, error) { return p.playOnce(tell) }
	now, err := simulate()
	if err != nil {
		return nil, err
	}
	if refusal := p.session.Refusal(now.rec); refusal != "" {
		return map[string]string{"refusal": refusal}, nil
	}
	if now, err = session.Settle(p.session, was, now, simulate); err != nil {
		return nil, err
	}
	keep(now)
	parting, differs := p.session.Parting(was.Narration(), now.Narration())
	return forked{p.show(now), us(commands[0].At), us(parting), differs, left, was.outcome(), "", []string{}}, nil
}

func (p *plan) lengthen(was *played, by time.Duration, tell func(any)) (any, error) {
	end := us(p.session.End())
	if err := p.session.Lengthen(by.Truncate(time.Microsecond)); err != nil {
		return nil, err
	}
	now, err := p.play(tell)
	if err != nil {
		return nil, err
	}
	return forked{shown: p.show(now), From: end, Parting: end, Before: was.outcome(), Answer: []string{}}, nil
}

// answer answers a question about an instant.
func (r *played) answer(s *story.Story, at time.Duration, request *command.Request) ([]string, error) {
	if request.Word != "why" {
		return session.Answer(s.Rec, at, request), nil
	}
	found, _, err := r.diagnose(new(us(at)), thing{Kind: request.About.Kind, Name: request.About.Name, Cluster: s.Here()})
	if err != nil {
		return nil, err
	}
	return strings.Split(strings.TrimRight(textOf(&found), "\n"), "\n"), nil
}

func (p *plan) read(r *played, line session.Line) (session.Meaning, error) {
	if len(line.Text) > longestLine {
		return session.Meaning{}, errLongLine
	}
	return p.session.Read(r.Stories(), line)
}

// act adds commands. It returns how many later ones stay behind in the old branch.
func (p *plan) act(commands []fork.Command) (left int, err error) {
	if left = p.session.Act(commands...); len(p.session.Commands()) > mostCommands {
		return 0, errTooManyCommands
	}
	return left, nil
}

// sequence reads steps that follow each other from an instant on.
func (p *plan) sequence(at time.Duration, steps []order) (commands []fork.Command, err error) {
	if len(steps) > mostCommands {
		return nil, errTooManyCommands
	}
	for i, step := range steps {
		c, err := p.commandOf(step)
		if err != nil {
			return nil, err
		}
		c.At, c.Follows = fork.JustAfter(at), i > 0
		commands = append(commands, c)
	}
	return commands, nil
}

// complete returns the ways to continue a line.
func complete(args typed, tell func(any)) ([]question, error) {
	p, r, err := args.Spec.play(tell)
	if err != nil {
		return nil, err
	}
	if len(args.Line) > longestLine {
		return nil, errLongLine
	}
	s, err := r.in(args.Cluster)
	if err != nil {
		return nil, err
	}
	all := []question{}
	for _, line := range command.Suggest(args.Line, s.At(args.At.instant()), p.session.OpenEnded().In(s.Here())) {
		all = append(all, question{Line: line, Says: command.Doc(line)})
	}
	return all, nil
}
