package why

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/view/inspect"
)

// An explanation is split into its rule and the specifics of the case.
func TestApart(t *testing.T) {
	var f Finding
	f.Cite(inspect.DeletedPod, ", but ", "the kubelet of big is silent.")
	rule, here := f.Apart()
	require.Equal(t, inspect.DeletedPod.Text+".", rule)
	require.Equal(t, "The kubelet of big is silent.", here)
	f.Cite(inspect.Ordered, ".", "")
	f.Rule += " web-0 is Pending."
	rule, here = f.Apart()
	require.Equal(t, inspect.Ordered.Text+".", rule)
	require.Equal(t, "web-0 is Pending.", here)
	f.Overrule("Something else.")
	rule, here = f.Apart()
	require.Empty(t, rule)
	require.Equal(t, "Something else.", here)
}
