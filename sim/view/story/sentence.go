package story

import (
	"strings"
	"unicode"

	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// Sentence describes an event in words that either follow the name of its actor or stand alone: "pod mysql-0 is Ready". At level Headline it leaves
// out minor details.
func Sentence(e *record.Event, level record.Level) string {
	switch e.Kind {
	case trace.KindStep, trace.KindExpectation, trace.KindInvariant, trace.KindPrimary, trace.KindWorld:
		return scenarioEvent(e)
	case trace.KindCluster:
		return "the cluster " + e.Name + map[string]string{trace.VerbCrash: " loses power", trace.VerbBoot: " has power again"}[e.Verb]
	case trace.KindClient:
		return "client " + e.Name + map[string]string{trace.ReasonMoved: " is moved ", trace.ReasonFailedOver: " fails over "}[e.Reason] + e.Detail
	case trace.KindSide:
		return e.Name + " " + e.Detail
	case trace.KindPeer:
		return peer(e)
	case trace.KindInstance:
		return instance(e)
	case trace.KindMember:
		return member(e, level)
	case trace.KindOperator:
		return e.Detail
	case trace.KindTerminal:
		return map[string]string{"type": "$ ", "print": ""}[e.Verb] + e.Detail
	case trace.KindConnection:
		return map[string]string{trace.VerbDrop: "drops a connection: "}[e.Verb] + e.Detail
	case trace.KindMessage, trace.KindRequest, trace.KindName:
		return traffic(e)
	}
	if e.Kind == trace.KindMachine {
		return power(e)
	}
	what := noun(e.Kind) + " " + e.Name
	switch e.Verb {
	case trace.VerbCreate:
		if level == record.Headline && e.Kind == "Pod" {
			return "creates " + what // without its revision
		}
		return "creates " + what + also(e.Detail)
	case trace.VerbDelete:
		return "deletes " + what + also(e.Detail)
	case trace.VerbRemove:
		return what + " is gone"
	case trace.VerbUpdate:
		return changed(e, what, level)
	case trace.VerbEvent:
		return what + because(e.Reason) + because(e.Detail)
	case trace.VerbRetry:
		return "will retry " + what + because(e.Detail)
	case trace.VerbKill:
		return kill(e, what)
	case trace.VerbStart:
		return "starts " + what + also(e.Detail)
	case trace.VerbAwait:
		return what + " waits " + e.Detail
	case trace.VerbRefuse:
		return what + " refuses the clients of " + e.Reason + because(e.Detail)
	case trace.VerbExit:
		return what + " has ended" + because(e.Detail)
	case trace.VerbThrottle, trace.VerbFetch, trace.VerbSkip:
		return what + because(e.Detail)
	case trace.VerbSpoil:
		return what + " " + DiskState(e)
	case trace.VerbRecover:
		if e.Kind == trace.KindDisk {
			return what + " is mounted again, and no longer read-only"
		}
	case trace.VerbGrow:
		return what + " has grown and is no longer full"
	case trace.VerbDump:
		return what + " copies" + object(e)
	case trace.VerbLock:
		return what + " locks the tables of " + e.Detail + ": writes wait until the dump has read them"
	case trace.VerbLoad:
		return what + " restores" + object(e)
	case "ProbeSucceeded", "ProbeFailed":
		return what + because(strings.ToLower(e.Reason)) + " " + inWords(e.Verb) + also(e.Detail)
	}
	return what + because(inWords(e.Verb)) + aside(e.Reason) + because(e.Detail)
}

// changed describes the change of an API object. For a pod, becoming Ready or not Ready comes first, because that is what most users wait for.
func changed(e *record.Event, what string, level record.Level) string {
	pod, _ := e.Data.(trace.PodChange)
	others := strings.Join(pod.Changes[:max(len(pod.Changes)-1, 0)], ", ")
	switch {
	case e.Detail == "":
		return what + " changes"
	case e.Reason == trace.ReasonReady && pod.Changes != nil:
		if level == record.Headline {
			return what + " is Ready"
		}
		return what + " is Ready" + because(others)
	case e.Reason == trace.ReasonNotReady && pod.Changes != nil:
		return what + " is not Ready" + because(others)
	case level == record.Headline && pod.Node != "":
		return what + ": bound to node " + pod.Node // without the labels that changed at the same time
	}
	return what + because(e.Detail)
}

// kill distinguishes a step of the scenario that kills a pod's container from the resulting end of the container.
func kill(e *record.Event, what string) string {
	if e.Kind == "Pod" {
		return "kills " + e.Detail + " of " + what
	}
	return what + " is killed" + also(e.Detail)
}

// power describes how a machine goes down and comes back.
func power(e *record.Event) string {
	switch e.Verb {
	case trace.VerbCrash:
		return "the machine of " + e.Name + " loses power"
	case trace.VerbReboot:
		return "the machine of " + e.Name + " reboots"
	case trace.VerbShutDown:
		return "the machine of " + e.Name + " is shut down"
	case trace.VerbTerminate:
		return "the machine of " + e.Name + " is deleted"
	case trace.VerbJoin:
		return "a new machine joins as " + e.Name
	case trace.VerbBoot:
		return "the machine of " + e.Name + " boots and starts its kubelet"
	}
	return "the machine of " + e.Name + because(inWords(e.Verb)) + because(e.Detail)
}

// scenarioEvent describes events that only a simulator has: steps, verdicts and failovers.
func scenarioEvent(e *record.Event) string {
	switch e.Verb {
	case trace.VerbBegin:
		return e.Name + " begins" + aside(e.Detail)
	case trace.VerbHeal:
		return e.Name + " ends" + because(healed(e))
	case trace.VerbFail:
		return e.Name + " failed" + because(e.Detail)
	case trace.VerbJudge:
		if e.Reason == trace.ReasonPassed {
			return "holds: " + e.Name
		}
		return "FAILED: " + e.Name + aside(e.Detail)
	case trace.VerbViolate:
		return "BROKEN: invariant " + e.Name + because(e.Detail)
	case trace.VerbRestore:
		return "invariant " + e.Name + " holds again" + because(e.Detail)
	case trace.VerbLose:
		return e.Name + " has lost its primary" + also(e.Detail)
	case trace.VerbRecover, trace.VerbUnite:
		return e.Detail
	case trace.VerbSplit:
		return "TWO PRIMARIES: " + e.Detail
	case trace.VerbMiss:
		return "considers the primary of " + e.Name + " lost" + because(e.Detail)
	case trace.VerbPromote:
		return "promotes " + e.Detail + " to primary of " + e.Name
	case trace.VerbRefuse:
		return "finds no replica to promote for " + e.Name + because(e.Detail)
	}
	return e.Name + because(inWords(e.Verb)) + because(e.Detail)
}

// peer describes an action of a raft peer. The name is left out if the peer is the actor.
func peer(e *record.Event) string {
	who := ""
	if !e.ActorIs(trace.ActorPeer, e.Name) {
		who = "peer " + e.Name + " "
	}
	switch e.Verb {
	case trace.VerbBecome:
		return who + "becomes " + e.Reason + also(e.Detail)
	case trace.VerbFollow:
		return who + "follows " + e.Detail
	case trace.VerbServe:
		return who + "serves as primary" + also(e.Detail)
	case trace.VerbCatchUp:
		return who + "has caught up" + also(e.Detail)
	case trace.VerbBootstrap:
		return who + "bootstraps the cluster" + also(e.Detail)
	case trace.VerbHalt:
		return who + "cannot serve" + because(e.Detail)
	case trace.VerbOpen:
		return who + "opens its volume" + also(e.Detail)
	}
	return who + inWords(e.Verb) + also(e.Reason) + because(e.Detail)
}

// instance describes an action of an instance of a replicated database. The name is left out if the instance is the actor.
func instance(e *record.Event) string {
	who := ""
	if !e.ActorIs(trace.ActorInstance, e.Name) {
		who = "instance " + e.Name + " "
	}
	switch e.Verb {
	case trace.VerbOpen:
		return who + "opens its volume" + also(e.Detail)
	case trace.VerbBootstrap:
		return who + "starts empty" + because(e.Detail)
	case trace.VerbServe:
		return who + "is the primary" + also(e.Detail)
	case trace.VerbFollow:
		return who + "follows " + e.Detail
	case trace.VerbClose:
		return who + "stops taking writes" + because(e.Detail)
	case trace.VerbRewind:
		return who + "rewinds its log" + because(e.Detail)
	case trace.VerbRelax:
		return who + "continues asynchronously" + because(e.Detail)
	case trace.VerbDrop:
		return who + "deletes " + e.Detail
	case trace.VerbRecover:
		return who + "is recovered from " + e.Detail
	case trace.VerbFail:
		return who + "reports an error" + because(e.Detail)
	case trace.VerbHalt:
		return who + "cannot continue" + because(e.Detail)
	}
	return who + inWords(e.Verb) + because(e.Detail)
}

// traffic describes network traffic.
func traffic(e *record.Event) string {
	what := e.Reason + " " + e.Name
	switch e.Verb + " " + e.Kind {
	case "deliver Message":
		return what + because(e.Detail)
	case "answer Message":
		return "answer to " + what + because(e.Detail)
	case "lose Message":
		return what + " is lost" + because(e.Detail)
	case "ack Request":
		return e.Reason + " " + e.Name + " succeeds" + because(e.Detail)
	case "fail Request":
		return e.Name + ": an attempt fails" + because(e.Detail)
	case "resolve Name":
		return "resolves " + e.Name + because(e.Detail)
	}
	return e.Name + because(inWords(e.Verb)) + also(e.Reason) + because(e.Detail)
}

// object appends what a container copies or restores, which may be nothing, with the reason.
func object(e *record.Event) string {
	if skipped, _ := e.Data.(trace.Skipped); skipped.Nothing {
		return " " + e.Detail
	}
	return because(e.Detail)
}

// because appends an explanation to a sentence, if there is one. also and aside append additions.
func because(s string) string { return after(": ", s, "") }
func also(s string) string    { return after(", ", s, "") }
func aside(s string) string   { return after(" (", s, ")") }

func after(before, s, behind string) string {
	if s == "" {
		return ""
	}
	return before + s + behind
}

// noun writes a kind as it appears within a sentence: "pod", but "StatefulSet".
func noun(kind string) string {
	if strings.IndexFunc(kind[min(1, len(kind)):], unicode.IsUpper) >= 0 {
		return kind
	}
	return strings.ToLower(kind)
}

// inWords splits a CamelCase name into words: "probe failed".
func inWords(camel string) string {
	var b strings.Builder
	for i, r := range camel {
		if i > 0 && unicode.IsUpper(r) {
			b.WriteByte(' ')
		}
		b.WriteRune(unicode.ToLower(r))
	}
	return b.String()
}

// DiskState says what a fault has done to a disk: "is read-only".
func DiskState(spoilt *record.Event) string {
	return map[string]string{
		"full": "is full", "readOnly": "is read-only", "slow": "is slow", "lyingFsync": "confirms writes that are only in its cache",
		"corrupt": "is corrupt", "lost": "has lost its data",
	}[spoilt.Detail]
}
