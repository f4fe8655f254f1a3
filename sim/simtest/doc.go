// Package simtest tests Kubernetes operators against a simulated cluster, in virtual time. docs/operator/README.md is its manual.
//
//	c := simtest.Start(t, "config/crd/bases", "testdata/shop.yaml")
//	c.Go("operator", run) // func(context.Context, *rest.Config) error
//	c.Eventually(time.Minute, isReady)
//	c.Kill("shop-0")
//	c.Run(time.Hour)
//
// # Inside and outside
//
// Timers are virtual only for the goroutines of a bubble of testing/synctest, and a goroutine that runs already cannot join one. So the test
// stays outside, and Cluster.Go starts programs inside. The cluster stands still between the calls of the test. Cluster.Config works on both
// sides.
//
// Virtual time passes only while every goroutine inside waits for a timer or for another one. A program must therefore not listen on a socket,
// watch files or signals, or wait for a channel from outside. The two sides may share variables, but no channels, contexts or WaitGroups.
//
// # The process
//
// A process runs one cluster at a time, on one processor. Parallel tests take turns. While a cluster runs, its seed also decides the results
// of math/rand, k8s.io/apimachinery/pkg/util/rand and github.com/google/uuid, and a panic that Kubernetes' libraries catch fails the test
// instead of ending the process. So does klog.Fatal. Importing the package sets klog's global logger: lines from inside join the log that a
// failed test prints.
//
// # Patches
//
// Programs reach pods with the Dial of their rest.Config, and Cluster.Play says what the pods answer. For programs that
// take no dialer, simtest patches package net while a cluster runs: it then dials and resolves in the simulated cluster
// for those inside, and only on loopback for all others. Where that is not possible, Cluster.Go fails the test, unless
// Options.InjectedDialer is set. For that case, importing the package wraps the dialers of http.DefaultTransport and
// net.DefaultResolver, so that a program that uses them fails the test. A net.Dial to an IP address is not stopped.
//
// Other patches let the seed decide crypto/rand and, on Linux with amd64 and Go 1.26, the order of maps and select.
// Without them, as with -race, one seed can give different runs, so Search and Explore say how often a finding came
// again. The scenario that a failed test saves replays in any case. The seed never decides math/rand/v2 or the name of
// the host.
//
// PatchesVariable turns the patches off. Package internal/patch holds and describes all of them.
package simtest
