package lazy

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestABadPatternFailsEveryTest(t *testing.T) {
	require.Panics(t, func() { Regexp(`(`) })
}

func TestAPatternIsCompiledByItsFirstUse(t *testing.T) {
	defer func(before bool) { atOnce = before }(atOnce)
	atOnce = false
	p := Regexp(`db-(\d+)`)
	require.Equal(t, `db-(\d+)`, p.String())
	require.Nil(t, p.compiled)
	require.Equal(t, []string{"db-12", "12"}, p.FindStringSubmatch("pod db-12"))
	require.Same(t, p.compiled, p.get())
}
