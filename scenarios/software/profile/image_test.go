package profile

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestForImage(t *testing.T) {
	for _, p := range Builtin().All() {
		for _, image := range p.Recognise.Images {
			require.Same(t, p, ForImage("example.com/"+image+":1").Get(p.ID), image)
		}
	}
	require.Len(t, ForImage("etcd:3").All(), 1)
	require.Empty(t, ForImage("shop").All())
}
