// Package heap lets the heap grow further between collections, unless GOGC is set.
//
// A run allocates a lot and keeps most of it until the end. Collecting each time the heap doubles would cost a third of the time.
// This is a package with few imports so that it is initialised early: the tables of the others would cause a collection before main begins.
package heap

import (
	"os"
	"runtime/debug"
)

func init() { growBy(400) }

// Spare collects garbage sooner. A large input is kept to the end, and the heap would grow to five times its size.
func Spare() { growBy(30) }

func growBy(percent int) {
	if _, set := os.LookupEnv("GOGC"); !set {
		debug.SetGCPercent(percent)
	}
}
