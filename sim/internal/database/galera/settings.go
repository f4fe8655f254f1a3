package galera

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// settings is the configuration of a member.
type settings struct {
	listed   []string
	begins   string
	beginner string // begins, in words
	bitnami  bool
	first    string // the member that a start script prefers
	unsafely bool   // the script sets safe_to_bootstrap itself

	suspectTicks, inactiveTicks, waitTicks int

	recovery       bool // pc.recovery
	flushesCommits bool
	donorBlocks    bool
	gcacheSize     int
}

var (
	// How start scripts overwrite safe_to_bootstrap, and how Bitnami's chart names the ordinal that begins.
	setsSafe      = lazy.Regexp(`sed .*safe_to_bootstrap.*1`)
	bootstrapFrom = lazy.Regexp(`NODE_ID"? -eq "?(\d+)`)
	// How a script asks whether another member is there.
	looksAround = lazy.Regexp(`\b(getent|nslookup|dig|ping -|nc -|(mysql|mariadb)(-?admin)? .*(-h|--host))|/dev/tcp/`)
)

// readSettings takes the defaults from gcomm/src/defaults.cpp.
func readSettings(n *member.Node) settings {
	told, options := n.Host.Configuration(), lang.Settings[lang.GaleraSettings](&n.Options)
	suspect := cmp.Or(options.SuspectTimeout, period(told, "evs.suspect_timeout", 5*time.Second))
	s := settings{
		listed:        n.Listed(),
		begins:        cmp.Or(options.Begins, whoBegins(told, n.Pod)),
		unsafely:      options.ForceBootstrap || Forces(told),
		suspectTicks:  int(suspect / checkPeriod),
		inactiveTicks: int(max(period(told, "evs.inactive_timeout", 15*time.Second), suspect+5*joinRetransTime) / checkPeriod),
		waitTicks:     int(period(told, "pc.wait_prim_timeout", 30*time.Second) / checkPeriod),
		recovery:      told.On(true, "pc.recovery"),
		gcacheSize:    size(told.Setting("gcache.size"), 128<<20),

		flushesCommits: options.FlushLog == lang.FlushCommit || options.FlushLog == "" && told.Number(1, "innodb_flush_log_at_trx_commit")%2 == 1,
		// MariaDB's default method is rsync. Bitnami's and Percona's images use a backup tool, which lets the donor go on.
		donorBlocks: !strings.Contains(cmp.Or(told.Setting("sst_method"), n.Image()), "backup") &&
			(told.Setting("sst_method") != "" || !workload.Configuration(n.Image()).Mentions("bitnami", "percona")),
	}
	s.beginner = mysqld.Beginner(s.begins, options.Begins)
	s.bitnami = told.Mentions("mariadb_galera_") || strings.Contains(n.Image(), "bitnami")
	ordinal := strconv.Itoa(n.Database[0].Start)
	if named := bootstrapFrom.FindStringSubmatch(string(told)); named != nil {
		ordinal = named[1]
	}
	s.first = trace.Name(n.Pod.Namespace, n.Set.Name+"-"+ordinal)
	return s
}

// Forces reports whether a start script sets safe_to_bootstrap itself.
func Forces(told workload.Configuration) bool {
	return told.On(false, "force_safetobootstrap") || setsSafe.MatchString(string(told))
}

// whoBegins reads a start script (bitnami/containers: libmariadbgalera.sh; kubernetes/contrib: peer-finder).
func whoBegins(told workload.Configuration, pod *corev1.Pod) string {
	script := told.Mentions("wsrep-new-cluster", "galera_new_cluster") || told.Setting("wsrep_cluster_address") == "gcomm://"
	switch {
	case mysqld.Operated(pod):
		return lang.BeginsOperator
	case told.On(false, "galera_cluster_bootstrap") || told.On(false, "force_safetobootstrap"):
		return lang.BeginsFirst
	case told.Mentions("mariadb_galera_", "peer-finder", "peer-list", "k8s_service_name", "pxc_service"):
		return lang.BeginsAlone
	case script && told.Mentions("safe_to_bootstrap") && !setsSafe.MatchString(string(told)):
		return lang.BeginsLast
	case script && looksAround.MatchString(string(told)):
		return lang.BeginsFirstAlone
	case told.Mentions("wsrep-new-cluster", "galera_new_cluster"):
		return lang.BeginsFirst
	}
	return lang.BeginsPerson
}

// period reads a duration like PT1M30S.
func period(told workload.Configuration, name string, usual time.Duration) time.Duration {
	if d, err := time.ParseDuration(strings.TrimPrefix(strings.ToLower(told.Setting(name)), "pt")); err == nil && d > 0 {
		return d
	}
	return usual
}

// size reads an amount like 128M.
func size(text string, usual int) int {
	digits := strings.TrimRight(strings.ToUpper(text), "KMG")
	n, err := strconv.ParseUint(digits, 10, 31)
	if err != nil {
		return usual
	}
	return int(n) << map[string]int{"K": 10, "M": 20, "G": 30}[strings.ToUpper(text[len(digits):])]
}

// Asks reports whether a probe needs a Synced member of the Primary component. Percona's liveness-check.sh does not, and neither does a ping.
func (s *Server) Asks(probe *corev1.Probe) bool {
	return mysqld.ProbeText(probe).Mentions("galera_online", "wsrep_ready", "wsrep_local_state", "wsrep_cluster_status", "clustercheck", "readiness-check",
		"/readiness")
}

// Ready also fails while the port is closed.
func (s *Server) Ready() error {
	if s.Options.Ready != scenarios.ReadyProcess && s.refuses(s.Spec().ReadinessProbe) {
		return workload.ErrRefused
	}
	return s.Node.Ready()
}

// Probed also fails while the port is closed, which is how a liveness probe kills a long state transfer.
func (s *Server) Probed(probe *corev1.Probe) error {
	if s.refuses(probe) {
		return workload.ErrRefused
	}
	return s.Node.Probed(probe)
}

// refuses reports whether a probe connects to the server before that has opened its port. The probes of operators make allowances.
func (s *Server) refuses(probe *corev1.Probe) bool {
	switch {
	case s.listening || probe == nil:
		return false
	case probe.TCPSocket != nil:
		return probe.TCPSocket.Port.IntValue() != 4567 && probe.TCPSocket.Port.StrVal != "galera"
	}
	text := mysqld.ProbeText(probe)
	return probe.Exec != nil && text.Mentions("mysql", "mariadb", "--connect") && !text.Mentions("pgrep", "pidof", "sst_in_progress", "liveness-check")
}
