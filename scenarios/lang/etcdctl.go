package lang

import (
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
)

// endpoints find whom etcdctl asks.
var endpoints = lazy.Regexp(`(?:--endpoints|ETCDCTL_ENDPOINTS)[=\s]+(\S+)`)

// firstPart is what an address has before its first dot or its port.
var firstPart = lazy.Regexp(`^[^.:/]*`)

// AsksEtcd returns whom a probe asks with "etcdctl endpoint health", by the first part of each name, which is that of a pod; all says that it asks every member. The command
// fails as soon as one of them does not answer well (etcd-io/etcd: etcdctl/ctlv3/command/ep_command.go, epHealthCommandFunc).
func AsksEtcd(c *corev1.Container, probe *corev1.Probe) (asked []string, all bool) {
	if probe == nil || probe.Exec == nil {
		return nil, false
	}
	asks := strings.Join(probe.Exec.Command, " ")
	if !strings.Contains(asks, "etcdctl") || !strings.Contains(asks, "endpoint health") {
		return nil, false
	}
	for _, v := range c.Env {
		asks = strings.NewReplacer("$("+v.Name+")", v.Value, "${"+v.Name+"}", v.Value, "$"+v.Name, v.Value).Replace(asks)
		if v.Name == "ETCDCTL_ENDPOINTS" && !endpoints.MatchString(asks) {
			asks += " --endpoints=" + v.Value
		}
	}
	if found := endpoints.FindStringSubmatch(asks); found != nil {
		for address := range strings.SplitSeq(strings.Trim(found[1], `"'`), ",") {
			if _, after, is := strings.Cut(address, "://"); is {
				address = after
			}
			asked = append(asked, firstPart.FindString(address))
		}
	}
	return asked, strings.Contains(asks, "--cluster")
}
