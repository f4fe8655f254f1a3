package script

import (
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"mvdan.cc/sh/v3/syntax"

	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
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
		script := strings.Join(other.Command, " ")
		return strings.Contains(script, "quitquitquit") || shares && signals.MatchString(script)
	}) {
		return false
	}
	if len(spec.Command) > 0 {
		return (&Program{env: env}).reading().endless(env.Command, 0)
	}
	image := imageref.Parse(spec.Image).Name
	switch own := len(env.Command) == 0 || strings.HasPrefix(env.Command[0], "-"); {
	case proxies[image], own && daemons[image]:
		return true
	case own:
		return len(spec.Ports) > 0 || spec.ReadinessProbe != nil
	default: // the entrypoints of official images run arguments that are a command
		return (&Program{env: env}).reading().endless(env.Command, 0)
	}
}

// signals matches how a script ends a program beside it, if the containers share their processes. Otherwise it asks for that: quitquitquit is the path of
// the Cloud SQL Auth Proxy and of Istio's agent.
var signals = lazy.Regexp(`\b(pkill|killall|kill)\b`)

// endless reports whether a command never ends by itself.
func (r *reading) endless(words []string, depth int) bool {
	if len(words) == 0 || depth == deepest || path.Base(words[0]) == "timeout" {
		return false
	}
	if launched, of := shell.Launched(words); of {
		return r.endless(launched, depth+1)
	}
	if script, is := shell.Invoked(words); is {
		if !r.SpendEach(len(script.Text)+shell.Step/4, 4) {
			return false
		}
		file, err := shell.Parse(script.Text)
		return err == nil && r.anyEndless(file.Stmts, depth+1)
	}
	switch name := path.Base(words[0]); name {
	case "sleep":
		return slices.ContainsFunc(words[1:], isForever)
	case "tail":
		return slices.ContainsFunc(words[1:], func(w string) bool { return following.MatchString(w) })
	default:
		return proxies[name] || daemons[name] && !clientsToo[name]
	}
}

// isForever reports whether sleep never ends (GNU coreutils: it takes what strtod does, and so "infinity").
func isForever(length string) bool {
	length = strings.ToLower(length)
	return length == "infinity" || length == "inf"
}

// following matches the options with which tail waits for more.
var following = lazy.Regexp(`^(-[a-zA-Z]*[fF].*|--follow.*)$`)

// anyEndless reports whether a script does not get beyond one of its statements. Those in the background do not hold it up.
func (r *reading) anyEndless(all []*syntax.Stmt, depth int) bool {
	return slices.ContainsFunc(all, func(st *syntax.Stmt) bool {
		if st.Background {
			return false
		}
		switch c := st.Cmd.(type) {
		case *syntax.CallExpr:
			return len(c.Args) > 0 && r.endless(r.Texts(c.Args, r.p.env.Vars, nil), depth)
		case *syntax.Block:
			return r.anyEndless(c.Stmts, depth)
		case *syntax.Subshell:
			return r.anyEndless(c.Stmts, depth)
		case *syntax.BinaryCmd:
			return r.anyEndless([]*syntax.Stmt{c.X}, depth) || c.Op != syntax.OrStmt && r.anyEndless([]*syntax.Stmt{c.Y}, depth)
		case *syntax.WhileClause:
			return isAlways(c) && !shell.Leaves(c.Do...) || r.anyEndless(c.Do, depth)
		}
		return false
	})
}

// isAlways reports whether the condition of a loop is always met.
func isAlways(c *syntax.WhileClause) bool {
	if len(c.Cond) != 1 {
		return false
	}
	call, is := c.Cond[0].Cmd.(*syntax.CallExpr)
	if !is || len(call.Args) == 0 {
		return false
	}
	name := call.Args[0].Lit()
	return !c.Until && (name == "true" || name == ":") || c.Until && name == "false"
}

// Copies reports whether one of these containers copies or restores a database.
func Copies(all []Environment) bool {
	return slices.ContainsFunc(all, func(e Environment) bool { return (&Program{env: e}).uses(e.Command, databaseTools) })
}
