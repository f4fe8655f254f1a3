package upgrade

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/store"
	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim"
	"statefulsim/sim/view/jsonout"
	"statefulsim/sim/whatif"
	"statefulsim/sim/whatif/harm"
)

// cluster returns a dump of two nodes in each of three zones, all in the pool "main", with some objects.
func cluster(t *testing.T, objects ...string) *lang.Dump {
	t.Helper()
	text := "for: 4m\ncluster: {nodesPerZone: 2, node: {labels: {pool: main}}}\nmanifests:\n- " + strings.Join(objects, "\n- ")
	s, err := scenarios.Parse("cluster.yaml", []byte(text), fstest.MapFS{})
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	view := rec.Frames[len(rec.Frames)-1].Store
	d := &lang.Dump{Name: "cluster.yaml"}
	for _, kind := range view.Watchable() {
		d.Objects = slices.AppendSeq(d.Objects, view.Objects(kind))
	}
	for node := range store.All[*corev1.Node](view) {
		d.Taken = node.CreationTimestamp.Add(s.For).Truncate(time.Second)
	}
	return d
}

func workload(kind, name string, replicas int, spec, pod string) string {
	return fmt.Sprintf(`{apiVersion: apps/v1, kind: %s, metadata: {name: %s}, spec: {replicas: %d, %s selector: {matchLabels: {app: %[2]s}},
    template: {metadata: {labels: {app: %[2]s}}, spec: {%[5]s containers: [{name: c, image: "%[2]s:1",
    readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 20}, ports: [{containerPort: 80}]}]}}}}`, kind, name, replicas, spec, pod)
}

// set returns a set with the strategy OnDelete, and one pod in each zone.
func set(name string, replicas int, class string) string {
	return workload("StatefulSet", name, replicas, `updateStrategy: {type: OnDelete}, volumeClaimTemplates: [{metadata: {name: data},
    spec: {storageClassName: `+class+`, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],`,
		`affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: topology.kubernetes.io/zone,
    labelSelector: {matchLabels: {app: `+name+`}}}]}},`)
}

func budget(name, app, rule string) string {
	return fmt.Sprintf("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: %s}, spec: {%s, selector: {matchLabels: {app: %s}}}}",
		name, rule, app)
}

func rehearse(t *testing.T, d *lang.Dump, provider string, change func(*Options)) (*Report, string) {
	t.Helper()
	o := Options{Seed: 1, Seeds: 2}
	var err error
	o.Pool, err = FindPool(d, "")
	require.NoError(t, err)
	o.Provider, err = ProviderNamed(provider)
	require.NoError(t, err)
	if o.Settings = o.Provider.Defaults; change != nil {
		change(&o)
	}
	r, err := Rehearse(t.Context(), d, o)
	require.NoError(t, err)
	var text strings.Builder
	require.NoError(t, r.Text(&text, 0))
	return r, text.String()
}

func TestASoundClusterPasses(t *testing.T) {
	d := cluster(t, set("db", 3, "standard"), budget("db", "db", "maxUnavailable: 1"))
	for _, p := range Providers {
		r, text := rehearse(t, d, p.ID, nil)
		require.True(t, r.Passed, text)
		require.Nil(t, r.Plan)
		require.Greater(t, time.Duration(r.Upgrade.Shortest), 6*30*time.Second, text)
	}
}

func TestWhatProvidersDoWhenTheTimeIsUp(t *testing.T) {
	d := cluster(t, set("db", 3, "standard"), budget("db", "db", "maxUnavailable: 0"))
	for _, c := range []struct {
		provider        string
		force, finishes bool
		waits           time.Duration
	}{
		{"kubeadm", false, false, 30 * time.Minute}, {"gke", false, true, time.Hour}, {"eks", false, false, 15 * time.Minute},
		{"eks", true, true, 15 * time.Minute}, {"aks", false, false, 30 * time.Minute}, {"aks", true, true, 0},
	} {
		r, text := rehearse(t, d, c.provider, func(o *Options) { o.Seeds, o.NoPlan, o.Settings.Force = 1, true, c.force })
		require.False(t, r.Passed, text)
		require.Equal(t, c.finishes, r.Upgrade.Finished == 1, text)
		require.Len(t, r.Upgrade.Blocks, 1, text)
		b := r.Upgrade.Blocks[0]
		require.Equal(t, []any{whatif.ByBudget, []string{"db"}, c.finishes}, []any{b.Reason, b.Budgets, b.Forced}, text)
		require.InDelta(t, c.waits.Minutes()+7, time.Duration(b.After).Minutes(), 7, text)
	}
}

func TestThePlanChangesWhatIsNeededAndUndoesIt(t *testing.T) {
	d := cluster(t, set("db", 3, "standard"), budget("db", "db", "minAvailable: 3"), set("solo", 1, "standard"),
		set("twice", 3, "standard"), budget("first", "twice", "maxUnavailable: 1"), budget("second", "twice", "maxUnavailable: 1"),
		workload("Deployment", "web", 1, "", ""))
	for _, provider := range []string{"kubeadm", "eks"} {
		r, text := rehearse(t, d, provider, nil)
		plan := r.Plan
		require.True(t, plan.Works, text)
		require.Empty(t, plan.Left, text)
		require.Equal(t, 2, plan.Tried.Finished)
		require.Len(t, plan.Tried.Outages, 1, text)
		for _, line := range []string{
			`patch pdb db --type=merge -p '{"spec":{"minAvailable":2}}' -n default`, `'{"spec":{"minAvailable":3}}'`,
			"the budget default/second shares pods with first", "--replicas=2", "--replicas=1", "create pdb web-upgrade", "delete pdb web-upgrade",
			"default/solo is down for", "No order of the nodes avoids that: it has only one Ready pod", "{.status.readyReplicas}",
		} {
			require.Contains(t, text, line)
		}
		var nodes []string
		for _, w := range plan.Waves {
			nodes = append(nodes, w.Nodes...)
			in := 0
			for pod := range lang.Dumped[*corev1.Pod](d) {
				if pod.Labels["app"] == "db" && slices.Contains(w.Nodes, pod.Spec.NodeName) {
					in++
				}
			}
			require.LessOrEqual(t, in, 1, text)
			typed, err := cmdline.Parse(w.Commands[0].String())
			require.NoError(t, err)
			require.Equal(t, typed, w.Commands[0].Do, "what is printed is what was played")
		}
		require.ElementsMatch(t, r.Nodes, nodes)
		require.Less(t, len(plan.Waves), len(nodes))
		document, err := jsonout.Marshal(r)
		require.NoError(t, err)
		var read struct{ Plan struct{ Wait []string } }
		require.NoError(t, json.Unmarshal(document, &read))
		require.Contains(t, text, read.Plan.Wait[0])
	}
}

// Two pods on one node go down together, which only playing the plan shows.
func TestThePlanAddsABudget(t *testing.T) {
	together := `affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, podAffinityTerm: {
    topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: pair}}}}]}},`
	r, text := rehearse(t, cluster(t, workload("StatefulSet", "pair", 2, "", together)), "gke", nil)
	require.Equal(t, harm.Down, r.Upgrade.Outages[0].Effect, text)
	require.True(t, r.Plan.Tried.Harmless(), text)
	require.Contains(t, text, `kubectl --context "${SIM_CONTEXT:?}" create pdb pair-upgrade -n default --max-unavailable=1 --selector=app=pair`)
	require.Contains(t, text, "you can also let GKE do it")
}

const localClass = "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: local}, provisioner: rancher.io/local-path, " +
	"volumeBindingMode: WaitForFirstConsumer}"

func TestLocalVolumesGoWithTheirMachines(t *testing.T) {
	d := cluster(t, set("db", 3, "local"), budget("db", "db", "maxUnavailable: 1"), localClass)
	r, text := rehearse(t, d, "kubeadm", nil)
	require.True(t, r.Passed, text)

	r, text = rehearse(t, d, "aks", nil)
	require.False(t, r.Passed, "although the pods come back to their nodes")
	require.Len(t, r.Lost, 3)
	require.Contains(t, text, "DATA IS LOST")
	require.Len(t, r.Plan.Left, 3, text)
	require.NotContains(t, text, "delete pvc")

	r, text = rehearse(t, d, "eks", func(o *Options) { o.Refills = []string{"default/db"} })
	require.Len(t, r.Upgrade.Pending, 1, text)
	require.True(t, r.Plan.Tried.Harmless(), text)
	require.Empty(t, r.Plan.Left, text)
	require.Contains(t, text, "delete pvc data-db-0")
}

func TestThePlanLeavesOutANodeWhosePodFitsNowhere(t *testing.T) {
	d := cluster(t, set("db", 3, "standard"), workload("Deployment", "tied", 2, "", "nodeSelector: {kubernetes.io/hostname: node-b-1},"))
	r, text := rehearse(t, d, "gke", nil)
	require.True(t, r.Plan.Works, text)
	require.Len(t, r.Plan.Left, 1, text)
	require.Contains(t, text, "left out node-b-1: a pod of default/tied would find no other node")
	require.Len(t, r.Plan.NewNodes, 5)
}

func TestNewNodesAreLikeTheOldOnes(t *testing.T) {
	d := cluster(t, set("db", 1, "standard"))
	pool, err := FindPool(d, "main")
	require.NoError(t, err)
	old := pool.Nodes[0]
	own := corev1.Taint{Key: "dedicated", Effect: corev1.TaintEffectPreferNoSchedule}
	old.Labels["topology.example.com/node"], old.Status.Allocatable["example.com/gpu"] = old.Name, old.Status.Allocatable["cpu"]
	old.Spec.Taints = []corev1.Taint{own, {Key: "ToBeDeletedByClusterAutoscaler", Effect: corev1.TaintEffectNoSchedule}}
	d.Objects = append(d.Objects, &storagev1.CSINode{ObjectMeta: metav1.ObjectMeta{Name: old.Name, UID: "drivers"},
		Spec: storagev1.CSINodeSpec{Drivers: []storagev1.CSINodeDriver{{Name: "disk.example.com", NodeID: "i-1"}}}})
	steps := []scenarios.Step{{At: whatif.Asked, Do: lang.JoinNode{Name: "new", Like: old.Name}}}
	rec, err := whatif.Play(t.Context(), scenarios.From(d, time.Minute), steps, whatif.Options{Seed: 1})
	require.NoError(t, err)
	view := rec.Frames[len(rec.Frames)-1].Store
	node, _ := store.Get[*corev1.Node](view, "", "new")
	require.Equal(t, []string{"new", "new", "main"}, []string{node.Labels[corev1.LabelHostname], node.Labels["topology.example.com/node"], node.Labels["pool"]})
	require.Equal(t, []corev1.Taint{own}, node.Spec.Taints)
	require.Equal(t, old.Status.Allocatable, node.Status.Allocatable)
	csi, _ := store.Get[*storagev1.CSINode](view, "", "new")
	require.Equal(t, "disk.example.com", csi.Spec.Drivers[0].Name)
}

func TestPoolsAndProviders(t *testing.T) {
	d := &lang.Dump{Name: "d.yaml"}
	for name, n := range map[string]struct{ id, key string }{
		"g": {"gce://p/z/g", "cloud.google.com/gke-nodepool"}, "e": {"aws:///z/i-1", "eks.amazonaws.com/nodegroup"},
		"a": {"azure:///subscriptions/s", "kubernetes.azure.com/agentpool"}, "k": {"aws:///z/i-2", "karpenter.sh/nodepool"}, "m": {"", "pool"},
	} {
		d.Objects = append(d.Objects, &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{n.key: name, "os": "linux"}},
			Spec: corev1.NodeSpec{ProviderID: n.id}})
	}
	for name, want := range map[string]string{
		"g": "gke", "e": "eks", "a": "aks", "k": "run on aws, but are in no pool of EKS", "m": "Add --provider", "os=linux": "do not tell",
		"": "which pool of d.yaml? Name a, e, g, k, m", "x": `no pool "x"`, "os=plan9": "no node of d.yaml matches", "a==(": "not a label selector",
	} {
		var provider *Provider
		pool, err := FindPool(d, name)
		if err == nil {
			provider, err = pool.Provider()
		}
		if err != nil {
			require.ErrorContains(t, err, want)
		} else {
			require.Equal(t, want, provider.ID)
		}
	}
}

func TestSettings(t *testing.T) {
	aks, err := ProviderNamed("aks")
	require.NoError(t, err)
	pool := &Pool{Nodes: slices.Repeat([]*corev1.Node{{}}, 10)}
	step, err := aks.Step(pool, Settings{Surge: "33%", Unavailable: "1", Timeout: time.Hour})
	require.NoError(t, err)
	require.Equal(t, []int64{4, 4}, []int64{step.Spare, step.Unavailable})
	for want, s := range map[string]Settings{
		"--max-surge is a number": {Surge: "many"}, "--max-unavailable is a number": {Surge: "1", Unavailable: "-1"},
		"no node at a time": {Surge: "0", Unavailable: "0%"}, "--drain-timeout": {Surge: "1", Unavailable: "0"},
	} {
		_, err := aks.Step(pool, s)
		require.ErrorContains(t, err, want)
	}
}

func TestThePlanNeverDeletesSeveralCopiesAtOnce(t *testing.T) {
	claims := "volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: local, accessModes: [ReadWriteOnce], " +
		"resources: {requests: {storage: 1Gi}}}}],"
	d := cluster(t, workload("StatefulSet", "db", 2, claims, "nodeSelector: {kubernetes.io/hostname: node-a-1},"), localClass)
	r, text := rehearse(t, d, "gke", func(o *Options) { o.Seeds, o.Refills = 1, []string{"default/db"} })
	require.Len(t, r.Lost, 2)
	require.Contains(t, text, "left out node-a-1: it has the data of several pods of default/db")
	require.NotContains(t, text, "delete pvc")
}
