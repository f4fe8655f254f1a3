package story

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func podAt(s *Story, at time.Duration, name string) (found Pod) {
	for _, zone := range s.At(at).Zones {
		for _, node := range zone.Nodes {
			for _, pod := range node.Pods {
				if pod.Name == name {
					found = pod
				}
			}
		}
	}
	return found
}

// A scene says what is true of a pod although the API server says otherwise.
func TestTwoTruths(t *testing.T) {
	dead := Of(recorded(t, "failover-floor-40s bug"))
	assert.Empty(t, podAt(dead, 59*time.Second, "mysql-0").Truth.String())
	assert.Equal(t, "process dead, Kubernetes has not noticed", podAt(dead, 80*time.Second, "mysql-0").Truth.String())

	frozen := Of(recorded(t, "hung-primary"))
	assert.Equal(t, "process frozen, Kubernetes has not noticed", podAt(frozen, 70500*time.Millisecond, "mysql-0").Truth.String())

	cut := Of(recorded(t, "force-delete-split-brain bug"))
	assert.Equal(t, "still running, Kubernetes cannot see it", podAt(cut, 150*time.Second, "mysql-0").Truth.String())
	for _, service := range cut.At(150 * time.Second).Services {
		assert.Equal(t, service.Name != "mysql", service.Unused, service.Name) // its pods have no roles
	}

	old := podAt(Of(recorded(t, "partial-partition deaf")), 75*time.Second, "mysql-0")
	assert.True(t, old.OldLabel)
	assert.Empty(t, old.Role)
}
