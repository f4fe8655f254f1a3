package command

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/view/inspect"
)

// The terminal knows the scenario's custom kinds. Lines that only read are questions, but stored ones still parse as steps.
func TestCommandsForCustomResources(t *testing.T) {
	s := scenario(t, "../../internal/world/testdata/custom/deletion.yaml")
	scene := sceneOf(t, s, time.Second)
	for _, line := range []string{"get sh -w", "describe shop books", "kubectl describe shops", "scale shop/books 3", "api-resources"} {
		_, isRequest, _ := ParseRequest(line, inspect.Thing{}, scene, s)
		require.Equal(t, line != "scale shop/books 3", isRequest, line)
		_, err := Parse(line, scene, s)
		require.NoError(t, err, line)
	}
	_, err := Parse("get shopps", scene, s)
	require.ErrorContains(t, err, "shopps")
	require.Contains(t, Complete("get sho", scene, s), "get shop")
}
