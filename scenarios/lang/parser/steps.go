package parser

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/scenarios/condition"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/source"
)

// stepTimes are the keys of a step that say when it begins.
var stepTimes = []string{"at", "when", "follows"}

// actionKeys are the keys of a step that say what it does.
var actionKeys = lang.ActionKeys()

// readSteps reads the list of steps, and splits those that contain others.
func (r *reader) readSteps(n *source.Node) {
	r.readPlans(planned(r.List(n, "steps"), "step "))
}

func (r *reader) readPlans(plans []*stepPlan) {
	for _, p := range plans {
		r.nameStep(p)
	}
	for _, p := range plans {
		if !r.bareCommand(p.n) && !r.otherWord(p.n) && r.fits(p.n, &lang.StepForm) {
			var from moment
			r.inside(p.n.TextAt("in"), func() { from = r.moment(p.n) })
			r.composed(p, from)
		}
	}
	r.settleFollows()
}

// bareCommand reports a step that has a kubectl command as a key.
func (r *reader) bareCommand(n *source.Node) bool {
	for i, k := range n.Keys {
		if cmdline.Known(k.Name) && !slices.Contains(lang.StepForm.Names(), k.Name) {
			r.WrongKey(k, "a step has no field "+words.Quoted(k.Name)+", which is a command of kubectl", strings.TrimSpace("kubectl: "+k.Name+" "+words.Printable(n.Values[i].Text)))
			return true
		}
	}
	return false
}

// otherWords are what people call an action, with its key: no spelling is near enough to lead from one to the other.
var otherWords = map[string]string{
	"shutdown": "powerOff", "halt": "powerOff", "stopnode": "powerOff", "restart": "reboot", "upgradenodes": "replaceNodes", "upgrade": "replaceNodes",
	"terminate": "deleteMachine", "preempt": "reclaim", "spot": "reclaim", "pause": "hang", "freeze": "hang", "latency": "degrade", "delay": "degrade", "disconnect": "partition",
}

// otherWord reports a step that calls its action by another word.
func (r *reader) otherWord(n *source.Node) bool {
	for i, k := range n.Keys {
		if key := otherWords[strings.ToLower(k.Name)]; key != "" && !slices.Contains(lang.StepForm.Names(), k.Name) {
			r.WrongKey(k, "a step has no field "+words.Quoted(k.Name), strings.TrimSpace("did you mean "+words.Quoted(key+": "+words.Printable(n.Values[i].Text))+"?"))
			return true
		}
	}
	return false
}

// plain reads a step without nested steps that begins at from.
func (r *reader) plain(p *stepPlan, from moment) {
	n := p.n
	s := lang.Step{Name: p.name, At: from.at, When: from.when, After: from.after, Optional: p.optional, Phase: p.phase, In: p.in, Pos: n.Pos()}
	var does []string
	for _, k := range n.Keys {
		if slices.Contains(actionKeys, k.Name) {
			does = append(does, k.Name)
		}
	}
	switch len(does) {
	case 0:
		r.Wrong(n, "the step has no action", "add one of: "+strings.Join(append(lang.ActionKeys(), "sequence", "parallel"), ", "))
		return
	case 1:
		s.Do = r.action(does[0], n)
		if v := n.Get("fails"); v != nil {
			s.Fails = r.Text(v)
			if does[0] != "kubectl" {
				r.Wrong(v, "fails can only be used with kubectl", "remove it")
			}
		}
	default:
		r.Wrong(n, "the step has several actions: "+strings.Join(does, ", "), "write a step for each")
		return
	}
	r.stepLength(n, &s)
	r.repetition(n, &s)
	r.addStep(p, s, from)
}

// moment is when a step begins: at a time, when a condition holds, or when other steps are over, plus a delay.
type moment struct {
	at      time.Duration
	when    *condition.Expr
	follows []*stepPlan
	after   time.Duration
}

// later returns the moment with a longer delay.
func (m moment) later(by time.Duration) moment {
	if m.when == nil && m.follows == nil {
		m.at += by
	} else {
		m.after += by
	}
	return m
}

// moment reads when a top-level step begins.
func (r *reader) moment(n *source.Node) (m moment) {
	var given []*source.Node
	var keys []string
	for _, key := range stepTimes {
		if v := n.Get(key); v != nil {
			given, keys = append(given, v), append(keys, key)
		}
	}
	switch {
	case len(given) == 0:
		r.Wrong(n, "the step does not say when it begins", "add at: 20s, or when: 'set.mysql.readyReplicas == 3', or follows: STEP")
		return m
	case len(given) > 1:
		r.Wrong(given[1], "the step has both "+keys[0]+" and "+keys[1], "use only one")
		return m
	}
	after := n.Get("after")
	switch keys[0] {
	case "when":
		when := r.duringTheRun(given[0], r.expr(given[0]), "no step can wait for them", "give the step the time at which the alert fires, with at")
		return moment{when: when, after: r.Duration(after)}
	case "follows":
		return moment{follows: r.stepsNamed(given[0]), after: r.Duration(after)}
	}
	if after != nil {
		r.Wrong(after, "after cannot be used with at", "add the delay to at")
	}
	return moment{at: r.instant(given[0])}
}

// instant reads the time at which a step begins.
func (r *reader) instant(n *source.Node) time.Duration {
	if d, err := time.ParseDuration(n.Text); err == nil && d < 0 {
		r.Wrong(n, "the step begins before the run: at "+d.String(), "at counts from the start of the run")
		return 0
	}
	d := r.Duration(n)
	r.withinRun(n, d)
	return d
}

// withinRun rejects a step that would begin after the run.
func (r *reader) withinRun(n *source.Node, at time.Duration) {
	if at >= r.scenario.For && r.bounded() {
		r.Wrong(n, "the step begins at "+at.String()+", but the run ends at "+r.scenario.For.String(), "let the step begin earlier, or "+
			"raise the scenario's for")
	}
}

// bounded reports whether all times must be within the run. A session ends when its user stops it.
func (r *reader) bounded() bool { return r.scenario.For > 0 && !r.scenario.OpenEnded() }

// stepsNamed reads the name of a step, or a list of them.
func (r *reader) stepsNamed(n *source.Node) (found []*stepPlan) {
	names := []*source.Node{n}
	if n.Kind == source.Sequence {
		names = n.Values
	}
	for _, v := range names {
		name := r.Text(v)
		if problem, cure := missing("step", name, r.known.steps); problem != "" {
			r.Wrong(v, problem, cure)
			continue
		}
		found = append(found, r.known.plans[name])
	}
	return found
}

// stepLength reads how long a fault lasts.
func (r *reader) stepLength(n *source.Node, s *lang.Step) {
	v := n.Get("for")
	if v == nil {
		if _, is := s.Do.(lang.Reboot); is {
			s.For = lang.DefaultReboot
		}
		return
	}
	if kind := lang.KindOf(s.Do); kind != nil && !kind.Lasts || n.Get("request") != nil {
		r.Wrong(v, "the action takes no time, so it cannot have for", "use for only with kubectl and with lasting faults such as partition or crash")
	}
	s.For = r.PositiveDuration(v)
}

// oftenest is the shortest interval at which a step can be repeated.
const oftenest = time.Millisecond

// repetition reads how often a step is repeated, and until when.
func (r *reader) repetition(n *source.Node, s *lang.Step) {
	every, until := n.Get("every"), n.Get("until")
	if every == nil {
		if until != nil {
			r.Wrong(until, "until needs every", "add every, or use for to set how long a fault lasts")
		}
		return
	}
	s.Every = r.PositiveDuration(every)
	switch {
	case s.Every > 0 && s.Every < oftenest:
		r.Wrong(every, "the step is repeated more often than every "+oftenest.String(), "use a longer interval")
	case s.Every > 0 && s.Every <= s.For:
		r.Wrong(every, "the step is repeated every "+s.Every.String()+", but lasts "+s.For.String(), "every must be longer than for")
	}
	if until == nil {
		return
	}
	s.Until = r.PositiveDuration(until)
	if s.Until > 0 && s.Until <= s.At {
		r.Wrong(until, "the step is repeated until "+s.Until.String()+", but begins at "+s.At.String(), "until counts from the start of the run")
	}
}
