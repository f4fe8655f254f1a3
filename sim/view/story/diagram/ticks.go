package diagram

import (
	"slices"
	"time"

	"statefulsim/controller/words"
)

// tickSteps are the possible distances between the labels of a time axis.
var tickSteps = []time.Duration{
	time.Second, 2 * time.Second, 5 * time.Second, 10 * time.Second, 20 * time.Second, 30 * time.Second,
	time.Minute, 2 * time.Minute, 5 * time.Minute, 10 * time.Minute, 20 * time.Minute, 30 * time.Minute,
	time.Hour, 2 * time.Hour, 6 * time.Hour, 12 * time.Hour,
}

// Ticks returns round instants for the labels of a time axis, at least a given time apart.
func Ticks(length, apart time.Duration) (all []time.Duration) {
	const day = 24 * time.Hour
	step := (apart + day - 1).Truncate(day)
	if i, _ := slices.BinarySearch(tickSteps, apart); i < len(tickSteps) {
		step = tickSteps[i]
	}
	for at := time.Duration(0); at <= length; at += step {
		all = append(all, at)
	}
	return all
}

// TickLabel words a tick in a run of a given length.
func TickLabel(at, length time.Duration) string {
	if words.Dialled(length) {
		return words.Clock(at, length)
	}
	return words.Instant(at)
}
