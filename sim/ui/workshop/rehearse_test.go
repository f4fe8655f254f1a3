package workshop_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/ui/workshop"
)

// TestRehearsalSaysWhy makes mistakes in the lesson that authors begin with. Each is reported once, with what the run has shown.
func TestRehearsalSaysWhy(t *testing.T) {
	for name, c := range map[string]struct{ is, becomes, want string }{
		"no answer": {
			"maxOutageSeconds >= 30.0 &&", "maxOutageSeconds >= 300.0 &&",
			`no answer comes true (every seed): "A few seconds": client.shop.maxOutageSeconds is 71.3911; "About a minute": client.shop.maxOutageSeconds is 71.3911; ` +
				`"Until somebody repairs it": pod["db-0"].ready is true`,
		},
		"no step": {
			"name: pod-deleted, at: 100s", `name: pod-deleted, when: 'pod["db-0"].restarts > 5'`,
			`the step "pod-deleted" never begins (every seed): pod["db-0"].restarts > 5 does not become true early enough`,
		},
		"no pause": {
			`pod["db-0"].phase == "Running" && !pod["db-0"].ready`, `pod["db-0"].restarts > 5`,
			`the run does not reach the pause "The new pod runs, but it is not Ready, so no request reaches it." (every seed)`,
		},
		"no damage": {
			"less than 30 seconds, finally: client.shop.maxOutageSeconds < 30.0", "less than 30 seconds, finally: client.shop.maxOutageSeconds < 90.0",
			`the task is solved without any change (every seed): the right answer is "About a minute"`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			require.Contains(t, workshop.NewLesson, c.is)
			s, err := scenarios.Parse("lesson.yaml", []byte(strings.Replace(workshop.NewLesson, c.is, c.becomes, 1)), nil)
			require.NoError(t, err)
			s.Lesson.Task.Wrong = nil
			problems, err := workshop.Rehearse(t.Context(), s, 1, nil)
			require.NoError(t, err)
			require.Len(t, problems, 1)
			assert.Equal(t, c.want, problems[0].What)
		})
	}
}
