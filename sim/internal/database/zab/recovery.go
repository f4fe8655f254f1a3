package zab

// The limits of a DIFF (ZKDatabase.java): the leader has so many transactions in memory, and reads more from its log while they are smaller
// than a third of a snapshot. The size of a transaction is an assumption.
const (
	commitLogCount = 500
	txnBytes       = 200
)

// advance takes the leader to its next phase if a quorum is ready for it, and each learner as far as the leader is.
func (l *leader) advance() {
	s := l.s
	switch {
	case l.saving:
	case l.phase == connecting && l.backed(true, func(*learner) bool { return true }):
		l.epoch = s.epochs.Accepted + 1
		for _, f := range l.learners {
			l.epoch = max(l.epoch, f.accepted+1)
		}
		l.saving = true
		s.promise(epochs{l.epoch, s.epochs.Current}, l.still(l.nextPhase))
	case l.phase == discovery && l.backed(true, func(f *learner) bool { return f.has != nil && !f.has.again && f.has.last != noData }):
		l.saving = true
		s.log.Sync(l.still(func() { s.promise(epochs{l.epoch, l.epoch}, l.still(l.nextPhase)) }))
	case l.phase == synchronisation && l.backed(true, func(f *learner) bool { return f.synced }):
		// A quorum has its history, so all of that is committed, even what no client was told.
		s.commit(s.last(), l.id)
		l.proposed, s.stuck = zxid(l.epoch<<32), nil
		l.miss()
		l.nextPhase()
	}
	for _, f := range l.learners {
		l.bring(f)
	}
}

func (l *leader) nextPhase() {
	l.phase, l.age, l.saving = l.phase+1, 0, false
	l.advance()
}

// bring takes a learner to its next phase if it is ready for it.
func (l *leader) bring(f *learner) {
	switch {
	case f.phase >= l.phase:
		return
	case f.phase == connecting:
		f.send(&leaderInfo{epoch: l.epoch})
	case f.phase == discovery && f.has != nil && (l.phase == broadcast || l.s.isVoter(f.peer)):
		l.synchronise(f)
	case f.phase == synchronisation && f.synced:
		f.send(&upToDate{committed: lastOf(l.s.committed())})
	default:
		return
	}
	f.phase++
}

// history returns what a learner gets: an observer never sees what is not committed.
func (l *leader) history(f *learner) []txn {
	if l.s.isVoter(f.peer) {
		return l.s.log.Entries
	}
	return l.s.committed()
}

// synchronise sends a learner what it lacks (DIFF), after telling it to drop what the leader has never seen (TRUNC). A learner that is far
// behind gets everything (SNAP), which takes as long as the leader's disk needs for the data (LearnerHandler.syncFollower).
func (l *leader) synchronise(f *learner) {
	s, txns := l.s, l.history(f)
	shared := countUpTo(txns, f.has.last)
	send := func(p *newLeader) {
		f.forwards = true
		p.bytes += int64(len(p.txns)+1) * txnBytes
		f.send(p)
	}
	switch behind := int64(len(txns) - shared); {
	case f.has.last == noData || shared == 0 && behind > 0 || behind > commitLogCount && behind*txnBytes > s.Options.Data/3:
		f.send(&snap{})
		s.Host.Disk().Transfer(s.Options.Data, s.Later(l.still(func() {
			if l.learner(f.peer) == f {
				send(&newLeader{how: "SNAP", txns: l.history(f), bytes: s.Options.Data})
			}
		})))
	case lastOf(txns[:shared]) == f.has.last:
		send(&newLeader{how: "DIFF", after: f.has.last, txns: txns[shared:]})
	default:
		send(&newLeader{how: "TRUNC", after: lastOf(txns[:shared]), txns: txns[shared:]})
	}
}
