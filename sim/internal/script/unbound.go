package script

import (
	"statefulsim/controller/lazy"
	"statefulsim/sim/trace"
)

// unbound is what a shell says of a variable that is not set, after set -u.
const unbound = "unbound variable"

var (
	// usualVariable matches what shells, runtimes and Docker's official images set (bash(1), "Shell Variables"; the Dockerfiles of docker-library).
	usualVariable = lazy.Regexp(`^(PATH|HOME|HOSTNAME|LANG|E?UID|GROUPS|SHELL(OPTS)?|SHLVL|TERM|SECONDS|LINENO|FUNCNAME|OPT(IND|ERR)|(OS|HOST|MACH)TYPE|SRANDOM|PS\d|_|` +
		`PGDATA|MONGO_(PACKAGE|REPO)|(BASH|EPOCH|KUBERNETES_).*|.*_(VERSION|MAJOR))$`)
	// serviceVariable matches what the kubelet may set for a Service (pkg/kubelet/envvars/envvars.go:FromServices).
	serviceVariable = lazy.Regexp(`_SERVICE_HOST$|_PORT($|_)`)
)

// mayBeSet reports whether the real container may have a variable that the manifests do not set, and at which set -u would end the script. It says what it assumes.
func (s *session) mayBeSet(name string) bool {
	p, spec := s.p, s.p.container()
	switch {
	case spec == nil || usualVariable.MatchString(name):
	case p.env.Partial || p.unread || s.doubts || s.within != nil || len(spec.Command) == 0 || serviceVariable.MatchString(name): // an entry point can set variables, too
		p.assumes(name + " is assumed to be set, although the manifests do not show that: otherwise set -u ends the script")
	case p.isPlain():
		return false
	default:
		p.tellOnce(trace.VerbSkip, trace.ReasonUndecided, "set -u ends the script with \""+name+": "+unbound+"\" unless the image sets that variable, which is not simulated. Set it in env")
	}
	return true
}
