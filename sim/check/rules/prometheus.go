package rules

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
)

var (
	prometheusData    = lazy.Regexp(`--storage\.tsdb\.path=(\S+)`)
	prometheusVersion = lazy.Regexp(`:v?([0-9]+)\.([0-9]+)`)
	boundlessSize     = lazy.Regexp(`(?i)--storage\.tsdb\.retention\.size[=\s]0[kmgtpe]?i?b?(?:\s|$)`) // as by default (prometheus/prometheus: cmd/prometheus/main.go)
)

// prometheus reports whether the set runs it with a disk of its own for each pod.
func (s *subject) prometheus() bool {
	program, _ := s.Recognised(s.Set)
	return program != nil && program.Name == software.Prometheus && len(s.Spec.VolumeClaimTemplates) > 0
}

// withImage is what nobody knows of a container that has no arguments, and whose image is not known.
const withImage = "which arguments the image passes to its server: args replaces them"

// retentionWithoutSize finds Prometheus that deletes data by their age alone: by default after 15 days, however large they are
// (https://prometheus.io/docs/prometheus/latest/storage/#operational-aspects). The flag is there since 2.7.
func retentionWithoutSize(s *subject) []Spot {
	c := MainContainer(s.Set)
	if at := s.dataTemplate(); at >= 0 && s.keepsAll() != "" {
		claim := &s.Spec.VolumeClaimTemplates[at]
		found := within(s.container(), fmt.Sprintf("Kafka deletes messages only if their topic sets a retention, however full the volume %s of %s gets", claim.Name, claim.Spec.Resources.Requests.Storage()),
			"# "+s.keepsAll()+" is -1 and log.retention.bytes sets no limit: set one of them")
		found[0].Why, found[0].Unknown = "Once the disk is full, the broker stops.", "how long the messages are needed"
		return found
	}
	if !s.prometheus() || software.Mentions(boundlessSize.ReplaceAllString(s.Manifests.said(s.Set), ""), []string{"retention.size", "--agent", "enable-feature=agent"}) {
		return nil
	}
	if version := prometheusVersion.FindStringSubmatch(c.Image); version != nil {
		major, _ := strconv.Atoi(version[1])
		minor, _ := strconv.Atoi(version[2])
		if major < 2 || major == 2 && minor < 7 {
			return nil
		}
	}
	data := "/prometheus"
	if told := prometheusData.FindStringSubmatch(strings.Join(slices.Concat(c.Command, c.Args), "\n")); told != nil {
		data = told[1]
	}
	mount := slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool {
		return strings.HasPrefix(data+"/", strings.TrimSuffix(m.MountPath, "/")+"/")
	})
	at := slices.IndexFunc(s.Spec.VolumeClaimTemplates, func(claim corev1.PersistentVolumeClaim) bool {
		return mount >= 0 && claim.Name == c.VolumeMounts[mount].Name
	})
	if at < 0 {
		return nil
	}
	const mebi = 1 << 20
	size := s.Spec.VolumeClaimTemplates[at].Spec.Resources.Requests.Storage()
	most := fmt.Sprintf("--storage.tsdb.retention.size=%dMB", size.Value()/mebi*4/5)
	found := within(s.container(), fmt.Sprintf("Prometheus deletes data by age only, however full the volume %s of %s gets", c.VolumeMounts[mount].Name, size), "args: [..., "+most+"]")
	switch flags, known := software.Arguments(c); {
	case !known:
		found[0].Unknown = withImage
	case len(flags) > 0 && len(c.Command) == 0 && !slices.ContainsFunc(flags, func(flag string) bool { return !strings.HasPrefix(flag, "--") }):
		flags = slices.DeleteFunc(flags, func(flag string) bool { return boundlessSize.MatchString(flag) })
		found[0].YAML = "args: " + listOf(append(flags, most))
	default:
		found[0].Unknown = "where its flags are set"
	}
	return found
}

var (
	// retained finds how long Kafka keeps messages. Of several settings that of the smallest unit counts, and -1 is for ever (apache/kafka: KafkaConfig.scala, getLogRetentionTimeMillis).
	retained = lazy.Regexp(`log[._]retention[._](hours|minutes|ms)["']?[\s:=]+["']?(-1\b)?`)
	// limited finds what else lets it delete some. A log.retention.bytes of -1 is no limit, and the default.
	limited = lazy.Regexp(`log[._]retention[._]bytes["']?[\s:=]+["']?[^\s"'-]|cleanup[._]policy["']?[\s:=]+["']?[^\s"']*(?:compact|\$)`)
)

// keepsAll is the setting that does so; "" if there is none, or another one limits what is kept.
func (s *subject) keepsAll() string {
	program, _ := s.Recognised(s.Set)
	said := s.Manifests.said(s.Set)
	if program == nil || program.Name != "Kafka" || limited.MatchString(said) {
		return ""
	}
	told := map[string]string{}
	for _, found := range retained.FindAllStringSubmatch(said, -1) {
		told[found[1]] = found[2]
	}
	for _, unit := range []string{"ms", "minutes", "hours"} {
		if forever, is := told[unit]; is && forever == "" {
			return ""
		} else if is {
			return "log.retention." + unit
		}
	}
	return ""
}

// noTwin finds a Prometheus that is alone. Others collect the same for themselves (https://prometheus.io/docs/introduction/faq/#can-prometheus-be-made-highly-available).
func noTwin(s *subject) []Spot {
	if s.runs(software.Alertmanager) && identity.Replicas(s.StatefulSet) == 1 { // prometheus/alertmanager: README.md, "High Availability"
		return one("spec.replicas", "there is one replica, so no alerts are sent while it is down: clustered replicas (--cluster.peer) send each alert once", "")
	}
	if !s.prometheus() || identity.Replicas(s.StatefulSet) != 1 {
		return nil
	}
	if said := s.Manifests.said(s.Set); strings.Contains(said, "scrape_configs") && !software.Mentions(said, []string{"rule_files", "alerting", "alertmanagers"}) {
		return nil // no alerts are sent anyway
	}
	found := one("spec.replicas", "there is one replica, so no alerts fire while it is down", "replicas: 2    # each collects the same data separately")
	if s.anyone() {
		found[0].heed = "The new pod has no history, and a Service sends each query to either pod. Point dashboards at one pod, or merge both with a querier such as Thanos."
		found[0].Unknown = "which pod your dashboards should query"
	}
	return found
}
