package inventory_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/objects"
	"statefulsim/sim/view/inventory"
)

func object(apiVersion, kind, spec string) string {
	return fmt.Sprintf("{apiVersion: %s, kind: %s, metadata: {name: x}, spec: {%s}}", apiVersion, kind, spec)
}

func template(volume, mount string) string {
	return fmt.Sprintf("template: {spec: {volumes: [{name: v, %s}], "+
		"containers: [{name: c, volumeMounts: [{name: v, mountPath: /v, %s}]}]}}", volume, mount)
}

func TestTheDefaultIsNotUnderstood(t *testing.T) {
	assert.Equal(t, inventory.NotUnderstood, inventory.Entry{}.Reason.Status())
	assert.True(t, inventory.List{{}}.IsOpen())
}

func TestOfObjects(t *testing.T) {
	const pvc = "persistentVolumeClaim: {claimName: x}"
	for want, manifests := range map[inventory.Status][]string{
		inventory.Simulated: {
			object("apps/v1", "StatefulSet", template(pvc, "")),
			object("batch/v1", "Job", template(pvc, "")),
			object("kafka.strimzi.io/v1", "KafkaTopic", ""),
			object("velero.io/v1", "Schedule", ""),
		},
		inventory.Irrelevant: {
			object("apps/v1", "Deployment", template("emptyDir: {}", "")),
			object("apps/v1", "Deployment", template("configMap: {name: x}", "")),
			object("apps/v1", "Deployment", template(pvc, "readOnly: true")),
			object("apps/v1", "Deployment", template("hostPath: {path: /var/run/docker.sock}", "")),
			object("apps/v1", "Deployment", "template: {spec: {volumes: [null, 1], containers: x}}"),
			object("apps/v1", "DaemonSet", template("hostPath: {path: /opt/cni}", "")),
			object("monitoring.coreos.com/v1", "ServiceMonitor", ""),
			object("rbac.authorization.k8s.io/v1", "Role", ""),
			object("apiextensions.k8s.io/v1", "CustomResourceDefinition", ""),
			object("keda.sh/v1alpha1", "ScaledObject", "scaleTargetRef: {name: web}"),
		},
		inventory.NotUnderstood: {
			object("apps/v1", "Deployment", template(pvc, "")),
			object("apps/v1", "Deployment", template("hostPath: {path: /srv/wiki}", "")),
			object("apps/v1", "Deployment", template("csi: {driver: file.csi.azure.com}", "")),
			object("argoproj.io/v1alpha1", "Rollout", template("nfs: {server: nas, path: /}", "")),
			object("monitoring.coreos.com/v1", "Alertmanager", ""),
			object("apps.kruise.io/v1beta1", "StatefulSet", ""),
			object("example.com/v1", "ServiceMonitor", ""),
			object("keda.sh/v1alpha1", "ScaledObject", "scaleTargetRef: {kind: StatefulSet, name: db}"),
		},
	} {
		for _, text := range manifests {
			given := objects.Given{Files: []objects.GivenFile{{Name: "x.yaml", Data: []byte(text)}}}
			l := inventory.OfObjects(given.Objects()...)
			require.Len(t, l, 1, text)
			assert.Equal(t, want, l[0].Reason.Status(), text)
		}
	}
}
