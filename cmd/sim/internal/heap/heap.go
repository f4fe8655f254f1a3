// Package heap lets the heap grow further between collections, unless GOGC is set.
//
// A run allocates a lot and keeps most of it until the end. Collecting each time the heap doubles would cost a third of the time.
// This is a package with few imports so that it is initialised early: the tables of the others would cause a collection before main begins.
package heap

import (
	"os"
	"runtime/debug"
)

func init() {
	if _, set := os.LookupEnv("GOGC"); !set {
		debug.SetGCPercent(400)
	}
}
