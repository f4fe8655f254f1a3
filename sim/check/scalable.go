package check

import (
	"fmt"
	"slices"

	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/check/rules"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// singleServer is the kind of process of which each pod is a separate database.
const singleServer = "single"

// scalableRuns corrects the guess for a set of one pod, so that it stays true when a user adds pods. The drills need
// no such care: to them, a primary without replicas is as good as a server that cannot have any.
func (b *baseScenario) scalableRuns(s *rules.Set) string {
	if s.Replicas != 1 || s.Said {
		return s.Runs
	}
	if !b.separateWhenScaled(s) {
		if runsSingle(s) { // such as Redis with Sentinel, whose further pods do replicate
			return b.nearest(s.ScaledUp(), b.options.restores)
		}
		return s.Runs
	}
	needsRoleLabel := b.WantsPrimary(s) != ""
	if s.Modelled() || needsRoleLabel || b.backupsNeedPrimary(s) {
		return s.Runs
	}
	return singleServer
}

// backupsNeedPrimary reports whether the backups need what a single server lacks: files, a log that tools can read,
// or tables that can be in the way of a restore.
func (b *baseScenario) backupsNeedPrimary(s *rules.Set) bool {
	return b.NeedsFiles(s) || slices.ContainsFunc(b.jobs(), func(job dump) bool {
		for i := range job.commands {
			if profile.Is(&job.commands[i], "mysqlbinlog", "mariadb-binlog") {
				return true
			}
		}
		return b.options.restores && job.tool != "" && job.copies(b, s)
	})
}

func runsSingle(s *rules.Set) bool { return rules.ProcessOf(s.Runs).Kind == singleServer }

// separateWhenScaled reports whether the set is a database of one pod, and more pods would not replicate its data.
func (b *baseScenario) separateWhenScaled(s *rules.Set) bool {
	if s.Replicas != 1 || s.Said || !s.Stores() || len(b.Ensemble(s)) > 1 {
		return false
	}
	program, kind := b.Recognised(s.ScaledUp())
	return program != nil && kind == software.Alone
}

// scalingNote warns that more pods of the set would not replicate its data; "" if they would.
func (b *baseScenario) scalingNote(s *rules.Set) string {
	if !b.separateWhenScaled(s) {
		return ""
	}
	if b.Shares(s.ScaledUp()) != "" {
		return fmt.Sprintf("If you scale %s up, its pods share one volume. A real server then refuses to start or corrupts "+
			"the files, which sim does not simulate. Use volumeClaimTemplates.", trace.Name(s.Namespace, s.Name))
	}
	because := "nothing in the manifests sets up replication"
	if b.ToldElsewhere(s) {
		because = "sim assumes that the settings it cannot read do not set up replication"
	}
	note := fmt.Sprintf("If you scale %s up, its pods are separate databases: %s.", trace.Name(s.Namespace, s.Name), because)
	if !runsSingle(s) {
		note += " The simulated pods may still replicate, so do not rely on results with more than one pod."
	}
	return note
}
