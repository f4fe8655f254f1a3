package lang

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// dialect is what a protocol of the kind partitions does with the options. The reader refuses what it would ignore.
type dialect struct {
	elects           string
	acknowledges     []string
	minInSync, needs bool
	levels           bool // its clients choose between acks=all and acks=1
	roles            []string

	numbers, switches, times, texts string // the keys of settings by their values, with spaces between them
}

var (
	anyAck = []string{AckInSync, AckMajority, AckLeader}

	kafkaDialect = dialect{elects: ByControllers, acknowledges: anyAck, minInSync: true, needs: true, levels: true, roles: []string{"broker", "controller"},
		numbers: "num.partitions default.replication.factor min.insync.replicas leader.imbalance.check.interval.seconds broker.heartbeat.interval.ms " +
			"broker.session.timeout.ms zookeeper.session.timeout.ms initial.broker.registration.timeout.ms controller.quorum.fetch.timeout.ms " +
			"replica.lag.time.max.ms log.flush.interval.messages follower.replication.throttled.rate",
		switches: "unclean.leader.election.enable eligible.leader.replicas.version eligible.leader.replicas.enable auto.leader.rebalance.enable " +
			"controlled.shutdown.enable",
		texts: "process.roles controller.quorum.voters controller.quorum.bootstrap.servers zookeeper.connect listeners broker.rack",
	}
	searchDialect = dialect{elects: ByControllers, acknowledges: []string{AckInSync},
		roles:    strings.Fields("master cluster_manager data data_content data_hot data_warm data_cold data_frozen ingest ml transform remote_cluster_client"),
		numbers:  "index.number_of_shards index.number_of_replicas readiness.port",
		switches: "node.master node.data",
		texts: "node.roles discovery.type discovery.seed_hosts discovery.zen.ping.unicast.hosts cluster.initial_master_nodes " +
			"cluster.initial_cluster_manager_nodes cluster.no_master_block cluster.no_cluster_manager_block index.translog.durability " +
			"index.unassigned.node_left.delayed_timeout cluster.routing.allocation.enable cluster.routing.allocation.exclude._name " +
			"cluster.routing.allocation.exclude.k8s_node_name indices.recovery.max_bytes_per_sec indices.lifecycle.poll_interval " +
			"cluster.routing.allocation.awareness.attributes cluster.routing.allocation.awareness.force.zone.values node.attr.zone",
	}
	slotsDialect = dialect{elects: ByPrimaries, acknowledges: anyAck, minInSync: true,
		numbers: "cluster-replicas cluster-node-timeout cluster-replica-validity-factor cluster-slave-validity-factor cluster-migration-barrier " +
			"min-replicas-to-write min-slaves-to-write min-replicas-max-lag min-slaves-max-lag repl-diskless-sync-delay",
		switches: "cluster-require-full-coverage cluster-allow-reads-when-down cluster-replica-no-failover cluster-slave-no-failover " +
			"cluster-allow-replica-migration appendonly REDIS_AOF_ENABLED REDIS_CLUSTER_DYNAMIC_IPS REDIS_CLUSTER_CREATOR stop-writes-on-bgsave-error",
		texts: "appendfsync save repl-backlog-size cluster-announce-ip",
	}
	onlyMajority = []string{AckMajority}
)

// dialects has them by preset, and for the kind without one by who elects.
var dialects = map[string]*dialect{
	"kafka": &kafkaDialect, ByControllers: &kafkaDialect,
	"elasticsearch": &searchDialect, "opensearch": &searchDialect,
	"redis-cluster": &slotsDialect, ByPrimaries: &slotsDialect,
	ByCopies:      {elects: ByCopies, acknowledges: []string{AckMajority, AckLeader}},
	"cockroachdb": {elects: ByCopies, acknowledges: onlyMajority, numbers: "num_replicas", switches: "cluster.initialized", times: "server.time_until_store_dead"},
	"rabbitmq": {elects: ByCopies, acknowledges: onlyMajority, switches: "RABBITMQ_FORCE_BOOT", texts: "default_queue_type x-queue-type cluster_partition_handling",
		numbers: "quorum_queue.initial_cluster_size x-quorum-initial-group-size mnesia_table_loading_retry_timeout mnesia_table_loading_retry_limit"},
	"nats": {elects: ByCopies, acknowledges: onlyMajority, numbers: "num_replicas", times: "sync_interval"},
}

// dialectOf returns nil for another kind, and for a wrong word in elects.
func dialectOf(p *Process) *dialect {
	if p.Kind != "partitions" {
		return nil
	}
	return dialects[cmp.Or(p.Preset, Settings[Partitions](p).Elects)]
}

// SettingKeys returns the keys of the option settings that have an effect on a process.
func SettingKeys(p *Process) []string {
	d := cmp.Or(dialectOf(p), &dialect{})
	return strings.Fields(strings.Join([]string{d.numbers, d.switches, d.times, d.texts}, " "))
}

// RolesOf returns the words that the option roles takes with a preset of the kind partitions.
func RolesOf(preset string) []string { return cmp.Or(dialects[preset], &dialect{}).roles }

// Levels returns the consistency levels from which its clients can choose.
func (p Process) Levels() []string {
	if d := dialectOf(&p); d != nil && !d.levels {
		return nil
	}
	return p.Is().Levels
}

// checkPartitions refuses the options that the protocol cannot follow, and warns of settings that it does not read.
func checkPartitions(d *source.Decoder, n *source.Node, process *Process) (warnings []source.Problem) {
	is, p := dialectOf(process), Settings[Partitions](process)
	if is == nil {
		return nil
	}
	name := cmp.Or(process.Preset, "elects: "+p.Elects)
	if p.Elects != is.elects && dialects[p.Elects] != nil {
		d.Wrong(n.Get("elects"), "in "+name+" the "+is.elects+" elect, not the "+p.Elects, "remove it, or write process: partitions")
	}
	switch v := n.Get("acknowledges"); {
	case slices.Contains(is.acknowledges, p.Acknowledges) || !slices.Contains(anyAck, p.Acknowledges):
	case v == nil:
		change(func(p *Partitions) { p.Acknowledges = is.acknowledges[0] })(process)
	default:
		d.Wrong(v, name+" does not work with acknowledges: "+p.Acknowledges, "write "+strings.Join(is.acknowledges, " or ")+", or remove it")
	}
	if v := n.Get("minInSync"); v != nil && !is.minInSync {
		d.Wrong(v, name+" has no least number of copies in sync", "remove it; copies says how many members keep each part")
	} else if v != nil && p.Acknowledges == AckMajority {
		d.Wrong(v, "acknowledges: majority already says how many copies a write needs", "remove one of the two")
	}
	if v := n.Get("needs"); v != nil && !is.needs {
		d.Wrong(v, name+" keeps its map itself, and needs no other set", "remove it; joins makes one database of several sets")
	}
	if p.Copies > 1 && cmp.Or(p.Setting("default_queue_type"), p.Setting("x-queue-type")) == "classic" && name == "rabbitmq" {
		d.Wrong(n.Get("copies"), "a classic queue has one copy", "remove it, or use quorum queues")
	}
	is.checkRoles(d, n.Get("roles"), name, p.Roles)
	return is.checkSettings(d, n.Get("settings"), name, process)
}

// SplitRoles splits a list of roles.
func SplitRoles(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(`, []"'`, r) })
}

func (is *dialect) checkRoles(d *source.Decoder, n *source.Node, name, roles string) {
	if n != nil && is.roles == nil {
		d.Wrong(n, "all members have the same role with "+name, "remove it")
		return
	}
	for _, role := range SplitRoles(roles) {
		if !slices.Contains(is.roles, role) {
			d.Wrong(n, words.Quoted(role)+" is not a role that is simulated with "+name, words.Suggest(role, is.roles))
		}
	}
}

func (is *dialect) checkSettings(d *source.Decoder, n *source.Node, name string, p *Process) (warnings []source.Problem) {
	if n == nil {
		return nil
	}
	for i, k := range n.Keys {
		among := func(keys string) bool {
			return slices.ContainsFunc(strings.Fields(keys), func(key string) bool { return spells(k.Name, key) })
		}
		switch v := n.Values[i]; {
		case v.Kind == source.Mapping || v.Kind == source.Sequence: // that is reported
		case among(is.numbers):
			if _, err := strconv.ParseUint(v.Text, 10, 31); err != nil {
				d.Wrong(v, words.Printable(k.Name)+" must be a whole number, not "+words.Quoted(v.Text), "")
			}
		case among(is.switches):
			if !onOrOff.MatchString(v.Text) {
				d.Wrong(v, words.Printable(k.Name)+" must be on or off, not "+words.Quoted(v.Text), "write true or false, or yes or no")
			}
		case among(is.times):
			if length, _ := time.ParseDuration(v.Text); length <= 0 && (v.Text != "always" || !spells(k.Name, "sync_interval")) {
				d.Wrong(v, words.Printable(k.Name)+" must be a length of time, not "+words.Quoted(v.Text), "write it like 90s")
			}
		case !among(is.texts):
			warnings = append(warnings, k.Problem("the setting "+words.Quoted(k.Name)+" has no effect on the simulation of "+name, nearestKey(k.Name, p)))
		}
	}
	return warnings
}

func nearestKey(name string, p *Process) words.Cure {
	if nearest := words.Nearest(name, SettingKeys(p)); nearest != "" {
		return words.Typo{Typed: name, Meant: nearest}
	}
	return `remove it; "sim explain ` + p.Name() + `.settings" says which count`
}

var (
	onOrOff = lazy.Regexp(`^(?i:[01]|on|off|true|false|yes|no)$`)
	alike   = strings.NewReplacer("-", "_", ".", "_")
)

// spells reports whether a name is a key in any spelling and with any prefix, as the members read it: KAFKA_CFG_NUM_PARTITIONS is num.partitions.
func spells(name, key string) bool {
	return strings.HasSuffix(strings.ToLower("_"+alike.Replace(name)), strings.ToLower("_"+alike.Replace(key)))
}
