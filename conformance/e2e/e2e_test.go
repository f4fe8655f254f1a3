//go:build e2e

package e2e

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"statefulsim/conformance/served"
)

// programs are what a spec is run with.
type programs struct{ sim, kubectl, standin, self string }

// Every spec that can pass does, each against a server of its own, and its session replays.
func TestStatefulSets(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	p := programs{served.Sim(t), served.Kubectl(t), served.Build(t, "./standin", ""), self}
	all := specs()
	for _, n := range needs {
		if !slices.ContainsFunc(all, func(spec string) bool { return strings.Contains(spec, n.spec) }) {
			t.Errorf("upstream has no spec %q", n.spec)
		}
	}
	var plain, helped, cannot atomic.Int32
	var running sync.WaitGroup // not t.Parallel: the specs mostly sleep, so the number of processors is no limit
	for _, spec := range all {
		running.Go(func() {
			t.Run(strings.TrimPrefix(spec, "[sig-apps] StatefulSet "), func(t *testing.T) {
				n := needOf(spec)
				if n.cannot != "" {
					cannot.Add(1)
					t.Skip(n.cannot)
				}
				p.run(t, spec, n)
				if n.exec {
					helped.Add(1)
				} else {
					plain.Add(1)
				}
			})
		})
	}
	running.Wait()
	t.Logf("%d specs: %d pass, %d more pass with the stand-in for exec, %d cannot pass", len(all), plain.Load(), helped.Load(), cannot.Load())
}

func (p programs) run(t *testing.T, spec string, n need) {
	server := served.Start(t, p.sim, append(strings.Fields(n.flags), filepath.Join("testdata", cmp.Or(n.world, "plain.yaml")))...)
	kubectl := p.kubectl
	if n.exec {
		kubectl = p.standin
	}
	ginkgo := server.Command(p.self, "--provider=skeleton", "--kubeconfig="+server.Kubeconfig, "--kubectl-path="+kubectl)
	ginkgo.Env = append(ginkgo.Env, specVariable+"="+spec)
	if out, err := ginkgo.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s\nsim serve:\n%s", err, out, server.Output())
	}
	server.Stop(t, n.mayBreak...)
}
