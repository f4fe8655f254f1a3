package stuck

import (
	"slices"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/snapshot"
	"statefulsim/sim/record"
)

// DNSFaults are the faults because of which names are not resolved: those of the answers, and those of CoreDNS itself.
func (s *Snapshot) DNSFaults() []snapshot.Fault {
	return slices.Concat(s.FaultsOf("dns"), slices.DeleteFunc(s.FaultsOf("stop", "slow"), func(f snapshot.Fault) bool {
		const dns = "coredns"
		switch do := f.Step.Do.(type) {
		case lang.Stop:
			return do.Component != dns
		case lang.Slow:
			return do.Component != dns || do.By < resolverTimeout
		}
		return true
	}))
}

// NetworkFaults are the faults that keep programs from each other: of the network, and of the names.
func (s *Snapshot) NetworkFaults() []snapshot.Fault {
	return slices.Concat(s.FaultsOf("partition", "hold", "degrade"), s.DNSFaults())
}

// StillLast says that some faults last.
func StillLast(faults []snapshot.Fault) string {
	names := make([]string, len(faults))
	for i := range faults {
		names[i] = faults[i].Words()
	}
	return words.And(names) + words.Plural(len(names), " lasts", " last")
}

// FaultStarts are the events with which faults began, for a chain of causes.
func FaultStarts(faults []snapshot.Fault) (from []int) {
	for i := range faults {
		from = append(from, faults[i].Begun.Seq)
	}
	return from
}

// resolverTimeout is how long a resolver waits for an answer (man7.org/linux/man-pages/man5/resolv.conf.5.html, timeout).
const resolverTimeout = 5 * time.Second

// BlameOtherCluster puts a finding down to another cluster that is lost, or to the cut link to it, and reports whether there is such a fault.
func BlameOtherCluster(s *Snapshot, other string, f *Finding) bool {
	if faults := s.Blackouts(other); len(faults) > 0 {
		f.Details = append(f.Details, other+" has been without power since "+s.Instant(faults[0].Begun.At))
		f.From, f.Accused = append(f.From, FaultStarts(faults)...), faults[0].Begun.Seq
		f.Cure = append(f.Cure, Repair("restore the power in "+other))
		return true
	}
	for i := range s.Rec.Cuts {
		if c := &s.Rec.Cuts[i]; other != s.Here() && Severs(c, s.Here(), other, s.At) {
			f.Details = append(f.Details, "the link between "+s.Here()+" and "+other+" has been cut since "+s.Instant(c.At))
			f.From, f.Accused = append(f.From, c.Seq), c.Seq
			f.Cure = append(f.Cure, Repair("repair the network between "+s.Here()+" and "+other))
			return true
		}
	}
	return false
}

// Severs reports whether a fault drops or holds all that one cluster sends to another at an instant, or all that it gets from there.
func Severs(c *record.Cut, a, b string, at time.Duration) bool {
	from, to := record.Place{Cluster: a}, record.Place{Cluster: b}
	return c.Action != "degrade" && c.Lasts(at) && (c.Hits(from, to) || c.Hits(to, from))
}
