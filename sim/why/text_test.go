package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/kubecmd"
	"statefulsim/sim/why"
)

// What somebody reads at three in the morning.
func TestText(t *testing.T) {
	f := why.Finding{
		Object: "Pod web-1", State: "Terminating", Since: seconds(415.117), Forever: true, Source: "pkg/kubelet/status/status_manager.go:canBeDeleted",
		Rule:    "A deleted pod stays until the kubelet of its node confirms that its containers have ended, and that kubelet has not been heard of.",
		Details: []string{"its machine is down"}, Because: "the step dead at 60 s (crash: the node of web-1)",
		Chain: []why.Step{{Seq: 1, At: seconds(60), Actor: "step", What: "dead begins"}, {Seq: 2, At: seconds(115.011), Actor: "node-lifecycle-controller", What: "Node node-c: Ready True → Unknown"}},
		Cure:  []why.Cure{why.Typed(kubecmd.Named(store.Pod, "", "web-1").Delete(kubecmd.Force), "only if the machine is definitely off")},
		Links: []string{"https://github.com/kubernetes/kubernetes/issues/54368"},
	}
	var out strings.Builder
	require.NoError(t, why.Text(&out, []why.Finding{f}, 100))
	require.Equal(t, `Pod web-1: Terminating since 415.117 s. This will not resolve on its own.
  why: A deleted pod stays until the kubelet of its node confirms that its containers have ended,
       and that kubelet has not been heard of.
    - its machine is down
  rule: pkg/kubelet/status/status_manager.go:canBeDeleted
  because of the step dead at 60 s (crash: the node of web-1)
  what led to it:
            60 s  step  dead begins
       115.011 s  node-lifecycle-controller  Node node-c: Ready True → Unknown
  fix:
    # only if the machine is definitely off
    kubectl delete pod web-1 --grace-period=0 --force
  see also:
    https://github.com/kubernetes/kubernetes/issues/54368
`, out.String())

	out.Reset()
	f.Cure, f.Tried = nil, []why.Trial{{Cure: "kubectl delete pod web-1", Outcome: "web-1 is still Terminating 10 min later"}}
	require.NoError(t, why.Text(&out, []why.Finding{f}, 100))
	require.Contains(t, out.String(), `
  fix: none of the fixes that were tried helped
  tried without success:
    # web-1 is still Terminating 10 min later
    kubectl delete pod web-1
`)

	out.Reset()
	f.Cure = []why.Cure{why.Typed(kubecmd.Named(store.Pod, "", "web-1").Delete(kubecmd.Force), "only if the machine is definitely off")}
	other := why.Finding{Object: "StatefulSet web", State: "2/3 ready", Since: seconds(60), Until: "the step dead is healed at 900 s", Rule: "It waits."}
	require.NoError(t, why.Brief(&out, []why.Finding{f, other, other}, 2, 100))
	require.Equal(t, `  Pod web-1: Terminating since 415.117 s. This will not resolve on its own.
    A deleted pod stays until the kubelet of its node confirms that its containers have ended, and
    that kubelet has not been heard of.
    fix (not tried):
      # only if the machine is definitely off
      kubectl delete pod web-1 --grace-period=0 --force
  StatefulSet web: 2/3 ready since 60 s, until the step dead is healed at 900 s
    It waits.
  and 1 more
`, out.String())
}

// Text fits a narrow terminal, and is not broken for a file.
func TestTextWidth(t *testing.T) {
	f := why.Finding{
		Object: "Pod web-1", State: "Terminating", Since: seconds(415.117), Forever: true, Source: "a.go:f; b.go:g",
		Rule:  strings.Repeat("It waits for its node. ", 8),
		Chain: []why.Step{{Seq: 1, At: seconds(60), Actor: "node-lifecycle-controller", What: strings.Repeat("a taint ", 9)}},
		Cure:  []why.Cure{why.Typed(kubecmd.Nodes("node-a-1").OutOfService(), "only if the machine is definitely off for good")},
	}
	var out strings.Builder
	require.NoError(t, why.Text(&out, []why.Finding{f}, 60))
	for line := range strings.Lines(out.String()) {
		require.LessOrEqual(t, len(strings.TrimRight(line, "\n")), 60+len("node.kubernetes.io/out-of-service="), line)
	}
	require.Contains(t, out.String(), `
    # only if the machine is definitely off for good
    kubectl taint nodes node-a-1 \
      node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
`)
	out.Reset()
	require.NoError(t, why.Text(&out, []why.Finding{f}, 0))
	require.Contains(t, out.String(), f.Rule)
	require.Contains(t, out.String(), "    "+f.Cure[0].Line()+"\n")
}

// The one cure at the end of a report, which nobody has tried, is none that does harm if another one is there.
func TestBriefWarnsOfNothing(t *testing.T) {
	var out strings.Builder
	harmful := why.Warned(why.Typed(kubecmd.Named(store.PersistentVolumeClaim, "", "data-web-0").Delete()), "its data is deleted")
	found := []why.Finding{{Object: "Pod web-0", Cure: []why.Cure{harmful, why.Typed(kubecmd.Nodes("node-a").Uncordon())}}}
	require.NoError(t, why.Brief(&out, found, 1, 0))
	require.Contains(t, out.String(), "fix (not tried): kubectl uncordon node-a")
	require.NotContains(t, out.String(), "delete")
}
