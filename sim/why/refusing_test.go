package why_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// refused is a database whose pods stay well while it serves nobody. Its IMAGE, what it RUNS and the STEPS differ.
const refused = `
for: LENGTH
manifests:
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: grows}, provisioner: ebs.csi.aws.com, parameters: {type: TYPE}, allowVolumeExpansion: true}
- {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {clusterIP: None, selector: {app: shop}, ports: [{port: 3306}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: shop}
  spec:
    serviceName: shop
    selector: {matchLabels: {app: shop}}
    template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: db, image: "mysql:8.4", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {storageClassName: grows, accessModes: [ReadWriteOnce], resources: {requests: {storage: SIZEGi}}}}]
runs: {shop: {process: replicated, RUNS}}
clients: [{name: web, writes: shop, from: 1m, rate: RATE, timeout: 100ms, retries: 0}]
steps: [STEPS]
`

// A database that refuses its clients is stuck, however well its pods look: the answer has the cause, whether the set, its Service or its pod is asked about.
func TestDatabasesThatRefuseTheirClients(t *testing.T) {
	const (
		dump = `{apiVersion: batch/v1, kind: Job, metadata: {name: dump}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: d, image: "mysql:8.4",
 command: [sh, -c, "mysqldump -h shop --all-databases | aws s3 cp - s3://dumps/shop.sql"]}]}}}}`
		load = `{apiVersion: batch/v1, kind: Job, metadata: {name: load}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: l, image: "mysql:8.4",
 command: [sh, -c, "aws s3 cp s3://dumps/shop.sql - | mysql -h shop"]}]}}}}`
	)
	for name, c := range map[string]struct {
		length, size, kind, runs, rate, steps string
		want                                  expected
	}{
		"the archive takes no more segments": {"40m", "2", "gp3", "data: 1900Mi, archive: log/shop", "0.5", "{name: full, at: 5m, objectStore: full}", expected{
			"StatefulSet shop", "takes no writes", "QuotaExceeded: the bucket is full. The pending segments have filled the volume of claim data-shop-0", "", "the step full", "# free up space in the archive's bucket"}},
		"its tables were deleted": {"20m", "2", "gp3", "data: 1Gi", "0.5", "{at: 2m, kubectl: create -f dump.yaml}, {name: oops, at: 10m, dropTable: shop-0}, {at: 12m, kubectl: create -f load.yaml}, " +
			"{name: again, at: 14m, dropTable: shop-0}", expected{
			"StatefulSet shop", "lacks tables", "Somebody deleted all tables of shop at 840", "", "the step again", "kubectl delete job load && kubectl create -f load.yaml   # tried: shop serves its clients"}},
		"its volume is out of I/O credits": {"45m", "100", "gp2", "data: 99Gi", "1", "{at: 2m, kubectl: create -f dump.yaml}", expected{
			"StatefulSet shop", "answers too late", "its I/O credits are used up", "", "", "if Job dump is what reads the volume"}},
	} {
		t.Run(name, func(t *testing.T) {
			rec := playWith(t, strings.NewReplacer("LENGTH", c.length, "SIZE", c.size, "TYPE", c.kind, "RUNS", c.runs, "RATE", c.rate, "STEPS", c.steps).Replace(refused),
				map[string]string{"dump.yaml": dump, "load.yaml": load})
			for _, asked := range []string{"sts/shop", "svc/shop", "shop-0"} {
				about, err := why.Named(rec, rec.Virtual, asked)
				require.NoError(t, err)
				require.NotEmpty(t, why.Of(rec, rec.Virtual, about), asked)
			}
			found := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			require.Len(t, found, 1, said(found))
			requireFinding(t, found, c.want)
		})
	}
}

// If nothing else explains why clients are not served, the answer has their last error.
func TestClientsThatOnlyGetErrors(t *testing.T) {
	rec := playWith(t, strings.NewReplacer("LENGTH", "8m", "SIZE", "2", "TYPE", "gp3", "RUNS", "data: 1Gi", "RATE", "0.5", "STEPS", "", "timeout: 100ms", "timeout: 1ms").Replace(refused), nil)
	requireFinding(t, why.At(rec, rec.Virtual), expected{"Service shop", "takes no writes", "The last error was: no answer in time. All pods of shop are Ready.", "", "", "# check the database's log"})
}
