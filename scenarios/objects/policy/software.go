package policy

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/scenarios/lang"
)

// Software has the ports that a database uses unless it is configured otherwise. The zero value is software whose ports are not known.
type Software struct {
	Mesh      []int32 // at these ports each member keeps a connection to every other one, even while it has nothing to say
	ByAddress bool    // its members know each other's addresses without DNS

	client   int32
	members  []int32 // the first takes all messages that name no port; 0 is not known
	before   int32   // a member asks there before it connects to that one
	optional []int32 // of the members' ports, those that only some roles have
	beside   []int32 // ports that it has for other things
	moves    bool    // a containerPort with the usual number may serve something else
}

// software is by preset or kind. Each line has the defaults that the software's documentation gives.
var software = map[string]Software{
	"etcd":              {client: 2379, members: []int32{2380}, Mesh: []int32{2380}, beside: []int32{2381}},                         // etcd.io: "Configuration options"
	"zab":               {client: 2181, members: []int32{2888, 3888}, Mesh: []int32{3888}, beside: []int32{2281, 7000, 8080}},       // zookeeperAdmin.md: "Clustered Setup"
	"mongo":             {client: 27017, members: []int32{27017}, Mesh: []int32{27017}},                                             // mongodb.com: "Default MongoDB Port"
	"galera":            {client: 3306, members: []int32{4567, 4568, 4444}, Mesh: []int32{4567}},                                    // galeracluster.com: "Firewall Settings"
	"group-replication": {members: []int32{33061}, Mesh: []int32{33061}},                                                            // with the stack MYSQL they use the clients' port
	lang.Patroni:        {client: 5432, members: []int32{5432, 8008}, ByAddress: true},                                              // patroni: kubernetes/entrypoint.sh
	"sentinel":          {client: 6379, members: []int32{6379, 26379}, Mesh: []int32{6379, 26379}, optional: []int32{6379, 26379}},  // redis.io: "High availability with Redis Sentinel"
	"redis-cluster":     {client: 6379, members: []int32{16379, 6379}, Mesh: []int32{16379}, ByAddress: true},                       // redis.io: "Scale with Redis Cluster"
	"gossip":            {client: 9093, members: []int32{9094}},                                                                     // alertmanager: README.md, "High Availability"
	"kafka":             {client: 9092, members: []int32{0, 9093}, optional: []int32{9093}, moves: true},                            // kafka: config/server.properties
	"cockroachdb":       {client: 26257, members: []int32{26257}, Mesh: []int32{26257}, beside: []int32{8080}, moves: true},         // cockroachlabs.com: "cockroach start"
	"rabbitmq":          {client: 5672, members: []int32{25672}, Mesh: []int32{25672}, before: 4369, beside: []int32{15672, 15692}}, // rabbitmq.com/docs/networking
	"nats":              {client: 4222, members: []int32{6222}, Mesh: []int32{6222}, beside: []int32{8222}},                         // docs.nats.io: "Clustering"
	"consul":            {client: 8500, members: []int32{8300}, before: 8301, beside: []int32{8302, 8600}},                          // consul-helm: templates/server-service.yaml
	"vault":             {client: 8200, members: []int32{8201}},                                                                     // vault-helm: templates/server-service.yaml
	"mysql-semisync":    {client: 3306, members: []int32{3306}},
	cloudNativePG:       {client: 5432, members: []int32{5432}, beside: []int32{9187}},
	"elasticsearch":     search,
	"opensearch":        search,
	lang.Cassandra:      cassandra,
	lang.Scylla:         cassandra,
	lang.MinIO:          {client: 9000, members: []int32{9000}, beside: []int32{9001}},
}

var (
	search    = Software{client: 9200, members: []int32{9300}, Mesh: []int32{9300}}                                     // elastic.co: "Networking settings"
	cassandra = Software{client: 9042, members: []int32{7000}, Mesh: []int32{7000}, beside: []int32{7199}, moves: true} // cassandra.yaml: storage_port, ssl_storage_port
)

const cloudNativePG = "cloudnative-pg"

// Of returns the ports of a process.
func Of(p *lang.Process) Software {
	if s, known := software[p.Preset]; known {
		return s
	}
	return software[p.Kind]
}

// port returns one of the usual ports of a pod. It is certain only if a container names it.
func (s Software) port(number int32, spec *corev1.PodSpec) Port {
	p := Port{Number: number, Guess: true, Not: slices.Concat(s.beside, []int32{53})}
	if number != 0 {
		p.Not = slices.Concat(p.Not, s.members, []int32{s.client, s.before})
	}
	for _, has := range declared(spec) {
		if has.ContainerPort == number && !s.moves {
			return Port{Number: number}
		}
		if strings.Contains(has.Name, "metrics") || strings.Contains(has.Name, "exporter") {
			p.Not = append(p.Not, has.ContainerPort)
		}
	}
	return p
}

// ForClients returns the port at which a pod serves clients that choose the port themselves.
func (s Software) ForClients(spec *corev1.PodSpec) Port { return s.port(s.client, spec) }

// Usual returns the port of the messages between members that name none, or 0 if that is not known.
func (s Software) Usual() int32 {
	if len(s.members) == 0 {
		return 0
	}
	return s.members[0]
}

// Between returns the connections that a member needs to send something to one of the usual ports of another.
func (s Software) Between(from, to End, port int32) (all []Connection) {
	if s.before != 0 {
		all = append(all, Connection{From: from, To: to, Port: s.port(s.before, to.Spec)})
	}
	names := declared(to.Spec)
	lacks := len(names) > 0 && !slices.ContainsFunc(names, func(p corev1.ContainerPort) bool { return p.ContainerPort == port })
	return append(all, Connection{From: from, To: to, Port: s.port(port, to.Spec), Maybe: lacks && slices.Contains(s.optional, port)})
}

// All returns the connections from one member to all ports of another.
func (s Software) All(from, to End) []Connection {
	all := s.Between(from, to, s.Usual())
	for _, port := range s.members[min(len(s.members), 1):] {
		all = append(all, s.Between(from, to, port)...)
	}
	return all
}

// Needs returns the connections without which a member does not work. others are members of its database, one of each set.
func (r *Rules) Needs(p *lang.Process, own End, others ...End) (all []Connection) {
	if c := FromOperator(p, own); c.Port.Number != 0 || p.Kind == lang.Replicated && !r.StandsIn(p, c) {
		all = append(all, c)
	}
	if c := ToAPIServer(own); p.Kind == lang.Replicated && !r.StandsIn(p, c) {
		all = append(all, c)
	}
	if !p.Stores() || p.Kind == "single" || len(others) == 0 {
		return all
	}
	s := Of(p)
	for _, other := range others {
		// Of two sets it is not known which one opens a connection, nor which of the ports it has.
		there, back := s.All(own, other), s.All(other, own)
		parted := r.Bars(s.Between(own, other, s.Usual())) && r.Bars(s.Between(other, own, s.Usual()))
		for _, c := range append(there, back...) {
			c.Maybe = c.Maybe || other.Group != own.Group && !parted
			all = append(all, c)
		}
	}
	if !s.ByAddress && p.Addresses != lang.AddressesIP {
		all = append(all, ToDNS(own))
	}
	return all
}

// Bars reports whether the policies bar any of some connections.
func (r *Rules) Bars(all []Connection) bool {
	return slices.ContainsFunc(all, func(c Connection) bool { return r.Judge(c).Passage == Barred })
}
