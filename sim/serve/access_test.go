package serve

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const roles = `
manifests:
- |
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: op}
  rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [list, patch]}
  - {apiGroups: [""], resources: [secrets], resourceNames: [own], verbs: [list]}
  - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, rolebindings], verbs: [create, patch]}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: op}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: op}
  subjects: [{kind: ServiceAccount, name: op}]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: all}
  aggregationRule: {clusterRoleSelectors: [{matchLabels: {part: "yes"}}]}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: nodes, labels: {part: "yes"}}
  rules: [{apiGroups: [""], resources: [nodes], verbs: [list]}, {apiGroups: [rbac.authorization.k8s.io], resources: [clusterroles], verbs: [patch]}]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: all}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: all}
  subjects: [{kind: Group, name: "system:serviceaccounts:default"}]
`

func TestAnAccountMayDoWhatItsRolesAllow(t *testing.T) {
	const op, rbac = "system:serviceaccount:default:op", "/apis/rbac.authorization.k8s.io/v1/namespaces/default/"
	inBubble(t, roles, Options{}, func(u user) {
		as := func(code int, method, path, body string, headers ...string) string {
			text, _ := u.want(code, method, path, body, append(headers, "Impersonate-User", op)...)
			return text
		}
		message := func(text string) string { return decoded[metav1.Status](u, text).Message }
		for _, path := range []string{"/version", "/apis", configMaps, "/api/v1/nodes", "/api/v1/namespaces/default/secrets?fieldSelector=metadata.name%3Down"} {
			as(200, "GET", path, "")
		}
		as(403, "GET", "/api/v1/namespaces/default/secrets", "")
		assert.Equal(u, `pods "a" is forbidden: User "`+op+`" cannot get resource "pods/log" in API group "" in the namespace "default"`,
			message(as(403, "GET", pods+"/a/log", "")))
		assert.Equal(u, `configmaps is forbidden: User "`+op+`" cannot list resource "configmaps" in API group "" at the cluster scope`,
			message(as(403, "GET", "/api/v1/configmaps", "")))
		u.want(403, "GET", pods, "", "Authorization", "Bearer "+op)
		u.want(400, "GET", pods, "", "Impersonate-Group", "a")

		apply := []string{"Content-Type", "application/apply-patch+yaml"}
		as(403, "PATCH", configMaps+"/a?fieldManager=op", configMap("a"), apply...)
		as(404, "PATCH", configMaps+"/a", "{}")
		u.create("a")
		as(200, "PATCH", configMaps+"/a?fieldManager=op", configMap("a"), apply...)

		role := func(verbs string) string {
			return `{"metadata":{"name":"new"},"rules":[{"apiGroups":[""],"resources":["configmaps"],"verbs":[` + verbs + `]}]}`
		}
		assert.Contains(u, message(as(403, "POST", rbac+"roles", role(`"list","get","delete"`))),
			"not currently held:\n"+`{APIGroups:[""], Resources:["configmaps"], Verbs:["get" "delete"]}`)
		as(201, "POST", rbac+"roles", role(`"list"`))
		as(403, "POST", rbac+"rolebindings", `{"metadata":{"name":"new"},"roleRef":{"kind":"ClusterRole","name":"cluster-admin"}}`)
		as(201, "POST", rbac+"rolebindings", `{"metadata":{"name":"new"},"roleRef":{"kind":"Role","name":"new"}}`)

		u.want(200, "PATCH", rbac+"roles/new", role(`"delete"`))
		u.want(200, "DELETE", rbac+"rolebindings/new", "")
		as(200, "PATCH", rbac+"roles/new", `{"metadata":{"finalizers":["example.com/keep"]}}`)
		u.want(201, "POST", rbac+"rolebindings", `{"metadata":{"name":"lost"},"roleRef":{"kind":"Role","name":"lost"},"subjects":[{"kind":"ServiceAccount","name":"op"}]}`)
		assert.Contains(u, message(as(403, "PATCH", rbac+"roles/new", `{"metadata":{"labels":{"a":"b"}}}`)),
			`; resolution errors: [role.rbac.authorization.k8s.io "lost" not found]`)
		assert.Contains(u, message(as(403, "PATCH", "/apis/rbac.authorization.k8s.io/v1/clusterroles/all", `{"aggregationRule":null}`)),
			"must have cluster-admin privileges")

		for verb, want := range map[string]string{"list": `"allowed":true`, "delete": `"allowed":false`} {
			about := `"resourceAttributes":{"namespace":"default","resource":"configmaps","verb":"` + verb + `"}}}`
			assert.Contains(u, as(201, "POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", `{"spec":{`+about), want)
			text, _ := u.want(201, "POST", "/apis/authorization.k8s.io/v1/subjectaccessreviews", `{"spec":{"user":"`+op+`",`+about)
			assert.Contains(u, text, want)
		}
	})
}

func TestEndpointsFollowTheirService(t *testing.T) {
	const endpoints = "/api/v1/namespaces/default/endpoints/"
	inBubble(t, "endpoints: true\n"+database, Options{}, func(u user) {
		//lint:ignore SA1019 operators still read v1 Endpoints.
		subsets := func(name string) []corev1.EndpointSubset {
			time.Sleep(time.Minute)
			//lint:ignore SA1019 operators still read v1 Endpoints.
			return decoded[struct{ Subsets []corev1.EndpointSubset }](u, u.get(endpoints+name)).Subsets
		}
		assert.Equal(u, "https", subsets("kubernetes")[0].Ports[0].Name)
		assert.Equal(u, "db-0", subsets("db")[0].Addresses[0].Hostname)

		u.want(201, "POST", "/api/v1/namespaces/default/services", `{"metadata":{"name":"two"},"spec":{"selector":{"app":"db"},`+
			`"ports":[{"name":"a","port":1},{"name":"b","port":2},{"name":"c","port":3,"targetPort":"missing"}]}}`)
		two := subsets("two")
		require.Len(u, two, 1)
		assert.Len(u, two[0].Ports, 2)
		assert.Empty(u, two[0].Addresses[0].Hostname)

		u.want(200, "DELETE", endpoints+"two", "")
		assert.Equal(u, two, subsets("two"))
		u.do("crash " + *two[0].Addresses[0].NodeName)
		time.Sleep(time.Minute)
		assert.Len(u, subsets("two")[0].NotReadyAddresses, 1)
		assert.Len(u, subsets("db")[0].Addresses, 1, "it publishes pods that are not ready")

		u.want(200, "DELETE", "/api/v1/namespaces/default/services/two", "")
		time.Sleep(time.Second)
		u.want(404, "GET", endpoints+"two", "")
	})
	inBubble(t, database, Options{}, func(u user) {
		time.Sleep(time.Minute)
		u.want(404, "GET", endpoints+"db", "") // as in sessions that were saved without the key
	})
}

func TestAccountKubeconfig(t *testing.T) {
	text, err := AccountKubeconfig("http://127.0.0.1:1", "west", "system/op")
	require.NoError(t, err)
	assert.Contains(t, string(text), `{as: "system:serviceaccount:system:op", token: "system:serviceaccount:system:op"}`)
	_, cluster, err := ClientOf(text)
	require.NoError(t, err)
	assert.Equal(t, "west", cluster)
	_, err = AccountKubeconfig("http://127.0.0.1:1", "", "op")
	assert.ErrorContains(t, err, "NAMESPACE/NAME")
}
