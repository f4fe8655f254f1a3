package simtest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
)

const guardedMaps = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.example.com
  admissionReviewVersions: [v1]
  sideEffects: None
  clientConfig: {service: {namespace: system, name: hook}}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]
`

func TestCommandsPassNoWebhookAndReadNoFiles(t *testing.T) {
	const settings = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}\n"
	said := failure(t, func(t testing.TB) {
		c := Start(t, strings.Replace(guardedMaps, "CREATE", "'*'", 1), settings) // nobody serves the webhook
		_, err := send(t.Context(), c.Config(), http.MethodDelete, configMaps+"/settings", "")
		require.ErrorContains(t, err, "Internal Server Error")
		require.Contains(t, c.Do("delete configmap settings"), "deleted")
		c.Do("apply -f settings.yaml")
	})
	require.Contains(t, said, "files cannot be read here")
}

func TestWebhooksAreDownWithTheirProgram(t *testing.T) {
	guard := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review struct{ Request struct{ UID, Name string } }
		_ = json.NewDecoder(r.Body).Decode(&review)
		fmt.Fprintf(w, `{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","response":{"uid":%q,"allowed":%t}}`, review.Request.UID, review.Request.Name != "bad")
	})
	c := Start(t, guardedMaps)
	create := func(name string) error {
		body, err := send(t.Context(), c.Config(), http.MethodPost, configMaps, `{"metadata":{"name":"`+name+`"}}`)
		if err == nil {
			_, err = io.ReadAll(body)
		}
		return err
	}
	require.ErrorContains(t, create("early"), "Internal Server Error")
	operator := c.Go("operator", func(ctx context.Context, _ *rest.Config) error { return ServeWebhooks(ctx, "system/hook", guard) })
	require.NoError(t, create("good"))
	require.ErrorContains(t, create("bad"), "Bad Request")
	operator.Kill()
	require.ErrorContains(t, create("late"), "Internal Server Error")
	c.Webhooks("system/hook", guard)
	require.NoError(t, create("late"))
	require.Error(t, ServeWebhooks(t.Context(), "system/hook", guard))
}
