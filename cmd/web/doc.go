// Command web is the simulator as a WebAssembly program, which the pages of `sim web` run in a Web Worker. Build it with
//
//	GOOS=js GOARCH=wasm go build -tags hashicorpmetrics ./cmd/web
//
// Without the tag, hashicorp/raft imports armon/go-metrics, which does not compile for a browser. That gives the whole program. `sim web` also builds a
// smaller one: see package controller/slim.
//
// It sets one global function of JavaScript, simCall(name, arguments), whose arguments and answer are texts in JSON: package sim/ui/web/worker
// describes them. During a call it passes progress to the global function simProgress, if there is one.
package main
