package main

import (
	"flag"
	"fmt"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"statefulsim/sim/simtest"
)

var bug = flag.Bool("bug", false, "test the operator with its bug")

var shop = client.ObjectKey{Namespace: "default", Name: "shop"}

// The operator dials no pods, so its tests can also run with SIMTEST_PATCHES=off.
var options = simtest.Options{InjectedDialer: true}

// start starts a cluster with the MysqlCluster shop, and the operator in it.
func start(t testing.TB) *simtest.Cluster {
	t.Helper()
	c := options.Start(t, "manifests")
	c.Go("operator", Operator{LeaderElect: true, Resync: 10 * time.Minute, Bug: *bug}.Run)
	return c
}

// clientOf returns a client for the test itself.
func clientOf(t testing.TB, c *simtest.Cluster) client.Client {
	t.Helper()
	k8s, err := client.New(c.Config(), client.Options{Scheme: scheme})
	if err != nil {
		t.Fatal(err)
	}
	return k8s
}

// reports checks the status of shop.
func reports(t testing.TB, c *simtest.Cluster, ready int32) func() error {
	k8s := clientOf(t, c)
	return func() error {
		var db MysqlCluster
		if err := k8s.Get(t.Context(), shop, &db); err != nil {
			return err
		}
		if db.Status.Ready != ready {
			return fmt.Errorf("status.ready is %d, not %d", db.Status.Ready, ready)
		}
		return nil
	}
}

// truthful checks that the status of shop agrees with its StatefulSet.
func truthful(t testing.TB, c *simtest.Cluster) func() error {
	k8s := clientOf(t, c)
	return func() error {
		var db MysqlCluster
		var set appsv1.StatefulSet
		for _, object := range []client.Object{&db, &set} {
			if err := k8s.Get(t.Context(), shop, object); err != nil {
				return err
			}
		}
		if db.Status.Ready != set.Status.ReadyReplicas {
			return fmt.Errorf("status.ready is %d, but %d pods are Ready", db.Status.Ready, set.Status.ReadyReplicas)
		}
		return nil
	}
}

func TestCreatesScalesAndDeletes(t *testing.T) {
	c := start(t)
	c.Eventually(2*time.Minute, reports(t, c, 3))

	k8s, db := clientOf(t, c), &MysqlCluster{}
	if err := k8s.Get(t.Context(), shop, db); err != nil {
		t.Fatal(err)
	}
	db.Spec.Size = 5
	if err := k8s.Update(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	c.Eventually(2*time.Minute, reports(t, c, 5))

	c.Do("delete mysqlcluster shop")
	c.Eventually(2*time.Minute, c.That("size(pods) == 0 && size(sets) == 0"))
}

func TestReportsALostNode(t *testing.T) {
	c := start(t)
	c.Eventually(2*time.Minute, reports(t, c, 3))

	c.Crash("the node of shop-1")
	c.Eventually(2*time.Minute, reports(t, c, 2))

	c.Heal()
	c.Eventually(2*time.Minute, reports(t, c, 3))
}

func TestStatusIsTrueUnderFaults(t *testing.T) {
	start(t).Explore(10, func(t testing.TB, c *simtest.Cluster) {
		c.Eventually(2*time.Minute, reports(t, c, 3))
		c.Always(10*time.Second, truthful(t, c))
		c.Shake("kill", "crashLoop", "evict", "crash", "partition")
		c.Eventually(15*time.Minute, reports(t, c, 3))
	})
}

func TestAStandbyTakesOver(t *testing.T) {
	c := options.Start(t, "manifests")
	operator := Operator{LeaderElect: true, Bug: *bug}
	leader := c.Go("leader", operator.Run)
	c.Eventually(2*time.Minute, reports(t, c, 3))
	c.Go("standby", operator.Run)

	leader.Kill()
	c.Do(`patch mysqlcluster shop --type=merge -p '{"spec":{"size":4}}'`)
	c.Run(10 * time.Second)
	c.Eventually(0, c.That("size(pods) == 3")) // the lease is good for 15 s
	c.Eventually(time.Minute, reports(t, c, 4))
}

func TestSurvivesAnOutageOfTheAPIServer(t *testing.T) {
	c := start(t)
	c.Eventually(2*time.Minute, reports(t, c, 3))
	c.Do("stop kube-apiserver for 1m") // the operator loses its lease, exits, and is started again
	c.Run(61 * time.Second)
	c.Do(`patch mysqlcluster shop --type=merge -p '{"spec":{"size":2}}'`)
	c.Eventually(3*time.Minute, reports(t, c, 2))
}

func TestMain(m *testing.M) {
	ctrl.SetLogger(klog.Background()) // controller-runtime complains without a logger
	m.Run()
}
