package recorded

import (
	"slices"
	"time"

	"statefulsim/sim/internal/database/member/lab"
)

// play is a run of one fault.
type play struct {
	*lab.Lab
	system *system
	client *lab.Client
}

// faults does what was done to the real servers, by the names in the recordings. Each ends with all members started.
var faults = map[string]func(p *play){
	// A client that waits for each answer.
	"secondary killed":                  func(p *play) { p.away(p.secondary(), 12*time.Second) },
	"primary killed":                    func(p *play) { i := p.primary(); p.Kill(i); p.Run(time.Second); p.writesAgain(time.Minute); p.Start(i) },
	"primary killed and back after 1 s": func(p *play) { p.away(p.primary(), time.Second) },
	"primary stopped in order":          func(p *play) { i := p.primary(); p.Stop(i); p.writesAgain(time.Minute); p.Start(i) },
	"primary silent for 60 s":           func(p *play) { p.silent(p.primary()) },
	"secondary silent for 60 s":         func(p *play) { p.silent(p.secondary()) },
	"all killed at once":                func(p *play) { p.Kill(p.All()...); p.Run(time.Second); p.Start(p.All()...) },
	"all stopped then started together": func(p *play) { p.stopAll(); p.Start(p.All()...) },
	"all stopped then started in the wrong order": func(p *play) {
		p.stopAll()
		for _, i := range slices.Backward(p.All()) {
			p.Start(i)
			p.Run(10 * time.Second)
		}
	},
	"majority killed then one back": func(p *play) {
		i, j := p.primary(), p.secondary()
		p.Kill(i, j)
		p.Run(20 * time.Second)
		p.Start(j)
		p.writesAgain(45 * time.Second)
		p.Start(i)
	},
	"secondary back with an empty folder": func(p *play) { p.emptied(p.secondary(), 10*time.Second) },

	// A client that writes whether or not the last write was answered.
	"follower killed":              func(p *play) { p.away(p.secondary(), p.system.away) },
	"leader killed":                func(p *play) { p.away(p.primary(), p.system.away) },
	"leader stopped in order":      func(p *play) { i := p.primary(); p.Stop(i); p.Run(p.system.away); p.Start(i) },
	"leader silent for 60 s":       func(p *play) { p.silent(p.primary()) },
	"all killed and started again": func(p *play) { p.Kill(p.All()...); p.Start(p.All()...) },
	"empty data folder, old name":  func(p *play) { p.emptied(p.secondary(), 2*time.Second) },
	"majority killed, then one comes back": func(p *play) {
		i, j := p.primary(), p.secondary()
		p.Kill(i, j)
		p.Run(10 * time.Second)
		p.Start(i)
		p.Run(p.system.away)
		p.Start(j)
	},
}

// primary returns the leader or, without one, the member that the client uses.
func (p *play) primary() int {
	if leader := p.Leader(); leader >= 0 {
		return leader
	}
	return p.client.At
}

// secondary returns another member with data.
func (p *play) secondary() int { return (p.primary() + 1) % (p.Members - p.system.arbiters) }

func (p *play) away(i int, d time.Duration) {
	p.Kill(i)
	p.Run(d)
	p.Start(i)
}

func (p *play) emptied(i int, d time.Duration) {
	p.Kill(i)
	p.Empty(i)
	p.Run(d)
	p.Start(i)
}

func (p *play) silent(i int) {
	p.Freeze(i)
	p.Run(time.Minute)
	p.Thaw(i)
	p.Run(5 * time.Second)
}

// stopAll stops the members from the last to the first.
func (p *play) stopAll() {
	for _, i := range slices.Backward(p.All()) {
		p.Stop(i)
		p.Run(time.Second)
	}
}

// writesAgain waits for the next acknowledged write.
func (p *play) writesAgain(limit time.Duration) bool {
	since := p.Now()
	return p.Until(limit, func() bool { return p.client.Served() > since })
}
