//go:build go1.26 && !go1.27 && !portable

package patch

import (
	"bytes"
	"os"
	"syscall"
	"unsafe"
)

func memory(at, size uintptr) []byte { return unsafe.Slice(*(**byte)(unsafe.Pointer(&at)), size) }

// overwrite changes code or constants of the program.
func (s *Set) overwrite(at uintptr, with []byte) error {
	original := bytes.Clone(memory(at, uintptr(len(with))))
	if err := writeProtected(at, with); err != nil {
		return refused(err)
	}
	s.onRestore(func() { _ = writeProtected(at, original) }) // the system has allowed the same write before
	return nil
}

func writeProtected(at uintptr, data []byte) error {
	first := at &^ uintptr(os.Getpagesize()-1)
	pages := memory(first, at-first+uintptr(len(data)))
	if err := syscall.Mprotect(pages, syscall.PROT_READ|syscall.PROT_WRITE|syscall.PROT_EXEC); err != nil {
		return err
	}
	copy(pages[at-first:], data)
	_ = syscall.Mprotect(pages, syscall.PROT_READ|syscall.PROT_EXEC) // the program works either way
	return nil
}
