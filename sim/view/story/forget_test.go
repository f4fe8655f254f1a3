package story

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A run whose details were discarded has the same lanes and marks, and the same leader at every instant.
func TestForgottenDetailsLeaveTheStory(t *testing.T) {
	for _, name := range []string{"multi-attach-six-minutes bug", "isolated-primary-keeps-writing bug", "rolling-update-quorum-loss bug"} {
		t.Run(name, func(t *testing.T) {
			whole := recorded(t, name)
			thin := *whole
			thin.Events, thin.Frames = slices.Clone(whole.Events), slices.Clone(whole.Frames)
			thin.Forget(10)
			require.Less(t, len(thin.Events), len(whole.Events))
			require.Less(t, len(thin.Frames), len(whole.Frames))

			before, after := Of(whole), Of(&thin)
			require.Equal(t, before.Lanes, after.Lanes)
			require.Equal(t, before.Marks, after.Marks)
			for at := time.Duration(0); at < whole.Virtual; at += 7 * time.Second {
				was, is := before.At(at), after.At(at)
				require.Equal(t, was.Sets, is.Sets, "at %s", at)
				require.Equal(t, was.Services, is.Services, "at %s", at)
				require.Equal(t, was.Zones, is.Zones, "at %s", at)
				for i := range was.Groups {
					require.Equal(t, was.Groups[i].Leader, is.Groups[i].Leader, "at %s", at)
				}
			}
			for _, m := range after.Marks {
				require.Equal(t, len(before.Chain(m.Seq)), len(after.Chain(m.Seq)))
			}
		})
	}
}
