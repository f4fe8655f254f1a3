package check

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// TestClientsOfLongNames has Services whose name and namespace are together longer than a client may be called.
func TestClientsOfLongNames(t *testing.T) {
	space, a, b := strings.Repeat("s", 40), strings.Repeat("a", 40)+"-1", strings.Repeat("a", 40)+"-2"
	manifest := strings.NewReplacer("SPACE", space, "ONE", a, "TWO", b).Replace(`
apiVersion: v1
kind: Service
metadata: {name: ONE, namespace: SPACE}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: TWO, namespace: SPACE}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web, namespace: SPACE}
spec:
  serviceName: ONE
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx:1.27}]}
`)
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "m.yaml", Options{Drills: []string{"kill"}})
	services := c.Results[len(c.Results)-1].Services
	require.Len(t, services, 2)
	for i, name := range []string{a, b} {
		require.Equal(t, space+"/"+name, services[i].Name)
		require.Positive(t, services[i].Outage, name)
	}
}
