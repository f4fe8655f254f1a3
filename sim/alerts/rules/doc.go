// Package rules reads Prometheus' rules and evaluates them on recorded series, with Prometheus' own engine.
//
// Read makes a Set of a file, and Merge joins sets. Set.Sort says which alerts a simulated world can judge. Evaluate turns those into
// episodes. A Set never changes, so goroutines may share it.
package rules
