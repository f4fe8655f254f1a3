package story

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A process that a cut-off kubelet keeps running is drawn on its node from the moment its pod is deleted. When the pod's successor runs, too, both
// are shown as running twice.
func TestStraysAreDrawn(t *testing.T) {
	s := Of(recorded(t, "force-delete-split-brain bug"))
	pods := map[string][]string{}
	for _, lane := range s.Lanes {
		if lane.Kind == PodLane {
			for _, span := range lane.Spans {
				pods[lane.Name] = append(pods[lane.Name], span.Text)
			}
		}
	}
	const twice = "runs twice, on big and on small-1"
	require.Equal(t, []string{"still runs on big, though its pod is deleted", twice}, pods["mysql-0 on big"])
	require.Contains(t, pods["mysql-0"], twice)
	require.NotContains(t, pods["mysql-1"], twice)

	node := func(at time.Duration, name string) *Node {
		for n := range s.At(at).Nodes() {
			if n.Name == name {
				return n
			}
		}
		return nil
	}
	require.Empty(t, node(159*time.Second, "big").Strays)
	require.Equal(t, []Stray{{"default", "mysql-0", 160 * time.Second}}, node(300*time.Second, "big").Strays)
	require.Nil(t, s.At(300*time.Second).Pod("mysql-0").Twice)
	require.Equal(t, []string{"big", "small-1"}, s.At(560*time.Second).Pod("mysql-0").Twice)
	require.Empty(t, node(650*time.Second, "big").Strays)
}
