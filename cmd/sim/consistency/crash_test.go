package consistency

import (
	"strings"
	"testing"
)

// TestNoCrash gives sim valid but unusual inputs. It may refuse one with a message, but must not crash or hang.
func TestNoCrash(t *testing.T) {
	testClauses(t,
		clause{"check", unusualWorkload, []kind{manifests, chart, repository}, func(t *trial) {
			t.expectAnswer(t.checkArgs(t.input.path, "-v")...)
		}},
		clause{"run", unusualWorkload, []kind{manifests, chart, scenario}, func(t *trial) {
			t.expectAnswer("run", t.input.path, "-v")
			t.expectAnswer("why", t.input.path)
		}},
		clause{"cluster", anyCluster, []kind{cluster}, func(t *trial) {
			t.expectAnswer("check", "--from", t.input.path)
			t.expectAnswer("why", "--from", t.input.path)
		}},
	)
}

// expectAnswer leaves crashes to trial.sim, which looks for them in every clause.
func (t *trial) expectAnswer(args ...string) {
	out := t.sim(args...)
	if out.refused() && out.Stderr != "" {
		t.cannotJudge("sim " + args[0] + " refuses the input")
		return
	}
	isGarbled := strings.Contains(out.Stdout, "%!") // how package fmt reports a panic or a wrong argument
	t.expect(out.Stdout != "" && !isGarbled, "sim %s prints no answer, or a garbled one", args[0])
}
