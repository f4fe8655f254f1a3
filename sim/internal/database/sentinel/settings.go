package sentinel

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/single"
	"statefulsim/sim/internal/workload"
)

// settings come from the options, or else from the manifest, or else they are those of redis.conf and sentinel.conf.
type settings struct {
	persistence single.Persistence
	minReplicas int
	maxLag      time.Duration

	group                      string // the name under which the Sentinels know the primary
	quorum                     int
	downAfter, failoverTimeout time.Duration
	byName                     bool // Sentinels remember host names
	fixedID                    bool // a script gives each Sentinel the same ID at each start

	asks                    bool   // the start script asks a Sentinel for the primary
	handsOver               bool   // a preStop hook forces a failover
	redisFile, sentinelFile string // what keeps the rewritten files
}

var (
	monitorLine = lazy.Regexp(`(?m)\bsentinel monitor ([\w.-]+)?.* (\d+)["' \t]*(?:$|>|\\n)`)
	monitorsIP  = lazy.Regexp(`(?i)\bsentinel monitor \S+ ["']?(?:[0-9.]+|\$[{(]?(?:\w+_)?ip(?:_\w+)?[})]?)["']? `)
	downLine    = lazy.Regexp(`\bdown-after-milliseconds \S+ (\d+)`)
	timeoutLine = lazy.Regexp(`\bfailover-timeout \S+ (\d+)`)

	redisPath    = lazy.Regexp(`(?:redis|valkey)-server\s+(/\S+\.conf)(?:\s+--sentinel)?`)
	sentinelPath = lazy.Regexp(`(?:redis|valkey)-(?:sentinel|server)\s+(/\S*sentinel[^\s/]*\.conf)`)
)

func readSettings(n *member.Node) settings {
	o, told := lang.Settings[lang.SentinelSettings](&n.Options), n.Host.Configuration()
	milliseconds := func(line *lazy.Pattern, variables ...string) time.Duration {
		return time.Duration(cmp.Or(told.Number(0, variables...), number(lastMatch(line, told, 1)))) * time.Millisecond
	}
	s := settings{
		persistence: single.OfRedis(o.Persistence, n.Image(), told),
		minReplicas: cmp.Or(o.MinReplicasToWrite, told.Number(0, "min-replicas-to-write", "min-slaves-to-write")),
		maxLag:      cmp.Or(o.MinReplicasMaxLag, time.Duration(told.Number(10, "min-replicas-max-lag", "min-slaves-max-lag"))*time.Second),

		group:           cmp.Or(lastMatch(monitorLine, told, 1), "mymaster"),
		quorum:          cmp.Or(o.Quorum, told.Number(0, "sentinel_quorum"), number(lastMatch(monitorLine, told, 2)), 2),
		downAfter:       cmp.Or(o.DownAfter, milliseconds(downLine, "sentinel_down_after_milliseconds"), 30*time.Second),
		failoverTimeout: cmp.Or(o.FailoverTimeout, milliseconds(timeoutLine, "sentinel_failover_timeout"), 3*time.Minute),
		byName:          n.Options.Addresses == lang.AddressesDNS || n.Options.Addresses == "" && announcesNames(told),
		fixedID:         told.Mentions("sentinel myid"),

		asks:         o.Start == lang.StartAsk || o.Start == "" && told.Mentions("get-master-addr-by-name", "get-primary-addr-by-name"),
		handsOver:    o.PreStop == lang.PreStopFailover || o.PreStop == "" && hasFailoverHook(&n.Pod.Spec, told),
		redisFile:    cmp.Or(o.RedisFile, keeper(n, told, redisConfiguration(told)), lang.KeptByContainer),
		sentinelFile: cmp.Or(o.SentinelFile, keeper(n, told, lastMatch(sentinelPath, told, 1)), lang.KeptByVolume),
	}
	if s.maxLag == 0 { // either setting turns the rule off
		s.minReplicas = 0
	}
	return s
}

func lastMatch(pattern *lazy.Pattern, told workload.Configuration, group int) string {
	if all := pattern.FindAllStringSubmatch(string(told), -1); all != nil {
		return all[len(all)-1][group]
	}
	return ""
}

// number returns 0 for what is no number.
func number(text string) int {
	n, err := strconv.ParseInt(text, 10, 32)
	if err != nil {
		return 0
	}
	return int(n)
}

func commandText(words ...[]string) workload.Configuration {
	return workload.Configuration(strings.Join(slices.Concat(words...), " "))
}

// announcesNames reports whether the addresses that Sentinels remember outlast a pod: host names, or those of a Service for each pod, as
// in the chart redis-ha.
func announcesNames(told workload.Configuration) bool {
	// A Sentinel never turns an IP address into a name (redis/redis: src/sentinel.c, createSentinelAddr).
	onlyIPs := monitorsIP.MatchString(string(told)) && !told.Mentions("replica-announce-ip", "slave-announce-ip")
	return told.On(false, "resolve-hostnames") && told.On(false, "announce-hostnames") && !onlyIPs || strings.Contains(string(told), "-announce-$")
}

// hasFailoverHook reports whether a preStop hook, or a script that it may call, forces a failover.
func hasFailoverHook(pod *corev1.PodSpec, told workload.Configuration) bool {
	return slices.ContainsFunc(pod.Containers, func(c corev1.Container) bool {
		if c.Lifecycle == nil || c.Lifecycle.PreStop == nil || c.Lifecycle.PreStop.Exec == nil {
			return false
		}
		hook := commandText(c.Lifecycle.PreStop.Exec.Command)
		return hook.Mentions("failover") || hook.Mentions(".sh") && told.Mentions("sentinel failover ", "sentinel_command failover ")
	})
}

// redisConfiguration returns the path of the file with which the server is started, or "".
func redisConfiguration(told workload.Configuration) (path string) {
	for _, found := range redisPath.FindAllStringSubmatch(string(told), -1) {
		if !strings.Contains(found[0], "sentinel") {
			path = found[1]
		}
	}
	return path
}

// keeper returns what keeps a file of the container, or "" if the manifest does not say. A script that writes the file without looking
// for it first is taken to run once for each pod.
func keeper(n *member.Node, told workload.Configuration, path string) string {
	if path == "" {
		return ""
	}
	var mount corev1.VolumeMount
	for _, m := range n.Spec().VolumeMounts {
		if strings.HasPrefix(path+"/", strings.TrimSuffix(m.MountPath, "/")+"/") && len(m.MountPath) > len(mount.MountPath) {
			mount = m
		}
	}
	at := slices.IndexFunc(n.Pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
	if at < 0 || n.Pod.Spec.Volumes[at].ConfigMap != nil || n.Pod.Spec.Volumes[at].Secret != nil {
		return lang.KeptByContainer
	}
	quoted := `["']?` + regexp.QuoteMeta(path)
	written := regexp.MustCompile(`(?:\bcp (?:-\S+ )?\S+ |[^>]> *|=)` + quoted).MatchString(string(told))
	if n.Pod.Spec.Volumes[at].PersistentVolumeClaim == nil || written && !regexp.MustCompile(`-[efs] `+quoted).MatchString(string(told)) {
		return lang.KeptByPod
	}
	return lang.KeptByVolume
}

// sidecarOf returns the container in which a pod runs a Sentinel beside its server, or nil.
func sidecarOf(self *workload.Self) *corev1.Container {
	pod := &self.Pod.Spec
	main := cmp.Or(self.Options.Container, pod.Containers[0].Name)
	for i := range pod.Containers {
		if c := &pod.Containers[i]; c.Name != main && isSentinel(c) {
			return c
		}
	}
	for i := range pod.InitContainers {
		if c := &pod.InitContainers[i]; c.RestartPolicy != nil && isSentinel(c) {
			return c
		}
	}
	return nil
}

func isSentinel(c *corev1.Container) bool {
	names := commandText([]string{c.Name, c.Image})
	return !names.Mentions("exporter", "metrics", "label") && (names.Mentions("sentinel") ||
		commandText(c.Command, c.Args).Mentions("redis-sentinel", "valkey-sentinel", "--sentinel") ||
		slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == 26379 }))
}
