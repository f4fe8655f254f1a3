package worker

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim"
	"statefulsim/sim/alerts"
	"statefulsim/sim/ui/session"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// plan is a spec that was read: all that it takes to play a run.
type plan struct {
	*original
	asked   spec
	seed    uint64
	session *session.Session
	runner  *sim.Runner // while a run is being extended piece by piece
}

// plan reads a spec. It plays the run up to each command that has no step, since a line is understood in the light of its instant.
func (s *spec) plan(tell func(any)) (*plan, error) {
	if len(s.Commands) > mostCommands {
		return nil, errTooManyCommands
	}
	o, err := s.load()
	if err != nil {
		return nil, err
	}
	p := &plan{original: o, asked: *s, seed: 1, session: session.New(o.Scenario)}
	if s.Seed != nil {
		p.seed = uint64(*s.Seed)
	}
	p.session.Advance(o.For + s.Longer.duration())
	for i, c := range s.Commands {
		if i > 0 && c.At < s.Commands[i-1].At {
			return nil, fmt.Errorf("the command %s is earlier than the one before it: sort them by time", words.Quoted(c.Line))
		}
		if err := p.add(c, tell); err != nil {
			return nil, fmt.Errorf("the command %s at %s does not fit the scenario: %w", words.Quoted(c.Line), words.Instant(c.At.duration()), err)
		}
	}
	return p, nil
}

var errTooManyCommands = fmt.Errorf("a run takes at most %d commands: save it as a scenario, and go on with that", mostCommands)

// add adds a command of the spec.
func (p *plan) add(c order, tell func(any)) error {
	if c.At.duration() >= p.session.Scenario().For {
		return errors.New("the run has ended by then")
	}
	if c.Step == "" {
		before, err := p.play(tell)
		if err != nil {
			return err
		}
		meaning, err := p.read(before, session.Line{Text: c.Line, At: c.At.duration() - 1, Cluster: c.Cluster, Stored: true})
		if err == nil {
			_, err = p.act(meaning.Commands)
		}
		return err
	}
	read, err := p.commandOf(c)
	if err == nil {
		p.session.Act(read)
	}
	return err
}

// commandOf reads the step of an order.
func (p *plan) commandOf(c order) (fork.Command, error) {
	if len(c.Line)+len(c.Step) > 3*longestLine {
		return fork.Command{}, errLongLine
	}
	steps, err := scenarios.ParseStep(p.session.OpenEnded(), c.Step)
	if problems, are := errors.AsType[scenarios.Problems](err); are { // their positions are in no file
		return fork.Command{}, errors.New(problems[0].What)
	} else if err != nil {
		return fork.Command{}, err
	}
	if len(steps) != 1 {
		return fork.Command{}, errors.New("it is not a single step")
	}
	s := &steps[0]
	return fork.Command{At: c.At.duration(), Line: c.Line, Do: s.Do, Last: s.For, In: s.In, Follows: len(s.Follows) > 0}, nil
}

// spec returns the spec of the plan as it is now, with everything filled in.
func (p *plan) spec() spec {
	s, now := p.asked, p.session.Scenario()
	s.Main, s.Variant, s.Seed, s.Set, s.Commands, s.Longer = p.File, p.Variant, new(seed(p.seed)), list(s.Set), []order{}, us(now.For-p.For)
	if s.Files == nil {
		s.Files = map[string]string{}
	}
	for i, c := range p.session.Commands() {
		s.Commands = append(s.Commands, order{us(c.At), c.Line, c.In, now.Steps[len(p.Steps)+i].String()})
	}
	return s
}

// name differs between plans that may give different runs.
func (p *plan) name() string {
	now := p.session.Scenario()
	return fmt.Sprintf("%x %d %v %v", p.key, p.seed, now.For, now.Steps[len(p.Steps):])
}

// played is a run, with what was derived from it so far.
type played struct {
	name  string
	rec   *sim.Recording
	world *story.World
	told  *narration.Narration
	note  string // what the headline has to add; may be ""
}

// Stories returns the stories of the run's clusters.
func (r *played) Stories() *story.World {
	if r.world == nil {
		r.world = story.Of(r.rec).World()
	}
	return r.world
}

func (r *played) Narration() *narration.Narration {
	if r.told == nil {
		r.told = narration.Of(r.Stories().Stories[0])
		r.told.Outcome.Add(r.note)
	}
	return r.told
}

// in returns the story of a cluster; "" means the first.
func (r *played) in(cluster string) (*story.Story, error) {
	return session.In(r.Stories(), cluster)
}

// kept has the last runs, the one that was used last at the end.
var kept []*played

// The limits of what is kept. The memory of WebAssembly never shrinks.
const (
	mostKept       = 4
	mostKeptEvents = 100_000 // of all runs together; the last one stays in any case
)

// play returns the run of the plan, and keeps it.
func (p *plan) play(tell func(any)) (*played, error) {
	r, err := p.playOnce(tell)
	if err != nil {
		return nil, err
	}
	keep(r)
	return r, nil
}

func keep(r *played) {
	kept = append(slices.DeleteFunc(kept, func(other *played) bool { return other == r }), r)
	events := 0
	for i, one := range slices.Backward(kept) {
		if events += len(one.rec.Events); one != r && (events > mostKeptEvents || len(kept)-i > mostKept) {
			kept = slices.Delete(kept, 0, i+1)
			break
		}
	}
}

// playOnce is play for a run that should not push out the others.
func (p *plan) playOnce(tell func(any)) (*played, error) {
	name := p.name()
	if at := slices.IndexFunc(kept, func(r *played) bool { return r.name == name }); at >= 0 {
		return kept[at], nil
	}
	rec, err := p.simulate(nil, tell)
	return &played{name: name, rec: rec, note: p.session.Unmeasured()}, err
}

// howFar is the progress of a run.
type howFar struct {
	At     micros `json:"at"`
	Length micros `json:"length"`
}

// reports is how often a run tells its progress.
const reports = 20

// simulate plays the run. trace may be nil.
func (p *plan) simulate(trace io.Writer, tell func(any)) (rec *sim.Recording, err error) {
	s, ctx := p.session.Scenario(), context.Background()
	var next time.Duration
	progress := func(now time.Duration) {
		if now >= next {
			next = now + s.For/reports
			tell(howFar{us(now), us(s.For)})
		}
	}
	if p.runner != nil {
		p.runner.Progress = progress
		rec, err = p.runner.Run(ctx, s)
	} else {
		enough := func(now time.Duration, _ *sim.Frame) bool { progress(now); return false }
		rec, err = sim.Run(ctx, s, sim.Options{Seed: p.seed, Logs: true, Trace: trace, Enough: enough})
	}
	if err != nil {
		return nil, err
	}
	return rec, alerts.Attach(ctx, rec, sim.Options{Seed: p.seed})
}

// play reads a spec and returns its run.
func (s *spec) play(tell func(any)) (*plan, *played, error) {
	p, err := s.plan(tell)
	if err != nil {
		return nil, nil, err
	}
	r, err := p.play(tell)
	return p, r, err
}
