package scenarios

import (
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/objects/dumpfile"
)

// From returns a scenario in which a real cluster goes on for some time, without steps. ParseStep makes steps for it.
func From(d *lang.Dump, lasts time.Duration) *Scenario {
	s := &Scenario{Name: dumpfile.Stem(d.Name), File: d.Name, For: lasts, Cluster: lang.Cluster{DNS: lang.DefaultDNS}, Secrets: d.Secrets}
	s.BeginFrom(d)
	return s
}
