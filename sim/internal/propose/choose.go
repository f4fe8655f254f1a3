package propose

import (
	"slices"
	"time"
)

// Trial is what a candidate did.
type Trial struct {
	Noisy bool                  // it fired in a healthy run
	Tells map[int]time.Duration // after how long it fired, by the runs of which nobody was told
}

// Choose returns the indexes of a few trials that together tell all the runs that a quiet candidate tells. It takes the one that tells the most runs
// that are left, and of several such the first, so candidates come in the order of preference.
func Choose(trials []Trial) (chosen []int) {
	told := map[int]bool{}
	for {
		best, most := -1, 0
		for i := range trials {
			if n := trials[i].news(told); n > most && !trials[i].Noisy {
				best, most = i, n
			}
		}
		if best < 0 {
			slices.Sort(chosen)
			return chosen
		}
		for run := range trials[best].Tells {
			told[run] = true
		}
		chosen = append(chosen, best)
	}
}

// news counts the runs that the candidate tells, and nothing did before.
func (t *Trial) news(told map[int]bool) (n int) {
	for run := range t.Tells {
		if !told[run] {
			n++
		}
	}
	return n
}
