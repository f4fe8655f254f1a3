package main

import (
	"context"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"statefulsim/sim/simtest"
)

// indexed runs a manager with a field index, which makes it wait for its cache when it starts.
func indexed(before func(), returned *bool) func(context.Context, *rest.Config) error {
	return func(ctx context.Context, cfg *rest.Config) error {
		manager, err := ctrl.NewManager(cfg, ctrl.Options{Logger: klog.FromContext(ctx), Metrics: metrics.Options{BindAddress: "0"}})
		if err != nil {
			return err
		}
		if err := manager.GetFieldIndexer().IndexField(ctx, &corev1.Pod{}, "none", func(client.Object) []string { return nil }); err != nil {
			return err
		}
		before()
		defer func() { *returned = true }()
		return manager.Start(ctx)
	}
}

func TestAManagerCanBeStoppedWhileItStarts(t *testing.T) {
	for name, test := range map[string]struct {
		stop    func(*simtest.Cluster, *simtest.Program)
		returns bool
	}{
		"Stop": {func(_ *simtest.Cluster, p *simtest.Program) { p.Stop() }, true},
		"Kill": {func(c *simtest.Cluster, p *simtest.Program) { p.Kill(); c.Run(time.Minute) }, false},
		"End":  {func(*simtest.Cluster, *simtest.Program) {}, true},
		"Explore": {func(c *simtest.Cluster, _ *simtest.Program) {
			c.Explore(1, func(_ testing.TB, c *simtest.Cluster) { c.Run(time.Minute) })
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			c, returned := options.Start(t), false
			test.stop(c, c.Go("operator", indexed(func() {}, &returned)))
			if c.End(); test.returns && !returned {
				t.Error("the manager has not returned")
			}
		})
	}
}

func TestAManagerWhoseCacheNeverSyncsIsLeftBehind(t *testing.T) {
	c, returned := options.Start(t), false
	p := c.Go("operator", indexed(func() { time.Sleep(time.Second) }, &returned))
	c.Do("stop kube-apiserver for 1h")
	c.Run(2 * time.Second)
	p.Stop()
	if c.Run(time.Minute); returned {
		t.Error("the manager has returned, so its cache did sync")
	}
}
