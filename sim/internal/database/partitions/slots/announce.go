package slots

import (
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/internal/workload"
)

// Announced is what a member tells the others to find it by. Only cluster-announce-ip reaches the cluster bus, and it works with a short host name
// (github.com/redis/redis/issues/4289). cluster-announce-hostname is for clients alone (github.com/redis/redis/issues/11914).
type Announced int

const (
	Address Announced = iota // that of its pod, as by default
	Name                     // a host name
	Unread                   // something that the manifest does not show: it is assumed to outlive the pod
)

var (
	ownAddress = lazy.Regexp("(?i)^(?:\\$\\(|`)(?:hostname +-i|ip |ifconfig|getent)")
	hostName   = lazy.Regexp(`(?i)^[a-z]|hostname|pod_?name|fqdn|\.svc|^\$[({]?\w+[)}]?\.[a-z$]`)
	variable   = lazy.Regexp(`^\$[({]?(\w+)[)}]?$`)
	podAddress = lazy.Regexp(`(?i)pod_?ip|^(?:my_?|local_?)?ip$`)
)

// Announces reads cluster-announce-ip, and follows the variables in it.
func Announces(told workload.Configuration, env []corev1.EnvVar) Announced {
	const deepest = 3
	setting := "cluster-announce-ip"
	if told.Setting(setting) == "" {
		return Address
	}
	for range deepest {
		line, _ := told.Line(setting)
		value := told.Setting(setting)
		_, noAddress := netip.ParseAddr(value)
		found := variable.FindStringSubmatch(value)
		switch {
		case noAddress == nil, ownAddress.MatchString(line), found != nil && isPodAddress(found[1], env):
			return Address
		case hostName.MatchString(value):
			return Name
		case found == nil:
			return Unread
		}
		setting = found[1]
	}
	return Unread
}

// isPodAddress reports whether a variable has the address of the pod, by its source or its name.
func isPodAddress(name string, env []corev1.EnvVar) bool {
	return podAddress.MatchString(name) || slices.ContainsFunc(env, func(v corev1.EnvVar) bool {
		return strings.EqualFold(v.Name, name) && v.ValueFrom != nil && v.ValueFrom.FieldRef != nil && strings.HasPrefix(v.ValueFrom.FieldRef.FieldPath, "status.")
	})
}
