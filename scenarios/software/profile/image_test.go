package profile_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
)

func TestForImage(t *testing.T) {
	for _, p := range profile.Builtin().All() {
		for _, image := range p.Recognise.Images {
			require.Same(t, p, profile.ForImage("example.com/"+image+":1").Get(p.ID), image)
		}
	}
	require.Len(t, profile.ForImage("etcd:3").All(), 1)
	require.Empty(t, profile.ForImage("shop").All())
}
