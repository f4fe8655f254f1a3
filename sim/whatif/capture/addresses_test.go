package capture

import (
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
)

func TestAddressesAreReplacedConsistently(t *testing.T) {
	d, names := Anonymize(Scrub(parsed(t, `{apiVersion: v1, kind: Node, metadata: {name: 10.0.4.3, labels: {host: ip-10-0-4-3.internal}},
  spec: {podCIDR: 172.20.1.128/25}, status: {addresses: [{type: ExternalIP, address: 203.0.113.9}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {nodeName: 10.0.4.3, containers: [{name: c, image: "203.0.113.9:5000/redis:7.1.2.3"}],
  hostAliases: [{ip: 127.0.0.1}]}, status: {hostIP: 172.20.1.7, podIP: 172.20.1.130, podIPs: [{ip: "2001:db8::17"}]}}`)))
	file := written(t, d)
	assert.NotRegexp(t, `10.0.4.3|172\.20|203\.0|2001:|db8`, file)
	assert.Contains(t, file, "ip-"+strings.ReplaceAll(names["10.0.4.3"], ".", "-"))
	assert.Contains(t, file, "redis:7.1.2.3")
	node, pod := slices.Collect(lang.Dumped[*corev1.Node](d))[0], slices.Collect(lang.Dumped[*corev1.Pod](d))[0]
	assert.Equal(t, []string{names["10.0.4.3"], node.Name}, []string{node.Name, pod.Spec.NodeName})
	network := netip.MustParsePrefix(node.Spec.PodCIDR)
	assert.True(t, network.Contains(netip.MustParseAddr(pod.Status.PodIP)))
	assert.False(t, network.Contains(netip.MustParseAddr(pod.Status.HostIP)))
	assert.True(t, netip.MustParseAddr(pod.Status.PodIPs[0].IP).Is6())
	assert.Equal(t, "127.0.0.1", pod.Spec.HostAliases[0].IP)
}
