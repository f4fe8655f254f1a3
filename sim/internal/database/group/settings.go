package group

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/imageref"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/mysqld"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// settings is the configuration of a server.
type settings struct {
	listed        []string
	begins, first string
	beginner      string // begins, in words
	weight        int
	setsUp        bool // a script or an operator prepares an empty server for the group
	plainImage    bool // the image is known not to

	startsOnBoot, readOnly, aborts         bool
	expelTicks, majorityTicks, rejoinTries int
}

// bootstraps reports whether a script sends the statement that begins a group.
func bootstraps(script workload.Script) bool {
	return slices.ContainsFunc(script.Values("bootstrap_group"), func(value string) bool {
		return workload.On(value, false)
	})
}

// readSettings takes the defaults from the manual: Group Replication System Variables.
func readSettings(n *member.Node) settings {
	config, options := withStatements(mysqld.Variables(n.Host.Settings())), lang.Settings[lang.GroupSettings](&n.Options)
	s := settings{
		listed:        n.Listed(),
		begins:        cmp.Or(options.Begins, whoBegins(config, n.Pod)),
		first:         trace.Name(n.Pod.Namespace, n.Set.Name+"-"+strconv.Itoa(n.Database[0].Start)),
		weight:        config.Number(50, "group_replication_member_weight"),
		startsOnBoot:  config.On(true, "group_replication_start_on_boot") || config.Start().Sends(start),
		readOnly:      options.SuperReadOnly || config.On(false, "super_read_only"),
		aborts:        config.Text("group_replication_exit_state_action") == "ABORT_SERVER",
		expelTicks:    cmp.Or(int((options.ExpelTimeout+time.Second-1)/time.Second), config.Number(5, "group_replication_member_expel_timeout")),
		majorityTicks: config.Number(0, "group_replication_unreachable_majority_timeout"),
		rejoinTries:   config.Number(3, "group_replication_autorejoin_tries"),
	}
	s.beginner = mysqld.Beginner(s.begins, options.Begins)
	s.setsUp = s.begins != lang.BeginsPerson || config.Start().Sends(start, "group_replication_recovery", "addInstance") || hasInitScripts(config)
	s.plainImage = imageref.Parse(n.Image()).Name == "mysql"
	if s.begins == lang.BeginsOperator {
		s.startsOnBoot, s.readOnly = true, true
	}
	return s
}

// hasInitScripts reports whether the image's entrypoint runs anything on an empty volume.
func hasInitScripts(config *workload.Settings) bool {
	way := config.Ways[0].Way
	return way != nil && len(way.Files.Glob("/docker-entrypoint-initdb.d/*")) > 0
}

// withStatements adds the variables that a script sets alike for all pods once the server runs.
func withStatements(config *workload.Settings) *workload.Settings {
	for _, name := range []string{"exit_state_action", "member_expel_timeout", "unreachable_majority_timeout", "autorejoin_tries", "start_on_boot"} {
		if value := config.Start().Of("mysql", "mysqlsh").Value(name); value != "" {
			config = config.With("group_replication_" + name + "=" + value)
		}
	}
	return config
}

// whoBegins leaves out the scripts in /docker-entrypoint-initdb.d, which run only on an empty volume.
func whoBegins(config *workload.Settings, pod *corev1.Pod) string {
	switch start := config.Start(); {
	case mysqld.Operated(pod):
		return lang.BeginsOperator
	case !bootstraps(start) && !mysqld.Variables(config.Of(config.First)).On(false, "group_replication_bootstrap_group"):
		return lang.BeginsPerson
	case start.Sends("replication_group_members", "getCluster"):
		return lang.BeginsFirstAlone
	}
	return lang.BeginsFirst
}

// Asks reports whether a probe looks at the member's state in the group, as the readiness probes of operators do.
func (s *Server) Asks(probe *corev1.Probe) bool {
	asked := s.Host.Settings().Probe(probe)
	return asked.Reads("member_state", "replication_group_members") ||
		asked.Runs("readinessprobe.sh", "healthcheck readiness")
}

// Ready passes for a member in a minority, whose MEMBER_STATE is still ONLINE.
func (s *Server) Ready() error {
	if s.state == online && s.Options.Ready != scenarios.ReadyLeader {
		return nil
	}
	return s.Node.Ready()
}

// Probed passes in the same case.
func (s *Server) Probed(probe *corev1.Probe) error {
	if s.state == online {
		return nil
	}
	return s.Node.Probed(probe)
}
