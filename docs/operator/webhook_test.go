package main

import (
	"context"
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	"statefulsim/sim/simtest"
)

const defaulting = `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: mysql}
webhooks:
- name: default.db.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: system, name: webhook-service, path: /mutate-db-example-com-v1-mysqlcluster}}
  rules: [{apiGroups: [db.example.com], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [mysqlclusters]}]
`

// inCluster is a webhook server that needs neither a port nor a certificate.
type inCluster struct{ webhook.Server }

func (s inCluster) Start(ctx context.Context) error {
	return simtest.ServeWebhooks(ctx, "system/webhook-service", s.WebhookMux())
}

type defaulter struct{}

func (defaulter) Default(_ context.Context, db *MysqlCluster) error {
	if db.Spec.Size == 2 {
		return errors.New("two members have no majority")
	} else if db.Spec.Size == 0 {
		db.Spec.Size = 3
	}
	return nil
}

func TestWebhookOfTheManager(t *testing.T) {
	c := options.Start(t, "manifests/crd.yaml", defaulting)
	operator := c.Go("operator", func(ctx context.Context, cfg *rest.Config) error {
		manager, err := ctrl.NewManager(cfg, ctrl.Options{Scheme: scheme, Metrics: metrics.Options{BindAddress: "0"},
			WebhookServer: inCluster{webhook.NewServer(webhook.Options{})}})
		if err != nil {
			return err
		}
		if err := ctrl.NewWebhookManagedBy(manager, &MysqlCluster{}).WithDefaulter(defaulter{}).Complete(); err != nil {
			return err
		}
		return manager.Start(ctx)
	})
	k8s := clientOf(t, c)
	db := &MysqlCluster{ObjectMeta: metav1.ObjectMeta{Namespace: shop.Namespace, Name: shop.Name}}
	if err := k8s.Create(t.Context(), db); err != nil || db.Spec.Size != 3 {
		t.Fatalf("the size is %d, and the error %v", db.Spec.Size, err)
	}
	refused := func(size int32, why string) {
		t.Helper()
		db.Spec.Size = size
		if err := k8s.Update(t.Context(), db); err == nil || !strings.Contains(err.Error(), why) {
			t.Fatalf("the error is %v, not %q", err, why)
		}
	}
	refused(2, "denied the request: two members have no majority")
	operator.Kill()
	refused(5, "no endpoints available")
}
