package report

import (
	"statefulsim/controller/words"
	"statefulsim/sim/record"
)

// Cutover is the move of a database's writes from one set to another that follows it.
type Cutover struct {
	From          string  `json:"from"` // name of the StatefulSet
	FromCluster   string  `json:"fromCluster,omitempty"`
	To            string  `json:"to"`
	ToCluster     string  `json:"toCluster,omitempty"`
	How           string  `json:"how"`          // "token", "no token", "force", "choice", "undone" or "unfinished"
	Back          bool    `json:"back"`         // the new set has been in charge before
	BeganSeconds  float64 `json:"beganSeconds"` // when the old set was demoted, or else when the new one was promoted
	EndedSeconds  float64 `json:"endedSeconds"` // when the new set was promoted, or the move was undone; 0 if neither happened
	BecauseSeq    int     `json:"becauseSeq"`   // of the event with which it began
	PausedSeconds float64 `json:"pausedSeconds"`
	Waiting       int     `json:"waitingClients"` // that could not write again
	Refused       int     `json:"refusedWrites"`
	Lost          int     `json:"lostWrites"`
	LostSeconds   float64 `json:"lostSeconds"`       // from the first lost write to the last
	Stayed        int     `json:"stayedConnections"` // with the old set, after their Service was switched
	StayedSeconds float64 `json:"stayedSeconds"`
	StayedWrites  int     `json:"stayedWrites"` // acknowledged over them
}

func cutover(c record.Cutover) Cutover {
	return Cutover{From: c.From.Set, FromCluster: c.From.Cluster, To: c.To.Set, ToCluster: c.To.Cluster, How: c.How, Back: c.Back, BeganSeconds: c.Began.Seconds(),
		EndedSeconds: c.Ended.Seconds(), BecauseSeq: c.Because, PausedSeconds: c.Paused.Seconds(), Waiting: c.Waiting, Refused: c.Refused, Lost: c.Lost,
		LostSeconds: c.LostSpan.Seconds(), Stayed: c.Stayed, StayedSeconds: c.StayedFor.Seconds(), StayedWrites: c.StayedWrites}
}

var cutoverWays = map[string]string{record.WithToken: "with the token", record.WithoutToken: "without the token", record.ByForce: "by force",
	record.ByChoice: "by giving up the other's writes", record.Undone: "undone", record.Unfinished: "not finished"}

// cutovers writes what each move of a database's writes has cost.
func (p *page) cutovers(rec *record.Recording) {
	for i := range rec.Cutovers {
		c, name := &rec.Cutovers[i], "Cut-over"
		if c.Back {
			name = "Way back"
		}
		p.heading(name + " at " + words.Clock(c.Began, rec.Virtual) + ": " + c.From.String() + " → " + c.To.String() + ", " + cutoverWays[c.How])
		p.put(plain("  writes paused            "), paused(c))
		p.put(plain("  writes refused           "), plain(countOrNone(c.Refused)))
		p.put(plain("  writes lost              "), lostIn(c))
		p.put(plain("  connections that stayed  "), stayed(c))
	}
}

func countOrNone(n int) string {
	if n == 0 {
		return "none"
	}
	return words.Thousands(n)
}

func paused(c *record.Cutover) piece {
	switch {
	case c.Waiting > 0:
		return bad(words.Span(c.Paused) + ", and " + words.Count(c.Waiting, "client") + " still cannot write")
	case c.Paused == 0:
		return plain("not measured: no client has moved")
	}
	return plain(words.Span(c.Paused))
}

func lostIn(c *record.Cutover) piece {
	switch c.Lost {
	case 0:
		return plain("none")
	case 1:
		return bad("1")
	}
	return bad(words.Thousands(c.Lost) + ", acknowledged within " + words.Span(c.LostSpan))
}

func stayed(c *record.Cutover) piece {
	if c.Stayed == 0 {
		return plain("none")
	}
	text := words.Thousands(c.Stayed) + " with " + c.From.String() + " for " + words.Span(c.StayedFor)
	if c.StayedWrites > 0 {
		text += ", where " + words.Count(c.StayedWrites, "write") + words.Plural(c.StayedWrites, " was", " were") + " acknowledged"
	}
	return bad(text)
}
