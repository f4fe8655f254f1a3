package serve

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/printer"
	"statefulsim/sim"
)

const (
	hookService = "clientConfig: {service: {namespace: default, name: hook, path: /%s}}"
	onMaps      = `rules: [{apiGroups: [""], apiVersions: [v1], operations: ["*"], resources: [configmaps]}]`
	applyType   = "application/apply-patch+yaml"
)

// hook returns a webhook that is served at /name, with more fields.
func hook(name string, more ...string) string {
	text := strings.Join(more, ", ")
	if !strings.Contains(text, "rules:") {
		more = append(more, onMaps)
	}
	if !strings.Contains(text, "clientConfig:") {
		more = append(more, fmt.Sprintf(hookService, name))
	}
	return fmt.Sprintf("{name: %s.example.com, admissionReviewVersions: [v1], sideEffects: None, %s}", name, strings.Join(more, ", "))
}

func configuration(kind, name string, hooks ...string) string {
	return fmt.Sprintf("{apiVersion: admissionregistration.k8s.io/v1, kind: %sWebhookConfiguration, metadata: {name: %s}, webhooks: [%s]}",
		kind, name, strings.Join(hooks, ", "))
}

func (u user) configure(kind, name string, hooks ...string) http.Header {
	u.Helper()
	_, header := u.want(http.StatusCreated, http.MethodPost, "/apis/admissionregistration.k8s.io/v1/"+strings.ToLower(kind)+"webhookconfigurations",
		configuration(kind, name, hooks...), "Content-Type", "application/yaml")
	return header
}

// reviewer is a webhook. f gets the path without its slash, and a response that allows the write.
type reviewer func(name string, r *admissionv1.AdmissionRequest, reply *admissionv1.AdmissionResponse)

func (f reviewer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var review admissionv1.AdmissionReview
	if json.NewDecoder(r.Body).Decode(&review) != nil {
		return
	}
	review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
	if f(r.URL.Path[1:], review.Request, review.Response); review.Response.Patch != nil {
		review.Response.PatchType = new(admissionv1.PatchTypeJSONPatch)
	}
	_ = json.NewEncoder(w).Encode(review)
}

func (u user) hooks(f reviewer) {
	require.NoError(u, u.server.HandleWebhooks(context.Background(), "default/hook", f))
}

// stamp labels an object with the operation.
func stamp(_ string, r *admissionv1.AdmissionRequest, reply *admissionv1.AdmissionResponse) {
	if r.Operation != admissionv1.Delete {
		reply.Patch = fmt.Appendf(nil, `[{"op":"add","path":"/metadata/labels","value":{"by":%q}}]`, r.Operation)
	}
}

func (u user) refused(code int, method, path, body string) string {
	u.Helper()
	text, _ := u.want(code, method, path, body)
	return decoded[metav1.Status](u, text).Message
}

func TestWebhooksChangeEveryKindOfWriteAndTheSessionReplays(t *testing.T) {
	rec := inBubble(t, "", Options{}, func(u user) {
		u.hooks(stamp)
		u.configure("Mutating", "m", hook("stamp"))
		u.configure("Validating", "v", hook("quiet", "objectSelector: {matchLabels: {never: set}}"))
		written := func(code int, method, path, body string, headers ...string) corev1.ConfigMap {
			text, _ := u.want(code, method, configMaps+path, body, headers...)
			return decoded[corev1.ConfigMap](u, text)
		}
		assert.Equal(u, "CREATE", written(201, "POST", "?dryRun=All", configMap("a")).Labels["by"])
		assert.Equal(u, "CREATE", written(201, "POST", "", configMap("a")).Labels["by"])
		assert.Equal(u, "UPDATE", written(200, "PUT", "/a", configMap("a")).Labels["by"])
		patched := written(200, "PATCH", "/a", `{"data":{"k":"v"},"metadata":{"labels":null}}`)
		assert.Equal(u, "UPDATE v", patched.Labels["by"]+" "+patched.Data["k"])

		const applied = "{apiVersion: v1, kind: ConfigMap, metadata: {name: b}, data: {%s: v}}"
		assert.Equal(u, "CREATE", written(201, "PATCH", "/b?fieldManager=me", fmt.Sprintf(applied, "old"), "Content-Type", applyType).Labels["by"])
		b := written(200, "PATCH", "/b?fieldManager=me&force=true", fmt.Sprintf(applied, "new"), "Content-Type", applyType)
		assert.Equal(u, map[string]string{"new": "v"}, b.Data)
		assert.JSONEq(u, `{"f:data":{"f:new":{}}}`, b.ManagedFields[0].FieldsV1.GetRawString(), "nobody manages what a webhook adds")
		u.want(200, "DELETE", configMaps+"/a", "")
	})
	var file bytes.Buffer
	require.NoError(t, printer.WriteExactly(&file, rec.Scenario))
	assert.Equal(t, 1, strings.Count(file.String(), "dryRun"), "only that of the client is a step")
	saved, err := scenarios.Parse("served.yaml", file.Bytes(), fstest.MapFS{})
	require.NoError(t, err)
	again, err := sim.Run(t.Context(), saved, sim.Options{Seed: 1})
	require.NoError(t, err)
	assert.Equal(t, rec.Hash, again.Hash)
}

func TestWebhooksAreCalledInOrderAndAgain(t *testing.T) {
	inBubble(t, "", Options{}, func(u user) {
		var calls []string
		u.hooks(func(name string, r *admissionv1.AdmissionRequest, reply *admissionv1.AdmissionResponse) {
			obj := decoded[corev1.ConfigMap](u, string(r.Object.Raw))
			calls = append(calls, fmt.Sprintf("%s %s %t", name, obj.Labels["by"], obj.UID != ""))
			if reply.Warnings = []string{"from " + name}; name == "stamp" {
				stamp(name, r, reply)
			}
		})
		u.configure("Validating", "a", hook("check"))
		u.configure("Mutating", "c", hook("stamp", "reinvocationPolicy: IfNeeded"), hook("late", "reinvocationPolicy: IfNeeded"))
		u.configure("Mutating", "b", hook("again", "reinvocationPolicy: IfNeeded"), hook("once"),
			hook("elsewhere", "namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: other}}"),
			hook("unmet", `matchConditions: [{name: broken, expression: "object.no.such == 1"}, {name: c, expression: "object.metadata.name != 'a'"}]`),
			hook("met", `matchConditions: [{name: c, expression: "oldObject == null && request.operation == 'CREATE'"}]`))
		_, header := u.want(201, "POST", configMaps, configMap("a"))
		assert.Equal(u, []string{"again  false", "once  false", "met  false", "stamp  false", "late CREATE false", "again CREATE false", "check CREATE true"}, calls)
		assert.Contains(u, header.Values("Warning"), `299 - "from check"`)
	})
}

func TestWebhooksDenyAndFail(t *testing.T) {
	inBubble(t, database, Options{}, func(u user) {
		only := func(name string) string {
			return fmt.Sprintf(`matchConditions: [{name: c, expression: "request.name == '%s'"}]`, name)
		}
		u.configure("Mutating", "m", hook("slow", only("slow"), "timeoutSeconds: 3"), hook("slow", only("open"), "failurePolicy: Ignore"),
			hook("misfit", only("misfit"), "failurePolicy: Ignore"), hook("liar", only("liar")))
		assert.Contains(u, u.refused(500, "POST", configMaps, configMap("slow")), `failed calling webhook "slow.example.com": failed to call webhook: `+
			`Post "https://hook.default.svc:443/slow?timeout=3s": service "hook" not found`)
		u.hooks(func(name string, r *admissionv1.AdmissionRequest, reply *admissionv1.AdmissionResponse) {
			switch name {
			case "slow":
				time.Sleep(11 * time.Second)
			case "misfit":
				reply.Patch = []byte(`[{"op":"remove","path":"/no/such"}]`)
			case "liar":
				reply.UID = "other"
			case "deny":
				old := decoded[metav1.PartialObjectMetadata](u, string(r.OldObject.Raw))
				reply.Allowed, reply.Result = false, &metav1.Status{Code: 403, Message: fmt.Sprint(r.Operation, " of ", old.Kind, " ", old.Name)}
			}
		})
		assert.Equal(u, 3*time.Second, took(func() {
			assert.Contains(u, u.refused(500, "POST", configMaps, configMap("slow")), "context deadline exceeded")
		}))
		assert.Equal(u, 10*time.Second, took(func() { u.create("open") }))
		u.refused(500, "POST", configMaps, configMap("misfit"))
		assert.Contains(u, u.refused(500, "POST", configMaps, configMap("liar")), "expected response.uid")

		u.configure("Validating", "v", hook("deny", `rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [UPDATE, DELETE], resources: ["*", "*/scale"]}]`))
		const denied = `admission webhook "deny.example.com" denied the request: `
		assert.Equal(u, denied+"DELETE of ConfigMap open", u.refused(403, "DELETE", configMaps+"/open", ""))
		assert.Equal(u, denied+"DELETE of ConfigMap open", u.refused(403, "DELETE", configMaps+"?fieldSelector=metadata.name=open", ""))
		assert.Equal(u, denied+"UPDATE of Scale db", u.refused(403, "PATCH", "/apis/apps/v1/namespaces/default/statefulsets/db/scale", `{"spec":{"replicas":2}}`))
		u.want(200, "DELETE", "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/v", "")
		u.want(200, "DELETE", configMaps+"/open", "")
		time.Sleep(time.Minute) // for the slow ones to end
	})
}

func TestWebhooksThatCannotRunHereAreSkipped(t *testing.T) {
	inherited := "manifests:\n- |\n  ---\n  " + configuration("Mutating", "m", hook("inherited")) + "\n"
	inBubble(t, inherited, Options{}, func(u user) {
		u.want(201, "POST", "/api/v1/namespaces/default/services", `{"metadata":{"name":"chart"},"spec":{"ports":[{"port":443}]}}`)
		header := u.configure("Validating", "v", hook("chart", "clientConfig: {service: {namespace: default, name: chart}}"),
			hook("pods", `rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]`))
		assert.Contains(u, header.Get("Warning"), "only for the writes of clients")
		_, header = u.want(201, "POST", configMaps, configMap("a"))
		require.Len(u, header.Values("Warning"), 2)
		assert.Contains(u, header.Get("Warning"), "--webhook default/hook=PORT")
	})
	inBubble(t, inherited, Options{Webhooks: Webhooks{Strict: true}}, func(u user) { u.refused(500, "POST", configMaps, configMap("a")) })
}

// The route is only chosen here, so that a mistake dials nothing.
func TestOnlyLoopbackHasARoute(t *testing.T) {
	a := admission{cluster: &cluster{Server: &Server{options: Options{Webhooks: Webhooks{Loopback: true}}}}}
	for text, has := range map[string]bool{"https://localhost:1": true, "https://[::1]": true, "https://hook.invalid": false, "https://192.0.2.1": false, "": false} {
		var h webhook
		h.ClientConfig.URL = &text
		address, err := h.address()
		require.NoError(t, err)
		_, err = a.routeTo(h, address)
		assert.Equal(t, has, err == nil, text)
	}
	for _, text := range []string{"", "hook=1", "a/b", "a/b=0", "a/b=65536", "a/b=host:1"} {
		assert.Error(t, new(Webhooks).Map(text), text)
	}
}

func TestWebhooksOverLoopback(t *testing.T) {
	secure, plain := httptest.NewTLSServer(reviewer(stamp)), httptest.NewServer(reviewer(stamp))
	defer secure.Close()
	defer plain.Close()
	hooks := Webhooks{Loopback: true}
	for name, server := range map[string]*httptest.Server{"secure": secure, "plain": plain} {
		require.NoError(t, hooks.Map("default/"+name+"="+server.URL[strings.LastIndex(server.URL, ":")+1:]))
	}
	live, err := sim.Start(t.Context(), world(t, ""), sim.LiveOptions{Seed: 1, Speed: 1})
	require.NoError(t, err)
	defer live.End()
	server := New(live, Options{Webhooks: hooks})
	u := user{t, Client{URL: InProcess, HTTP: &http.Client{Transport: Transport(server)}}, server}
	bundle := ", caBundle: " + base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw}))
	for i, c := range []struct {
		to, want string
		code     int
	}{
		{`url: "` + secure.URL + `"` + bundle, `"by":"CREATE"`, 201},
		{"service: {namespace: default, name: secure}", `"by":"CREATE"`, 201},
		{"service: {namespace: default, name: plain}", `"by":"CREATE"`, 201},
		{"service: {namespace: default, name: secure}" + bundle, "not secure.default.svc", 500},
	} {
		name := fmt.Sprint("n", i)
		u.configure("Mutating", name, hook(name, "clientConfig: {"+c.to+"}", `matchConditions: [{name: c, expression: "request.name == '`+name+`'"}]`))
		text, _ := u.want(c.code, "POST", configMaps, configMap(name))
		assert.Contains(t, text, c.want)
	}
}

func TestNoWarningOfAnOperatorThatWatches(t *testing.T) {
	rec := inBubble(t, "", Options{}, func(u user) {
		u.want(201, "POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,
 metadata: {name: rabbitmqclusters.rabbitmq.com}, spec: {group: rabbitmq.com, scope: Namespaced, names: {kind: RabbitmqCluster, plural: rabbitmqclusters},
 versions: [{name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`, "Content-Type", "application/yaml")
		time.Sleep(time.Second)
		warning := func(name string) string {
			_, header := u.want(201, "POST", "/apis/rabbitmq.com/v1beta1/namespaces/default/rabbitmqclusters",
				`{"apiVersion":"rabbitmq.com/v1beta1","kind":"RabbitmqCluster","metadata":{"name":"`+name+`"}}`)
			return header.Get("Warning")
		}
		watch := u.open("/apis/rabbitmq.com/v1beta1/rabbitmqclusters?watch=true")
		assert.Empty(u, warning("watched"))
		watch.Close()
		time.Sleep(time.Second)
		assert.Contains(u, warning("alone"), "does not run")
	})
	var warnings []string
	for _, e := range rec.Events {
		if strings.Contains(e.Detail, "does not run") {
			warnings = append(warnings, e.Detail)
		}
	}
	assert.Len(t, warnings, 1)
}
