package recorder

import (
	"time"

	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/record"
)

// mostBallots bounds the record of a database that holds elections for hours.
const mostBallots = 20_000

// AsksVote records that a member asks for a vote.
func (l *Logs) AsksVote(c *cluster.Cluster, p *cluster.Process, voter string) {
	if l != nil && len(l.rec.Ballots) < mostBallots {
		l.rec.Ballots = append(l.rec.Ballots, record.Ballot{
			Cluster: c.ClusterName, From: p.Sandbox.Name(), To: voter, At: c.Now(),
		})
	}
}

// GotVote records the answer of a voter. An answer belongs to the latest request that has none; a member with many
// parts has several.
func (l *Logs) GotVote(c *cluster.Cluster, p *cluster.Process, voter string, granted bool) {
	if l == nil {
		return
	}
	all := l.rec.Ballots
	for i := len(all) - 1; i >= 0 && len(all) < mostBallots && c.Now()-all[i].At < 5*time.Second; i-- {
		if b := &all[i]; b.Until == 0 && b.Cluster == c.ClusterName && b.From == p.Sandbox.Name() && b.To == voter {
			b.Until, b.Granted = c.Now(), granted
			return
		}
	}
}
