package simtest

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
)

func TestGoAs(t *testing.T) {
	c := Start(t, `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: op}
rules: [{apiGroups: [""], resources: [endpoints], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: op}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: op}
subjects: [{kind: ServiceAccount, name: op, namespace: system}]
`)
	var got, listed error
	c.GoAs("system/op", "op", func(_ context.Context, cfg *rest.Config) error {
		ctx := context.Background() // Stop must not cut the requests short
		endpoints := dynamic.NewForConfigOrDie(cfg).Resource(schema.GroupVersionResource{Version: "v1", Resource: "endpoints"}).Namespace("default")
		_, got = endpoints.Get(ctx, "kubernetes", metav1.GetOptions{})
		_, listed = endpoints.List(ctx, metav1.ListOptions{})
		return nil
	}).Stop()
	assert.NoError(t, got)
	assert.True(t, apierrors.IsForbidden(listed), listed)
}
