// Package partitions is the kind of database that cuts its data into parts, each with a leader and with copies on some of the members. The option
// elects chooses the protocol, and a preset its dialect.
package partitions

import (
	"slices"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/partitions/elastic"
	"statefulsim/sim/internal/database/partitions/kafka"
	"statefulsim/sim/internal/database/partitions/slots"
	"statefulsim/sim/internal/database/partitions/voting"
	"statefulsim/sim/internal/workload"
)

// protocol is one way to keep parts.
type protocol struct {
	elects  string
	presets []string // "" is the kind without a preset
	workload.Kind
}

// protocols has one line for each package below this one.
var protocols = []protocol{
	{lang.ByControllers, []string{"", "kafka"}, kafka.Kind},
	{lang.ByControllers, []string{"elasticsearch", "opensearch"}, elastic.Kind},
	{lang.ByCopies, []string{"", "cockroachdb", "rabbitmq", "nats"}, voting.Kind},
	{lang.ByPrimaries, []string{"", "redis-cluster"}, slots.Kind},
}

// Kind is the program of the kind.
var Kind = workload.Kind{Name: "partitions", New: start, Bugs: bugs()}

func start(host workload.Host) workload.Program {
	options := host.Self().Options
	elects := lang.Settings[lang.Partitions](&options).Elects
	for _, p := range protocols {
		if p.elects == elects && slices.Contains(p.presets, options.Preset) {
			return p.New(host)
		}
	}
	panic("no protocol in which " + elects + " elect")
}

func bugs() (all []workload.Bug) {
	for _, p := range protocols {
		all = append(all, p.Bugs...)
	}
	return all
}
