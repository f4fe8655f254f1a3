package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/scenarios"
	"statefulsim/scenarios/software/waits"
)

// Where the data are may stand in a Secret as well as in a ConfigMap. If nobody knows what stands there, the claim is taken to have them.
func TestDirectoryInASecret(t *testing.T) {
	mounts := []corev1.VolumeMount{{Name: "data", MountPath: "/data"}, {Name: "settings", MountPath: "/etc/nats"}}
	secret := corev1.VolumeSource{Secret: &corev1.SecretVolumeSource{SecretName: "nats"}}
	projected := corev1.VolumeSource{Projected: &corev1.ProjectedVolumeSource{Sources: []corev1.VolumeProjection{{Secret: &corev1.SecretProjection{LocalObjectReference: corev1.LocalObjectReference{Name: "nats"}}}}}}
	for _, source := range []corev1.VolumeSource{secret, projected} {
		for file, home := range map[string]string{"jetstream {store_dir: /data}": "", "jetstream {}": "/tmp/nats/jetstream", scenarios.AssumedValue: "", "": ""} {
			around := waits.Surroundings{Secret: func(string) map[string]string {
				if file == "" {
					return nil
				}
				return map[string]string{"nats.conf": file}
			}}
			pod := &corev1.PodSpec{Containers: []corev1.Container{{Name: "nats", Image: "nats:2.10", Args: []string{"-c", "/etc/nats/nats.conf"}, VolumeMounts: mounts}}, Volumes: []corev1.Volume{{Name: "settings", VolumeSource: source}}}
			require.Equal(t, home, astray(pod, "nats", []corev1.PersistentVolumeClaim{{ObjectMeta: metav1.ObjectMeta{Name: "data"}}}, around), file)
		}
	}
}
