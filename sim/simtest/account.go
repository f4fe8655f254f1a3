package simtest

import (
	"context"

	"k8s.io/client-go/rest"

	"statefulsim/sim/serve"
)

// GoAs is Go for a program that runs as a ServiceAccount, given as NAMESPACE/NAME. It may do only what the cluster's roles and bindings allow
// that account, and gets Kubernetes' 403 for the rest. Its configuration impersonates the account, so it must keep the field Impersonate.
func (c *Cluster) GoAs(account, name string, run func(ctx context.Context, cfg *rest.Config) error) *Program {
	c.t.Helper()
	user, err := serve.AccountUser(account)
	if err != nil {
		c.t.Fatalf("simtest: %v", err)
	}
	return c.Go(name, func(ctx context.Context, cfg *rest.Config) error {
		cfg.Impersonate.UserName = user
		return run(ctx, cfg)
	})
}
