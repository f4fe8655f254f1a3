package profile

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The examples of each profile are its tests.
func TestBuiltin(t *testing.T) {
	for _, p := range Builtin().All() {
		t.Run(p.ID, func(t *testing.T) { require.NoError(t, Builtin().Check(p)) })
	}
}
