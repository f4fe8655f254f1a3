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
// Inside, the seed decides crypto/rand too. For that, importing the package wraps crypto/rand.Reader, and starting a cluster adds
// cryptocustomrand=1 to GODEBUG. The seed does not decide math/rand/v2 or the name of the host.
//
// While a cluster runs, package net dials and resolves in the simulated cluster for those inside, and only on loopback for all others.
// Cluster.Play says what the pods answer.
//
// The seed does not decide the order of a program's maps, which is the order in which informers resync and caches list. With several objects
// of a kind, the same test can therefore give another trace. The scenario that a failed test saves replays in any case.
package simtest
