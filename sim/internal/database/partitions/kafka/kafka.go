// Package kafka is a model of Apache Kafka. Controllers keep the map of brokers and partitions, and choose each partition's leader from its in-sync
// replicas. Followers fetch from the leader. Comments name files of apache/kafka.
package kafka

import (
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/database/partitions/layout"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// Kind is Kafka.
var Kind = workload.Kind{New: New, Bugs: []workload.Bug{
	{Name: bugDeposed, Doc: "A Kafka leader that loses a partition acknowledges the writes that still wait for followers.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: bugWatermark, Doc: "A Kafka replica truncates its log to its high watermark when the leader changes.", CaughtBy: "no-acknowledged-write-lost"},
	{Name: bugPreferred, Doc: "A Kafka controller elects the preferred leader although that is not in sync.", CaughtBy: "no-acknowledged-write-lost"},
}}

const (
	bugDeposed   = "kafka-acknowledges-when-deposed"
	bugWatermark = "kafka-truncates-to-watermark"
	bugPreferred = "kafka-prefers-a-stale-leader"
)

// Server is a broker, a controller, or both.
type Server struct {
	*member.Node
	settings

	controller *controller // nil unless it has that role
	session    session
	metadata   *metadata // the newest map that it has got; never nil
	term       uint64    // of the controller that sent it

	cluster string   // the id on its disk with KRaft; "" if that is not known
	doubts  []string // what it has said is not simulated

	storage
	catchUp catchUp
	lagging bool // at the last tick it waited for a follower or a leader
	marking bool // it is about to tell followers of new high watermarks

	electors []string             // the voters, if it is one and all are in its set
	parts    []workload.PartState // nil if they have to be made again
	waits    []func() bool        // of commands and hooks; each is called until it returns true
	orders   map[int]func(error)  // the commands that the controller has not answered yet
	ref      int
}

// New returns a server that has not booted.
func New(host workload.Host) workload.Program {
	s := &Server{metadata: &metadata{}, orders: map[int]func(error){}}
	s.Node = member.New(host, s)
	return s
}

// Open reads the settings and the files.
func (s *Server) Open() {
	s.settings = readSettings(s.Node)
	s.catchUp.fetcher = layout.Fetcher{Node: s.Node, Limit: s.throttle}
	s.openStorage()
	if s.zooKeeper || slices.Contains(s.voters, s.ID) {
		s.controller = newController(s)
	}
	if slices.Contains(s.voters, s.ID) {
		s.electors = layout.Voters(s.Node, s.voters)
	}
}

// Start begins to look for the controller.
func (s *Server) Start() {
	if s.unlisted {
		s.Quit(s.notAVoter())
		return
	}
	if !s.zooKeeper && !s.format() {
		return
	}
	s.doubtEmptyVoter()
	s.Ticks(tick, 2*max(s.heartbeatInterval, s.fetchTimeout), s.tick) // by then Busy knows of any silence
	if s.isBroker {
		s.beginSession()
	}
}

// tick is how often a follower fetches at least (ReplicationConfigs.java, replica.fetch.wait.max.ms). All timeouts are rounded up to it.
const tick = 500 * time.Millisecond

func ticks(d time.Duration) int { return int((d + tick - 1) / tick) }

func (s *Server) tick() {
	if s.controller != nil {
		s.controller.tick()
	}
	if s.isBroker {
		s.tickSession()
		s.lagging = false
		s.tickLeader()
		s.tickFollower()
	}
	s.checkWaits()
}

// Receive handles a message.
func (s *Server) Receive(from string, message any) {
	switch m := message.(type) {
	case fetch:
		s.serveFetch(from, m)
	case fetched:
		s.takeRecords(from, m)
	case metadataUpdate:
		s.takeUpdate(m)
	case heartbeatAnswer:
		s.session.unanswered = 0
		s.takeUpdate(m.metadataUpdate)
	case duplicateRegistration:
		s.refused(m)
	case inconsistentCluster:
		s.session.foreign = true
	case orderAnswer:
		s.orderAnswered(m)
	default:
		if s.controller != nil {
			s.controller.receive(from, message)
		}
	}
}

// post is Send that also reaches the other role of the same process.
func (s *Server) post(to string, message any) {
	if to == s.ID {
		s.After(time.Microsecond, func() { s.Receive(to, message) })
		return
	}
	s.Send(to, message)
}

// toController sends a request to all that can be the active controller. Only that one answers.
func (s *Server) toController(message any) {
	to := s.voters
	if s.controller != nil && s.controller.keeper.holder() != "" {
		to = []string{s.controller.keeper.holder()}
	}
	for _, name := range to {
		s.post(name, message)
	}
}

func (s *Server) say(level trace.Level, line string) { s.Tell(level, trace.VerbLog, "", line) }

// Busy reports whether a timeout is running.
func (s *Server) Busy() bool {
	return s.lagging || len(s.waits) > 0 || s.isBroker && (s.session.unanswered > 1 || s.session.stage != running) || s.controller != nil && s.controller.busy()
}

// Asks reports whether a probe needs more than the process. The controller's port is open from the start. The broker's port opens when the
// controller has unfenced it (BrokerServer.scala, startup).
func (s *Server) Asks(probe *corev1.Probe) bool {
	if probe.Exec != nil {
		command := s.Host.Settings().Probe(probe)
		connects := command.HasOption("--bootstrap-server", "--broker-list") || command.Connects() ||
			command.Runs("kafka[-_]readiness*", "kcat", "kafkacat", "nc -*z*")
		return command.Runs("kafka-metadata-quorum*") ||
			s.isBroker && connects && !command.UsesPort(strconv.Itoa(int(s.controllerPort)))
	}
	return s.isBroker && probe.TCPSocket != nil && lang.ProbedPort(s.Spec(), probe) != s.controllerPort
}

// Ready is the answer to the readiness probe. Unlike the node, it knows that a port can open long after the process has started.
func (s *Server) Ready() error {
	if s.Options.Ready != "" {
		return s.Node.Ready()
	}
	return s.Probed(s.Spec().ReadinessProbe)
}

// Probed is the answer to any probe.
func (s *Server) Probed(probe *corev1.Probe) error {
	if s.session.stage >= running { // no probe needs the topic
		return nil
	}
	if probe != nil && probe.TCPSocket != nil && s.Asks(probe) {
		return workload.ErrRefused
	}
	return s.Node.Probed(probe)
}

// PartOf names the partition of a key.
func (s *Server) PartOf(key string) string {
	if len(s.metadata.Partitions) == 0 {
		return ""
	}
	return partitionName(layout.PartOf(key, len(s.metadata.Partitions)))
}

func partitionName(number int) string { return "events-" + strconv.Itoa(number) }

func partitions(n int) string {
	if n == 1 {
		return "1 partition"
	}
	return strconv.Itoa(n) + " partitions"
}
