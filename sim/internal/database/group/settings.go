package group

import (
	"cmp"
	"regexp"
	"strconv"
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

// settings is the configuration of a server.
type settings struct {
	listed        []string
	begins, first string
	beginner      string // begins, in words
	weight        int

	startsOnBoot, readOnly, aborts         bool
	expelTicks, majorityTicks, rejoinTries int
}

// How a script bootstraps, and how it asks whether a group is there.
var (
	bootstraps  = lazy.Regexp(`(?i)bootstrap.group\s*=\s*['"]?(on|1|true)`)
	looksAround = lazy.Regexp(`(?i)replication_group_members|getCluster`)
)

// readSettings takes the defaults from the manual: Group Replication System Variables.
func readSettings(n *member.Node) settings {
	told, options := n.Host.Configuration(), lang.Settings[lang.GroupSettings](&n.Options)
	s := settings{
		listed:        n.Listed(),
		begins:        cmp.Or(options.Begins, whoBegins(told, n.Pod)),
		first:         trace.Name(n.Pod.Namespace, n.Set.Name+"-"+strconv.Itoa(n.Database[0].Start)),
		weight:        weightOf(told, n.Pod.Name),
		startsOnBoot:  told.On(true, "group_replication_start_on_boot") || told.Mentions(start),
		readOnly:      options.SuperReadOnly || told.On(false, "super_read_only"),
		aborts:        told.Setting("group_replication_exit_state_action") == "ABORT_SERVER",
		expelTicks:    cmp.Or(int((options.ExpelTimeout+time.Second-1)/time.Second), told.Number(5, "group_replication_member_expel_timeout")),
		majorityTicks: told.Number(0, "group_replication_unreachable_majority_timeout"),
		rejoinTries:   told.Number(3, "group_replication_autorejoin_tries"),
	}
	s.beginner = mysqld.Beginner(s.begins, options.Begins)
	if s.begins == lang.BeginsOperator {
		s.startsOnBoot, s.readOnly = true, true
	}
	return s
}

// weightOf returns the weight from a line that names the pod, as in a script's case statement, or else the one that all have.
func weightOf(told workload.Configuration, pod string) int {
	const name = "group_replication_member_weight"
	own := regexp.MustCompile(`\b` + regexp.QuoteMeta(pod) + `\b.*member.weight.*`).FindString(string(told))
	others := regexp.MustCompile(`.*-\d+\b.*member.weight.*`).ReplaceAllString(string(told), "")
	return workload.Configuration(own).Number(workload.Configuration(others).Number(50, name), name)
}

func whoBegins(told workload.Configuration, pod *corev1.Pod) string {
	switch {
	case mysqld.Operated(pod):
		return lang.BeginsOperator
	case !bootstraps.MatchString(string(told)) || told.Mentions("docker-entrypoint-initdb"): // those scripts run only on an empty volume
		return lang.BeginsPerson
	case looksAround.MatchString(string(told)):
		return lang.BeginsFirstAlone
	}
	return lang.BeginsFirst
}

// Asks reports whether a probe looks at the member's state in the group, as the readiness probes of operators do.
func (s *Server) Asks(probe *corev1.Probe) bool {
	return mysqld.ProbeText(probe).Mentions("member_state", "replication_group_members", "readinessprobe.sh", "healthcheck readiness")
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
