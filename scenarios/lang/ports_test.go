package lang_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
)

func TestPorts(t *testing.T) {
	require.True(t, lang.Ports("").Has(80), "a process listens at any port unless it is told")
	some := lang.Ports("9200, 9300")
	require.True(t, some.Has(9200))
	require.True(t, some.Has(9300))
	require.False(t, some.Has(300))
	require.False(t, some.Has(920))
}
