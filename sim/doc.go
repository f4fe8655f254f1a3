// Package sim runs one scenario in virtual time and returns a Recording.
//
// # Packages
//
// Imports run only downward; TestImports holds the table.
//
//	cmd/sim                                  flags in, exit code out
//	cmd/web, sim/web/worker                  the simulator in a browser: JSON in, JSON out
//	sim/web, sim/web/…                       the static site around it, and the build of its WebAssembly
//	sim/serve, sim/simtest                   a running world for real programs: over HTTP, and for Go tests inside the bubble
//	sim/check/against                              what a change to manifests does: `sim check --against`
//	tui, sim/report, sim/check, …          user interfaces: terminal, reports, the drills of `sim check`
//	sim/session, sim/command                 change a run from any interface: commands, menus, undo, saving
//	sim/validate, sim/diagnose, …            what the command line and the page both decide: warnings, what to explain, how to repeat a run
//	sim/story, sim/why, sim/explain, …       evaluate a Recording: lanes, states, causes, problems
//	sim/alerts/…                             who would have been told: scrapes a Recording, evaluates rules, plays Alertmanager
//	sim/jsonout                              writes every result that is JSON
//	sim/drill                                judges the recovery from a disaster
//	sim/explore                              draws scenarios, runs them in worker processes, shrinks those that fail
//	sim                                      one run: steps, faults, clients, expectations, the Recording
//	sim/internal/cluster                              one cluster: API server, control plane, machines, DNS, storage
//	sim/internal/workload/…                           what runs in pods, each behind its Host
//	sim/internal/database/member                      what all protocols of databases share; its lab runs them without Kubernetes
//	sim/internal/database/partitions/…                the protocols of databases that cut their data into parts
//	sim/internal/database/lifecycle                   what a database's operator does besides failover
//	sim/invariants                           the invariants
//	sim/internal/core, sim/trace, sim/engine          virtual time, chance, causes; events; the loop
//	controller/…, network, volume, raftnode  the rules of Kubernetes, of links and of disks, and real raft peers
//	volume/files                             the files of volumes: on the disk, or in a browser in memory
//	controller/api                           the requests of real clients, as plain functions over the store
//	controller/store                         the API server in memory
//	controller/kro/graph, scenarios/operated      the objects that custom resources stand for: by kro's definitions, and by real operators
//	scenarios/…                              the scenario language, manifests, kubectl's command lines
//
// Controllers, volumes and the network are plain functions of their arguments, including the present time. They start no goroutines and are
// independent of each other. In a run only package raftnode has goroutines, because it runs hashicorp/raft unchanged. Code that shows, checks
// or compares runs reads Recordings, never a running world.
//
// # A step of the loop
//
// A run is a loop on one goroutine, in a bubble of virtual time (sim/engine). Each iteration does this:
//
//	settle   wait until every other goroutine of the bubble is blocked: only raft's run
//	collect  take in what peers sent and answered, in an order that does not depend on which goroutine ran first
//	route    let the network decide each message's fate and the instant of its arrival
//	judge    check the invariants and expectations, and add a frame to the recording
//	apply    apply the next event that is due: a delivery, a fault, a reconcile, a kubelet's turn, a client's request
//
// When nothing is due, the loop sleeps until the next event. A timer of raft may wake it earlier.
//
// # How a change travels
//
// A write to the API server is a store.Change. Each process of the control plane (cluster.Component) has a cache, a store.View, which the
// change enters a little later, when the process's watch delivers it. The change then puts keys into the queues of the controllers there.
// When a key is due, its controller reads the cache, which may be stale by then, and writes to the API server. So the work depends on the
// number of changes, not on the size of the cluster. A stale cache costs nothing: it is an older view that shares its data with the newer
// one.
//
// Kubelets have such caches too, but their watches, reports and leases cross the network, as do raft's calls, DNS and the
// clients' requests. A kubelet drives processes. What a process runs is a workload.Program: a raft peer is one.
//
// # Databases
//
// A kind of database says in the scenario language whether it stores, whether it has leaders, and what it promises (lang.ProcessKind). Its
// program reports a workload.MemberState in its own words, and adds up what its members have at the end. Judges and viewers know nothing else
// about it.
//
// A kind that divides its data also reports its parts, and record.Survey judges them from all reports together. The kind partitions has one
// language, one report and one client, but four protocols. Kafka's high watermark, Elasticsearch's published states, Redis' gossip and a Raft
// group for each part fail in different ways, and those ways are what people come to see.
//
// # Clusters and add-ons
//
// Clusters share the loop, the network and the storage. Scenario.In and Recording.Of give the view of one cluster to code that knows only one.
// The controller of a custom kind starts when that kind first appears (sim/internal/cluster/addons.go), so a run pays only for what it uses.
//
// # The story
//
// sim/story prepares a recording for display: lanes, scenes and causes. sim/narration puts it into words about the database: the moments that
// matter, and the outcome. Every view shows these sentences and writes none of its own about what happened.
//
// # Alerts
//
// Nothing in a run knows of monitoring. sim/alerts derives the series from the recording afterwards, so rules change no trace. Since a rule
// can wait longer than a run lasts, it may let the run go on (Options.Sequel). Viewers read only the result, Recording.Alerts.
//
// # Served worlds
//
// Live holds a running world for real clients. It paces the loop's sleep, and adds each write or fault to the scenario as a step at an unused
// instant. So the session is a scenario, and a replay needs none of the clients. Reads use immutable views, and never wait for the loop.
//
// # In a browser
//
// The same packages run as WebAssembly. A call into JavaScript for a file would enter the bubble a second time, so a run reaches files only
// through volume/files. The page names a run by its files, seed and commands, and a worker only caches recordings. So the page can end a
// worker at any time, which is the only way to stop a run there.
//
// # Causes
//
// Every event of the trace names the event that caused it. A queued function remembers the event that was being applied, and runs as its
// consequence (core.Run.Because). One chain leads from a killed container through an election, a label and an EndpointSlice to the first
// write that succeeds again.
//
// # Faults
//
// A lasting action of a step is a fault with its own end (fault.go), so faults can overlap and each is healed separately. Deliberate bugs
// (bugs.go) are planted before a run begins, to test the invariants.
//
// # Repeatable runs
//
// The same scenario and seed give the same trace, byte for byte. Every random choice is a hash of the seed, its purpose, and the number of
// earlier choices for that purpose. No two events happen at the same time. The iteration order of maps never affects the result.
// engine.Bubble and package raftnode keep raft's own goroutines in order.
package sim
