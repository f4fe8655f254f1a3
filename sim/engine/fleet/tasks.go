package fleet

import "iter"

// Numbers yields the tasks from 0 to count-1.
func Numbers(count int) iter.Seq[uint64] {
	return func(yield func(uint64) bool) {
		for task := range uint64(count) {
			if !yield(task) {
				return
			}
		}
	}
}
