package workload

import (
	"strconv"
	"strings"
)

// Divider is a member of a database that cuts its data into parts.
type Divider interface {
	// PartOf names the part that has a key, as its PartState does. It returns "" if the member does not know yet. It may be called after the
	// process has ended.
	PartOf(key string) string
}

// RangeOwner is a Divider whose parts are ranges of the keys from 1 to keys.
type RangeOwner interface {
	// Ranges returns the first and last key of each part in its map, and of each for which it would take a request at this instant.
	Ranges() (keys int, mapped, served [][2]int)
}

// Needer is a Host that can ask the set which the option needs names. A kind that divides its data decides by itself what needs that set.
type Needer interface {
	// Needed calls done with nil if that set has a quorum and can be reached, or if there is none.
	Needed(done func(error))
}

// KeyNumber returns the number in a client's key: 17 for "k17". Any other key counts as 0.
func KeyNumber(key string) int {
	n, _ := strconv.Atoi(strings.TrimPrefix(key, "k"))
	return max(n, 0)
}
