package kafka

import (
	"encoding/json"
	"strconv"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
)

// zooKeeper keeps the map in ZooKeeper, where one of the brokers holds the node /controller (KafkaController.scala). The nodes lie in the store outside
// the cluster, and each access needs a quorum of the set that the option needs names.
type zooKeeper struct {
	c      *controller
	seen   seat
	holds  bool // this process is the one in the seat
	ticks  int
	still  int // for how many ticks the controller has not renewed its session
	failed int // for how many ticks ZooKeeper has not answered

	connected bool
	cluster   string // the id that ZooKeeper had then; "" if the set that it needs is no ZooKeeper
}

// seat is the node /controller.
type seat struct {
	Holder   string
	Epoch    uint64
	Renewals int
}

// znodes is all that Kafka keeps in ZooKeeper.
type znodes struct {
	seat
	Cluster  string          `json:",omitempty"`
	Metadata json.RawMessage `json:",omitempty"`
}

func (n *znodes) metadata() *metadata {
	m := &metadata{}
	_ = json.Unmarshal(n.Metadata, m) // it is empty at first
	return m
}

// call changes the nodes in one step, and calls done with the result if ZooKeeper answers.
func (k *zooKeeper) call(change func(*znodes), done func(*znodes)) {
	s := k.c.s
	send := func() {
		s.Host.CallOutside("zookeeper", func(api *store.Client) func() {
			nodes := k.transact(api, change)
			return s.Later(func() {
				k.failed = 0
				done(nodes)
			})
		})
	}
	host, asks := s.Host.(interface{ AskNeeded(any, workload.Reply) })
	if !asks {
		send()
		return
	}
	var request any = workload.Read{Key: clusterNode}
	if !k.connected {
		request = workload.Write{Key: clusterNode, Value: strconv.FormatInt(int64(s.Began), 36), Level: "create"}
	}
	host.AskNeeded(request, func(answer any, err error) {
		if id, _ := answer.(workload.Value); err == nil {
			s.Later(func() {
				if k.belongs(id.Value) {
					send()
				}
			})()
		}
	})
}

// The first broker creates the id of the cluster in ZooKeeper itself, so the id goes where ZooKeeper's data go.
const clusterNode, metaFile = "/cluster/id", "meta.properties"

// belongs reports whether ZooKeeper has the cluster of this broker. If it has not, a broker that starts exits (KafkaServer.scala, startup).
// One that runs goes on with its map: ZooKeeper refuses a client that has seen later transactions (ZooKeeperServer.java, processConnectRequest).
func (k *zooKeeper) belongs(cluster string) bool {
	if k.connected {
		return k.cluster == "" || k.cluster == cluster
	}
	s, stored := k.c.s, ""
	if s.Read(metaFile, &stored) && stored != cluster {
		s.Quit(s.otherCluster())
		return false
	}
	if k.connected, k.cluster = true, cluster; stored != cluster && s.storesCluster {
		s.Save(metaFile, cluster)
	}
	return true
}

func (k *zooKeeper) transact(api *store.Client, change func(*znodes)) *znodes {
	s, nodes, write := k.c.s, &znodes{}, api.Create
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: s.Pod.Namespace, Name: "kafka-" + s.SetOf(s.brokers[0]).Set}}
	if old, exists := store.Get[*coordinationv1.Lease](api.View(), lease.Namespace, lease.Name); exists {
		lease, write = old.DeepCopy(), api.Update
		_ = json.Unmarshal([]byte(old.Annotations["znodes"]), nodes) // only this function writes it
	}
	if nodes.Cluster != k.cluster {
		nodes = &znodes{Cluster: k.cluster}
	}
	change(nodes)
	text, _ := json.Marshal(nodes) // it has only plain values
	if string(text) != lease.Annotations["znodes"] {
		lease.Annotations = map[string]string{"znodes": string(text)}
		if _, err := write(lease); err != nil {
			panic(err)
		}
	}
	return nodes
}

// tick renews its hold on the seat, or takes a seat that is empty or whose holder's session has expired.
func (k *zooKeeper) tick() {
	s := k.c.s
	k.ticks, k.still, k.failed = k.ticks+1, k.still+1, k.failed+1
	if k.unreachable() {
		k.still = 0 // ZooKeeper gives each session a whole timeout when it is back
	}
	if k.failed > ticks(s.sessionTimeout) && s.session.stage < running {
		s.Quit(noZooKeeper)
		return
	}
	seen, holds, expired := k.seen, k.holds, k.still > ticks(s.sessionTimeout)
	if seen.Holder != "" && !expired && k.ticks%ticks(s.heartbeatInterval) != 0 {
		return
	}
	took := false
	k.call(func(n *znodes) {
		switch {
		case holds && n.Holder == s.ID && n.Epoch == seen.Epoch:
			n.Renewals++
		case s.session.stage != ending && (n.Holder == "" || expired && n.seat == seen):
			n.seat, took = seat{Holder: s.ID, Epoch: n.Epoch + 1}, true
		}
	}, func(n *znodes) {
		if k.see(n, took); took && expired && seen.Holder != "" && (seen.Holder != s.ID || s.session.stage < running) {
			k.c.expire(seen.Holder) // the same session held its registration
		}
	})
}

func (k *zooKeeper) see(n *znodes, took bool) {
	if n.Epoch < k.seen.Epoch {
		return
	}
	if n.seat != k.seen {
		k.still = 0
	}
	k.holds, k.seen = took || k.holds && n.Epoch == k.seen.Epoch && n.Holder != "", n.seat
	if took {
		k.c.metadata = n.metadata()
	}
	k.c.changed()
}

func (k *zooKeeper) write(r record, done func()) {
	epoch := k.seen.Epoch
	var next *metadata
	k.call(func(n *znodes) {
		if n.Epoch == epoch && n.Holder != "" {
			next = n.metadata().after(r)
			n.Metadata, _ = json.Marshal(next) // it has only plain values
		}
	}, func(*znodes) {
		if next != nil && next.Version > k.c.metadata.Version {
			k.c.applied(r, next)
		}
		if next != nil && done != nil {
			done()
		}
	})
}

func (k *zooKeeper) resign() {
	if epoch := k.term(); epoch > 0 {
		k.call(func(n *znodes) {
			if n.Epoch == epoch {
				n.Holder = ""
			}
		}, func(n *znodes) { k.see(n, false) })
	}
}

func (k *zooKeeper) term() uint64 {
	if !k.holds {
		return 0
	}
	return k.seen.Epoch
}

func (k *zooKeeper) holder() string    { return k.seen.Holder }
func (k *zooKeeper) unreachable() bool { return k.failed > 2*ticks(k.c.s.heartbeatInterval) }

func (k *zooKeeper) busy() bool {
	return k.seen.Holder == "" || k.unreachable() || k.still > 2*ticks(k.c.s.heartbeatInterval)
}
