package check

import (
	"slices"

	"statefulsim/sim/why"
)

// Basis is what a claim rests on.
type Basis string

const (
	ByKubernetes Basis = "kubernetes" // simulated by the rules of Kubernetes
	ByModel      Basis = "model"      // simulated by the model of a database
	Documented   Basis = "documented" // the manifests and the software's documentation imply it
	Unknown      Basis = "unknown"
)

// What a claim is about. The first two have a verdict, and the others are figures.
const (
	serviceTopic   = "service" // whether all is well at the end: Yes, ByHand or No
	dataTopic      = "data"    // whether acknowledged writes are there: Yes or Lost
	outageFigure   = "outage"
	recoveryFigure = "recovery"
	lossFigure     = "lost"
)

// Claim is one statement about a run, with its ground.
type Claim struct {
	About   string `json:"about"`
	Verdict string `json:"verdict,omitempty"` // "" for a figure
	Says    string `json:"says,omitempty"`
	Basis   Basis  `json:"ground"`

	Model       string `json:"model,omitempty"`       // that simulated it, in the words of --runs
	HeldAgainst string `json:"heldAgainst,omitempty"` // the real server that the model was compared with; "" if none
	Source      string `json:"source,omitempty"`      // of a documented claim
	NoModel     string `json:"noModel,omitempty"`     // the software, if this is unknown because no model fits it

	Question string    `json:"question,omitempty"` // whose answer would settle an unknown, as SET.NAME
	Outcomes []Outcome `json:"outcomes,omitempty"` // of this run with each answer

	cause      Cause
	accepted   string   // why the software is meant to do that
	trouble    string   // see Result.Trouble
	deserted   string   // see Result.Deserted
	down       []string // the Services that serve nobody, whatever the model says
	leaderless bool     // likewise
}

// claimed makes a claim whose topic follows from its verdict.
func claimed(basis Basis, verdict string, c Cause) Claim {
	about := serviceTopic
	if verdict == Lost {
		about = dataTopic
	}
	return Claim{About: about, Verdict: verdict, Basis: basis, cause: c}
}

// from is the claim with its source.
func (c Claim) from(source string) Claim {
	c.Source = source
	return c
}

// notKnown says that nobody can tell how a run ends for the service or for the data.
func notKnown(about string, c Cause) Claim {
	return Claim{About: about, Verdict: NotSimulated, Basis: Unknown, cause: c}
}

// doubted says of some figures that they are not those of the software in the pods.
func doubted(why string, figures ...string) (all []Claim) {
	for _, figure := range figures {
		all = append(all, Claim{About: figure, Basis: Unknown, cause: cause(why, "")})
	}
	return all
}

// isUnknown reports whether one of the claims says that a topic is unknown.
func isUnknown(claims []Claim, about string) bool {
	return slices.ContainsFunc(claims, func(c Claim) bool { return c.Basis == Unknown && c.About == about })
}

// precedence has the verdicts. Each overrides those before it, since a run has only one. Runs are compared by their
// outcomes instead.
var precedence = []string{Yes, ByHand, NotSimulated, Lost, No}

// holdsAmong reports whether the claim has a verdict that the other claims about its run leave standing.
func (c Claim) holdsAmong(claims []Claim) bool {
	return c.Verdict != "" && (c.Basis != ByModel || !isUnknown(claims, c.About))
}

// showsLoss reports whether one of the run's claims says that data is lost, and holds.
func (r *Result) showsLoss(c Claim) bool { return c.Verdict == Lost && c.holdsAmong(r.Claims) }

// decisive returns the claim that gives a run its verdict: the worst one. What a model says of a topic does not count if that is unknown. Of
// claims that are equally bad a documented one comes first, since it is about the real software.
func decisive(claims []Claim) Claim {
	worst := Claim{}
	for _, c := range claims {
		overrides := slices.Index(precedence, c.Verdict) > slices.Index(precedence, worst.Verdict)
		nearer := c.Verdict == worst.Verdict && c.Basis == Documented && worst.Basis != Documented
		if c.holdsAmong(claims) && (overrides || nearer) {
			worst = c
		}
	}
	return worst
}

// concluded returns the result with further claims, and with the verdict that follows from all. Nothing else gives a run its verdict. What the
// simulation has seen is left out where the claims say that it does not hold.
func (r Result) concluded(more ...Claim) Result {
	r.Claims, r.Doubtful, r.Services = slices.Clip(r.Claims), nil, slices.Clone(r.Services)
	for _, c := range more {
		c.Says = c.cause.String()
		if !slices.ContainsFunc(r.Claims, func(had Claim) bool { return had.About == c.About && had.Verdict == c.Verdict && had.Says == c.Says }) {
			r.Claims = append(r.Claims, c)
		}
	}
	is := decisive(r.Claims)
	r.Verdict, r.Cause, r.Reason, r.Accepted, r.Trouble = is.Verdict, is.cause, is.Says, is.accepted, is.trouble
	if slices.ContainsFunc(r.Claims, func(c Claim) bool { return r.showsLoss(c) && c.cause.emptied() }) {
		r.Cause.NoneLeft = true // also if the verdict is about the service
	}
	noService, noData := isUnknown(r.Claims, serviceTopic), isUnknown(r.Claims, dataTopic)
	for _, figure := range []string{outageFigure, recoveryFigure, lossFigure} {
		void := noService && figure != lossFigure || noData && figure == lossFigure
		if void || isUnknown(r.Claims, figure) {
			r.Doubtful = append(r.Doubtful, figure)
		}
	}
	for i := range r.Services {
		s := &r.Services[i]
		if s.Down = s.Down && !noService || slices.Contains(is.down, s.Name); noData {
			s.Lost, s.Old = 0, 0
		}
	}
	if noData {
		r.Lost = 0
	}
	r.Leaderless = r.Leaderless && !noService || is.leaderless
	r.Deserted = is.deserted
	r.Stuck = slices.DeleteFunc(slices.Clone(r.Stuck), func(s Stuck) bool {
		if is.Basis == ByKubernetes && is.Verdict == No { // whatever holds it up is worth telling, but for the state of the model
			return noService && s.Symptom != why.OtherSymptom && s.Symptom != why.NotReady
		}
		return (noService || is.Basis == Documented) && !s.byKubernetes()
	})
	return r
}

// noModel names the software for lack of whose model the run has no verdict; "" if that is not so.
func (r *Result) noModel() string { return decisive(r.Claims).NoModel }

// ofPods returns the result as Kubernetes alone decides it, if it lacks a verdict only because no model fits. A change to the manifests can
// make that better or worse.
func (r *Result) ofPods() *Result {
	known := decisive(slices.DeleteFunc(slices.Clone(r.Claims), func(c Claim) bool { return c.NoModel != "" }))
	if r.noModel() == "" || known.Verdict == "" {
		return r
	}
	pods := *r
	pods.Verdict, pods.Reason = known.Verdict, known.Says
	return &pods
}
