package clusterset

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func export(cluster string, second int64, clusterIP string, ports ...corev1.ServicePort) Export {
	return Export{Cluster: cluster, Since: time.Unix(second, 0),
		Service: &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "db"}, Spec: corev1.ServiceSpec{ClusterIP: clusterIP, Ports: ports}}}
}

func TestTheOldestExportWins(t *testing.T) {
	sql, other, metrics := corev1.ServicePort{Name: "sql", Port: 3306}, corev1.ServicePort{Name: "sql", Port: 3307}, corev1.ServicePort{Name: "metrics", Port: 9104}
	for _, c := range []struct {
		exports      []Export
		reason, kind string
		ports        []corev1.ServicePort
	}{
		{[]Export{export("east", 1, "", sql), export("west", 2, "", sql, metrics)}, "NoConflicts", "ClusterSetIP", []corev1.ServicePort{sql, metrics}},
		{[]Export{export("east", 2, "", sql), export("west", 1, "", other)}, "PortConflict", "ClusterSetIP", []corev1.ServicePort{other}},
		{[]Export{export("east", 2, "", sql), export("west", 1, "None", sql)}, "TypeConflict", "Headless", []corev1.ServicePort{sql}},
		{[]Export{export("west", 1, "None", sql), export("east", 1, "", sql)}, "TypeConflict", "ClusterSetIP", []corev1.ServicePort{sql}},
	} {
		all := merge(c.exports)
		require.Len(t, all, 1)
		require.Equal(t, []any{c.reason, c.kind, c.ports}, []any{all[0].conflict.reason, typeOf(all[0].oldest()), all[0].ports})
	}
}

func TestALateOfferIsIgnored(t *testing.T) {
	c, now := New("east", nil), time.Unix(100, 0)
	require.True(t, c.Hear(Offer{Cluster: "west", Sent: now}, now))
	require.False(t, c.Hear(Offer{Cluster: "west", Sent: now.Add(-time.Second), Exports: []Export{export("west", 1, "")}}, now))
	require.Empty(t, c.heard["west"].Exports)
}
