package site

import (
	"time"

	"statefulsim/network"
	"statefulsim/scenarios"
	"statefulsim/sim/record"
)

// Link is a link between two clusters.
type Link struct {
	scenarios.Link
	*network.Line
}

// Connect adds a link of the scenario to the network.
func Connect(net *network.Network, l scenarios.Link) Link {
	quality := network.Quality{Latency: l.Latency, Bandwidth: l.Bandwidth, Loss: l.Loss}
	return Link{l, net.Connect(l.Between[0], l.Between[1], quality)}
}

// Carried returns what a link has carried so far.
func (l Link) Carried(now time.Time) record.Link {
	bytes := l.Bytes(now)
	return record.Link{
		Between: l.Between, Bytes: bytes, Cost: float64(bytes) / 1e9 * l.PricePerGB, LongestQueue: l.LongestQueue(),
	}
}
