//go:build (linux || darwin || windows) && (amd64 || arm64)

package patch

import (
	"fmt"
	"reflect"
	"runtime"
	"unsafe"

	"github.com/agiledragon/gomonkey/v2"
)

// functionAlignment divides the address of every function.
const functionAlignment = 16

func entryOf(function any) uintptr { return reflect.ValueOf(function).Pointer() }

// entryAfter returns the address of a function that is not exported, or 0 if the program does not have it. The linker
// keeps a package together, in the order of its files.
func entryAfter(neighbour any, name string) uintptr {
	const searched = 1 << 20
	near := entryOf(neighbour)
	for pc := near; pc < near+searched; pc += functionAlignment {
		if f := runtime.FuncForPC(pc); f != nil && f.Entry() == pc && f.Name() == name {
			return pc
		}
	}
	return 0
}

// redirect makes the function at entry jump to a top-level function with the same signature.
//
// Where shortJump does not fit, the jump covers several instructions, so a goroutine that a signal has preempted
// between them crashes when it resumes. The runtime's own functions are never preempted in that way. Those of package
// net can be, very rarely.
func (s *Set) redirect(entry uintptr, to any) (err error) {
	if fits, err := s.shortJump(entry, entryOf(to)); fits {
		return err
	}
	defer func() {
		if refusal := recover(); refusal != nil {
			err = refused(refusal)
		}
	}()
	jump := gomonkey.NewPatches().ApplyCoreOnlyForPrivateMethod(unsafe.Pointer(&entry), reflect.ValueOf(to))
	s.onRestore(jump.Reset)
	return nil
}

func refused(reason any) error {
	return fmt.Errorf("the system does not let a program change its code: %v", reason)
}

func unknownCode(name string) error {
	return fmt.Errorf("%s has unknown code in this build (%s): use Go 1.26 without -gcflags, and -pgo=off",
		name, runtime.Version())
}
