package check

import (
	"slices"
	"strings"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/internal/jobs"
	"statefulsim/sim/why"
)

// Verdicts on a run.
const (
	Yes    = "yes"       // all is well again by itself
	ByHand = "by hand"   // everybody is served and nothing is lost, and something stays stuck until somebody acts
	Lost   = "data lost" // acknowledged writes are missing
	No     = "no"        // somebody is not served, a command was refused, or an invariant is broken
)

// NotSimulated is the verdict if that depends on what the simulated processes do not do as the program in the pods does, such as whether Galera begins again after
// all its members were killed. It speaks neither for the manifests nor against them, and says nothing of what is lost.
const NotSimulated = "not simulated"

// Result is what came of one run.
type Result struct {
	Drill   string `json:"drill"`
	Target  string `json:"target,omitempty"`
	Set     string `json:"set,omitempty"` // that was hit, if it was one
	Verdict string `json:"verdict"`
	Reason  string `json:"reason,omitempty"`  // of a verdict other than Yes, or why a Service was down for as long as the fault lasted
	Trouble string `json:"trouble,omitempty"` // the message of the member that the reason is about

	Accepted string `json:"accepted,omitempty"` // why that verdict is accepted; "" if it is not

	Bug string `json:"bug,omitempty"` // the message of a bug in sim that has ended the run

	Claims []Claim `json:"claims"` // from which the verdict follows

	Omits   string `json:"outageOmits,omitempty"` // what the outage leaves out, to follow "50 s plus": "your start time"
	Pending bool   `json:"pending,omitempty"`     // an outage goes on at the end, but a timer may still end it

	Services   []Service `json:"services"`
	Failovers  int       `json:"failovers"`
	Recovery   float64   `json:"recoverySeconds"` // of the slowest failover that ended
	Leaderless bool      `json:"leaderless"`      // a failover did not end
	Lost       int       `json:"lostWrites"`
	WellAfter  float64   `json:"wellAfterSeconds"` // from the end of the last fault until all was well; 0 if it never was

	Parts []Parts `json:"parts,omitempty"` // of the databases that cut their data into parts

	Luck    []string `json:"luck,omitempty"`    // what the scheduler or a race has decided about the result
	Odds    *Odds    `json:"odds,omitempty"`    // nil unless repetitions of the run have ended differently
	Exposed string   `json:"exposed,omitempty"` // why acknowledged writes can be lost, although none were

	Doubtful []string `json:"notSimulated,omitempty"` // figures that are not those of the program in the pods: "outage", "recovery", "lost"

	Deserted string     `json:"deserted,omitempty"` // a set without clients most of whose pods are not Ready at the end
	Stuck    []Stuck    `json:"stuck"`
	Together []Together `json:"together,omitempty"`

	Abandoned []jobs.Gap `json:"abandoned,omitempty"` // scripts that have ended at a limit; a card tells them elsewhere

	Watched *Watched `json:"watched,omitempty"` // never in a card

	// The values behind the words, for the way from a worker. Card.JSON leaves them out.
	Pods    []string    `json:"pods,omitempty"`    // on the node or in the zone that was hit
	Cause   Cause       `json:"cause,omitzero"`    // of Reason
	Chances []Clause    `json:"chances,omitempty"` // of Luck
	Waits   rules.Waits `json:"waits,omitempty"`   // only if an outage was long
}

// Service is how one Service fared.
type Service struct {
	Name        string  `json:"name"`
	Outage      float64 `json:"outageSeconds"`          // the longest outage of its client, as the story of the run tells it; 0 if it noticed nothing
	Down        bool    `json:"down"`                   // and that goes on when the run ends
	Share       int     `json:"sharePercent,omitempty"` // of the parts of the data that this outage hit; 0 if it hit all
	NoEndpoints float64 `json:"noEndpointsSeconds"`
	Lost        int     `json:"lostWrites"`         // that it had acknowledged
	Old         int     `json:"oldReads,omitempty"` // reads that missed a write which was acknowledged before they began
}

// Stuck is something that waits at the end of a run, or at the end of a command that gave up.
type Stuck struct {
	Object string   `json:"object"`
	State  string   `json:"state"`
	Until  string   `json:"until,omitempty"` // what ends it; "" if nothing does
	Rule   string   `json:"rule"`
	Source string   `json:"source"`
	Cure   []string `json:"cure"` // Cures as lines; only in a card
	Links  []string `json:"links"`

	Blockers []string `json:"blockers,omitempty"` // the Deployments whose pods have the place that a pod needs: whom the scheduler puts there first is chance

	Facts `json:"facts,omitzero"` // for the way from a worker; Card.JSON leaves them out
}

// Facts are the values behind the words of what is stuck.
type Facts struct {
	Cures    []Cure
	Resource string // of an operator, if the object is a set that only stands for that
	DiskGone bool   // the pod's data went with its machine
	Symptom  why.Symptom
	Timer    bool                         // it is known to end by itself
	Untimed  struct{ Rule, Until string } // without the instants of the run, which mean nothing in a card
}

// shows reports whether kubectl shows a status for it.
func (s *Stuck) shows(status string) bool {
	return strings.HasPrefix(s.State, status)
}

// Together are two pods of a set in one place.
type Together struct {
	Set   string `json:"set"`
	Pods  string `json:"pods"`
	Place string `json:"place"`
	Zone  bool   `json:"zone"` // the place is a zone
}

// telling reports whether a run can be compared with another one: it was simulated, and no pod waits because the scheduler put one of a Deployment first.
func (r *Result) telling() bool {
	return r.ofPods().Verdict != NotSimulated && !slices.ContainsFunc(r.Stuck, func(s Stuck) bool { return len(s.Blockers) > 0 })
}

// Survived reports whether nobody was left without service, and nothing was lost.
func (r *Result) Survived() bool { return r.Verdict == Yes || r.Verdict == ByHand }

// doubts reports whether a figure is not that of the program in the pods.
func (r *Result) doubts(figure string) bool {
	return r.Verdict == NotSimulated || slices.Contains(r.Doubtful, figure)
}

// fails reports whether the run speaks against the manifests.
func (r *Result) fails() bool { return !r.Survived() && r.Verdict != NotSimulated && r.Accepted == "" }

// down is the longest outage of any Service, and whether one goes on.
func (r *Result) down() (seconds float64, open bool) {
	for _, s := range r.Services {
		seconds, open = max(seconds, s.Outage), open || s.Down
	}
	return seconds, open
}

// share is that of the data which the longest outage hit, in percent; 0 if it hit all.
func (r *Result) share() int {
	seconds, open := r.down()
	for _, p := range r.Parts {
		switch { // these are counted, and those that clients miss are only sampled
		case open && p.Left > 0:
			return percent(p.Left, p.Of) % 100
		case !open && p.Held > 0 && seconds >= blip.Seconds()-chance:
			return percent(p.Held, p.Of) % 100
		}
	}
	at := slices.IndexFunc(r.Services, func(s Service) bool { return s.Down == open && (open || s.Outage == seconds) })
	if at < 0 {
		return 0
	}
	return r.Services[at].Share
}

// unserved reports whether somebody is not served at the end, rather than that something went wrong before.
func (r *Result) unserved() bool {
	return r.Deserted != "" || slices.ContainsFunc(r.Services, func(s Service) bool { return s.Down })
}

// unplaced reports whether something waits for a node or a volume, whatever runs in it.
func unplaced(s Stuck) bool { return s.shows("Pending") }

// byKubernetes reports whether something waits whatever runs in the pods.
func (s *Stuck) byKubernetes() bool {
	return unplaced(*s) || s.shows("Terminating") || s.shows(pullBackOff)
}
