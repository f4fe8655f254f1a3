//go:build go1.26 && !go1.27 && !portable

package patch

import (
	"encoding/binary"
	"runtime"
	"sync"
	"unsafe"

	"statefulsim/sim/engine"
)

// An instruction that reads or writes the thread's generator has a prefix, an opcode, a ModR/M byte, and a
// displacement of four bytes (Intel SDM, volume 2, 2.1 and 2.2.1.6).
const (
	modRMAt, displacementAt, instructionSize = 2, 3, 7

	registerBits      = 0x38  // of ModR/M: the operand that is not in memory
	relativeToNext    = 0x05  // in ModR/M: the displacement counts from the next instruction
	generatorInThread = 0x668 // the offset of cheaprand in the runtime's type m
)

// seedSelect makes select and timers draw from engine.Choices, which the seed decides.
//
// The runtime chooses between the ready cases of a select, and between timers of the same time, with the thread's cheap
// generator (runtime/select.go:selectgo, runtime/time.go:maybeAdd). It also draws from that whenever one of its caches
// misses (runtime/iface.go:typeAssert, runtime/symtab.go:pcvalue), so each choice would depend on all that the process
// has done before.
func (s *Set) seedSelect() error {
	uses, err := generatorUses()
	if err != nil {
		return err
	}
	for _, pc := range uses {
		modRM := memory(pc, instructionSize)[modRMAt]&registerBits | relativeToNext
		distance := uint32(uintptr(unsafe.Pointer(&engine.Choices)) - (pc + instructionSize))
		if err := s.overwrite(pc+modRMAt, binary.LittleEndian.AppendUint32([]byte{modRM}, distance)); err != nil {
			return err
		}
	}
	return nil
}

// generatorUses returns the addresses of the instructions to change.
var generatorUses = sync.OnceValues(func() (all []uintptr, err error) {
	for _, name := range []string{"runtime.selectgo", "runtime.(*timer).maybeAdd"} {
		uses := generatorUsesIn(name)
		if len(uses) != 2 { // one read and one write; a build without inlining has neither
			return nil, unknownCode(name)
		}
		all = append(all, uses...)
	}
	return all, nil
})

func generatorUsesIn(function string) (uses []uintptr) {
	entry := entryAfter(runtime.Goexit, function)
	if entry == 0 {
		return nil
	}
	end := entry
	for runtime.FuncForPC(end).Entry() == entry {
		end += functionAlignment
	}
	for pc := entry; pc+instructionSize <= end; pc++ {
		code := memory(pc, instructionSize)
		has64Bits, hasDisplacement := code[0]&0xf8 == 0x48, code[modRMAt]&0xc0 == 0x80
		if has64Bits && hasDisplacement && binary.LittleEndian.Uint32(code[displacementAt:]) == generatorInThread {
			uses = append(uses, pc)
		}
	}
	return uses
}
