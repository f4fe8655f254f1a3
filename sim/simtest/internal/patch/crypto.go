package patch

import (
	"crypto/rand"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
)

// seedCrypto lets Hooks.Random answer for crypto/rand. Package testing/cryptotest would seed all goroutines of the
// process, and refuses parallel tests.
func (s *Set) seedCrypto() {
	original := rand.Reader
	seeded := &seededReader{original}
	rand.Reader = seeded
	s.onRestore(func() {
		if rand.Reader == seeded { // otherwise the test has set its own
			rand.Reader = original
		}
	})
	// Since Go 1.26, the functions that generate keys ignore their reader without this setting
	// (crypto/internal/rand/rand.go:CustomReader).
	s.addGODEBUG("cryptocustomrand", "1")
}

// addGODEBUG adds a setting, unless the user has chosen its value. The runtime follows changes of the variable.
func (s *Set) addGODEBUG(name, value string) {
	const variable = "GODEBUG"
	before, wasSet := os.LookupEnv(variable)
	if strings.Contains(before, name+"=") {
		return
	}
	setting := name + "=" + value
	os.Setenv(variable, strings.TrimPrefix(before+","+setting, ","))
	s.onRestore(func() {
		settings := strings.Split(os.Getenv(variable), ",") // the test may have added some
		others := slices.DeleteFunc(settings, func(other string) bool { return other == setting })
		if len(others) == 0 && !wasSet {
			os.Unsetenv(variable)
		} else {
			os.Setenv(variable, strings.Join(others, ","))
		}
	})
}

type seededReader struct{ original io.Reader }

func (r *seededReader) Read(p []byte) (int, error) {
	isDecoy := len(p) == 1 && calledBy(drawsDecoy)
	if !isDecoy && hooks.Load().Random(p) {
		return len(p), nil
	}
	return r.original.Read(p)
}

// drawsDecoy throws a byte away half of the time, so that keys do not repeat. That byte must not come from the seed.
const drawsDecoy = "crypto/internal/randutil.MaybeReadByte"

// calledBy reports whether a function is among the nearest callers of Read.
func calledBy(function string) bool {
	var callers [6]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(3, callers[:])])
	for more := true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); frame.Function == function {
			return true
		}
	}
	return false
}
