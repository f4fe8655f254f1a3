package check

import (
	"context"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// A Service that was to publish pods before they are Ready, by an annotation that nothing reads any more, does not do so.
func TestToleratesUnready(t *testing.T) {
	const (
		asks  = "image: 'example.com/mariadb-cluster:1', env: [{name: MYSQL_ROOT_PASSWORD, value: x}], args: [--wsrep-on=ON], readinessProbe: {exec: {command: [mysqladmin, ping]}}"
		named = "image: 'mariadb:11', env: [{name: MYSQL_ROOT_PASSWORD, value: x}], args: [--wsrep-on=ON, '--wsrep-cluster-address=gcomm://db-0.db,db-1.db'], readinessProbe: {exec: {command: [mariadb-admin, ping]}}"
	)
	for _, c := range []struct{ main, publishes, severity, starts string }{
		{asks, "", rules.Must, NotSimulated},
		{asks, "publishNotReadyAddresses: true, ", "", Yes},
		{named, "", rules.Should, Yes}, // a pod knows its own name without DNS
	} {
		manifest := strings.NewReplacer("REPLICAS", "3", "MAIN", c.main, "metadata: {name: db}\nspec: {clusterIP: None, publishNotReadyAddresses: true, ",
			"metadata: {name: db, annotations: {service.alpha.kubernetes.io/tolerate-unready-endpoints: 'true'}}\nspec: {clusterIP: None, "+c.publishes).Replace(keeping)
		severity := ""
		for _, a := range advised(t, manifest, "") {
			if a.Rule == "peers-not-ready" {
				severity = a.Severity
				require.Contains(t, a.YAML, "publishNotReadyAddresses: true")
				require.Contains(t, a.What, "Kubernetes no longer reads the annotation")
			}
		}
		require.Equal(t, c.severity, severity, c.main)
		b, err := New(context.Background(), fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, ".", []string{"m.yaml"}, usual(Options{Drills: []string{}}))
		require.NoError(t, err)
		require.Equal(t, c.starts, b.begun().Verdict, b.begun().Reason)
	}
}

// A claim that selects volumes gets none from the default class of the cluster, which the card says it has.
func TestClaimSelects(t *testing.T) {
	const volume = "\n---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: v, labels: {disk: a}}, spec: {CLASS capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt}}}\n"
	template := strings.Replace(claim, "CLASS", "CLASS selector: {matchLabels: {disk: a}},", 1)
	object := "\n---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files}, spec: {selector: {matchLabels: {disk: a}}, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
	for _, c := range []struct{ claims, volumes, class, verdict, yaml string }{
		{template, "", "", No, `storageClassName: ""`},
		{template, "", `storageClassName: "",`, Yes, ""},
		{template, "storageClassName: old,", "", No, "storageClassName: old"},
		{object, "", "", No, `storageClassName: ""`},
		{object, "labels: {disk: b}", "", No, "labels:\n    disk: a"}, // the only volume that fits
	} {
		with := []string{"replicas: 3", "replicas: 1", "POD", "", "CLAIMS", strings.NewReplacer("CLASS", c.class, "ANNOTATIONS", "").Replace(c.claims) + strings.Replace(volume, "CLASS", c.volumes, 1)}
		if strings.HasPrefix(c.volumes, "labels") {
			with[5] = object + strings.NewReplacer("labels: {disk: a}", c.volumes, "CLASS", "").Replace(volume)
		}
		if c.claims == object {
			with[3] = "volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]"
		}
		b := started(t, "", with...)
		require.Equal(t, c.verdict, b.baseline.Verdict, b.baseline.Reason)
		yaml := ""
		for _, tip := range b.tips {
			if tip.Rule.ID == "claim-selects" {
				yaml = tip.YAML
				changed, err := b.base.following(&tip)
				require.NoError(t, err)
				after := &Suite{base: changed, seed: 1}
				_, err = after.start(context.Background())
				require.NoError(t, err)
				require.Equal(t, Yes, after.baseline.Verdict, after.baseline.Reason)
			}
		}
		require.Contains(t, yaml, c.yaml)
		if c.verdict == No {
			require.Contains(t, b.baseline.Reason, "no provisioner creates one for it")
			require.Contains(t, b.base.assumed, "the cluster's default StorageClass provisions a disk for each claim that names no class")
		}
	}
}
