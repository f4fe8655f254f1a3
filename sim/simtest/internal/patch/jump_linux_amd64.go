//go:build go1.26 && !go1.27 && !portable

package patch

import (
	"bytes"
	"encoding/binary"
	"slices"
)

const (
	jumpOpcode = 0xe9 // JMP, with a distance of 32 bits
	jumpSize   = 5
)

// stackChecks are beginnings of functions in whose first jumpSize bytes a goroutine can rest only at the entry. Each
// LEAQ fills these bytes. The CMPQ is shorter, but the branch after it is never preempted
// (cmd/internal/obj/x86/obj6.go:stacksplit).
var stackChecks = [][]byte{
	{0x49, 0x3b, 0x66, 0x10}, // CMPQ SP, 16(R14)
	{0x4c, 0x8d, 0x64, 0x24}, // LEAQ -n(SP), R12, with one more byte for n
	{0x4c, 0x8d, 0xa4, 0x24}, // the same with four
}

// shortJump redirects a function with one instruction, which is safe to write and to take back wherever a goroutine has
// been preempted. It reports whether the function allows that.
func (s *Set) shortJump(entry, to uintptr) (fits bool, err error) {
	code := memory(entry, jumpSize)
	checksStack := slices.ContainsFunc(stackChecks, func(check []byte) bool { return bytes.HasPrefix(code, check) })
	distance := int64(to) - int64(entry+jumpSize)
	inReach := distance == int64(int32(distance))
	if !checksStack || !inReach {
		return false, nil
	}
	return true, s.overwrite(entry, binary.LittleEndian.AppendUint32([]byte{jumpOpcode}, uint32(distance)))
}
