package lang_test

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
)

// twoShops is a real cluster in which shop has three pods of mysql and blog has one. Only shop has a pod of a Deployment.
func twoShops() fstest.MapFS {
	text := `apiVersion: v1
kind: Node
metadata: {name: node-1}
---
apiVersion: v1
kind: Pod
metadata: {name: web-5d9c7-x2x4k, namespace: shop, labels: {tier: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-5d9c7, uid: a, controller: true}]}
spec: {containers: [{name: nginx, image: nginx}]}
`
	for i, namespace := range []string{"blog", "shop"} {
		text += fmt.Sprintf(`---
{apiVersion: v1, kind: Service, metadata: {name: mysql, namespace: %[1]s}, spec: {clusterIP: None, selector: {a: b}, ports: [{port: 3306}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mysql, namespace: %[1]s}
spec:
  replicas: %[2]d
  serviceName: mysql
  selector: {matchLabels: {a: b}}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: %[1]s-db, image: "db:1"}]}}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
`, namespace, 1+2*i)
	}
	return fstest.MapFS{"dump.yaml": {Data: []byte(text)}}
}

func inTwoShops(rest string) (*scenarios.Scenario, error) {
	return scenarios.Parse("s.yaml", []byte("for: 1m\nfrom: dump.yaml\n"+rest), twoShops())
}

// ambiguities returns the warnings about names, each with its cure.
func ambiguities(s *scenarios.Scenario) (all []string) {
	for _, w := range s.Warnings {
		if strings.Contains(w.What, "namespaces have") {
			all = append(all, fmt.Sprintf("%d: %s (%s)", w.Pos.Line, w.What, w.Cure))
		}
	}
	return all
}

func TestNamesWithNamespaces(t *testing.T) {
	s, err := inTwoShops(`runs:
  shop/mysql: {process: raft, container: shop-db}
  blog/mysql: {process: replicated, container: blog-db}
clients: [{name: till, writes: shop/mysql}]
steps:
- {at: 1s, kill: shop/mysql-0}
- {at: 1s, kill: mysql-2}
- {at: 1s, kill: the primary of blog/mysql}
- {at: 1s, kill: {target: web-5d9c7-x2x4k, container: nginx}}
- {at: 1s, kill: pods with tier=web}
- {at: 1s, timers: {set: shop/mysql, how: apart}}
- {at: 1s, kubectl: "set image sts/mysql blog-db=db:2 -n blog"}
expect:
- finally: pod["blog/mysql-0"].ready && set["shop/mysql"].replicas == 3 && claim["shop/data-mysql-2"].phase == "Bound" && peer["shop/mysql-1"].term > 0
`)
	require.NoError(t, err)
	require.Empty(t, ambiguities(s))
	require.Equal(t, []string{scenarios.Raft, scenarios.Replicated}, []string{s.Runs.In("shop", "mysql").Kind, s.Runs.Named("blog/mysql").Kind})
	require.False(t, s.Runs.Named("mysql").Stores())
	require.Equal(t, []string{"shop", "mysql"}, []string{s.Clients[0].Namespace, s.Clients[0].Service})
}

func TestAmbiguousNamesAreWarnings(t *testing.T) {
	s, err := inTwoShops(`runs: {mysql: raft}
steps:
- {at: 1s, kill: mysql-0}
- {at: 1s, crash: the node of the primary of mysql}
expect:
- finally: service.mysql.endpoints.size() > 0
`)
	require.NoError(t, err)
	require.ElementsMatch(t, []string{
		`3: 2 namespaces have a StatefulSet named "mysql"; this means all of them (write one of: blog/mysql, shop/mysql)`,
		`5: 2 namespaces have a Pod named "mysql-0"; this means all of them (write one of: blog/mysql-0, shop/mysql-0)`,
		`6: 2 namespaces have a StatefulSet named "mysql"; this means the one whose database has started a member last (write one of: blog/mysql, shop/mysql)`,
		`8: 2 namespaces have a Service named "mysql"; this means the first of them that exists (write one of: blog/mysql, shop/mysql)`,
	}, ambiguities(s))

	s, err = inTwoShops("runs: {mysql: raft, blog/mysql: plain}")
	require.NoError(t, err)
	require.Empty(t, ambiguities(s))
	require.True(t, s.Runs.In("shop", "mysql").Stores())
	require.False(t, s.Runs.In("blog", "mysql").Stores())
}

func TestNamesInTheWrongNamespace(t *testing.T) {
	for rest, problem := range map[string]string{
		"steps: [{at: 1s, kill: blog/mysql-2}]":                                                      "fix: write shop/mysql-2",
		"steps: [{at: 1s, kill: the pods of mail/mysql}]":                                            "fix: write one of: blog/mysql, shop/mysql",
		"steps: [{at: 1s, crash: node shop/node-1}]":                                                 `leave out the namespace: "node node-1"`,
		"steps: [{at: 1s, kill: a/b/mysql-0}]":                                                       "is not a target",
		"runs: {mysql: raft, blog/mysql: plain}\nsteps: [{at: 1s, kill: the primary of blog/mysql}]": "fix: runs: {blog/mysql: raft}",
		"runs: {blog/mysql: {process: raft, container: shop-db}}":                                    `no container of blog/mysql is named "shop-db"`,
		"clients: [{name: till, writes: shop/mysql, namespace: blog}]":                               "has another namespace",
		`expect: [{finally: 'claim["blog/data-mysql-2"].phase == "Bound"'}]`:                         "fix: write shop/data-mysql-2",
		`expect: [{finally: 'pods["shop/mysql-2"].ready'}]`:                                          `write pod["NAME"]`,
	} {
		_, err := inTwoShops(rest)
		require.ErrorContains(t, err, problem, rest)
	}
}

// BenchmarkStepAmongNamesakes checks a name in a cluster with 50,000 pods, and in one with a tenth of them.
func BenchmarkStepAmongNamesakes(b *testing.B) {
	for _, pods := range []int{5_000, 50_000} {
		d := &lang.Dump{}
		for i := range pods {
			d.Objects = append(d.Objects, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: fmt.Sprint("team-", i/10), Name: fmt.Sprint("mysql-", i%10)}})
		}
		b.Run(fmt.Sprint(pods), func(b *testing.B) {
			for b.Loop() {
				_, err := scenarios.ParseStep(scenarios.From(d, time.Minute), "{at: 1s, kill: team-7/mysql-2 and mysql-3}")
				require.NoError(b, err)
			}
		})
	}
}
