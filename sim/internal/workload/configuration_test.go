package workload

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSettingsAreFoundInAnySpelling(t *testing.T) {
	for text, want := range map[Configuration]int{
		"etcd --election-timeout=2500 --name a":             2500,
		"etcd --election-timeout 2500":                      2500,
		"ETCD_ELECTION_TIMEOUT=2500":                        2500,
		"election-timeout: 2500":                            2500,
		`{"election.timeout": 2500, "other": 1}`:            2500,
		"election-timeout: 1\nETCD_ELECTION_TIMEOUT='2500'": 2500,
		"reelection-timeout=5":                              1000,
		"election-timeout-ms=5":                             1000,
		"election-timeout=${T}":                             1000,
		"election-timeout=-4":                               1000,
		"İ election-timeout":                                1000,
	} {
		require.Equal(t, want, text.Number(1000, "election-timeout"), text)
	}
	require.True(t, Configuration("appendonly no\n--appendonly yes").On(false, "appendonly"))
	require.Equal(t, "b", Configuration("two=a one=b").Setting("one", "two"))
}
