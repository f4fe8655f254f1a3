// Package serve answers HTTP for a running world (sim.Live) as Kubernetes' API server does, for each of its clusters. Below /sim/ it also lets clients
// control time and cause faults.
//
// Reads, watches and logs run on the goroutines of their requests and look only at immutable views, so no client can hold up the world. Writes go to
// the world's loop. Events live in a store beside the world: nothing in the world reads them, so they are neither in the trace nor recorded.
//
// A Server works both behind a socket and, through Transport, inside the bubble of virtual time.
package serve
