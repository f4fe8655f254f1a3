package stuck_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"statefulsim/sim/why/internal/stuck"
)

func TestWhichFindingExplainsAnObject(t *testing.T) {
	list := stuck.NewList(
		stuck.Finding{Object: "Pod db-0", State: "crowd", PodRule: 1, Like: []string{"Pod db-1"}},
		stuck.Finding{Object: "StatefulSet db", State: "first", Related: []string{"Service db"}},
		stuck.Finding{Object: "StatefulSet db", State: "shards", Goal: stuck.PartsGoal{Sets: []string{"StatefulSet voters"}}},
	)
	assert.Equal(t, "crowd", list.Of("Pod db-1").State)
	assert.Equal(t, "first", list.Of("StatefulSet db").State)
	assert.Equal(t, "shards", list.Of("StatefulSet voters").State)
	assert.Nil(t, list.Of("Service db"))
	assert.Nil(t, stuck.Earlier{}.Of("Pod db-0"))
}

func TestEarlierFindingsStayAsTheyWere(t *testing.T) {
	list := stuck.NewList(stuck.Finding{Object: "Pod db-0", State: "Pending"})
	earlier := list.Earlier
	earlier.Of("Pod db-0").State = "changed"
	list.Add(stuck.Finding{Object: "Pod db-1"})
	assert.Equal(t, "Pending", list.Of("Pod db-0").State)
	assert.Nil(t, earlier.Of("Pod db-1"))
}
