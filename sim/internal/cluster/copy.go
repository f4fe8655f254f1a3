package cluster

import (
	"slices"
	"strings"
	"time"

	"statefulsim/controller/imageref"
	"statefulsim/scenarios"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/engine"
	"statefulsim/sim/internal/database/release"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
	"statefulsim/volume"
)

// copyLock keeps a database from accepting writes while a program reads a copy of it.
type copyLock struct {
	waiting []func()
	expires *engine.Event // when the reader is considered gone
}

// lockExpires is how long a lock survives without its reader: net_write_timeout of MySQL.
const lockExpires = time.Minute

// handle passes a request to the program. Requests for copies of its data are the same for all databases.
func (p *Process) handle(request any, answer workload.Reply) {
	switch r := request.(type) {
	case workload.TakeCopy:
		if other := p.databases[r.Database]; other != nil {
			answer(*other, nil)
			return
		}
		if p.lacks(r.Database) {
			answer(nil, p.unknown(r.Database))
			return
		}
		p.copy(r, answer)
	case workload.AlterDatabase:
		p.alterDatabase(r, answer)
	case workload.ReadCopy:
		p.readCopy(r, answer)
	case workload.LoadCopy:
		if p.lacks(r.Database) {
			answer(nil, p.unknown(r.Database))
			return
		}
		if r.Database == "" { // the copy creates it
			p.deleted = ""
		}
		if p.isOther(r.Database, r.Copy.Named) {
			p.loadElsewhere(r, answer)
			return
		}
		p.alter(request, answer)
	case workload.ApplyLog:
		if p.databases[r.Database] != nil {
			delete(p.databases, r.Database)
			p.database(r.Database)
			answer(nil, nil)
			return
		}
		p.alter(request, answer)
	case workload.ReadLog:
		p.alter(request, answer)
	case workload.Watch:
		if p.Sandbox.Runs.Kind != scenarios.Raft {
			answer(nil, workload.ErrNoWatches)
			return
		}
		p.Program.Serve(request, answer)
	case workload.Write:
		if p.lock != nil {
			p.lock.waiting = append(p.lock.waiting, func() { p.write(request, answer) })
			return
		}
		p.write(request, answer)
	default:
		p.Program.Serve(request, answer)
	}
}

// copy answers with a copy of what the database holds now.
func (p *Process) copy(r workload.TakeCopy, answer workload.Reply) {
	copier, can := p.Program.(workload.Copier)
	if !can {
		answer(nil, workload.ErrNoCopies)
		return
	}
	copier.Copy(func(taken any, err error) {
		if c, is := taken.(workload.Copy); is && err == nil {
			c.Of, c.Pod, c.Process = trace.Name(p.Sandbox.Set.Namespace, p.Sandbox.Set.Name), p.Sandbox.Name(), p.Birth
			c.At, c.Bytes = p.cluster().Now(), p.Sandbox.Runs.DataSize()
			c.Image, c.Database = p.software()
			c.Alone = c.Database != "" && imageref.Parse(c.Image).Name == "postgres" && !initializes(p.Sandbox.spec(p.Container)) && len(p.databases) == 0
			c.Cancels = c.Cancels && release.Of(c.Image).Name == "postgres" &&
				!isPatient(p.Sandbox.configured(p.Container).Ways)
			p.addSettings(&c)
			taken = c
			if r.Locks {
				p.holdWrites()
			}
		}
		answer(taken, err)
	})
}

// databaseVariables are those with which the images of databases are told which database to create.
// PostgreSQL's own names it after the user if nothing else is said (docker-library/postgres: docker-entrypoint.sh).
var databaseVariables = []string{"POSTGRES_DB", "POSTGRESQL_DATABASE", "MYSQL_DATABASE", "MARIADB_DATABASE", "POSTGRES_USER"}

// software returns the image of the process, and the database that it creates for an application, if it is told to.
func (p *Process) software() (image, database string) {
	spec := p.Sandbox.spec(p.Container)
	vars := p.Sandbox.surroundings().Variables(spec)
	for _, name := range databaseVariables {
		if value, is := vars(name); is && database == "" {
			database = value
		}
	}
	return spec.Image, database
}

// isPatient reports whether a manifest changes how long a standby of PostgreSQL waits for queries before it applies what conflicts with them
// (postgresql.org/docs/current/hot-standby.html, "Handling Query Conflicts").
func isPatient(ways []*settings.Config) bool {
	return slices.ContainsFunc(ways, func(c *settings.Config) bool {
		for _, e := range c.Entries { // Patroni has them in a block
			feedsBack := strings.HasSuffix(e.Key, "hot.standby.feedback") && workload.On(e.Value, true)
			if feedsBack || strings.HasSuffix(e.Key, "max.standby.streaming.delay") {
				return true
			}
		}
		return false
	})
}

// readCopy reads a part of a copy from the disk.
func (p *Process) readCopy(r workload.ReadCopy, answer workload.Reply) {
	if r.Copy.Process != p.Birth {
		answer(nil, workload.ErrReset)
		return
	}
	if p.lock != nil {
		p.holdWrites()
	}
	p.cluster().transferIn(p.disk, r.Bytes, p.readSize(), func() {
		if r.Last {
			p.releaseWrites()
		}
		answer(nil, nil)
	})
}

// alter passes on a request about the log, or one that replaces data.
func (p *Process) alter(request any, answer workload.Reply) {
	copier, copies := p.Program.(workload.Copier)
	logger, logs := p.Program.(workload.Logger)
	if _, reads := request.(workload.ReadLog); !reads {
		p.cluster().Altered[p.Sandbox.Database()] = true
	}
	switch r := request.(type) {
	case workload.LoadCopy:
		if copies {
			(&seatDisk{p, p.disk}).Transfer(r.Copy.Bytes, func() { copier.Load(r.Copy, answer) })
			return
		}
	case workload.ReadLog:
		if logs {
			logger.Log(r.From, answer)
			return
		}
	case workload.ApplyLog:
		if logs {
			logger.Apply(r.Log, answer)
			return
		}
	}
	answer(nil, workload.ErrNoCopies)
}

// holdWrites lets writes wait until releaseWrites, or until nobody has read the copy for some time.
func (p *Process) holdWrites() {
	if p.lock == nil {
		p.lock = &copyLock{}
	} else {
		p.lock.expires.Cancel()
	}
	p.lock.expires = p.cluster().After(lockExpires, p.releaseWrites)
}

func (p *Process) releaseWrites() {
	if p.lock == nil {
		return
	}
	lock := p.lock
	p.lock = nil
	lock.expires.Cancel()
	for _, write := range lock.waiting {
		if !p.Ended {
			write()
		}
	}
}

// page is the size of a page of InnoDB. PostgreSQL has 8 KiB.
const page = 16 << 10

// readSize returns how many bytes each operation of a copy reads. A dump reads a database page by page, in the order of its keys. Raft's state
// is a file that is read from its start to its end.
func (p *Process) readSize() int64 {
	if p.Sandbox.Runs.Kind == scenarios.Replicated {
		return page
	}
	return volume.Operation
}
