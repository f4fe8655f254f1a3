package diagram

import (
	"cmp"
	"path"
	"slices"
	"sort"
	"time"

	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
	"statefulsim/sim/view/story"
)

// BackupState is how a backup stands at an instant.
type BackupState string

// The states of a backup. Before it begins, its state is "".
const (
	Running   BackupState = "running"
	Stuck     BackupState = "stuck" // its pod does not start
	Completed BackupState = "completed"
	Failed    BackupState = "failed" // even if its Job reports success
	Missed    BackupState = "missed" // the CronJob started no Job at its time
	Empty     BackupState = "empty"  // it has none of the tables that clients wrote to
	Deleted   BackupState = "deleted"
)

// BackupStates lists the states in the order of a legend.
var BackupStates = []BackupState{Completed, Running, Deleted, Missed, Stuck, Empty, Failed}

// Troubled reports whether the backup should have given a copy of the data, and has not.
func (s BackupState) Troubled() bool { return s == Stuck || s == Failed || s == Missed || s == Empty }

// Phase is the state of a backup from an instant on.
type Phase struct {
	From  time.Duration
	State BackupState
}

// Backup is one run of a backup Job, one VolumeSnapshot or one Velero Backup.
type Backup struct {
	Name    string        // with its kind: "Job backup-15778140"
	Series  string        // the CronJob or the PVC that it belongs to; "" for Velero
	Of      string        // the StatefulSet, or "" if that is not known
	Reaches time.Duration // it has the writes up to this instant
	Archive bool          // the database also archives its log, from which later writes can be recovered
	Phases  []Phase       // in order; at least one
}

// Began returns when the backup began, or should have.
func (b *Backup) Began() time.Duration { return b.Phases[0].From }

// StateAt returns the state of the backup at an instant.
func (b *Backup) StateAt(at time.Duration) (state BackupState) {
	for _, phase := range b.Phases {
		if phase.From <= at {
			state = phase.State
		}
	}
	return state
}

func (b *Backup) become(at time.Duration, state BackupState) {
	if n := len(b.Phases); n > 0 {
		at = max(at, b.Phases[n-1].From)
	}
	b.Phases = append(b.Phases, Phase{at, state})
}

// Timeline is the backups of a run.
type Timeline struct {
	Backups []*Backup // in the order in which they began
	Length  time.Duration

	writes map[string][]*invariants.Operation // the acknowledged ones by StatefulSet, in the order of acknowledgement
}

func timelineOf(s *story.Story) *Timeline {
	t := &Timeline{Length: max(s.Rec.Virtual, 1), writes: map[string][]*invariants.Operation{}}
	for i := range s.Rec.History {
		op := &s.Rec.History[i]
		if op.Write && op.Outcome == invariants.Acknowledged && op.Cluster == s.Here() {
			database := path.Dir(op.Key)
			set := trace.Name(path.Dir(database), path.Base(database))
			t.writes[set] = append(t.writes[set], op)
		}
	}
	for _, writes := range t.writes {
		slices.SortFunc(writes, func(a, b *invariants.Operation) int { return cmp.Compare(a.Return, b.Return) })
	}
	t.Backups = slices.Concat(t.jobBackups(s), snapshotBackups(s.Rec), veleroBackups(s.Rec))
	slices.SortStableFunc(t.Backups, func(a, b *Backup) int { return cmp.Compare(a.Began(), b.Began()) })
	for _, b := range t.Backups {
		b.Archive = b.Of != "" && s.Rec.Scenario.Runs.Named(b.Of).Replication.Archive != ""
	}
	return t
}

// Restore is what restoring the newest backup at an instant would give.
type Restore struct {
	At      time.Duration
	From    *Backup       // nil if there is no backup to restore
	Reaches time.Duration // the instant to which the data goes back; 0 without a backup
	Loses   int           // acknowledged writes
	Trouble []*Backup     // the later backups that gave no copy
}

// RestoreAt returns what a restore at an instant would lose. Each database goes back to its own newest backup,
// so one without a backup loses everything. A backup of an unknown database counts for all.
func (t *Timeline) RestoreAt(at time.Duration) Restore {
	r, reaches := Restore{At: at}, map[string]time.Duration{}
	for _, b := range t.Backups {
		switch state := b.StateAt(at); {
		case state == Completed:
			reaches[b.Of] = max(reaches[b.Of], b.Reaches)
			if b.Reaches >= r.Reaches {
				r.From, r.Reaches = b, b.Reaches
			}
			// Among several databases, a good backup of one must not hide the failures of another.
			r.Trouble = slices.DeleteFunc(r.Trouble, func(bad *Backup) bool {
				return len(t.writes) < 2 || bad.Series == b.Series
			})
		case state.Troubled():
			r.Trouble = append(r.Trouble, b)
		}
	}
	for set, writes := range t.writes {
		saved := min(max(reaches[set], reaches[""]), at)
		for _, write := range writes[t.writtenBy(set, saved):t.writtenBy(set, at)] {
			if write.Call > saved { // an earlier one was on its way back to the client
				r.Loses++
			}
		}
	}
	return r
}

// writtenBy returns how many writes a database has acknowledged up to an instant.
func (t *Timeline) writtenBy(set string, at time.Duration) int {
	writes := t.writes[set]
	return sort.Search(len(writes), func(i int) bool { return writes[i].Return > at })
}

// Changes returns the instants at which the state of a backup changes, in order.
func (t *Timeline) Changes() (all []time.Duration) {
	for _, b := range t.Backups {
		for _, phase := range b.Phases {
			all = append(all, phase.From)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}
