package galera

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	manifest "statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// settings is the configuration of a member.
type settings struct {
	listed      []string
	begins      string
	beginner    string // begins, in words
	first       string // the member that a start script prefers
	unsafely    bool   // the script sets safe_to_bootstrap itself
	foundsEmpty bool   // the script bootstraps whenever the first member has no data, without looking for the others

	suspectTicks, inactiveTicks, waitTicks int

	recovery       bool // pc.recovery
	flushesCommits bool
	donorBlocks    bool
	gcacheSize     int
}

// readSettings takes the defaults from gcomm/src/defaults.cpp.
func readSettings(n *member.Node) settings {
	config, options := mysqld.Variables(n.Host.Settings()), lang.Settings[lang.GaleraSettings](&n.Options)
	suspect := cmp.Or(options.SuspectTimeout, period(config, "evs.suspect_timeout", 5*time.Second))
	first := founder(config, n.Database[0].Replicas)
	s := settings{
		listed:        n.Listed(),
		begins:        cmp.Or(options.Begins, whoBegins(first, n.Pod)),
		first:         trace.Name(n.Pod.Namespace, n.Set.Name+"-"+strconv.Itoa(first.Ordinal)),
		unsafely:      options.ForceBootstrap || forces(first),
		suspectTicks:  int(suspect / checkPeriod),
		inactiveTicks: int(max(period(config, "evs.inactive_timeout", 15*time.Second), suspect+5*joinRetransTime) / checkPeriod),
		waitTicks:     int(period(config, "pc.wait_prim_timeout", 30*time.Second) / checkPeriod),
		recovery:      config.On(true, "pc.recovery"),
		gcacheSize:    size(config.Text("gcache.size"), 128<<20),

		flushesCommits: options.FlushLog == lang.FlushCommit || options.FlushLog == "" && config.Number(1, "innodb_flush_log_at_trx_commit")%2 == 1,
	}
	s.beginner = mysqld.Beginner(s.begins, options.Begins)
	if s.foundsEmpty = s.begins == lang.BeginsPerson && whoBegins(first, n.Pod) == lang.BeginsPerson && foundsWhenEmpty(first); s.foundsEmpty {
		s.beginner = "the first member, whenever its volume is empty (inferred from the manifest)"
	}
	// MariaDB's default method is rsync. Bitnami's and Percona's images use a backup tool, which lets the donor go on.
	method := config.Text("wsrep_sst_method")
	withTool := strings.Contains(n.Image(), "bitnami") || strings.Contains(n.Image(), "percona")
	s.donorBlocks = !strings.Contains(method, "backup") && (method != "" || !withTool)
	return s
}

// The switches of Bitnami's image (bitnami/containers: libmariadbgalera.sh).
const (
	bootstrapVariable = "MARIADB_GALERA_CLUSTER_BOOTSTRAP"
	forceVariable     = "MARIADB_GALERA_FORCE_SAFETOBOOTSTRAP"
)

func ofBitnami(config *workload.Settings) bool {
	return slices.ContainsFunc(config.Ways[0].Env.Names(), func(name string) bool { return strings.HasPrefix(name, "MARIADB_GALERA_") })
}

// founder returns the settings of the pod for which a script turns on Bitnami's switch, or else those of the first pod.
func founder(config *workload.Settings, replicas int) *workload.Settings {
	for i := range replicas {
		if pod := config.Of(config.First + i); workload.On(pod.Variable(bootstrapVariable), false) {
			return pod
		}
	}
	return config.Of(config.First)
}

// forces reports whether a start script sets safe_to_bootstrap itself.
func forces(config *workload.Settings) bool {
	return workload.On(config.Variable(forceVariable), false) || setsSafe(config.Start())
}

func setsSafe(start workload.Script) bool {
	edits := start.Of("sed")
	return edits.LooksFor("safe_to_bootstrap") && edits.LooksFor("1")
}

// looksAround reports whether a script asks for other members.
func looksAround(start workload.Script) bool {
	return start.Runs("getent", "nslookup", "dig", "ping", "nc") || start.Connects() ||
		start.Of(clients...).HasOption("-h*", "--host")
}

var clients = []string{"mysql", "mysqladmin", "mariadb", "mariadb-admin"}

func foundsCluster(start workload.Script) bool {
	return start.HasOption("--wsrep-new-cluster") || start.Runs("galera_new_cluster")
}

// whoBegins reads the start of the founder (kubernetes/contrib: peer-finder; percona/percona-docker: the entrypoints of XtraDB Cluster).
func whoBegins(first *workload.Settings, pod *corev1.Pod) string {
	start := first.Start()
	founds := first.Has("wsrep-new-cluster") || foundsCluster(start)
	script := founds || first.Sometimes("wsrep_cluster_address", "gcomm://")
	switch {
	case mysqld.Operated(pod):
		return lang.BeginsOperator
	case workload.On(first.Variable(bootstrapVariable), false) || workload.On(first.Variable(forceVariable), false):
		return lang.BeginsFirst
	case ofBitnami(first) || start.Of("peer-finder", "peer-list") != nil || first.Variable("K8S_SERVICE_NAME", "PXC_SERVICE") != "":
		return lang.BeginsAlone
	case script && start.LooksFor("safe_to_bootstrap") && !setsSafe(start):
		return lang.BeginsLast
	case script && looksAround(start):
		return lang.BeginsFirstAlone
	case founds && !foundsWhenEmpty(first):
		return lang.BeginsFirst
	}
	return lang.BeginsPerson
}

// foundsWhenEmpty reports whether a later start bootstraps, but only if a file on the volume is missing.
func foundsWhenEmpty(first *workload.Settings) bool {
	founding := slices.DeleteFunc(slices.Clone(first.Restarts()), func(way *manifest.Way) bool {
		return !foundsCluster(manifest.ScriptOf([]*manifest.Way{way}))
	})
	return len(founding) > 0 && !slices.ContainsFunc(founding, func(way *manifest.Way) bool { return len(way.Absent) == 0 })
}

// period reads a duration like PT1M30S.
func period(config *workload.Settings, name string, usual time.Duration) time.Duration {
	if d, err := time.ParseDuration(strings.TrimPrefix(strings.ToLower(config.Text(name)), "pt")); err == nil && d > 0 {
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
	asked := s.Host.Settings().Probe(probe)
	return asked.Reads("wsrep_ready", "wsrep_local_state*", "wsrep_cluster_status") ||
		asked.HasOption("--galera_online") ||
		asked.Runs("clustercheck*", "readiness-check*", "readiness*") || asked.Requests("readiness")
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
	asked := s.Host.Settings().Probe(probe)
	connects := asked.Runs(clients...) || asked.Runs("healthcheck.sh", "readiness-check*")
	return connects && !asked.Runs("pgrep", "pidof", "liveness-check*") && !asked.Touches("sst_in_progress")
}
