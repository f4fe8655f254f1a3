package lab

import (
	"fmt"
	"time"

	"statefulsim/sim/invariants"
)

// Shake does random things to the members, with up to a pause between two of them. Then it ends all faults and starts all members.
func (l *Lab) Shake(steps int, pause time.Duration) {
	draw := func(purpose string, n int) int { return l.dice.Choose("shake", purpose, n) }
	for range steps {
		one := draw("member", l.Members)
		if leader := l.Leader(); leader >= 0 && draw("leader", 2) == 0 {
			one = leader
		}
		[]func(){
			func() { l.Kill(one) }, func() { l.PowerOff(one) }, func() { l.Stop(one) }, func() { l.Freeze(one) }, func() { l.Cut(one) },
			func() { l.PowerOff(l.All()...) }, func() { l.Loss = 10 }, func() { l.SlowDisk(one, 300*time.Millisecond) },
			l.mend, l.mend, l.mend, func() { l.Start(l.All()...) }, l.Heal,
		}[draw("what", 13)]()
		l.Run(pause >> draw("pause", 8))
	}
	l.mend()
}

func (l *Lab) mend() {
	l.Loss = 0
	l.Heal()
	for i := range l.Members {
		l.SlowDisk(i, 0)
	}
	l.Thaw(l.All()...)
	l.Start(l.All()...)
}

// Breaches returns what the database has broken of its promises to clients with these consistency levels.
func (l *Lab) Breaches(writes, reads string) []string {
	all, promise := l.Broken, l.Process.Promises(writes, reads)
	if lost := l.Lost(); promise.Durable && len(lost) > 0 {
		all = append(all, fmt.Sprintf("no-acknowledged-write-lost: %d, first %v at %v", len(lost), &lost[0], lost[0].Return))
	}
	if old := invariants.Old(l.History); promise.Fresh && len(old) > 0 {
		all = append(all, fmt.Sprintf("no-old-read: %d, first %v at %v", len(old), &old[0].Operation, old[0].Call))
	}
	if promise.Linearizable {
		if ok, message := invariants.Linearizable(l.History); !ok {
			all = append(all, "linearizable: "+message)
		}
	}
	return all
}
