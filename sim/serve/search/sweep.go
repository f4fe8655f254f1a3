package search

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// sweep tries disturbances of one kind, as many in a run as it can.
func (s *searcher) sweep(pending []Disturbance) error {
	for len(pending) > 0 {
		kind, plan := pending[0].Kind, pending
		if s.Progress != nil {
			s.Progress(kind, len(pending))
		}
		if kind == Unseen { // each spans two steps
			plan = pending[:1]
		}
		r, err := s.try(s.Steps, plan)
		if err != nil {
			return err
		}
		done := r.fired
		if len(r.symptoms) > 0 && len(done) > 0 {
			done, err = s.explain(r)
		}
		if s.count(r, done); err != nil {
			return err
		} else if len(done) == 0 {
			done, s.Unjudged[NotRepeated] = plan, append(s.Unjudged[NotRepeated], plan...)
		}
		pending = slices.DeleteFunc(slices.Clone(pending), func(d Disturbance) bool { return slices.Contains(done, d) })
	}
	return nil
}

// count adds disturbances of a run to the result.
func (s *searcher) count(r *run, done []Disturbance) {
	for _, d := range done {
		showedSymptoms := len(r.symptoms) > 0 && d == r.fired[len(r.fired)-1]
		if why, unjudged := r.obstacles[d]; unjudged && !showedSymptoms {
			s.Unjudged[why] = append(s.Unjudged[why], d)
		} else {
			s.Judged[d.Kind]++
		}
	}
}

// try plays steps with disturbances.
func (s *searcher) try(steps []Step, plan []Disturbance) (*run, error) {
	usual, err := s.undisturbed(steps)
	if err != nil {
		return nil, err
	}
	// What a crash or an unseen change leaves behind may show only in a later step. The others are judged at once.
	if last := plan[len(plan)-1]; last.Kind == Stale || last.Kind == Change {
		steps = steps[:last.Step+1]
	}
	r := &run{searcher: s, steps: steps, plan: plan, usual: usual}
	if err := r.play(); err != nil {
		return nil, err
	}
	return r, r.compareWithFresh()
}

// explain shrinks a run with symptoms to a finding. It returns the disturbances that need not be tried again.
func (s *searcher) explain(r *run) (done []Disturbance, err error) {
	all, last := r.fired, r.fired[len(r.fired)-1]
	oneByOne := last.Kind == Stale || last.Kind == Change
	if oneByOne && s.causes[r.cause(last, r.symptoms[0])] {
		return all, nil
	}
	small, err := s.fewerDisturbances(r)
	if err != nil {
		return nil, err
	}
	last = small.fired[len(small.fired)-1]
	done = slices.DeleteFunc(slices.Clone(all), func(d Disturbance) bool { return !oneByOne && d.Step >= last.Step && d != last })
	if last.Kind == Crash {
		s.causes[culprit(last.Step, last.Write)] = true
	}
	why := small.cause(last, small.symptoms[0])
	if s.causes[why] {
		return done, nil
	}
	if small, err = s.fewerSteps(small); err != nil {
		return nil, err
	}
	found := Finding{Steps: small.steps[:small.symptoms[0].Step+1], Disturbances: small.fired, Symptoms: small.symptoms}
	again := s.replayOf(small)
	err = s.add(last.Kind, why, found, again)
	if errors.Is(err, errFound) { // so that the last stage is the finding's
		err = errors.Join(again.untilShown(max(1, s.Replays)), err)
	}
	return done, err
}

// fewerDisturbances returns a run that still has symptoms with as few of a run's disturbances as it can find.
func (s *searcher) fewerDisturbances(r *run) (*run, error) {
	fails := func(plan []Disturbance) (bool, error) {
		smaller, err := s.try(r.steps, plan)
		if err != nil || len(smaller.symptoms) == 0 || len(smaller.fired) == 0 {
			return false, err
		}
		r = smaller
		return true, nil
	}
	if n := len(r.fired); n > 1 { // the latest is the likeliest
		if _, err := fails(r.fired[n-1:]); err != nil {
			return nil, err
		}
	}
	for size := (len(r.fired) + 1) / 2; size >= 1; size = min(size/2, len(r.fired)) {
		for at := 0; at < len(r.fired) && size < len(r.fired); {
			if without, err := fails(slices.Delete(slices.Clone(r.fired), at, min(at+size, len(r.fired)))); err != nil {
				return nil, err
			} else if !without {
				at += size
			}
		}
	}
	return r, nil
}

// fewerSteps leaves out the steps that a run's first symptom does not need.
func (s *searcher) fewerSteps(r *run) (*run, error) {
	lead := r.symptoms[0]
	for i := lead.Step - 1; i > 1; i-- { // the first makes the resource
		if slices.ContainsFunc(r.fired, func(d Disturbance) bool { return d.Step == i || d.Age.Step == i }) {
			continue
		}
		steps := slices.Clone(r.steps[:lead.Step+1])
		steps[i] = Step{}
		smaller, err := s.try(steps, r.fired)
		if errors.As(err, &refused{}) {
			continue
		} else if err != nil {
			return nil, err
		}
		if len(smaller.symptoms) > 0 && len(smaller.fired) == len(r.fired) && smaller.symptoms[0] == lead {
			r = smaller
		}
	}
	return r, nil
}

// cause returns a text that is the same for the runs that most likely show one bug: they go wrong in one way, from one kind of write or of old cache.
func (r *run) cause(d Disturbance, lead Symptom) string {
	if strings.HasPrefix(lead.Path, "status.") { // all else is right, so the fault is in how it reports, whatever brought that out
		return fmt.Sprint(lead.What, lead.Object.Kind, lead.Path)
	}
	switch d.Kind {
	case Change: // one flaw in updating shows for many fields of one part, such as the template of a StatefulSet
		part := strings.FieldsFunc(lead.Path, func(c rune) bool { return c == '.' || c == '[' })
		return fmt.Sprint(d.Kind, lead.What, lead.Object.Kind, part[:min(len(part), 2)], lead.Fresh, lead.Got == "", lead.Want == "")
	case Stale:
		if lead.What != Deleted {
			return fmt.Sprint(d.Kind, lead.What, lead.Object.Kind)
		}
		return fmt.Sprint(d.Kind, lead.What, lead.Object.Kind, r.cached)
	case Unseen:
		return fmt.Sprint(d.Kind, lead.What, lead.Object.Kind, lead.Path)
	}
	return fmt.Sprint(lead.What, lead.Object.Kind, lead.Path, d.Write.Verb, d.Write.Object.Kind) // to the operator, a crash and an error are much alike
}

// culprit is the cause for a write after which a crash does harm.
func culprit(step int, w Write) string {
	return fmt.Sprint(step, w.Verb, w.Object.Kind.String(), w.Object.Name, w.Nth)
}

// add adds a finding, unless another one is looked for.
func (s *searcher) add(kind Kind, cause string, f Finding, again replay) (err error) {
	s.causes[cause] = true
	sum := sha256.Sum256([]byte(cause))
	f.ID = fmt.Sprintf("%s-%x", kind, sum[:3])
	if s.Only != "" && s.Only != f.ID {
		return nil
	}
	f.Replays, err = again.count(s.Replays) // the finding stands even if the search must end here
	s.Findings = append(s.Findings, f)
	if s.Found != nil {
		s.Found(f)
	}
	if err == nil && s.Only == f.ID {
		return errFound
	}
	return err
}
