//go:build go1.26 && !go1.27

package simtest

import (
	"bytes"
	"encoding/binary"
	"os"
	"runtime"
	"syscall"
	"unsafe"

	"statefulsim/sim/engine"
)

// The runtime chooses between the ready cases of a select, and between timers of the same time, with the thread's cheap generator
// (runtime/select.go:selectgo, runtime/time.go:maybeAdd). It also draws from that whenever one of its caches misses (runtime/iface.go:typeAssert,
// runtime/symtab.go:pcvalue), so that each choice depends on all that the process has done before. Here those two functions get a generator of
// their own, engine.Choices: their instructions that read and write the thread's are pointed at it.

// cheapOffset is the position of the generator in a thread's m, as an instruction has it. The build tags have the version of Go that was checked.
var cheapOffset = binary.LittleEndian.AppendUint32(nil, 0x668)

func init() {
	for _, name := range []string{"runtime.selectgo", "runtime.(*timer).maybeAdd"} {
		if entry := entryAfter(runtime.Goexit, name); entry != 0 {
			useChoices(entry)
		}
	}
}

// useChoices changes a function that has one read and one write of the generator. It leaves any other as it is, as in a build without inlining.
func useChoices(entry uintptr) {
	end := entry
	for runtime.FuncForPC(end).Entry() == entry {
		end += 16
	}
	var uses []uintptr // each is a prefix for 64 bits, an opcode, a byte that means "a register plus four bytes", and those
	for pc := entry; pc+7 <= end; pc++ {
		if b := code(pc, 7); b[0]&0xf8 == 0x48 && b[2]&0xc0 == 0x80 && bytes.Equal(b[3:], cheapOffset) {
			uses = append(uses, pc)
		}
	}
	if len(uses) != 2 {
		return
	}
	for _, pc := range uses { // 5 means "the next instruction plus four bytes" (Intel SDM, volume 2, 2.2.1.6)
		overwrite(pc+2, binary.LittleEndian.AppendUint32([]byte{code(pc, 3)[2]&0x38 | 5}, uint32(uintptr(unsafe.Pointer(&engine.Choices))-(pc+7))))
	}
}

func code(at, size uintptr) []byte { return unsafe.Slice(*(**byte)(unsafe.Pointer(&at)), size) }

// overwrite changes code or constants of the program, if the system allows it.
func overwrite(at uintptr, with []byte) {
	first := at &^ uintptr(os.Getpagesize()-1)
	pages := code(first, at-first+uintptr(len(with)))
	if syscall.Mprotect(pages, syscall.PROT_READ|syscall.PROT_WRITE|syscall.PROT_EXEC) == nil {
		copy(pages[at-first:], with)
		_ = syscall.Mprotect(pages, syscall.PROT_READ|syscall.PROT_EXEC) // it works either way
	}
}
