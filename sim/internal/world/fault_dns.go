package world

import (
	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
)

// failDNS makes CoreDNS fail for the clients and pods in a.From.
func (c *watched) failDNS(a scenarios.FailDNS) (undo func(), err error) {
	from := network.Side{}.Rest() // everything
	if a.From.Kind != "" {
		if from, err = c.side(a.From); err != nil {
			return nil, err
		}
	}
	return c.Faults.Names.Begin(cluster.DNSFault{Names: a.Names, Answer: a.Answer, From: from}), nil
}
