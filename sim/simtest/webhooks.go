package simtest

import (
	"context"
	"errors"
	"net/http"
	"runtime/debug"
	"strings"

	"k8s.io/client-go/rest"
)

// Webhooks lets a handler answer the admission webhooks whose clientConfig names a Service, "NAMESPACE/NAME". The Service need not exist, and no
// certificate is needed. The handler runs inside, as a program: stop that, and the webhooks fail by their policies. So do those that nobody serves.
func (c *Cluster) Webhooks(service string, h http.Handler) *Program {
	c.t.Helper()
	return c.Go(webhooksOf+service, func(ctx context.Context, _ *rest.Config) error { return ServeWebhooks(ctx, service, h) })
}

const webhooksOf = "webhooks of "

// onlyWebhooks reports whether the program is one of Cluster.Webhooks, and so no operator.
func (p *Program) onlyWebhooks() bool { return strings.HasPrefix(p.name, webhooksOf) }

// ServeWebhooks is Cluster.Webhooks for a program that serves its own, which are then down while it is. It returns when ctx ends. For
// controller-runtime, give the manager a server that calls it instead of listening:
//
//	type server struct{ webhook.Server } // of webhook.NewServer
//
//	func (s server) Start(ctx context.Context) error {
//		return simtest.ServeWebhooks(ctx, "system/webhook-service", s.WebhookMux())
//	}
func ServeWebhooks(ctx context.Context, service string, h http.Handler) error {
	w := around()
	if w == nil {
		return errors.New("only a program can call ServeWebhooks: in the test itself, call the Cluster's Webhooks")
	}
	err := w.server.HandleWebhooks(ctx, service, http.HandlerFunc(func(reply http.ResponseWriter, r *http.Request) {
		defer func() {
			if value := recover(); value != nil {
				if value != http.ErrAbortHandler {
					w.fail("the webhook %s of %s panicked: %v\n%s", r.URL.Path, service, value, fromPanic(debug.Stack()))
				}
				panic(http.ErrAbortHandler)
			}
		}()
		h.ServeHTTP(reply, r)
	}))
	if err == nil {
		<-ctx.Done()
	}
	return err
}
