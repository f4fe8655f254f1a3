package stuck

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// Comment is all that is said beside a cure. It stays a value so that whoever knows more about the program in the pods can correct a part.
type Comment struct {
	Runbook *Runbook `json:",omitempty"` // its steps, if it is a remedy of a database
	Untried bool     `json:",omitempty"` // it could have been tried, and was not
	Proof   Proof    `json:",omitzero"`
	Note    string   `json:",omitempty"`
	Remarks []Remark `json:",omitempty"`

	Uncounted bool `json:",omitempty"` // leave out how many writes are lost: that depends on the simulated clients
}

// Proof is what came of a cure that was tried and helps. It is empty for any other.
type Proof struct {
	Outcome string // "db-0 is Ready 34 s later"
	Untimed string // the outcome without the time that the pod took to start; "" if it names none
	Loss    Loss
	Lost    int // acknowledged writes, for SomeLost
	Costs   []Cost
	Grave   bool // the costs include data, and so stand first

	Borrowed bool   // it was tried on something that is stuck in the same way
	Instead  string // what the real program does, if the outcome holds only for the simulated one
}

// Loss is what a proof says about acknowledged writes.
type Loss int

// The losses. LossUnstated leaves it to the costs.
const (
	LossUnstated Loss = iota
	NothingLost
	NothingMoreLost
	SomeLost // they are lost without the cure, too
)

// Cost is something that is worse after a cure: lost writes, or what its words say.
type Cost struct {
	Words  string
	Writes bool // acknowledged writes are lost
	Count  int  // how many; 0 if that is not known
}

// String words the cost.
func (c Cost) String() string {
	switch {
	case !c.Writes:
		return c.Words
	case c.Count > 0:
		return fmt.Sprintf("%d acknowledged writes are lost", c.Count)
	}
	return "acknowledged writes are lost"
}

// Remark is a fact about a cure that holds for some programs only. It has no text if the cure's own words already say it.
type Remark struct {
	Topic     Topic
	Text      string
	Uncounted string `json:",omitempty"` // the text without the number of writes, for WritesAtRisk
	File      string `json:",omitempty"` // for NeedsVolumes
	Danger    bool   `json:"-"`          // it is a warning
}

// Topic is what a remark is about.
type Topic int

// The topics.
const (
	OtherTopic       Topic = iota
	KeepsVolume            // the pod comes back with its volume
	FillsFromPeers         // the pod gets a new volume, which the other members have to fill
	NeedsVolumes           // the cure first applies a file of PersistentVolumes
	VacantClaims           // the claims that it deletes never had a volume
	NeedsPeersFile         // the members have to read hashicorp/raft's peers.json
	NeedsReplication       // a new member has to copy the data of the first
	WritesAtRisk           // acknowledged writes are lost by waiting
)

// Comment returns what is said beside the cure.
func (c *Cure) Comment() Comment {
	return Comment{Runbook: c.Runbook, Untried: c.Untried, Proof: c.Proof, Note: c.Note, Remarks: slices.Clone(c.Remarks)}
}

// WithRemarks is the cure with further remarks.
func (c Cure) WithRemarks(remarks ...Remark) Cure {
	c.Remarks = slices.Concat(c.Remarks, remarks)
	c.Danger = c.Danger || slices.ContainsFunc(remarks, func(r Remark) bool { return r.Danger })
	return c
}

// follow adds what is said of another cure, after what is said already.
func (c *Cure) follow(other *Cure) {
	if len(c.Remarks) == 0 {
		c.Note = Clauses(c.Note, other.Note)
	} else {
		*c = c.WithRemarks(Remark{Text: other.Note})
	}
	*c = c.WithRemarks(other.Remarks...)
}

// Commands are those that the cure consists of, or that its words name, for a shell.
func (c *Cure) Commands() []string { return c.Shell().Strings() }

// Has reports whether there is a remark on a topic.
func (c *Comment) Has(topic Topic) bool {
	return slices.ContainsFunc(c.Remarks, func(r Remark) bool { return r.Topic == topic })
}

// String words the comment; "" if there is nothing to say.
func (c Comment) String() string { return c.text(true) }

// Bare is String for a view that shows by itself whether the cure was tried.
func (c Comment) Bare() string { return c.text(false) }

func (c Comment) text(status bool) string {
	var all []string
	tried := "tried"
	if c.Runbook != nil {
		all, tried, status = append(all, c.Runbook.Basis()), "tried in the simulation", true
	}
	if c.Untried && status {
		all = append(all, "not "+tried)
	}
	all = append(all, c.Proof.text(tried, c.Uncounted, status), c.Note)
	for _, r := range c.Remarks {
		if c.Uncounted && r.Topic == WritesAtRisk {
			r.Text = r.Uncounted
		}
		all = append(all, r.Text)
	}
	return Clauses(all...)
}

func (p *Proof) text(tried string, uncounted, status bool) string {
	if p.Outcome == "" {
		return ""
	}
	var costs []string
	for _, cost := range p.Costs {
		if uncounted {
			cost.Count = 0
		}
		costs = append(costs, cost.String())
	}
	text := p.Outcome
	if p.Borrowed {
		text = tried + " in the same case: " + text
	} else if status || p.Grave && len(costs) > 0 {
		text = tried + ": " + text
	}
	switch {
	case p.Loss == NothingLost:
		text += ", nothing lost"
	case p.Loss == NothingMoreLost:
		text += ", nothing more lost"
	case p.Loss == SomeLost && uncounted:
		text += ", acknowledged writes lost"
	case p.Loss == SomeLost:
		text += ", " + words.Count(p.Lost, "acknowledged write") + " lost"
	}
	if len(costs) > 0 && !p.Grave {
		text += ", but " + strings.Join(costs, ", ")
	}
	text = cmp.Or(p.Instead, text)
	if p.Grave {
		return Clauses(strings.Join(costs, ", "), text)
	}
	return text
}

// Clauses joins those that are not empty.
func Clauses(all ...string) string {
	return strings.Join(slices.DeleteFunc(slices.Clone(all), func(clause string) bool { return clause == "" }), "; ")
}
