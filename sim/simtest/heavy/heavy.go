// Package heavy marks the tests that take so long that "go test ./..." leaves them, or most of their cases, to .ci/full.
package heavy

import (
	"flag"
	"os"
	"strings"
)

// Test skips a test, unless SIM_MUST_TEST is 1.
func Test(t interface {
	Helper()
	Skip(args ...any)
}) {
	t.Helper()
	if !All() {
		t.Skip("it takes long: SIM_MUST_TEST=1 has it done")
	}
}

// Some returns how many of n cases of the same kind a test takes: a quarter of them, or all.
func Some(n int) int {
	if All() {
		return n
	}
	return (n + 3) / 4
}

// Sample reports whether a test takes the i-th of many cases: every fourth, and all if "go test -run" names a case.
func Sample(i int) bool {
	asked := flag.Lookup("test.run")
	return All() || i%4 == 0 || asked != nil && strings.Contains(asked.Value.String(), "/")
}

// All reports whether the tests leave nothing out: whether SIM_MUST_TEST is 1.
func All() bool { return os.Getenv("SIM_MUST_TEST") == "1" }
