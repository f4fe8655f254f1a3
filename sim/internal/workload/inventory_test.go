package workload_test

import (
	"math/rand"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
)

// logged is a member with one log, which counts how many entries are read.
type logged struct {
	workload.Member
	log   []workload.Entry
	reads int
}

func (m *logged) read(e *workload.Entry) workload.Entry {
	m.reads++
	return *e
}

func (m *logged) History() map[string][]string     { return workload.History(m.log, m.read) }
func (m *logged) ListLogs(inv *workload.Inventory) { workload.List(inv, m.log, m.read) }

func TestInventoryFollowsTheHistory(t *testing.T) {
	m, dice := &logged{}, rand.New(rand.NewSource(1))
	noLister := struct{ workload.Member }{m}
	for _, member := range []workload.Member{m, noLister} {
		var inv workload.Inventory
		held := map[string]bool{}
		for range 2000 {
			key := []string{"", "a", "b"}[dice.Intn(3)]
			if dice.Intn(20) == 0 {
				m.log = slices.Clip(m.log[:dice.Intn(len(m.log)+1)])
			}
			m.log = append(m.log, workload.Entry{Key: key, Value: strconv.Itoa(dice.Intn(50)), Drops: dice.Intn(15) == 0})
			gained, dropped := inv.Update(member)
			for _, value := range gained {
				require.False(t, held[value])
				held[value] = true
			}
			for _, value := range dropped {
				delete(held, value)
			}
			want, history := map[string]bool{}, m.History()
			for _, value := range slices.Concat(history["a"], history["b"]) {
				want[value] = true
			}
			require.Equal(t, want, held)
		}
		_, dropped := inv.Update(nil)
		require.Len(t, dropped, len(held))
	}
}

func TestInventoryReadsInProportionToTheChanges(t *testing.T) {
	const writes = 50_000
	m, inv := &logged{}, &workload.Inventory{}
	for i := range writes {
		m.log = append(m.log, workload.Entry{Key: "k", Value: strconv.Itoa(i)})
		inv.Update(m)
	}
	require.Less(t, m.reads, 15*writes)
}
