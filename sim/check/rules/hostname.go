package rules

import (
	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
)

// fromHostname finds scripts that make a number of the end of the host name, as that of a pod has one: $((${HOSTNAME##*-} + 1)), --id=${HOSTNAME##*-}, [[ $(hostname) =~ -([0-9]+)$ ]].
var fromHostname = lazy.Regexp("(?:\\$\\(\\(\\s*|id[=\\s][\"']?)\\$\\{hostname##\\*-\\}|(?:\\$\\{?hostname\\}?|\\$\\(hostname\\)|`hostname`)[\"']?\\s+=~\\s+\\S*-\\(\\[0-9\\]\\+\\)\\$")

// longHostname is what keeps such a script from its number: with setHostnameAsFQDN the host name ends with the domain of the cluster
// (https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-sethostnameasfqdn-field).
func (m *Manifests) longHostname(s *Set) *software.Fault {
	pod, sub := &s.Spec.Template.Spec, &subject{s, m}
	if pod.SetHostnameAsFQDN == nil || !*pod.SetHostnameAsFQDN || s.Spec.ServiceName == "" || !fromHostname.MatchString(sub.serverTold()+"\n"+sub.prepared()) {
		return nil
	}
	return &software.Fault{Effect: software.Exits, Pod: "setHostnameAsFQDN: false", Says: "a script reads the pod's ordinal from the end of the host name, but with setHostnameAsFQDN the host name ends in the cluster domain",
		Why: "The script gets no number, so the server does not start."}
}
