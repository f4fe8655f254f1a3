package engine

// BetweenRuns calls f while no bubble runs, so that f can change settings of the process on which a bubble relies.
// It must not be called in a bubble.
func BetweenRuns(f func()) {
	running.Lock()
	defer running.Unlock()
	f()
}
