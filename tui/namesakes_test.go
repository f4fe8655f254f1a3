package tui

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNamesakesOnTheScreen(t *testing.T) {
	s := opened(t, optionsOf(t, "../sim/internal/world/testdata/namesakes.yaml", ""), 160, 50)
	s.press("end", ",")
	for _, pod := range []string{"blog/mysql-2", "default/mysql-2", "shop/mysql-2"} {
		s.sees(pod)
	}
	_, err := s.give("kill mysql-2")
	require.ErrorContains(t, err, "which one do you mean? blog/mysql-2, default/mysql-2, shop/mysql-2")
}
