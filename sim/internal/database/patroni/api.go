package patroni

import (
	"slices"
	"time"

	"statefulsim/sim/internal/workload"
)

// What members ask of each other.
const (
	statusPath   = "GET /patroni"
	failsafePath = "POST /failsafe"
	reinitPath   = "POST /reinitialize"
	historyPath  = "TIMELINE_HISTORY" // Postgres answers these two
	backupPath   = "BASE_BACKUP"
)

type (
	// question is a request to another member.
	question struct {
		Round int
		Path  string
	}
	// answer has the state of a member.
	answer struct {
		Round            int
		Running, Primary bool
		Length           int      // of its WAL
		Accepted         bool     // it does what was asked
		WAL              []record // for historyPath and backupPath
	}
)

func (q question) String() string { return q.Path }

// inquiry is a question to several members at once.
type inquiry struct {
	question
	waits   []string
	answers map[string]answer
	done    func(map[string]answer)
}

const (
	// Patroni waits this long for a member (fetch_node_status, call_failsafe_member).
	askTimeout = 2 * time.Second
	// TCP repeats what was lost.
	askAgain = 500 * time.Millisecond
)

// ask asks the other members among these, and calls done with the answers that come in time.
func (p *Patroni) ask(names []string, path string, done func(map[string]answer)) {
	p.rounds++
	p.open++
	names = slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(names))), func(name string) bool { return name == p.ID })
	i := &inquiry{question{p.rounds, path}, names, map[string]answer{}, done}
	p.pendings = append(p.pendings, i)
	p.pursue(i, askTimeout)
}

func (p *Patroni) pursue(i *inquiry, left time.Duration) {
	if left <= 0 || len(i.waits) == 0 {
		p.conclude(i)
		return
	}
	p.SendAll(i.waits, i.question)
	p.After(askAgain, func() { p.pursue(i, left-askAgain) })
}

func (p *Patroni) conclude(i *inquiry) {
	at := slices.Index(p.pendings, i)
	if at < 0 || p.leaving {
		return
	}
	p.pendings, i.waits = slices.Delete(p.pendings, at, at+1), nil
	i.done(i.answers)
	p.open--
	p.rest()
}

func (p *Patroni) answered(from string, a answer) {
	if at := slices.IndexFunc(p.pendings, func(i *inquiry) bool { return i.Round == a.Round }); at >= 0 {
		p.pendings[at].answers[from] = a
		p.strike(p.pendings[at], from)
	}
}

// refused stops waiting for a member whose process has ended.
func (p *Patroni) refused(name string) {
	for _, i := range slices.Clone(p.pendings) {
		p.strike(i, name)
	}
}

func (p *Patroni) strike(i *inquiry, name string) {
	if i.waits = slices.DeleteFunc(i.waits, func(other string) bool { return other == name }); len(i.waits) == 0 {
		p.conclude(i)
	}
}

// asked answers a question. If Postgres is starting, Patroni tries it once more after a second (patroni/api.py, get_postgresql_status).
func (p *Patroni) asked(from string, q question) {
	if q.Path == statusPath && (p.task == starting || p.task == restarting) {
		p.After(time.Second, func() { p.Send(from, p.reply(from, q)) })
		return
	}
	p.Send(from, p.reply(from, q))
}

func (p *Patroni) reply(from string, q question) answer {
	a := answer{Round: q.Round, Running: p.up(), Primary: p.state == asPrimary, Length: p.wal.Len()}
	switch q.Path {
	case failsafePath:
		if a.Accepted = !a.Primary; a.Accepted {
			p.vouched, p.vouchedAt = from, p.Host.Now()
		}
	case reinitPath:
		a.Accepted = p.reinitialize()
	case historyPath, backupPath:
		if a.Accepted = a.Primary; a.Accepted {
			a.WAL = p.wal.Entries[:p.wal.Durable()]
		}
	}
	return a
}

// Handle answers a client of Postgres.
func (p *Patroni) Handle(request any, reply workload.Reply) {
	read, reads := request.(workload.Read)
	switch {
	case !p.up():
		reply(nil, workload.ErrRefused)
	case p.state != asPrimary && !read.Stale:
		reply(nil, workload.ErrNotPrimary)
	case reads:
		value, found := p.rows[read.Key]
		reply(workload.Value{Value: value, Found: found}, nil)
	default:
		p.write(request.(workload.Write), reply)
	}
}
