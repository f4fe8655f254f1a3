package profile_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
)

// The examples of each profile are its tests.
func TestBuiltin(t *testing.T) {
	for _, p := range profile.Builtin().All() {
		t.Run(p.ID, func(t *testing.T) { require.NoError(t, profile.Builtin().Check(p)) })
	}
}
