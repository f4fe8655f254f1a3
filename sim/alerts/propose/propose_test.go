package propose

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/alerts/rules"
)

// Prometheus accepts every candidate, whatever the objects are called.
func TestCandidatesAreValid(t *testing.T) {
	for _, o := range []Object{{Name: "db"}, {Name: "0.orders-db", Namespace: "123"}, {Name: "null", Namespace: "true"}} {
		all := append(ForSet(Set{Object: o, Replicas: 3, Claims: []string{"data", "wal.1"}}), Gone(o), Stopped(o, 24*time.Hour))
		set, problems := rules.Read("proposed.yaml", []byte(Manifest(o.Name, Home{o.Namespace, map[string]string{"release": "1"}}, all)))
		require.Empty(t, problems)
		require.Len(t, set.Alerts(), len(all))
		gone := set.Alerts()[len(all)-2]
		require.Equal(t, o.Name, gone.Labels["statefulset"])
		require.Equal(t, o.Namespace, gone.Labels["namespace"])
		require.Equal(t, 2*time.Minute, gone.For)
	}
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
