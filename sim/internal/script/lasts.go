package script

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/software/settings"
	"statefulsim/scenarios/software/shell"
)

// proxies are programs that pass on connections for as long as they run. Their images start them with whatever arguments a container has.
var proxies = map[string]bool{"cloud-sql-proxy": true, "cloud_sql_proxy": true, "gce-proxy": true, "alloydb-auth-proxy": true, "envoy": true, "proxyv2": true,
	"pilot-agent": true, "linkerd2-proxy": true, "pgbouncer": true, "pgcat": true, "odyssey": true, "proxysql": true, "haproxy": true,
	"stunnel": true, "oauth2-proxy": true}

// daemons are other programs that serve until they are stopped, and the images named after them.
var daemons = map[string]bool{"postgres": true, "postgresql": true, "mysql": true, "mysqld": true, "mariadb": true, "mariadbd": true, "mongo": true, "mongod": true,
	"redis": true, "redis-server": true, "valkey": true, "valkey-server": true, "memcached": true, "nginx": true, "httpd": true, "traefik": true, "caddy": true,
	"fluentd": true, "fluent-bit": true, "filebeat": true, "promtail": true, "vector": true, "crond": true}

// clientsToo are the images whose programs of the same name are clients: "mysql -e …" ends.
var clientsToo = map[string]bool{"mysql": true, "mariadb": true, "mongo": true}

// Lasts reports whether a container runs until it is stopped, as far as its command, its image, its ports and its readiness probe tell. A Job is not complete
// before all main containers of its pod have ended (kubernetes.io/docs/concepts/workloads/pods/sidecar-containers, "Jobs with sidecar containers").
func Lasts(pod *corev1.PodSpec, spec *corev1.Container, env Environment, beside ...Environment) bool {
	shares := pod.ShareProcessNamespace != nil && *pod.ShareProcessNamespace
	if slices.ContainsFunc(beside, func(other Environment) bool {
		// quitquitquit is the path that ends the Cloud SQL Auth Proxy and Istio's agent.
		s := other.script()
		return s.Requests("quitquitquit") || shares && s.Runs("kill", "pkill", "killall")
	}) {
		return false
	}
	if len(spec.Command) > 0 {
		return endless(spec, env.Command)
	}
	image := imageref.Parse(spec.Image).Name
	switch own := len(env.Command) == 0 || strings.HasPrefix(env.Command[0], "-"); {
	case proxies[image], own && daemons[image]:
		return true
	case own:
		return len(spec.Ports) > 0 || spec.ReadinessProbe != nil
	default: // the entrypoints of official images run arguments that are a command
		return endless(spec, env.Command)
	}
}

// endless reports whether a command has a way that never ends, and none that ends with success.
func endless(spec *corev1.Container, command []string) (is bool) {
	for _, way := range settings.Alone(spec).Try(settings.Trial{Container: spec.Name, Command: command}) {
		holds := slices.ContainsFunc(way.Commands, holdsUp)
		if !holds && way.Status == 0 {
			return false
		}
		is = is || holds
	}
	return is
}

// holdsUp reports whether a script never gets beyond a command.
func holdsUp(c settings.Command) bool {
	switch name := c.Program(); {
	case c.Background || c.Limited:
		return false
	case c.Endless:
		return true
	case name == "sleep":
		return shell.Duration(c.Words[1:]...) == shell.Forever
	case name == "tail":
		return slices.ContainsFunc(c.Words[1:], following.MatchString)
	default:
		return proxies[name] || daemons[name] && !clientsToo[name]
	}
}

// following matches the options with which tail waits for more.
var following = lazy.Regexp(`^(-[a-zA-Z]*[fF].*|--follow.*)$`)

// Copies reports whether one of these containers copies or restores a database.
func Copies(all []Environment) bool {
	return slices.ContainsFunc(all, func(e Environment) bool { return (&Program{env: e}).uses(e.Command, databaseTools) })
}
