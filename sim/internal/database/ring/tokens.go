package ring

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"strconv"
)

// circle is the tokens of some members, in order. A token ends a range.
type circle struct {
	members []string // their host IDs
	tokens  []token
}

type token struct {
	at    uint32
	owner string
}

func hash(text string) uint32 {
	sum := sha256.Sum256([]byte(text))
	return binary.BigEndian.Uint32(sum[:])
}

// circleOf returns the circle of the members of the table that count.
func (r *Ring) circleOf(counts func(entry) bool) (c circle) {
	for _, e := range r.Table {
		if !counts(e) {
			continue
		}
		c.members = append(c.members, e.HostID)
		for i := range r.tokens {
			c.tokens = append(c.tokens, token{hash(e.Tokens + "/" + strconv.Itoa(i)), e.HostID})
		}
	}
	slices.SortStableFunc(c.tokens, func(a, b token) int { return cmp.Compare(a.at, b.at) })
	return c
}

// owners returns the members that keep a place of a circle: the next ones from there, as with SimpleStrategy. If a write can go anywhere,
// they are all members, in the order in which they are tried.
func (r *Ring) owners(c circle, place uint32) []string {
	count := len(c.members)
	if !r.everywhere && !r.anywhere {
		count = min(count, r.copies)
	}
	owners := make([]string, 0, count)
	first, _ := slices.BinarySearchFunc(c.tokens, place, func(t token, place uint32) int { return cmp.Compare(t.at, place) })
	for i := first; len(owners) < count; i++ {
		if owner := c.tokens[i%len(c.tokens)].owner; !slices.Contains(owners, owner) {
			owners = append(owners, owner)
		}
	}
	return owners
}

func (r *Ring) owns(c circle, id string, place uint32) bool {
	return slices.Contains(r.owners(c, place), id)
}

// gains reports whether a member takes a place over when those that join and leave have done so.
func (r *Ring) gains(id string, place uint32) bool {
	return r.owns(r.next, id, place) && !r.owns(r.now, id, place)
}

func without(all, some []string) []string {
	return slices.DeleteFunc(slices.Clone(all), func(id string) bool { return slices.Contains(some, id) })
}
