package propose

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/alerts/rules"
)

// Prometheus accepts every candidate, whatever the objects are called.
func TestCandidatesAreValid(t *testing.T) {
	l := Labels{Exported: true, Kubelet: "kubernetes-nodes"}
	for _, o := range []Object{{Name: "db"}, {Name: "0.orders-db", Namespace: "123"}, {Name: "null", Namespace: "true"}} {
		all := append(ForSet(Set{Object: o, Replicas: 3, Claims: []string{"data", "wal.1"}}, l), Gone(o, l), Stopped(o, 24*time.Hour, l))
		_, check := Assumed(all)
		all = append(all, Rule{Alert: "Check", Expr: check, Severity: "none", Summary: "The query is valid too."})
		set, problems := rules.Read("proposed.yaml", []byte(Manifest(o.Name, Home{o.Namespace, map[string]string{"release": "1"}}, all)))
		require.Empty(t, problems)
		require.Len(t, set.Alerts(), len(all))
	}
}

func TestRulesFollowTheLabelsOfOthers(t *testing.T) {
	require.Zero(t, LabelsIn([]string{`nginx_up{exported_namespace="a"}`, `up{job="mysql"}`, `up{job="kubelet"}`, `kubelet_evictions{job="other"}`}))
	l := LabelsIn([]string{`sum by (exported_namespace, exported_pod) (kube_pod_status_phase)`, `kubelet_running_pods{a="b", job="nodes"} > 100`})
	require.Equal(t, Labels{Exported: true, ExportedPod: true, Kubelet: "nodes"}, l)

	db := Object{Name: "db", Namespace: "shop"}
	all := ForSet(Set{Object: db}, l)
	down := all[len(all)-1]
	require.Equal(t, `kube_pod_info{exported_namespace="shop", exported_pod=~"db-[0-9]+"}`+"\n"+`and on (node) up{job="nodes"} == 0`, down.Expr)
	labels, query := Assumed([]Rule{down, Gone(db, l), down})
	require.Equal(t, `exported_namespace, exported_pod, node, job="nodes", statefulset, job and instance`, labels)
	require.Equal(t, `count(kube_pod_info{exported_namespace="shop", exported_pod=~"db-[0-9]+"} and on (node) up{job="nodes"})
and count(kube_statefulset_replicas{exported_namespace="shop", statefulset="db"} and on (job, instance) kube_node_info)`, query)
}

func TestChoose(t *testing.T) {
	tells := func(runs ...int) map[int]time.Duration {
		all := map[int]time.Duration{}
		for _, run := range runs {
			all[run] = time.Minute
		}
		return all
	}
	require.Equal(t, []int{2, 4}, Choose([]Trial{
		{Tells: tells(1, 2, 3, 4), Noisy: true},
		{Tells: tells(1)}, // the next one tells this too
		{Tells: tells(1, 2)},
		{Tells: tells(1, 2)}, // no better than the one before
		{Tells: tells(3)},
		{},
	}))
	require.Empty(t, Choose([]Trial{{Tells: tells(1), Noisy: true}}))
}

func TestBeside(t *testing.T) {
	others := []Home{
		{"monitoring", map[string]string{"release": "stack", "app": "a", "heritage": "Helm"}},
		{"shop", map[string]string{"release": "stack", "app": "b", "heritage": "Helm", "team": ""}},
	}
	require.Equal(t, Home{"shop", map[string]string{"release": "stack"}}, Beside(others, "shop"))
	require.Equal(t, "monitoring", Beside(others, "bank").Namespace)
	require.Equal(t, Home{Namespace: "bank"}, Beside(nil, "bank"))
	require.Len(t, others[0].Labels, 3)
}
