package patroni

import (
	"errors"
	"slices"
	"strings"
	"time"

	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Command runs patronictl, or kills Postgres (patroni/patroni: patroni/ctl.py).
func (p *Patroni) Command(command string, done func(error)) {
	words := strings.Fields(strings.ReplaceAll(command, "=", " "))
	says := func(tool string, others ...string) bool {
		return len(words) > 0 && words[0] == tool && slices.ContainsFunc(others, func(word string) bool { return slices.Contains(words, word) })
	}
	switch {
	case says("pkill", "postgres"), says("killall", "postgres"):
		done(p.killPostgres())
	case says("patronictl", "switchover", "failover"):
		p.consult(done, func() { p.moveLeader(slices.Contains(words, "switchover"), p.flag(words, "--candidate"), done) })
	case says("patronictl", "reinit"):
		p.consult(done, func() { p.reinit(words, done) })
	case says("patronictl", "remove"):
		p.call(func(c *cluster) { *c = cluster{Version: c.Version + 1} }, func(answered bool) { done(storeError(answered)) })
	default:
		done(p.Unknown(command, "patronictl switchover [--candidate POD]", "patronictl failover --candidate POD", "patronictl reinit CLUSTER POD",
			"patronictl remove CLUSTER", "pkill -9 postgres"))
	}
}

// TakeOver is a switchover to this member, or a failover if there is no primary.
func (p *Patroni) TakeOver(primary workload.Member) error {
	verb := "failover"
	if primary != nil {
		verb = "switchover"
	}
	if p.state != asStandby {
		return errors.New("PostgreSQL does not run in " + p.ID)
	}
	if err := p.refusal(primary != nil, p.ID); err != nil {
		return err
	}
	p.Administer("patronictl "+verb+" --candidate "+p.Pod.Name+" --force", func(error) {})
	return nil
}

// flag returns the member that follows a flag, or "".
func (p *Patroni) flag(words []string, name string) string {
	if at := slices.Index(words, name); at >= 0 && at+1 < len(words) {
		return trace.Name(p.Pod.Namespace, words[at+1])
	}
	return ""
}

func storeError(answered bool) error {
	if answered {
		return nil
	}
	return errors.New(noStore.Says)
}

// consult reads the store before a command.
func (p *Patroni) consult(done func(error), then func()) {
	p.call(p.touch(), func(answered bool) {
		if !answered {
			done(storeError(answered))
			return
		}
		then()
	})
}

// killPostgres ends Postgres alone. Patroni notices that in its next cycle.
func (p *Patroni) killPostgres() error {
	if !p.up() {
		return errors.New("no process of postgres runs")
	}
	primary := p.state == asPrimary
	if p.halt(); primary {
		p.state = crashed
	}
	return nil
}

// refusal returns why patronictl refuses a switchover or a failover (patroni/api.py, is_failover_possible).
func (p *Patroni) refusal(planned bool, candidate string) error {
	_, known := p.seen.Members[candidate]
	switch {
	case planned && p.leader == "":
		return errors.New("this cluster has no leader")
	case candidate == "" && planned:
	case candidate == "":
		return errors.New("failover could be performed only to a specific candidate")
	case !known:
		return errors.New("member " + candidate + " does not exist in the cluster")
	case candidate == p.leader:
		return errors.New("member " + candidate + " is already the leader")
	case planned && p.onlyInSync() && candidate != p.seen.SyncStandby:
		return errors.New("candidate name does not match with sync_standby")
	}
	return nil
}

// moveLeader writes the key failover, and waits for the members to act on it.
func (p *Patroni) moveLeader(planned bool, candidate string, done func(error)) {
	if err := p.refusal(planned, candidate); err != nil {
		done(err)
		return
	}
	old, turn, wish := p.leader, p.seen.Transitions, &failover{To: candidate}
	if planned {
		wish.From = old
	}
	p.call(func(c *cluster) {
		if c.Transitions == turn {
			c.Failover = wish
			c.Version++
		}
	}, func(answered bool) {
		if !answered {
			done(storeError(answered))
			return
		}
		p.wake()
		p.awaitLeader(old, candidate, 2*max(10*time.Second, p.loopWait), done)
	})
}

// awaitLeader looks for the result each second (patroni/api.py, poll_failover_result).
func (p *Patroni) awaitLeader(old, candidate string, left time.Duration, done func(error)) {
	p.After(time.Second, func() {
		switch moved := p.leader != "" && p.leader != old; {
		case moved && (candidate == "" || p.leader == candidate):
			done(nil)
		case moved:
			done(errors.New(p.leader + " took over instead of " + candidate))
		case p.seen.Failover == nil:
			done(errors.New("no good candidates have been found"))
		case left <= time.Second:
			done(errors.New("the result of the failover is unknown"))
		default:
			p.awaitLeader(old, candidate, left-time.Second, done)
		}
	})
}

// reinit makes the last member that the command names copy the leader's data.
func (p *Patroni) reinit(words []string, done func(error)) {
	name := ""
	for _, word := range words {
		if _, known := p.seen.Members[trace.Name(p.Pod.Namespace, word)]; known {
			name = trace.Name(p.Pod.Namespace, word)
		}
	}
	switch {
	case name == "" || name == p.leader:
		done(errors.New("no replica among provided members"))
	case p.leader == "":
		done(errors.New("cluster has no leader, can not reinitialize"))
	case name == p.ID:
		p.reinitialize()
		done(nil)
	default:
		p.ask([]string{name}, reinitPath, func(answers map[string]answer) {
			if !answers[name].Accepted {
				done(errors.New("member " + name + " does not answer, or sees no leader"))
				return
			}
			done(nil)
		})
	}
}
