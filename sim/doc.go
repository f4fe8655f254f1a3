// Package sim runs one scenario in virtual time and returns a Recording.
//
// # Packages
//
// Imports run only downward; TestImports holds the table.
//
//	cmd/…, tui, sim/ui/web, sim/ui/workshop      command line, terminal, browser, course
//	sim/check, sim/explore, sim/rehearse      commands that make many runs, or judge one: check, explore, rehearse
//	sim/whatif/failures, sim/whatif/upgrade, sim/whatif  questions about a real cluster, played on its copy; sim/whatif/harm finds their causes
//	sim/whatif/capture, sim/whatif/workloads             a snapshot of a real cluster; the workloads and databases in one
//	sim/ui/inputs, sim/ui/sandbox                what the arguments of a command are; the scenarios to experiment in
//	sim/serve, sim/simtest                 a running world for real programs
//	sim/ui/session, sim/ui/command, sim/why/cure     change a run and play it again
//	sim/alerts                             who would have been told; it scrapes the recording, so rules change no trace
//	sim                                    one run: steps, faults, clients, expectations
//	sim/internal/cluster                   one cluster: control plane, machines, DNS, storage
//	sim/internal/loaded                    a dump as the state in which a run begins, made once for all runs
//	sim/internal/database, …/script        what runs in pods: the protocols, and the shell of backup Jobs
//	sim/engine                             the loop, in a bubble of virtual time
//	sim/engine/defect                             confines a bug in sim to one item of an answer: a workload, drill, rule or trial
//
//	sim/view/report, sim/view/narration, sim/why     views: they read a recording and import nothing above
//	sim/view/story, sim/view/inspect                 (why has its rules by subject in internal: nodes, storage, pods, databases, backups, network)
//	sim/record, sim/trace                  what a run leaves: frames, results, events
//
//	scenarios/…                            the language and manifests; redact replaces their secrets as they are read
//	controller/…                           Kubernetes: the API server (store, api), controllers, kubelet, kubectl
//	network, volume, raftnode              links, disks, and real raft peers
//
// Controllers, volumes and the network are plain functions of their arguments, including the present time. In a run only raftnode has
// goroutines, because it runs hashicorp/raft unchanged.
//
// # The loop
//
//	settle   wait until every other goroutine of the bubble is blocked
//	collect  take in what raft's peers sent, in an order that does not depend on which goroutine ran first
//	route    let the network decide each message's fate and the instant of its arrival
//	judge    check the invariants and expectations, and add a frame to the recording
//	apply    apply the next event that is due; if none is, sleep until then or until a timer of raft
//
// A write to the API server reaches each controller's cache a little later, and puts keys into its queue. So work grows with the number of
// changes, not with the size of the cluster, and a stale cache is only an older store.View that shares its data. The watches of kubelets cross
// the network, as do raft's calls, DNS and clients. The controller of a custom kind starts when that kind first appears.
//
// A kubelet drives processes. Each runs a workload.Program, which sees its Host and nothing else. A database says in lang.ProcessKind what it
// promises, and reports a record.MemberState; judges and views know no more of it. The kind partitions has four protocols behind one report,
// because Kafka, Elasticsearch, Redis Cluster and Raft groups fail in different ways, which people come to see.
//
// A lasting action is a fault with its own end, so faults overlap and heal separately. Deliberate bugs (bugs.go) test the invariants. Clusters
// share the loop, the network and the storage; Scenario.In and Recording.Of give the view of one.
//
// # Values and text
//
// An event carries its facts in Event.Data, a finding its symptom, and a cure its commands as values. Text is made from them once, last, and is
// never searched; only the messages of Kubernetes and of other programs are. Package sim/internal/prose holds the code to that.
//
// # Causes and chance
//
// Every event names its cause: a queued function runs as a consequence of the event that queued it (core.Run.Because). Every random choice is a
// hash of the seed, its purpose, and the number of earlier choices for that purpose. No two events happen at the same time, and the order of
// maps never matters. So a scenario and a seed give the same trace, byte for byte, also as WebAssembly.
//
// # Sessions
//
// A user's commands become steps of a scenario (package session). A Runner pauses its world at the end of that scenario, and goes on from there
// if the next one only adds time and later steps. Anything else, such as a command in the past, runs from the start.
//
// # Served worlds and the browser
//
// Live paces the loop, and adds each write of a real client to the scenario as a step. So a session is a scenario, and replays without the
// clients. Reads use immutable views and never wait for the loop.
//
// In a browser a call into JavaScript would enter the bubble a second time, so a run reaches files only through volume/files. A worker only
// caches recordings, so the page can end it at any time, which is the only way to stop a run there.
package sim
