package lang

import (
	"maps"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"

	"statefulsim/scenarios/source"
)

// Partitions has the settings of a database that cuts its data into parts. Where a number is zero, the manifest decides, or else the software's default.
type Partitions struct {
	Elects       string // who chooses the leader of a part, and with it where the map is kept
	Acknowledges string // who must have a write

	Parts, Copies, MinInSync int
	Roles                    string // of the members of this set, separated by commas; "": what the manifest says, or else all
	Ingest                   int64  // bytes per second that the database takes in besides what clients write
	Settings                 string // in the software's own words, a line of name=value each

	Shards Shards // only for the kind shards
}

// Who elects the leader of a part.
const (
	ByControllers = "controllers" // a quorum of controllers, which keeps the map in its log
	ByCopies      = "copies"      // the members that keep the part; a quorum keeps the map
	ByPrimaries   = "primaries"   // the leaders of the other parts; the map spreads by gossip
)

// Who must have a write before it is acknowledged.
const (
	AckInSync   = "inSync"
	AckMajority = "majority"
	AckLeader   = "leader"
)

// Setting returns the value of one of the settings in any spelling, or "".
func (p Partitions) Setting(key string) (value string) {
	for line := range strings.Lines(p.Settings) {
		if name, rest, _ := strings.Cut(line, "="); spells(name, key) {
			value = strings.TrimSpace(rest)
		}
	}
	return value
}

var partitionsKind = ProcessKind{
	Name: "partitions", Stores: true, Divides: true, Levels: []string{"acks=all", "acks=1"}, Promises: partitionsPromises, Check: checkPartitions,
	Defaults: switches(ByControllers, AckInSync),
	Options: append(own(
		optional("elects", "who chooses the leader of a part: controllers, which keep the map in their log; the copies of the part; or the other primaries, "+
			"which gossip the map. controllers by default.", oneWord(ByControllers, ByCopies, ByPrimaries), func(p *Partitions) *string { return &p.Elects }),
		optional("acknowledges", "who must have a write: all copies that are in sync, a majority of the copies, or the leader alone; inSync by default, and majority where the copies elect.",
			oneWord(AckInSync, AckMajority, AckLeader), func(p *Partitions) *string { return &p.Acknowledges }),
		optional("parts", "how many partitions, shards, ranges, queues or streams hold the data; by default what the manifest says, or a few for each member.",
			wholeNumber[int](1, 1000), func(p *Partitions) *int { return &p.Parts }),
		optional("copies", "how many members keep each part, including its leader; by default what the manifest says, or the software's default.",
			wholeNumber[int](1, 9), func(p *Partitions) *int { return &p.Copies }),
		optional("minInSync", "how many copies must be in sync before a part takes writes; by default what the manifest says, or 1.",
			wholeNumber[int](1, 9), func(p *Partitions) *int { return &p.MinInSync }),
		optional("roles", "what the members of this set do, such as controller or data; by default what the manifest says, or everything.",
			value[string]{aText, (*source.Decoder).Text, source.Scalar}, func(p *Partitions) *string { return &p.Roles }),
		optional("ingest", "how much data the database takes in per second besides what clients write, which a member has to fetch after an absence: 20Mi; none by default.",
			bytesOfData, func(p *Partitions) *int64 { return &p.Ingest }),
		optional("settings", "further settings in the software's own words, which count before those of the manifest: {unclean.leader.election.enable: true}.",
			ownSettings, func(p *Partitions) *string { return &p.Settings }),
	), readyOption, membersOption, joinsOption),
	// The clients are those of the usual libraries: see the sources in the package of each preset.
	Presets: []Preset{
		{Name: "kafka", Software: "Kafka", Set: switches(ByControllers, AckInSync), Client: func(c *Client) {
			c.Timeout, c.Retries, c.MaxBackoff, c.Deadline = 30*time.Second, 1000, time.Second, 2*time.Minute
		}},
		{Name: "elasticsearch", Software: "Elasticsearch", Set: switches(ByControllers, AckInSync), Client: searchClient},
		{Name: "opensearch", Software: "OpenSearch", Set: switches(ByControllers, AckInSync), Client: searchClient},
		{Name: "redis-cluster", Software: "Redis Cluster", Set: switches(ByPrimaries, AckLeader), Client: func(c *Client) {
			c.Timeout, c.Backoff, c.MaxBackoff, c.KeepsMap = 5*time.Second, 10*time.Millisecond, time.Second, time.Minute // go-redis 9.24
		}},
		{Name: "cockroachdb", Software: "CockroachDB", Set: switches(ByCopies, AckMajority), Client: func(c *Client) { c.Timeout = 30 * time.Second }},
		{Name: "rabbitmq", Software: "RabbitMQ", Set: switches(ByCopies, AckMajority), Client: func(c *Client) { c.Timeout, c.Backoff = 30*time.Second, 5*time.Second }},
		{Name: "nats", Software: "NATS JetStream", Set: switches(ByCopies, AckMajority), Client: func(c *Client) {
			c.Timeout, c.Retries, c.Backoff = 5*time.Second, 2, 250*time.Millisecond
		}},
	},
}

func searchClient(c *Client) { c.Timeout = 30 * time.Second }

func switches(elects, acknowledges string) func(*Process) {
	return change(func(p *Partitions) { p.Elects, p.Acknowledges = elects, acknowledges })
}

// partitionsPromises promises no lost write only where enough copies have it on disk before it is acknowledged.
func partitionsPromises(process *Process, writes, _ string) Promise {
	p := Settings[Partitions](process)
	switch {
	case p.Elects == ByPrimaries || p.Acknowledges == AckLeader || writes == "acks=1":
		return Promise{}
	case process.Preset == "elasticsearch" || process.Preset == "opensearch":
		return Promise{Durable: p.Setting("index.translog.durability") != "async"}
	case p.Elects == ByControllers: // Kafka leaves its writes in the page cache
		unclean := slices.Contains([]string{"true", "yes", "on", "1"}, strings.ToLower(p.Setting("unclean.leader.election.enable")))
		return Promise{Durable: p.Setting("log.flush.interval.messages") == "1" && !unclean}
	case process.Preset == "nats":
		return Promise{Durable: p.Setting("sync_interval") == "always"}
	case process.Preset == "rabbitmq":
		return Promise{Durable: true}
	}
	return Promise{Durable: true, Linearizable: true}
}

// ownSettings is a mapping of names to values.
var ownSettings = value[string]{mappingOf(anything), func(d *source.Decoder, n *source.Node) string {
	if n.Kind != source.Mapping {
		d.Wrong(n, "settings must be a mapping, not "+string(n.Kind), "settings: {NAME: VALUE}")
		return ""
	}
	all := map[string]string{}
	for i, k := range n.Keys {
		if v := n.Values[i]; v.Kind == source.Mapping || v.Kind == source.Sequence || strings.ContainsAny(k.Name, "=\n") || strings.Contains(v.Text, "\n") {
			d.Wrong(v, "a setting needs a plain name and one word or number", "settings: {NAME: VALUE}")
		} else {
			all[k.Name] = v.Text
		}
	}
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(all)) {
		text.WriteString(name + "=" + all[name] + "\n")
	}
	return text.String()
}, func(text string) string {
	var pairs source.Pairs
	for line := range strings.Lines(text) {
		name, value, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "=")
		pairs = append(pairs, source.Scalar(name)+": "+source.Scalar(value))
	}
	return pairs.String()
}}

// ClientOf returns the defaults for a client of a Service. For a database in parts they are those of its usual library, with keys in every part.
func (s *Scenario) ClientOf(namespace, service string) Client {
	c := DefaultClient
	for svc := range Initial[*corev1.Service](s) {
		if svc.Namespace != namespace || svc.Name != service || len(svc.Spec.Selector) == 0 {
			continue
		}
		for set := range Initial[*appsv1.StatefulSet](s) {
			if set.Namespace != namespace || !s.Runs.Of(set).Is().Divides || !labels.SelectorFromSet(svc.Spec.Selector).Matches(labels.Set(set.Spec.Template.Labels)) {
				continue
			}
			runs := s.Runs.In(namespace, s.DatabaseOf(namespace, set.Name))
			c.Keys = max(60, Settings[Partitions](&runs).Parts)
			if keys := Settings[Partitions](&runs).Shards.Keys; keys > 0 {
				c.FirstKey, c.Keys = 1, keys
			}
			for _, preset := range runs.Is().Presets {
				if preset.Name == runs.Preset && preset.Client != nil {
					preset.Client(&c)
				}
			}
			return c
		}
	}
	return c
}
