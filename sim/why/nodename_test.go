package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// What the scheduler does for a pod is not done for one that names its node itself.
func TestNodeName(t *testing.T) {
	const free = `kubectl patch statefulset web -p '{"spec":{"template":{"spec":{"nodeName":null`
	for _, c := range []struct {
		name    string
		setting setting
		want    expected
		first   string // the first cure
	}{
		{"a claim that waits for its first consumer", setting{pod: "nodeName: node-b", class: "-"},
			expected{"Pod web-0", "ContainerCreating", "the scheduler never sees it", "", "", ""},
			free + `,"nodeSelector":{"kubernetes.io/hostname":"node-b"}}}}}' && kubectl delete pod web-0   # tried: web-0 is Ready`},
		{"a node that does not exist", setting{pod: "nodeName: node-z"},
			expected{"StatefulSet web", "0/3 ready", "There is no node with that name", "", "", ""}, free + "}}}}'   # tried: web-0 is Ready"},
		{"a taint that drives it away", setting{pod: "nodeName: node-b", length: "100s", steps: `{at: 50s, name: reserve, kubectl: "taint nodes node-b for=others:NoExecute"}`},
			expected{"StatefulSet web", "0/3 ready", "node-b rejects the pod each time", "", "the step reserve", ""}, "kubectl taint nodes node-b for:NoExecute-"},
		{"more than the node has", setting{pod: "nodeName: node-b", length: "40s", container: "resources: {requests: {cpu: 100}}"},
			expected{"StatefulSet web", "0/3 ready", "node-b rejects the pod each time", "", "", "# lower the template's requests or add a larger node"}, free},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := c.setting.run(t)
			findings := why.At(rec, rec.Virtual)
			if strings.Contains(c.first, "tried") {
				findings = cure.Prove(t.Context(), rec, rec.Virtual, findings)
			}
			requireFinding(t, findings, c.want)
			require.Contains(t, findings[0].Cure[0].Line(), c.first)
			for _, f := range findings {
				require.NotContains(t, f.Rule, "No node fits")
			}
		})
	}
}
