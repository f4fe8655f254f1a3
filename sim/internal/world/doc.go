// Package world puts one run together, and turns its loop. The work is done in the packages below this directory. Each
// imports only those that are listed after it:
//
//	live        a world that real programs use while it runs
//	runner      a world that pauses at the end of a scenario that keeps growing
//	world       this package: it creates the others, and passes on what happens in a cluster
//	judge       invariants, expectations, recovery and lost writes
//	facts       the values that conditions read
//	fault       what each action does
//	cloud       machines that are added, deleted or upgraded
//	target      what "the primary of db" means at present
//	site        a cluster with its trackers
//	standby     StatefulSets that follow each other, and cut-overs
//	failover    primaries, and the phases of each failover
//	steps       when a step begins, is healed and is over
//	terminal    steps that are kubectl commands
//	request     steps that are HTTP requests
//	client      the scenario's clients
//	recorder    events, processes and logs in the recording
//	members     the running members of databases
//	variable    which conditions a change can affect
//	setup       the nodes and manifests with which a cluster begins
//	validation  the checks before a run
//	bugs        deliberate bugs
//
// Calls in the other direction go through three interfaces, which observer.go and hooks.go implement.
//
// For example, take the step "kill: the primary of db". Package steps begins it at its time, and hands the action to
// fault. That asks target for the process, which failover knows, and crashes it. The cluster reports the end of the
// process to the observer, so recorder notes it, client closes its connections, and failover begins to measure. After
// this step of the loop, judge checks the invariants and the expectations.
//
// The tests of all these packages run whole scenarios. They are in this directory, so that the cluster is linked only
// once.
package world
