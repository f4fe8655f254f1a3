package why

import (
	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/why/internal/backups"
	"statefulsim/sim/why/internal/databases"
	"statefulsim/sim/why/internal/network"
	"statefulsim/sim/why/internal/nodes"
	"statefulsim/sim/why/internal/pods"
	"statefulsim/sim/why/internal/storage"
	"statefulsim/sim/why/internal/stuck"
)

// rules are applied in this order, which is also that of findings of the same urgency. The package comment says how to
// add one.
var rules = []rule{
	// What does more harm the longer it lasts, and what the problems of pods only follow from.
	alone(databases.TwoPrimaries),
	alone(databases.TwoWriters),
	alone(databases.TwoProcesses),
	alone(backups.LastCopies),
	alone(databases.NoPrimary),
	alone(pods.AutoscalerConflict),
	alone(network.CutLinks),
	alone(network.SplitByKarmada),

	eachPod, // applies podRules

	// Volumes, restores and deleted objects.
	after(storage.NoVolume),
	alone(storage.NotExpanded),
	alone(storage.ClaimInUse),
	alone(storage.SnapshotNotReady),
	after(backups.RestoredEmpty),
	alone(backups.RestoreAwaitsPod),
	alone(storage.MarkedVolumes),
	after(storage.KeptObjects),
	after(storage.FullNamespaces),

	// StatefulSets.
	after(pods.OrderedCreation),
	after(pods.CannotAdopt),
	after(pods.BrokenRollout),
	after(pods.ParallelRollout),
	alone(pods.UnavailableYet),
	after(pods.ScaleDown),
	alone(pods.NotCreated),
	after(nodes.RejectedByNode),
	after(pods.ControllerDown),
	alone(pods.HeldByPartition),
	alone(pods.OnDelete),
	alone(databases.OperatorOwes),
	after(pods.ImmutableField),

	// Databases and their clients.
	after(databases.LoneSeeds),
	after(databases.NoLeader),
	after(databases.NeverLed),
	after(databases.OfflineParts),
	after(databases.TooFewMembers),
	after(databases.StaleReads),
	after(databases.HungDisk),
	after(backups.RefusesRequests),
	alone(databases.ReadOnly),
	alone(databases.NotFollowing),
	after(databases.OutOfCredits),
	pass(network.Unserved),
	alone(network.ForeignPods),
	after(network.PartlyServed),
	after(databases.UnderReplicated),
	after(backups.Unarchived),

	// Jobs, drains, nodes and add-ons.
	alone(pods.RefusedJobs),
	alone(backups.FailedJobs),
	after(nodes.RefusedEvictions),
	after(nodes.UnfinishedDrains),
	alone(nodes.RivalBudgets),
	after(nodes.SilentNodes),
	alone(network.NotInAllClusters),
	after(pods.Instances),

	// What needs all other findings.
	after(waitingCommands),
	pass(network.BlockedByPolicy),
}

// podRules are the rules that can hold up a pod. The first that applies explains it, so each may rely on those before
// it not to apply.
var podRules = []podRule{
	podAlone(pods.KeptByFinalizers),
	podAlone(pods.KeptBySilentNode),
	podAfter(storage.AwaitsPlugin),
	podAlone(pods.UsesItsGrace),
	podAlone(pods.Overdue),
	podAlone(databases.FencedByHand),
	podAfter(storage.AwaitsVolume),
	podAlone(storage.VolumeElsewhere),
	podAlone(nodes.NoNode),
	podAlone(nodes.NeverScheduled),
	podAfter(storage.AwaitsClaim),
	podAfter(storage.AttachedElsewhere),
	podAlone(pods.AwaitsConfig),
	podAlone(storage.NotAttached),
	podAlone(pods.NoImage),
	podAlone(network.AwaitsServer),
	podAlone(pods.GivenUp),
	podAlone(databases.ProbesAbsentMember),
	podAlone(network.ProbesClosedPort),
	podAlone(network.ProbesUnknownPort),
	podAlone(pods.AnswersTooLate),
	podAlone(pods.KilledByProbe),
	podAlone(pods.CrashLoop),
	podAlone(pods.OnSilentNode),
	podAlone(backups.BeyondItsArchive),
	podAlone(databases.Deadlocked),
	podAlone(databases.UnselectedPeer),
	podAlone(databases.UnresolvedPeers),
	podAlone(databases.Leaderless),
	podAlone(databases.AwaitsBootstrap),
	podAfter(databases.MemberProblem),
	podAlone(backups.SidecarRuns),
	podAlone(databases.NoData),
	podAlone(pods.NeverReady),
	podAlone(pods.InitRuns),
	podAlone(pods.NotStarted),
	podAlone(nodes.NotResized),
	podAlone(databases.ServesNobody),
}

// podNotes add to the draft of a finding about a pod, whichever rule has made it.
var podNotes = []func(*stuck.Snapshot, *corev1.Pod, *Finding){
	addPredecessor,
	nodes.OfferBudget,
	pods.BetweenEnds,
	databases.AddMemberProblem,
	databases.AddUnselected,
	addDiskFault,
	databases.KeepLastCopy,
	pods.KeptOld,
	undoDeployment,
	dateBack,
	nodes.LeftCordoned,
	nodes.UnderPressure,
	addPastBudget,
	backups.AddHeldUpCronJob,
	markNotReady,
}
