package engine

import "slices"

// Tries tells which of several tries of one run can be trusted. The zero value has seen none.
//
// On a busy computer whose clock cannot be stopped, nearly every try ends with ErrDisturbed, so it is no use to wait
// for one that does not. But few disturbances change a trace, and two hardly ever change it in the same way.
type Tries struct{ hashes []string }

// Confirm notes a try with the hash of its trace. It reports whether the try was undisturbed, or has the same trace as
// an earlier one.
func (t *Tries) Confirm(hash string, disturbed bool) bool {
	repeated := slices.Contains(t.hashes, hash)
	t.hashes = append(t.hashes, hash)
	return !disturbed || repeated
}

// Count returns how many tries were noted.
func (t *Tries) Count() int { return len(t.hashes) }
