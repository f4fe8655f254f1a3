// Package patch holds every change that simtest makes to Go's runtime and standard library.
//
// Importing the package changes nothing. [Apply] makes the changes when a cluster starts, and [Set.Restore] takes them
// back when it ends. The [Mode] is the switch; users set it with SIMTEST_PATCHES.
//
//	file                   what changes                   why                            where
//	net.go                 dials and lookups of net       operators reach only pods      Linux, macOS, Windows
//	crypto.go              crypto/rand.Reader, GODEBUG    keys and passwords repeat      not with -race
//	select_linux_amd64.go  ties in select and in timers   goroutines run in one order    Go 1.26, not with -race
//	maps_linux_amd64.go    the seeds and hashes of maps   informers list in one order    Go 1.26, not with -race
//
// One change stays: the hash functions of maps. A map that was made in a cluster can outlive it, and must still find
// its keys. For all other maps these functions return what the runtime's would.
//
// A patch that does not fit the build is left out, and the [Set] says why. Without the first, simtest refuses to start
// a program that might dial the real network. Without the others, it replays each finding and says how often it came.
//
// The build tag "portable" leaves out the files for linux_amd64, so that Linux can test what other systems run.
//
// Virtual time is not a patch of this package. Package engine provides it for every simulation.
//
// # A new version of Go
//
// Compare the comments in the files for linux_amd64 with the sources of the runtime that they name. Then widen the
// build constraints that mention go1.27, here and in the tests of sim/simtest and docs/operator, and run those tests.
// net.go has no such constraint, because it tries its work each time; check the signatures in its table.
package patch
