package invariants

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestOldReads(t *testing.T) {
	writes := []Operation{
		{Key: "k", Value: "a", Write: true, Call: 10, Return: 20},
		{Key: "k", Value: "b", Write: true, Call: 30, Return: 40},
		{Key: "k", Value: "beside b", Write: true, Call: 25, Return: 45},
		{Key: "k", Value: "unanswered", Write: true, Call: 1, Outcome: Unknown},
	}
	for _, c := range []struct {
		value, missed string
		at            time.Duration
	}{
		{"", "", 15}, {"", "a", 21}, {"a", "", 35}, {"a", "b", 41}, {"b", "", 50}, {"beside b", "", 50}, {"unanswered", "", 50},
	} {
		missed := ""
		for _, old := range Old(append(writes, Operation{Key: "k", Value: c.value, Call: c.at, Return: c.at + 1})) {
			missed = old.Missed.Value
		}
		require.Equal(t, c.missed, missed, "%q at %d", c.value, c.at)
	}
}

func TestADeletedRowThatIsBackIsOld(t *testing.T) {
	writes := []Operation{
		{Key: "k", Value: "a", Write: true, Call: 10, Return: 20},
		{Key: "k", Value: "refused", Write: true, Deletes: true, Call: 21, Return: 22, Outcome: Failed},
		{Key: "k", Value: "deletion", Write: true, Deletes: true, Call: 30, Return: 40},
		{Key: "k", Value: "b", Write: true, Call: 50, Return: 60},
		{Key: "k", Value: "unanswered", Write: true, Deletes: true, Call: 70, Outcome: Unknown},
	}
	for _, c := range []struct {
		value, missed string
		at            time.Duration
	}{
		{"", "a", 25}, {"", "", 35}, {"a", "", 35}, {"", "", 45}, {"a", "deletion", 45}, {"", "b", 65}, {"", "", 75}, {"b", "", 75},
	} {
		missed := ""
		for _, old := range Old(append(writes, Operation{Key: "k", Value: c.value, Call: c.at, Return: c.at + 1})) {
			missed = old.Missed.Value
		}
		require.Equal(t, c.missed, missed, "%q at %d", c.value, c.at)
	}
}
