//go:build go1.26 && !go1.27 && !portable && !race

package main

import (
	"fmt"
	"testing"
	"time"

	"statefulsim/sim/simtest"
)

// A map of up to eight keys has no hash table, so it takes more resources than that to test both.
func TestSeveralResourcesAndAResyncGiveOneTrace(t *testing.T) {
	t.Setenv(simtest.PatchesVariable, "on")
	for _, count := range []int{3, 12} {
		manifests := []string{"manifests/crd.yaml"}
		for i := range count {
			manifests = append(manifests, fmt.Sprintf("apiVersion: db.example.com/v1\nkind: MysqlCluster\nmetadata: {name: shop%d}\nspec: {size: 1}\n", i))
		}
		traces := map[string]int{}
		for range 6 {
			c := simtest.Start(t, manifests...)
			operator := Operator{LeaderElect: true, Resync: 30 * time.Second, SyncPeriod: 20 * time.Second}
			first := c.Go("operator", operator.Run)
			c.Run(time.Minute)
			first.Kill()
			c.Crash("node-a")
			c.Run(time.Minute)
			c.Go("operator", operator.Run)
			c.Run(30 * time.Second)
			c.Do("stop kube-apiserver for 30s")
			c.Heal()
			c.Run(3 * time.Minute)
			traces[c.End().Hash]++
		}
		if len(traces) != 1 {
			t.Errorf("%d resources gave the traces %v", count, traces)
		}
	}
}
