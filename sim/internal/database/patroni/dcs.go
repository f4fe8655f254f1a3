package patroni

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/store"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// cluster has the keys that Patroni keeps in its store, the DCS. Here they are all in one Lease.
type cluster struct {
	Version int `json:"-"` // counts the changes of everything but Members

	Initialize  string        `json:"initialize,omitempty"` // the system ID of the database, once there is one
	Leader      string        `json:"leader,omitempty"`
	Renewed     time.Duration `json:"renewed,omitempty"`
	Transitions int           `json:"transitions,omitempty"` // how often the lock was taken
	Optime      int           `json:"optime,omitempty"`      // the length of the leader's WAL at that renewal
	Timeline    uint64        `json:"timeline,omitempty"`

	SyncLeader  string   `json:"syncLeader,omitempty"` // in synchronous mode only these two have every commit
	SyncStandby string   `json:"syncStandby,omitempty"`
	Failsafe    []string `json:"failsafe,omitempty"` // the members, as the leader last saw them

	Failover *failover          `json:"failover,omitempty"`
	Members  map[string]address `json:"members,omitempty"`
}

// failover is a person's request for another leader. A switchover names the old one.
type failover struct{ From, To string }

// address is the key of a member.
type address struct {
	IP      string
	Pod     types.UID     `json:",omitempty"` // in Kubernetes the key is an annotation, which lasts as long as the pod
	Expires time.Duration `json:",omitempty"` // elsewhere it has a ttl
}

const keysAnnotation, versionAnnotation = "patroni/keys", "patroni/version"

func (c *cluster) names() []string { return slices.Sorted(maps.Keys(c.Members)) }

// inSync reports whether a member is known to have every commit.
func (c *cluster) inSync(name string) bool { return name == c.SyncLeader || name == c.SyncStandby }

func versionOf(lease store.Object) int {
	version, _ := strconv.Atoi(lease.GetAnnotations()[versionAnnotation])
	return version
}

// lease returns the name of the Lease.
func (p *Patroni) lease() string { return p.Set.Name + "-patroni" }

// watch wakes the loop when somebody else changes the lock (patroni/dcs/kubernetes.py, _process_event).
func (p *Patroni) watch() {
	p.Host.WatchLease(p.lease(), func(lease store.Object) {
		cause := p.Host.Causing()
		p.Later(func() {
			if lease != nil {
				p.announced = versionOf(lease)
				p.rest()
			} else if !p.outside {
				p.outage = cause
			}
		})()
	})
}

// call changes the keys in one step, and reads them into seen. It tries for retry_timeout, so change must bear being repeated or late.
func (p *Patroni) call(change func(*cluster), done func(answered bool)) {
	over, leaving, deadline, send := false, p.leaving, p.Host.Now()+p.retryTimeout, p.Host.Call
	if p.outside {
		send = p.Host.CallOutside
	}
	finish := func(c *cluster) {
		if over || leaving != p.leaving {
			return
		}
		if over = true; c != nil {
			p.load(c)
		}
		done(c != nil)
		p.open--
		p.rest()
	}
	var try func()
	try = func() {
		if !over && p.Host.Now() < deadline {
			send("leader lock", func(api *store.Client) func() {
				c := p.transact(api, change)
				if c == nil {
					return nil
				}
				return p.Later(func() { finish(c) })
			})
			p.After(workload.Retry, try)
			return
		}
		finish(nil)
	}
	p.open++
	try()
}

// swap is call for a change that takes effect only if the keys are still as it has seen them.
func (p *Patroni) swap(change func(*cluster), done func(answered bool)) {
	version := p.seen.Version
	p.call(func(c *cluster) {
		if c.Version == version {
			change(c)
			c.Version++
		}
	}, done)
}

// transact is what happens in the store. It returns nil if the store refuses the change.
func (p *Patroni) transact(api *store.Client, change func(*cluster)) *cluster {
	c, write := &cluster{}, api.Create
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: p.Pod.Namespace, Name: p.lease()}}
	old, exists := store.Get[*coordinationv1.Lease](api.View(), lease.Namespace, lease.Name)
	if exists {
		lease, write = old.DeepCopy(), api.Update
		_ = json.Unmarshal([]byte(old.Annotations[keysAnnotation]), c) // Patroni takes a key that somebody has spoilt for a missing one
		c.Version = versionOf(old)
	}
	p.expire(c, api.View())
	change(c)
	keys, _ := json.Marshal(c) // it has only plain values
	if exists && string(keys) == old.Annotations[keysAnnotation] && c.Version == versionOf(old) {
		return c
	}
	lease.Annotations = map[string]string{keysAnnotation: string(keys), versionAnnotation: strconv.Itoa(c.Version)}
	_, holder := trace.SplitName(c.Leader)
	lease.Spec.HolderIdentity = &holder
	if _, err := write(lease); err != nil {
		return nil
	}
	return c
}

// expire drops the keys whose time is over, or whose pod is gone. The API server lets no lock expire: see load.
func (p *Patroni) expire(c *cluster, view *store.View) {
	now := p.Host.Now()
	if p.outside && c.Leader != "" && now >= c.Renewed+p.ttl {
		c.Leader = ""
		c.Version++
	}
	maps.DeleteFunc(c.Members, func(name string, a address) bool {
		if p.outside {
			return now >= a.Expires
		}
		var uid types.UID
		_, pod := trace.SplitName(name)
		if live, there := store.Get[*corev1.Pod](view, p.Pod.Namespace, pod); there {
			uid = live.UID
		}
		return uid != a.Pod
	})
}

// load takes in an answer of the store. In Kubernetes each member counts the ttl from when it saw the lock change
// (patroni/dcs/kubernetes.py, _cluster_from_nodes).
func (p *Patroni) load(c *cluster) {
	now, held := p.Host.Now(), p.holds()
	if !p.loaded || c.Renewed != p.seen.Renewed {
		p.observed = now
	}
	p.seen, p.loaded, p.unreachable, p.outage, p.leader = c, true, false, 0, c.Leader
	if !p.outside && now > p.observed+p.ttl {
		p.leader = ""
	}
	if p.leader == "" && p.vouched != "" && now < p.vouchedAt+p.ttl {
		p.leader = p.vouched
	}
	for _, name := range c.names() {
		if name != p.ID && !p.byName {
			p.Pin(name, c.Members[name].IP)
		}
	}
	if held != p.holds() {
		p.Host.Health(p.Host.Causing())
	}
}

// touch returns the change with which each cycle begins: it writes the member's key, and renews the lock if that is its own
// (touch_member, update_lock).
func (p *Patroni) touch() func(*cluster) {
	optime, primary := p.wal.Durable(), p.state == asPrimary
	return func(c *cluster) {
		key := address{IP: p.IP, Pod: p.Pod.UID}
		if p.outside {
			key = address{IP: p.IP, Expires: p.Host.Now() + p.ttl}
		}
		if c.Members == nil {
			c.Members = map[string]address{}
		}
		if c.Members[p.ID] = key; c.Leader != p.ID {
			return
		}
		c.Renewed = p.Host.Now()
		c.Version++
		if primary {
			c.Optime = optime
		}
		if p.failsafe {
			c.Failsafe = c.names()
		}
	}
}

// acquire tries to take the lock, and goes on as the leader or as a follower (acquire_lock).
func (p *Patroni) acquire(lead func()) {
	p.swap(func(c *cluster) {
		c.Leader, c.Renewed, c.Failover = p.ID, p.Host.Now(), nil
		c.Transitions++
	}, func(answered bool) {
		switch {
		case !answered:
			p.offline()
		case p.holds():
			p.TellFact(trace.Normal, trace.VerbLock, "", "", trace.Deed("takes the leader lock"))
			lead()
		default:
			p.follow()
		}
	})
}

// release gives the lock back. Patroni first leaves the replicas a second for the last WAL (demote, on_shutdown).
func (p *Patroni) release(then func()) {
	turn, optime := p.seen.Transitions, p.wal.Len()
	p.open++
	p.After(time.Second, func() {
		p.open--
		p.TellFact(trace.Normal, trace.VerbLock, "", "", trace.Deed("gives the leader lock back"))
		p.call(func(c *cluster) {
			if c.Leader == p.ID && c.Transitions == turn {
				c.Leader, c.Optime = "", max(c.Optime, optime)
				c.Version++
			}
		}, func(bool) { then() })
	})
}
