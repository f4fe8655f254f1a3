// Command operator makes a Secret, a ConfigMap, a Service and a StatefulSet for each MysqlCluster, reports in status.ready how many of its
// pods are Ready, and deletes its claims with it. It is the example for package statefulsim/sim/simtest: see README.md.
//
//	go run . --kubeconfig FILE [--leader-elect=false] [--bug] [--flaw NAME]
package main

import (
	"cmp"
	"context"
	"flag"
	"log"
	"os"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/config"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// Operator has the settings of the operator.
type Operator struct {
	LeaderElect bool
	Renew       time.Duration // how often the leader renews its lease; 0: every two seconds
	Resync      time.Duration // how often it checks a healthy MysqlCluster without a reason; 0: never
	SyncPeriod  time.Duration // how often its informers hand it all objects again; 0: controller-runtime's ten hours
	Bug         bool          // see watch
	Flaw        Flaw          // "": none
}

// Run runs the operator until ctx is cancelled or it loses its lease.
func (o Operator) Run(ctx context.Context, cfg *rest.Config) error {
	renew := cmp.Or(o.Renew, 2*time.Second)
	manager, err := ctrl.NewManager(cfg, ctrl.Options{
		Scheme: scheme,
		Logger: klog.FromContext(ctx),
		Cache:  cache.Options{SyncPeriod: new(cmp.Or(o.SyncPeriod, 10*time.Hour))},

		LeaderElection:          o.LeaderElect,
		LeaderElectionID:        "mysql-operator",
		LeaderElectionNamespace: "default",
		RetryPeriod:             &renew,
		RenewDeadline:           new(5 * renew),
		LeaseDuration:           new(15 * renew / 2),

		Metrics:    metrics.Options{BindAddress: "0"},                // virtual time cannot pass while a goroutine waits on a socket
		Controller: config.Controller{SkipNameValidation: new(true)}, // tests start the same controller many times in one process
	})
	if err != nil {
		return err
	}
	if err := (&reconciler{Client: manager.GetClient(), live: manager.GetAPIReader(), Operator: o}).watch(manager); err != nil {
		return err
	}
	return manager.Start(ctx)
}

func main() {
	log.SetFlags(0)
	var o Operator
	flags := flag.NewFlagSet("operator", flag.ExitOnError)
	kubeconfig := flags.String("kubeconfig", os.Getenv("KUBECONFIG"), "the `file` that sim serve names")
	flags.BoolVar(&o.LeaderElect, "leader-elect", true, "act only while holding the Lease default/mysql-operator")
	flags.DurationVar(&o.Resync, "resync", 10*time.Minute, "how often to check a healthy MysqlCluster")
	flags.BoolVar(&o.Bug, "bug", false, "turn on the bug that the tests find")
	flags.StringVar((*string)(&o.Flaw), "flaw", "", "turn on a flaw that the search finds: crash, error, stale, unseen or change")
	_ = flags.Parse(os.Args[1:]) // it exits on an error

	// An example must not fall back to ~/.kube/config, which may name a real cluster.
	if *kubeconfig == "" {
		log.Fatal("no cluster is named: start `sim serve`, and pass its kubeconfig with --kubeconfig or KUBECONFIG")
	}
	cfg, err := clientcmd.BuildConfigFromFlags("", *kubeconfig)
	if err != nil {
		log.Fatal(err)
	}
	ctrl.SetLogger(klog.Background())
	if err := o.Run(ctrl.SetupSignalHandler(), cfg); err != nil {
		log.Fatal(err)
	}
}
