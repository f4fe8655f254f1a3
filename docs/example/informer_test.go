package main

import (
	"context"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"

	"statefulsim/sim/simtest"
)

const web = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: web:1}]}
`

// An informer of client-go runs in virtual time. It outlives the time-outs of its watches, and an outage of the API server.
func TestInformer(t *testing.T) {
	var seen []string
	note := func(what string) func(any) {
		return func(pod any) { seen = append(seen, what+" "+pod.(metav1.Object).GetName()) }
	}
	c := simtest.Start(t, web)
	c.Go("informer", func(ctx context.Context, cfg *rest.Config) error {
		pods := dynamic.NewForConfigOrDie(cfg).Resource(corev1.SchemeGroupVersion.WithResource("pods"))
		_, informer := cache.NewInformerWithOptions(cache.InformerOptions{
			ListerWatcher: &cache.ListWatch{
				ListWithContextFunc:  func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) { return pods.List(ctx, o) },
				WatchFuncWithContext: pods.Watch,
			},
			ObjectType: &unstructured.Unstructured{},
			Handler:    cache.ResourceEventHandlerFuncs{AddFunc: note("added"), DeleteFunc: note("deleted")},
		})
		informer.RunWithContext(ctx)
		return nil
	})

	c.Run(time.Hour)
	c.Do("stop kube-apiserver for 20s")
	c.Run(2 * time.Minute)
	c.Do("delete pod web-0")
	c.Run(time.Minute)

	if want := []string{"added web-0", "added web-1", "deleted web-0", "added web-0"}; !slices.Equal(seen, want) {
		t.Errorf("the informer saw %q, not %q", seen, want)
	}
}
