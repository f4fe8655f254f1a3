package elastic

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// The settings that can also be changed while the cluster runs.
const (
	enableKey   = "cluster.routing.allocation.enable"
	excludeKey  = "cluster.routing.allocation.exclude._name"
	hostKey     = "cluster.routing.allocation.exclude.k8s_node_name" // the attribute that Elastic's operator gives each node
	rateKey     = "indices.recovery.max_bytes_per_sec"
	pollKey     = "indices.lifecycle.poll_interval"
	delayKey    = "index.unassigned.node_left.delayed_timeout"
	replicasKey = "index.number_of_replicas"
	shardsKey   = "index.number_of_shards"
)

const awareness = "cluster.routing.allocation.awareness."

var clusterKeys = []string{enableKey, excludeKey, hostKey, rateKey, pollKey}

// usualRate limits recoveries and snapshots on each node.
const usualRate = 40 << 20

// settings come from the options, or else from the manifest, or else from the software's defaults.
type settings struct {
	layout.Options
	roles   roles
	release release
	fork    bool // OpenSearch
	alone   bool // discovery.type is single-node

	founders []string // cluster.initial_master_nodes
	seeds    []string
	blocks   bool // it refuses documents without a master
	async    bool // index.translog.durability
	delay    time.Duration
	static   map[string]string // the values of clusterKeys

	zone   string
	aware  bool // it spreads the copies of a shard over the zones
	forced int  // how many zones it expects at least

	readiness question
	leaving   hook
}

func settingsOf(n *member.Node) settings {
	c := settings{Options: layout.Of(n), fork: n.Options.Preset == "opensearch", release: releaseOf(n.Image()), static: map[string]string{}}
	config := c.Config
	c.roles, c.alone = rolesOf(c.Roles, config), config.Text("discovery.type") == "single-node"
	if c.founders = []string{n.ID}; !c.alone {
		c.founders, c.seeds = foundersOf(n, config), seedsOf(n, config)
	}
	// NoMasterBlockService.java has write; opensearch-project/OpenSearch: NoClusterManagerBlockService.java has metadata_write.
	block := config.Text("cluster.no_master_block", "cluster.no_cluster_manager_block", "discovery.zen.no_master_block")
	c.blocks = block != "metadata_write" && (block != "" || !c.fork)
	for i := range n.Database { // only from the option, as the promise has it
		c.async = c.async || lang.Settings[lang.Partitions](&n.Database[i].Options).Setting("index.translog.durability") == "async"
	}
	c.delay = duration(config.Text(delayKey), time.Minute)
	c.Parts, c.Copies = cmp.Or(c.Parts, config.Number(0, shardsKey)), cmp.Or(c.Copies, config.Number(-1, replicasKey)+1)
	for _, key := range clusterKeys {
		c.static[key] = config.Text(key)
	}
	c.readAwareness(n)
	c.readiness, c.leaving = questionOf(n.Spec().ReadinessProbe, config), hookOf(config.PreStop(n.Spec()))
	return c
}

// readAwareness knows the usual names of the attribute for a zone.
func (c *settings) readAwareness(n *member.Node) {
	attributes := c.Config.List(awareness + "attributes")
	for _, name := range []string{"zone", "availability_zone", "az", "rack", "rack_id"} {
		c.zone = cmp.Or(c.zone, layout.Zone(n, c.Config, "node.attr."+name))
		if slices.Contains(attributes, name) {
			c.aware, c.forced = true, len(c.Config.List(awareness+"force."+name+".values"))
		}
	}
}

func (s *Server) setting(st *state, key string) string {
	return cmp.Or(st.Settings[key], s.static[key])
}

// rolesOf knows node.roles, the older node.master and node.data, and Bitnami's variables, which count only for a dedicated node.
func rolesOf(option string, config *workload.Settings) roles {
	ofImage := func(name string) string { return config.Variable("ELASTICSEARCH_"+name, "OPENSEARCH_"+name) }
	switch ofBitnami := cmp.Or(ofImage("NODE_ROLES"), ofImage("NODE_TYPE")); {
	case option != "":
		return rolesIn(layout.Roles(option))
	case config.Has("node.roles"):
		return rolesIn(config.List("node.roles"))
	case workload.On(ofImage("IS_DEDICATED_NODE"), ofBitnami != ""):
		return rolesIn(layout.Roles(ofBitnami))
	}
	return roles{config.On(true, "node.master"), config.On(true, "node.data"), config.On(true, "node.data")}
}

func rolesIn(names []string) roles {
	has := func(wanted ...string) bool {
		return slices.ContainsFunc(names, func(name string) bool { return slices.Contains(wanted, name) })
	}
	return roles{has("master", "cluster_manager"), has("data", "data_hot", "data_content"), has("data", "data_warm", "data_cold")}
}

// foundersOf returns the nodes that may found a cluster. If the manifest names no pod, it assumes those with which the set of the masters began.
func foundersOf(n *member.Node, config *workload.Settings) (names []string) {
	keys := []string{"cluster.initial_master_nodes", "cluster.initial_cluster_manager_nodes"}
	hosts := config.List(keys...)
	if len(hosts) == 0 && (config.Has(keys...) || assumedOnce(n)) {
		return nil
	}
	known := false
	for _, host := range hosts {
		pod, _, _ := strings.Cut(host, ".")
		set, _ := identity.OfName(pod)
		known = known || slices.ContainsFunc(n.Database, func(r workload.Roster) bool { return r.Set == set })
		names = append(names, trace.Name(n.Pod.Namespace, pod))
	}
	if known {
		return names
	}
	masters := find(n.Database, func(r *workload.Roster) bool {
		option := lang.Settings[lang.Partitions](&r.Options).Roles
		return r.Set == n.Options.Joins && (option == "" || rolesIn(layout.Roles(option)).Master)
	})
	masters, names = cmp.Or(masters, &n.Database[0]), nil
	for i := range size(masters) {
		names = append(names, trace.Name(n.Pod.Namespace, masters.Set+"-"+strconv.Itoa(masters.Start+i)))
	}
	return names
}

// assumedOnce reports whether the bootstrap that a run assumes is used up. Without the setting no node bootstraps (ClusterBootstrapService.java),
// so somebody must have set it for the first start. Bitnami's script sets it each time, and Elasticsearch before 7 needs none.
func assumedOnce(n *member.Node) bool {
	version := releaseOf(n.Image())
	if version == 0 || strings.Contains(n.Image(), "bitnami") || n.Options.Preset == "elasticsearch" && version.major() < 7 {
		return false
	}
	return slices.ContainsFunc(n.Host.Forerunners(), hasVoted)
}

// hasVoted reports whether a member is a master-eligible node that has been in a cluster.
func hasVoted(m workload.Member) bool {
	s, is := m.(*Server)
	return is && s.roles.Master && s.kept.Cluster != ""
}

func size(r *workload.Roster) int { return cmp.Or(r.Options.Members, r.Replicas) }

// seedsOf returns the names under which it looks for other nodes. It adds the Services of the sets, since a manifest may hide its seed hosts.
func seedsOf(n *member.Node, config *workload.Settings) (names []string) {
	hosts := config.List("discovery.seed_hosts", "discovery.zen.ping.unicast.hosts")
	for _, r := range n.Database {
		hosts = append(hosts, r.Service)
	}
	for _, host := range hosts {
		host, _, _ = strings.Cut(host, ":")
		if host != "" && !strings.Contains(host, ".") {
			host += "." + n.Pod.Namespace + ".svc.cluster.local"
		}
		if host != "" && !slices.Contains(names, host) {
			names = append(names, host)
		}
	}
	return names
}

// release is a version of the software: 81700 is 8.17.0. 0 is unknown.
type release int

var tagged = lazy.Regexp(`search[^/:]*:v?(\d{1,2})\.(\d{1,2})\.(\d{1,2})`)

func releaseOf(image string) (r release) {
	if m := tagged.FindStringSubmatch(image); m != nil {
		for _, number := range m[1:] {
			n, _ := strconv.Atoi(number)
			r = 100*r + release(n)
		}
	}
	return r
}

// older is false if either release is unknown, as with the tag latest.
func (r release) older(than release) bool { return r != 0 && r < than }

func (r release) major() int { return int(r / 10000) }
func (r release) String() string {
	return fmt.Sprintf("%d.%d.%d", r.major(), int(r/100%100), int(r%100))
}

// duration reads a time such as 30s or 7d.
func duration(text string, usual time.Duration) time.Duration {
	if days, err := strconv.Atoi(strings.TrimSuffix(text, "d")); err == nil && days >= 0 && days < 100_000 && strings.HasSuffix(text, "d") {
		return time.Duration(days) * 24 * time.Hour
	}
	if d, err := time.ParseDuration(text); err == nil && d >= 0 {
		return d
	}
	return usual
}

// byteSize reads a size such as 40mb.
func byteSize(text string, usual int64) int64 {
	for i, unit := range []string{"kb", "mb", "gb"} {
		if n, err := strconv.ParseInt(strings.TrimSuffix(strings.ToLower(text), unit), 10, 32); err == nil && n >= 0 {
			return n << (10 * (i + 1))
		}
	}
	return usual
}
