package world

import (
	"context"
	"os"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/sim/internal/cluster"
	"statefulsim/sim/internal/database/raftdb"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/internal/world/target"
	"statefulsim/sim/invariants"
	"statefulsim/sim/trace"
)

// sabotage is a deliberate fault in the simulator, with the invariant that must catch it.
type sabotage struct {
	caughtBy string
	at       time.Duration // zero: before the set is created
	do       func(w *watched)
}

// Each of these violates one rule in an otherwise healthy world. An invariant that catches nothing here is useless.
var sabotages = map[string]sabotage{
	"two servers take the same keys": {"one-owner-per-key", 40 * time.Second, func(w *watched) {
		w.owns("db-0", [][2]int{{1, 100}}, [2]int{1, 60})
		w.owns("db-1", [][2]int{{1, 100}}, [2]int{60, 100})
	}},
	"a map of shards has a gap": {"every-key-has-a-shard", 40 * time.Second, func(w *watched) {
		w.owns("db-0", [][2]int{{1, 40}, {42, 100}}, [2]int{1, 40})
	}},
	"a node starts a pod's container a second time": {"one-process-per-identity", 40 * time.Second, func(w *watched) {
		s := w.podNamed("db-0")
		s.Start(s.Main, 1)
	}},
	"a node runs a pod that is bound elsewhere": {"process-of-bound-pod", 40 * time.Second, func(w *watched) {
		s := w.podNamed("db-0")
		for _, m := range w.Machines {
			if m != s.Machine {
				m.Sandbox(s.Pod).Start(s.Main, 0)
				return
			}
		}
	}},
	"the controller creates the last ordinal first": {"ordered-creation", time.Second, func(w *watched) {
		pod := w.copyOf("db-0")
		pod.Name, pod.Labels[appsv1.PodIndexLabel] = "db-2", "2"
		w.must(w.API().Create(pod))
	}},
	"the controller takes the lowest ordinal away when it scales down": {"ordered-scale-down", 40 * time.Second, func(w *watched) {
		set, _ := store.Get[*appsv1.StatefulSet](w.Store.View(), "default", "db")
		scaled := set.DeepCopy()
		scaled.Spec.Replicas = new(int32(1))
		live, err := w.API().Update(scaled)
		w.must(nil, err)
		seen := live.(*appsv1.StatefulSet).DeepCopy()
		seen.Status.ObservedGeneration = seen.Generation
		w.must(w.API().UpdateStatus(seen))
		w.Loop.Push(w.Now()+1, func() {
			w.Reconciles(invariants.StatefulSetController)
			w.must(nil, w.API().Delete(store.Key{Kind: store.Pod, Namespace: "default", Name: "db-1"}, store.DeleteOptions{}))
		})
	}},
	"the controller updates the lowest ordinal first": {"ordered-update", 40 * time.Second, func(w *watched) {
		w.Reconciles(invariants.StatefulSetController)
		w.must(nil, w.API().Delete(store.Key{Kind: store.Pod, Namespace: "default", Name: "db-0"}, store.DeleteOptions{}))
	}},
	"an endpoint has the address of another pod": {"identity-in-dns", 40 * time.Second, func(w *watched) {
		w.Reconciles(invariants.EndpointSliceController)
		for slice := range store.In[*discoveryv1.EndpointSlice](w.Store.View(), "default") {
			if len(slice.Endpoints) < 2 {
				continue
			}
			swapped := slice.DeepCopy()
			swapped.Endpoints[0].Addresses = swapped.Endpoints[1].Addresses
			w.must(w.API().Update(swapped))
		}
	}},
	"an eviction ignores the budget": {"budget-respected", 40 * time.Second, func(w *watched) {
		w.must(w.API().Create(&policyv1.PodDisruptionBudget{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db"},
			Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: new(intstr.FromInt32(3)), Selector: &metav1.LabelSelector{}},
		}))
		w.Loop.Push(w.Now()+time.Second, func() {
			live, _ := store.Get[*corev1.Pod](w.Store.View(), "default", "db-0")
			marked := live.DeepCopy()
			marked.Status.Conditions = append(marked.Status.Conditions, corev1.PodCondition{
				Type: corev1.DisruptionTarget, Status: corev1.ConditionTrue, Reason: "EvictionByEvictionAPI"})
			w.must(w.API().UpdateStatus(marked))
			w.must(nil, w.API().Delete(store.KeyOf(live), store.DeleteOptions{}))
		})
	}},
	"the storage attaches a volume to a second node": {"exclusive-volume", 40 * time.Second, func(w *watched) {
		s := w.podNamed("db-0")
		for _, m := range w.Machines {
			if m != s.Machine {
				w.must(nil, cluster.StorageOf(w.Cluster).Attach(s.Volumes["data-db-0"], m.Place.Node, false))
				return
			}
		}
	}},
	"a claim is bound to another volume": {"claim-keeps-volume", 40 * time.Second, func(w *watched) {
		was, _ := store.Get[*corev1.PersistentVolumeClaim](w.Store.View(), "default", "data-db-0")
		is := was.DeepCopy()
		is.Spec.VolumeName = "somebody-elses"
		w.Changed(store.Change{Kind: store.PersistentVolumeClaim, Old: was, New: is, After: w.Store.View()}, 0)
	}},
	"a pod comes back with another ordinal's claim": {"pod-keeps-claims", 40 * time.Second, func(w *watched) {
		pod := w.copyOf("db-0")
		pod.Name, pod.Labels[appsv1.PodIndexLabel] = "db-9", "9"
		w.must(w.API().Create(pod))
	}},
	"a peer that lost its log founds the cluster again": {"one-leader-per-term", 40 * time.Second, func(w *watched) {
		for _, p := range w.MembersOf(w.setNamed("db")) {
			if p.Sandbox.Name() != "db-0" {
				w.startEmpty(p, true)
			}
		}
	}},
	"a follower keeps something else than it was sent": {"log-matching", 40 * time.Second, func(w *watched) {
		w.invariants.ForgePeers(func(peers []invariants.Peer) {
			peers[1].Log = forged{peers[1].Log}
		})
	}},
	"a leader has forgotten what was committed": {"leader-completeness", 40 * time.Second, func(w *watched) {
		w.invariants.ForgePeers(func(peers []invariants.Peer) {
			for i := range peers {
				if p := &peers[i]; p.State == "Leader" {
					p.LastIndex, p.Term = p.LastIndex-1, p.Term+1
				}
			}
		})
	}},
	"a peer's commit index goes back": {"commit-never-falls", 40 * time.Second, func(w *watched) {
		w.invariants.ForgePeers(func(peers []invariants.Peer) {
			peers[0].Commit -= 2
		})
	}},
	"a state machine takes in something else": {"state-machines-agree", 40 * time.Second, func(w *watched) {
		w.invariants.ForgePeers(func(peers []invariants.Peer) {
			for i := range peers {
				peers[i].Applied += 1000
				peers[i].Digest += uint64(i)
			}
		})
	}},
	"a majority of volumes is emptied": {"no-acknowledged-write-lost", 40 * time.Second, func(w *watched) {
		for _, p := range w.MembersOf(w.setNamed("db")) {
			w.startEmpty(p, p.Sandbox.Name() == "db-0")
		}
	}},
	"a replica answers as if it were the primary": {"linearizable", 40 * time.Second, func(w *watched) {
		w.world.clients.All()[1].Spec.Service = "db"
		for _, p := range w.MembersOf(w.setNamed("db")) {
			w.world.clients.Disconnect(w.Cluster, p)
			p.Program = lagging{p.Program.(*raftdb.Peer)}
		}
	}},
}

// forged is a log whose latest entry is altered.
type forged struct{ invariants.Log }

func (f forged) Writes() uint64 { return f.Log.Writes() + 1 }

func (f forged) At(index uint64) (term, sum uint64) {
	term, sum = f.Log.At(index)
	if _, last := f.Span(); index == last {
		sum++
	}
	return term, sum
}

// founder is a peer that founds a cluster, or joins none, regardless of existing peers.
type founder struct {
	*raftdb.Peer
	process *cluster.Process
	founds  bool
}

func (f founder) Boot() {
	f.process.Program = f.Peer
	f.Found(f.founds)
}

// owner is a peer that also claims a range of a hundred keys.
type owner struct {
	*raftdb.Peer
	mapped [][2]int
	served [2]int
}

func (o owner) Ranges() (keys int, mapped, served [][2]int) { return 100, o.mapped, [][2]int{o.served} }

func (w *watched) owns(pod string, mapped [][2]int, served [2]int) {
	s := w.podNamed(pod)
	p := s.Processes[s.Main]
	p.Program = owner{p.Program.(*raftdb.Peer), mapped, served}
}

// lagging is a peer that answers every read with its state at the first read.
type lagging struct{ *raftdb.Peer }

func (l lagging) Serve(request any, answer workload.Reply) {
	if question, ok := request.(workload.Read); ok {
		question.Key, question.Stale = "k0", true
		request = question
	}
	l.Peer.Serve(request, answer)
}

func TestSabotage(t *testing.T) {
	text := "for: 70s\n" + head("OrderedReady", 3) + "- {at: 1s, heal: all}\n"
	for name, sabotage := range sabotages {
		t.Run(name, func(t *testing.T) {
			s, err := scenarios.Parse("sabotage.yaml", []byte(text), fstest.MapFS{})
			require.NoError(t, err)
			s.Clients = s.Clients[:2]
			rec, err := runWith(context.Background(), s, Options{Seed: 3}, func(w *watched) {
				w.Loop.Push(sabotage.at, func() { w.Because(0, "saboteur", func() { sabotage.do(w) }) })
			})
			require.NoError(t, err)
			var caught []string
			for _, v := range rec.Violations {
				caught = append(caught, v.Invariant)
			}
			require.Contains(t, caught, sabotage.caughtBy)
		})
	}
}

// Without sabotage the same world violates nothing.
func TestNoSabotage(t *testing.T) {
	s, err := scenarios.Parse("sabotage.yaml", []byte("for: 70s\n"+head("OrderedReady", 3)+"- {at: 1s, heal: all}\n"), fstest.MapFS{})
	require.NoError(t, err)
	rec := run(t, s, 3)
	require.Empty(t, rec.Violations)
	require.Greater(t, rec.Clients[0].Acknowledged, 50)
}

// Every invariant has a sabotage that it catches.
func TestEveryInvariantIsSabotaged(t *testing.T) {
	caught := map[string]bool{}
	for _, s := range sabotages {
		caught[s.caughtBy] = true
	}
	for _, i := range invariants.Invariants() {
		require.True(t, caught[i.Name], i.Name)
	}
}

func (w *watched) podNamed(name string) *cluster.Sandbox {
	pods, err := target.In(w.Site).Pods(scenarios.Target{Kind: scenarios.TargetPod, Name: name, Text: name})
	w.must(nil, err)
	return pods[0]
}

func (w *watched) setNamed(name string) store.Key { return target.In(w.Site).SetNamed(name) }

// copyOf returns a new pod like an existing one.
func (w *watched) copyOf(name string) *corev1.Pod {
	live, _ := store.Get[*corev1.Pod](w.Store.View(), "default", name)
	pod := live.DeepCopy()
	pod.UID, pod.ResourceVersion, pod.Spec.NodeName = "", "", ""
	return pod
}

func (w *watched) must(_ store.Object, err error) {
	if err != nil {
		panic(err)
	}
}

// startEmpty kills a raft peer and restarts it without its data, either as the founder of a cluster or waiting for others.
func (w *watched) startEmpty(p *cluster.Process, founds bool) {
	p.End("kill", "Killed", trace.Normal)
	for _, disk := range p.Sandbox.Volumes {
		w.must(nil, os.RemoveAll(w.Disks.Path(disk)))
		w.must(nil, os.Mkdir(w.Disks.Path(disk), 0o755))
	}
	next := p.Sandbox.Start(p.Container, 1)
	next.Program = founder{next.Program.(*raftdb.Peer), next, founds}
}
