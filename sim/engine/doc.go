// Package engine provides virtual time, an event queue and seeded random choices.
//
// It does not depend on Kubernetes or Raft. A run is one call of Bubble; inside it one goroutine owns a Loop and applies the events of its
// queue one after the other, while other goroutines of the bubble (Raft's) run only while it settles.
//
// # Changes to Go's runtime
//
// hashicorp/raft runs unchanged, so its trace repeats only if Go schedules it in the same way each time. A bubble has
// one processor, collects garbage only between steps (Collector), and seeds math/rand, from which Raft draws its
// timeouts. The seeding needs GODEBUG randseednop=0. Four more measures rely on things that Go does not promise.
// docs/figures.md says how often traces differ without the second and the third.
//
// # Virtual time outside tests
//
// bubble.go calls testing/synctest with a zero testing.T, so that Raft's timers take no real time. This works on all
// systems. The test is TestBubbleTimeIsVirtual.
//
// # The stopped clock
//
// clock_linux.go replaces the vDSO function from which the runtime reads the time. A busy host then cannot make Go
// preempt a goroutine, and programs and tests need no GODEBUG=asyncpreemptoff=1. The tests are TestNothingIsPreempted,
// and TestRepeatableOnABusyHost in sim/internal/world.
//
// This needs Linux on amd64 or arm64, and Go 1.26 or 1.27. Elsewhere StartAgain turns off preemption by signals, and
// the loop notices when Raft's goroutines outlast a time slice (slice.go). Such a run is repeated, and counts if two
// tries have the same trace (Tries). The loop does not notice if a timer outside the bubble reorders goroutines.
// The build tag "portable" selects this path on Linux. WebAssembly has no preemption, and needs neither.
//
// # The seeded generators
//
// chance.go writes to the random state of the runtime's thread, so the seed decides which of several ready cases a
// select takes. Raft has that choice after a slow disk operation. The tests are TestTheSeedDecidesWhatTheRuntimeDraws,
// and TestRepeatableWithSlowDisks in sim/internal/world.
//
// The state is searched for at run time, on all systems. If a version of Go keeps it in another form, nothing is
// written, those tests fail, and runs with slow disks may differ.
//
// # Raft's own random source
//
// reserve.go finds a private function of math/rand by its address. Real clients in the same process then cannot take
// Raft's numbers, so a session replays without them. The test is TestReserveKeepsDrawsApart. If the function is not
// found, Reserve prints a warning, and a replay may differ.
//
// # The race detector
//
// All four stay on with -race. But Go then shuffles its run queue on purpose, so a trace with Raft may differ from
// that of an ordinary build. A data race makes Bubble return an error.
package engine
