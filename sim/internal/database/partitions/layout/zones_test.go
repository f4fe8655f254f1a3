package layout

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/internal/database/member"
	"statefulsim/sim/internal/workload"
)

func TestZone(t *testing.T) {
	field := func(name, path string) corev1.EnvVar {
		return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: path}}}
	}
	const label = "metadata.labels['topology.kubernetes.io/zone']"
	env := []corev1.EnvVar{field("KAFKA_BROKER_RACK", label), field("WHERE", label), field("NODE", "spec.nodeName")}
	n := &member.Node{Self: workload.Self{Zone: "zone-b", Pod: &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Env: env}}}}}}
	for told, want := range map[workload.Configuration]string{
		"": "", "broker.rack=\n": "", "broker.rack=east-1\n": "east-1", "broker.rack=${RACK}\nRACK=r1\n": "r1",
		"KAFKA_BROKER_RACK=\n": "zone-b", "broker.rack=${WHERE}\nWHERE=\n": "zone-b", "broker.rack=$ZONE\n": "zone-b", "broker.rack=$(cat /etc/node/zone)\n": "zone-b",
		"broker.rack=$(NODE)\nNODE=\n": "", "broker.rack=$(cat /rack)\n": "",
	} {
		require.Equal(t, want, Zone(n, told, "broker.rack"), told)
	}
}

func TestCopiesGoAcrossZones(t *testing.T) {
	zoneOf := func(name string) string { return name[:1] }
	members := []string{"a1", "a2", "a3", "b1", "c1"}
	require.Equal(t, []string{"a1", "b1", "c1", "a2", "a3"}, Alternating(members, zoneOf))
	require.Equal(t, []string{"a1", "b1", "c1", "a2"}, Across(members, 4, zoneOf))
	require.Equal(t, members, Across(members, 9, func(string) string { return "" }))
}
