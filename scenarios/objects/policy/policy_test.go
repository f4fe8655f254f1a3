package policy

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"statefulsim/scenarios/lang"
)

func rulesOf(t *testing.T, specs ...string) *Rules {
	t.Helper()
	r := &Rules{}
	r.Add(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "office", Labels: map[string]string{"team": "a"}}})
	for _, spec := range specs {
		p := &networkingv1.NetworkPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "prod", Name: "p"}}
		require.NoError(t, yaml.UnmarshalStrict([]byte("{"+spec+"}"), &p.Spec))
		r.Add(p)
	}
	return r
}

func pod(namespace, app, name string, change ...func(*corev1.PodSpec)) End {
	p := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: map[string]string{"app": app}},
		Spec: corev1.PodSpec{NodeName: "a", Containers: []corev1.Container{{Ports: []corev1.ContainerPort{{Name: "sql", ContainerPort: 5432}, {Name: "metrics", ContainerPort: 9187}}}}}}
	for _, f := range change {
		f(&p.Spec)
	}
	e := PodEnd(p, nil)
	e.Group = app
	return e
}

const deny = "policyTypes: [Ingress, Egress]"

func TestJudge(t *testing.T) {
	db, other := pod("prod", "db", "db-0"), pod("prod", "db", "db-1")
	sql := func(from End) Connection { return Connection{From: from, To: db, Port: Port{Number: 5432}} }
	web, report := sql(pod("prod", "web", "web")), sql(pod("office", "web", "web"))
	host := func(node string) End {
		return pod("prod", "web", "agent", func(s *corev1.PodSpec) { s.HostNetwork, s.NodeName = true, node })
	}
	outside := sql(End{Is: Outside, Address: netip.MustParseAddr("203.0.113.7")})
	etcd, raft, cnpg := lang.DefaultProcess("etcd"), lang.DefaultProcess("raft"), lang.DefaultProcess(cloudNativePG)
	peer, unknown := Of(&etcd).Between(other, db, 2380)[0], Of(&raft).Between(other, db, 0)[0]
	from := func(peer string) string { return "ingress: [{from: [{" + peer + "}]}]" }
	for name, c := range map[string]struct {
		spec string
		Connection
		want Passage
	}{
		"other pods":               {"podSelector: {matchLabels: {app: cache}}", web, Allowed},
		"nobody":                   {"", web, Barred},
		"itself":                   {deny, sql(db), Allowed},
		"only egress":              {"policyTypes: [Egress]", report, Allowed},
		"a label":                  {from("podSelector: {matchLabels: {app: web}}"), web, Allowed},
		"an expression":            {from("podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [web]}]}"), web, Barred},
		"a label elsewhere":        {from("podSelector: {matchLabels: {app: web}}"), report, Barred},
		"a namespace":              {from("namespaceSelector: {matchLabels: {team: a}}"), report, Allowed},
		"a namespace and a label":  {from("namespaceSelector: {matchLabels: {team: a}}, podSelector: {matchLabels: {app: x}}"), report, Barred},
		"a named port":             {"ingress: [{ports: [{port: sql}]}]", web, Allowed},
		"another named port":       {"ingress: [{ports: [{port: metrics}, {port: none}]}]", web, Barred},
		"a range":                  {"ingress: [{ports: [{port: 5000, endPort: 5432}]}]", web, Allowed},
		"another protocol":         {"ingress: [{ports: [{port: 5432, protocol: UDP}]}]", web, Barred},
		"a block":                  {from("ipBlock: {cidr: 203.0.113.0/24}"), outside, Allowed},
		"an exception":             {from("ipBlock: {cidr: 203.0.113.0/24, except: [203.0.113.0/28]}"), outside, Barred},
		"a private block":          {from("ipBlock: {cidr: 10.0.0.0/8}"), web, Doubtful},
		"only the internet":        {from("ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16]}"), web, Barred},
		"its node":                 {deny, sql(host("a")), Allowed},
		"another node":             {from("podSelector: {}"), sql(host("b")), Barred},
		"to a node":                {"", Connection{From: db, To: host("b"), Port: Port{Number: 80}}, Allowed},
		"DNS":                      {"egress: [{to: [{namespaceSelector: {}, podSelector: {matchLabels: {k8s-app: kube-dns}}}], ports: [{port: dns, protocol: UDP}]}]", ToDNS(db), Allowed},
		"DNS over TCP":             {"egress: [{ports: [{port: 53}]}]", ToDNS(db), Barred},
		"DNS in its own namespace": {"egress: [{to: [{podSelector: {matchLabels: {k8s-app: kube-dns}}}]}]", ToDNS(db), Barred},
		"DNS by another label":     {"egress: [{to: [{namespaceSelector: {matchLabels: {name: kube-system}}}]}]", ToDNS(db), Doubtful},
		"the API server":           {"egress: [{ports: [{port: 6443}]}]", ToAPIServer(db), Allowed},
		"its other port":           {"egress: [{ports: [{port: 443}]}]", ToAPIServer(db), Doubtful},
		"it is no pod":             {"egress: [{to: [{namespaceSelector: {}}]}]", ToAPIServer(db), Barred},
		"the usual port":           {"ingress: [{ports: [{port: 2380}]}]", peer, Allowed},
		"only that of clients":     {"ingress: [{ports: [{port: 2379}, {port: 9187}]}]", peer, Barred},
		"a port that it may be":    {"ingress: [{ports: [{port: 7001}]}]", peer, Doubtful},
		"an unknown port":          {"ingress: [{ports: [{port: 5432}]}]", unknown, Doubtful},
		"but not metrics":          {"ingress: [{ports: [{port: metrics}]}]", unknown, Barred},
		"an operator elsewhere":    {from("podSelector: {}"), FromOperator(&cnpg, db), Barred},
		"its namespace":            {from("namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: cnpg-system}}"), FromOperator(&cnpg, db), Allowed},
		"an unknown operator":      {from("podSelector: {matchLabels: {app: x}}"), FromOperator(&raft, db), Doubtful},
		"it is no member":          {from("podSelector: {matchLabels: {app: db}}"), FromOperator(&raft, db), Barred},
	} {
		rules := rulesOf(t, c.spec)
		require.Equal(t, c.want, rules.Judge(c.Connection).Passage, name)
		for _, p := range rules.Allowing([]Connection{c.Connection}) {
			var written networkingv1.NetworkPolicy
			require.NoError(t, yaml.UnmarshalStrict([]byte(Spec(p)), &written), name)
			require.Equal(t, p.Spec, written.Spec, name)
			rules.Add(p)
		}
		require.NotEqual(t, Barred, rules.Judge(c.Connection).Passage, "%s, with its fix", name)
	}
}

// Files that are only a part of a cluster do not have all labels.
func TestPartialFiles(t *testing.T) {
	c := Connection{From: pod("prod", "db", "db-1"), To: pod("prod", "db", "db-0"), Port: Port{Number: 5432}}
	for peer, want := range map[string]Passage{
		"namespaceSelector: {matchLabels: {env: live}}":        Doubtful,
		"namespaceSelector: {matchLabels: {name: monitoring}}": Barred,
		"podSelector: {matchLabels: {spilo-role: replica}}":    Doubtful,
		"podSelector: {matchLabels: {role: client}}":           Barred,
	} {
		rules := rulesOf(t, "ingress: [{from: [{"+peer+"}]}]")
		require.Equal(t, Barred, rules.Judge(c).Passage, peer)
		rules.Partial = true
		require.Equal(t, want, rules.Judge(c).Passage, peer)
	}
}

// A fix for egress must not cut off the clients of pods whose ingress was open.
func TestAllowingIsolatesNobody(t *testing.T) {
	rules, db, etcd := rulesOf(t, "policyTypes: [Egress]"), pod("prod", "db", "db-0"), lang.DefaultProcess("etcd")
	needs := rules.Needs(&etcd, db, pod("prod", "db", "db-1"))
	require.Equal(t, "connections between the members of db (port 2380) and from db to DNS", rules.Lacking(needs))
	fix := rules.Allowing(needs)
	require.Len(t, fix, 1)
	rules.Add(fix[0])
	require.False(t, rules.Bars(needs))
	require.Empty(t, rules.Isolating(db))
}
