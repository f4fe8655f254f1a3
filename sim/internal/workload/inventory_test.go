package workload

import (
	"math/rand"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// logged is a member with one log, which counts how many entries are read.
type logged struct {
	Member
	log   []Entry
	reads int
}

func (m *logged) read(e *Entry) Entry {
	m.reads++
	return *e
}

func (m *logged) History() map[string][]string { return History(m.log, m.read) }
func (m *logged) ListLogs(inv *Inventory)      { List(inv, m.log, m.read) }

func TestInventoryFollowsTheHistory(t *testing.T) {
	m, dice := &logged{}, rand.New(rand.NewSource(1))
	noLister := struct{ Member }{m}
	for _, member := range []Member{m, noLister} {
		var inv Inventory
		held := map[string]bool{}
		for range 2000 {
			key := []string{"", "a", "b"}[dice.Intn(3)]
			if dice.Intn(20) == 0 {
				m.log = slices.Clip(m.log[:dice.Intn(len(m.log)+1)])
			}
			m.log = append(m.log, Entry{Key: key, Value: strconv.Itoa(dice.Intn(50)), Drops: dice.Intn(15) == 0})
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
	m, inv := &logged{}, &Inventory{}
	for i := range writes {
		m.log = append(m.log, Entry{Key: "k", Value: strconv.Itoa(i)})
		inv.Update(m)
	}
	require.Less(t, m.reads, 15*writes)
}
