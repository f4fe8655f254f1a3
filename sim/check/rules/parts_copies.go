package rules

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"statefulsim/controller/lazy"
	"statefulsim/controller/words"
	"statefulsim/sim/check/software"
	"statefulsim/sim/internal/database/partitions/slots"
	"statefulsim/sim/internal/workload"
)

// Copies says how many members keep each part of the data. Clients create most of it, so the manifests show at most a default.
type Copies struct {
	N    int
	From string // why that is assumed, in a few words

	read   bool   // the model reads it from the manifest
	single string // what gives the data one copy, as a clause; "" if nothing does, or a fault of the server says so
	fix    string // what to do about that
	better int    // the copies that there are then
}

// Copies returns those of the set's database.
func (m *Manifests) Copies(s *Set) Copies {
	if d := s.Operated(); d != nil {
		return Copies{N: d.Copies, From: d.CopiesFrom}
	}
	holders, pods := m.holders(s)
	if holders == nil {
		return Copies{}
	}
	sub, usual := &subject{holders[0], m}, min(pods, 3)
	var c Copies
	switch m.preset(s) {
	case software.Kafka:
		c = sub.topicCopies(usual)
	case software.Elasticsearch, software.OpenSearch:
		c = sub.indexCopies()
	case software.RedisCluster:
		c = sub.slotCopies(pods)
	case software.RabbitMQ:
		c = sub.queueCopies(usual)
	case software.NATS:
		c = sub.streamCopies(usual)
	default: // CockroachDB documentation, "Replication Controls"
		c = Copies{N: 3, From: "the default of num_replicas", read: true}
	}
	if c.N > pods {
		c.N, c.From = pods, "one on each member"
	}
	return c
}

// besideIt is what the objects in the set's namespace say, in small letters: a Job or an application may create the data.
func (s *subject) besideIt() string {
	var text strings.Builder
	for _, o := range slices.Concat(s.Objects, s.Others) {
		if space := o.Object.GetNamespace(); space == s.Namespace || space == "" {
			text.WriteString(strings.ToLower(saidIn(written(o.Object))) + "\n")
		}
	}
	return text.String()
}

// settingsHidden reports whether the server has settings that the manifests do not show.
func (s *subject) settingsHidden() bool { return s.toldElsewhere() || s.toldInSecret() }

// topicCopies follows apache/kafka: ReplicationConfigs.java.
func (s *subject) topicCopies(usual int) Copies {
	n, known := s.numberOf("default.replication.factor", 0)
	if n > 0 {
		plain := workload.Configuration(s.serverTold()).Number(0, "default.replication.factor") == n
		return Copies{N: n, From: "default.replication.factor", read: plain && (n <= usual || n <= s.Replicas), better: usual}
	}
	if !known || s.settingsHidden() {
		return Copies{N: usual, From: "the manifests do not show default.replication.factor"}
	}
	return Copies{N: 1, From: "the default of default.replication.factor", read: true, better: usual}
}

var (
	indexReplicas     = lazy.Regexp(`number_of_replicas\\?["']?\s*[:=]\s*\\?["']?([0-9])\b`)
	clusterReplicas   = lazy.Regexp(`(?:--cluster-replicas|redis_cluster_replicas|valkey_cluster_replicas)["',]*[\s:=]+["']?([0-9])\b`)
	queueType         = lazy.Regexp(`(?:default[_-]queue[_-]type|x-queue-type)[\\"'\s:=,<]+quorum`)
	queueTypeUnread   = lazy.Regexp(`(?:default[_-]queue[_-]type|x-queue-type)[\\"'\s:=]+(?:\$|\{\{)`)
	replicasUnread    = lazy.Regexp(`(?:num_replicas|streams?[_.]?replicas)[\\"'\s:=]+(?:\$|\{\{)`)
	streamAdded       = lazy.Regexp(`\bnats\b[^\n]*\s(?:stream|str)\s+(?:add|create)\b(?:\\\n|[^\n])*`)
	declared          = lazy.Regexp(`"replicas":([0-9])`)
	replicasOfStreams = lazy.Regexp(`(?:num_replicas|streams?[_.]?replicas|stream\s+(?:add|create|edit)\b[^\n]*--replicas)[\\"'\s:=]+([0-9])\b`)
	streamReplicas    = lazy.Regexp(`--replicas[= ]["']?([0-9$])`)
)

// least returns the smallest number that a setting has in a text; -1 if it is not there.
func least(setting *lazy.Pattern, text string) int {
	n := -1
	for _, found := range setting.FindAllStringSubmatch(text, -1) {
		if is, err := strconv.Atoi(found[1]); err == nil && (n < 0 || is < n) {
			n = is
		}
	}
	return n
}

// indexCopies follows the Elasticsearch reference, "Index modules": an index has one replica by default.
func (s *subject) indexCopies() Copies {
	switch n := least(indexReplicas, s.besideIt()); {
	case n < 0 && strings.Contains(s.besideIt(), "number_of_replicas"):
		return Copies{N: 2, From: "sim cannot read the value of number_of_replicas"}
	case n < 0:
		return Copies{N: 2, From: "the default of number_of_replicas"}
	case n > 0:
		return Copies{N: n + 1, From: "number_of_replicas"}
	}
	return Copies{N: 1, From: "number_of_replicas: 0", better: 2,
		single: "these files create indices with number_of_replicas: 0", fix: "number_of_replicas: 1 there and for the existing indices"}
}

// slotCopies follows redis/redis: src/redis-cli.c, clusterManagerCommandCreate, which wants at least three primaries.
func (s *subject) slotCopies(pods int) Copies {
	const fewest = 3
	c := Copies{N: min(max(pods/fewest, 1), 2), From: "the usual --cluster-replicas 1"}
	n, primaries := least(clusterReplicas, s.besideIt()), slots.PrimariesOf(s.rosters())
	switch {
	case n >= 0 && pods/(n+1) >= fewest:
		c.N, c.From = n+1, "--cluster-replicas "+strconv.Itoa(n)
	case primaries >= fewest && pods%primaries == 0 && pods > primaries:
		c.N, c.From = pods/primaries, "the names and sizes of the sets"
	case c.N == 1:
		c.From = "too few pods for replicas"
	}
	add, replicas := "redis-cli --cluster add-node --cluster-slave", "--cluster-replicas 1"
	if s.beforeClusterOption() {
		add, replicas = "redis-trib.rb add-node --slave", "--replicas 1"
	}
	switch {
	case c.N > 1:
	case pods < 2*fewest:
		c.single, c.fix = fmt.Sprintf("%d pods are too few for three primaries with a replica each", pods), "run 6 pods and add the new ones with "+add
	default:
		c.single, c.fix, c.better = "these files create the cluster without replicas", replicas, 2
	}
	return c
}

// queueCopies follows https://www.rabbitmq.com/docs/vhosts#default-queue-type and /docs/quorum-queues#replication-factor. Queues that a policy mirrors
// run as quorum queues; since 4.0 no policy does.
func (s *subject) queueCopies(usual int) Copies {
	switch text := s.besideIt(); {
	case queueType.MatchString(text), strings.Contains(text, "ha-mode") && !software.Since(MainContainer(s.Set).Image, "4"):
		return Copies{N: usual, From: "quorum queues"}
	case s.lacksSettings([]string{"cookie", "password"}) || s.toldInSecret() || queueTypeUnread.MatchString(text):
		return Copies{N: usual, From: "quorum queues; a classic queue has one"}
	}
	unless := "its client asks for a quorum queue"
	if software.Older(MainContainer(s.Set).Image, "3.8") {
		unless = "a policy mirrors it"
	}
	return Copies{N: 1, From: "classic queues, the default", better: usual,
		single: "a new queue is a classic queue with one copy unless " + unless, fix: s.moreQueueCopies()}
}

// moreQueueCopies says how a queue gets more copies in the set's version (rabbitmq/rabbitmq-server: release-notes/3.8.0.md and 3.13.3.md).
func (s *subject) moreQueueCopies() string {
	const byClients = "x-queue-type: quorum in the clients"
	switch image := MainContainer(s.Set).Image; {
	case software.Since(image, software.QueueTypeSince):
		return "default_queue_type = quorum in " + s.rabbitSettings() + ", or " + byClients
	case software.Older(image, "3.8"):
		return "a policy with ha-mode: all and ha-sync-mode: automatic; quorum queues need version 3.8"
	}
	return byClients + "; rabbitmq.conf can set a default only since version " + software.QueueTypeSince
}

// streamCopies follows https://docs.nats.io/nats-concepts/jetstream/streams, Replicas. A server has no setting for it.
func (s *subject) streamCopies(usual int) Copies {
	text := s.besideIt()
	commands := streamAdded.FindAllString(text, -1)
	for _, command := range commands {
		if found := streamReplicas.FindStringSubmatch(command); found != nil && found[1] == "1" || found == nil && !strings.Contains(command, "--config") {
			return Copies{N: 1, From: "nats stream add", better: usual, single: "these files create a stream with one replica", fix: fmt.Sprintf("nats stream add --replicas=%d", usual)}
		}
	}
	if n := cmp.Or(s.declaredReplicas(), least(replicasOfStreams, text)); n > 1 {
		return Copies{N: n, From: "the replicas that these files give to streams"}
	} else if n < 0 && commands != nil {
		return Copies{N: usual, From: "nats stream add"}
	} else if n < 0 && replicasUnread.MatchString(text) {
		return Copies{N: usual, From: "sim cannot read the replicas that these files give to streams"}
	}
	edit := fmt.Sprintf("nats stream edit --replicas=%d", usual)
	if software.Older(MainContainer(s.Set).Image, "2.8") { // nats-io/nats-server: server/stream.go, configUpdateCheck
		edit = "new streams in place of the existing ones"
	}
	return Copies{N: 1, From: "the default of a stream's replicas", better: usual, single: "a new stream has one copy unless its creator asks for more",
		fix: fmt.Sprintf("num_replicas: %d in the clients, and %s; if your streams have that, check with --runs %s=nats,copies=%[1]d", usual, edit, s.Name)}
}

// declaredReplicas returns the fewest replicas among the objects of NATS's controller; 0 if there are none (nats-io/nack: deploy/crds.yml).
func (s *subject) declaredReplicas() (fewest int) {
	for _, o := range s.Others {
		if kind := o.Object.GetObjectKind().GroupVersionKind(); kind.Group == "jetstream.nats.io" && kind.Kind == "Stream" {
			n := max(least(declared, string(written(o.Object))), 1)
			fewest = min(cmp.Or(fewest, n), n)
		}
	}
	return fewest
}

// speaks reports whether the set is the one with which advice about the parts of its database is told: the first that keeps some.
func (s *subject) speaks() bool {
	if !s.Divides() || s.preset(s.Set) == "" {
		return false
	}
	holders, pods := s.holders(s.Set)
	return pods > 1 && holders[0].StatefulSet == s.StatefulSet
}

// moreCopies finds the option with which the user says that clients ask for more copies.
var moreCopies = lazy.Regexp(`,copies=[2-9]`)

// oneCopy finds databases that have several members and keep their data on one. Where no YAML changes that, the drills try it with more copies all the same.
func oneCopy(s *subject) []Spot {
	spots := warned(software.Single)(s)
	if !s.speaks() {
		return spots
	}
	c := s.Copies(s.Set)
	if c.single != "" && !(s.Said && moreCopies.MatchString(s.Runs)) {
		spots = append(spots, one(s.container(), c.single+" (fix: "+c.fix+")", "")...)
	}
	if len(spots) > 0 && spots[0].YAML == "" && c.N == 1 && c.better > 1 {
		spots[0].Supposes = fmt.Sprintf("copies=%d", c.better)
	}
	return spots
}

// minInSync returns how many copies Kafka wants in sync for a write with acks=all (apache/kafka: ServerLogConfigs.java).
func (s *subject) minInSync() (n int, known bool) { return s.numberOf("min.insync.replicas", 1) }

// inSyncAtOdds finds a min.insync.replicas that spares no copy, or that lets one copy acknowledge a write alone (apache/kafka: docs/design.html,
// "Availability and Durability Guarantees").
func inSyncAtOdds(s *subject) []Spot {
	if !s.speaks() || s.preset(s.Set) != software.Kafka || s.settingsHidden() {
		return nil
	}
	_, brokers := s.holders(s.Set)
	copies := s.Copies(s.Set).N
	least, known := s.minInSync()
	if _, factor := s.numberOf("default.replication.factor", 0); !known || !factor {
		return nil
	}
	f := software.Fault{Env: fmt.Sprintf("KAFKA_MIN_INSYNC_REPLICAS=%d", copies/2+1)}
	supposes := fmt.Sprintf("minInSync=%d", copies/2+1)
	switch {
	case copies > 1 && least >= copies:
		f.Says = fmt.Sprintf("min.insync.replicas is %d and a topic has %d copies", least, copies)
		f.Why = "While any broker with a copy is down, even for a restart, its partitions refuse writes with acks=all."
		if copies == 2 {
			f.Env, supposes = "KAFKA_DEFAULT_REPLICATION_FACTOR=3", "copies=3"
		}
		if brokers < 3 {
			f.Env, f.Write, supposes = "", "three brokers and default.replication.factor=3", ""
		}
	case copies > 2 && least == 1:
		f.Says = fmt.Sprintf("a topic has %d copies, but min.insync.replicas is 1", copies)
		f.Why = "When the other copies fall behind, the leader alone acknowledges writes with acks=all. They are lost if its disk is."
	default:
		return nil
	}
	found := s.mended([]software.Fault{software.ForKafka(f, MainContainer(s.Set))})
	if found.YAML == "" {
		found.Supposes = supposes
	}
	return []Spot{found}
}

// spare returns how many copies of a part may be away while it takes writes.
func (s *subject) spare() int {
	copies := s.Copies(s.Set).N
	switch s.preset(s.Set) {
	case software.Kafka:
		least, _ := s.minInSync()
		return copies - least
	case software.Elasticsearch, software.OpenSearch, software.RedisCluster:
		return copies - 1
	}
	return (copies - 1) / 2
}

// inCopies writes a number of copies.
func inCopies(n int) string { return fmt.Sprintf("%d %s", n, words.Plural(n, "copy", "copies")) }

// String says how many copies there are, and why that is assumed.
func (c Copies) String() string { return inCopies(c.N) + " (" + c.From + ")" }
