package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
	"statefulsim/sim/view/inventory"
)

// shop is a Deployment with one container, and KIND of it.
const shop = `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec: {containers: [{name: main, IMAGE}], volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]}
`

// Images that are gone are missed in all pods of the manifests, and the advice can be written there.
func TestMovedImagesBesideTheSets(t *testing.T) {
	const nightly = "---\napiVersion: batch/v1\nkind: CronJob\nmetadata: {name: nightly}\nspec: {schedule: '0 1 * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: 'bitnami/mysql:8.0'}]}}}}}\n"
	const alone = "---\napiVersion: v1\nkind: Pod\nmetadata: {name: alone}\nspec: {containers: [{name: main, image: 'bitnami/redis:7.2'}]}\n"
	base := baseOf(t, memberOf("1", "image: 'redis:7'")+strings.Replace(shop, "IMAGE", "image: 'bitnami/postgresql:13'", 1)+nightly+alone)
	moved := map[string]string{}
	for _, tip := range base.Judge() {
		if tip.Rule.ID == "image-moved" {
			moved[tip.Object+" "+tip.Path] = tip.YAML
			require.True(t, tip.Alone())
			changed, err := base.following(&tip)
			require.NoError(t, err)
			for _, next := range changed.Judge() {
				require.False(t, next.Rule.ID == "image-moved" && next.Object == tip.Object)
			}
		}
	}
	require.Equal(t, map[string]string{
		"Deployment shop " + container + ".image":                  "image: docker.io/bitnamilegacy/postgresql:13",
		"CronJob nightly spec.jobTemplate." + container + ".image": "image: docker.io/bitnamilegacy/mysql:8.0",
		"Pod alone spec.containers[0].image":                       "image: docker.io/bitnamilegacy/redis:7.2"}, moved)
}

// A database or a PVC that no drill hits is named in the verdict.
func TestDatabasesThatAreNotJudged(t *testing.T) {
	for image, says := range map[string]string{"image: 'postgres:17'": "PostgreSQL in Deployment shop", "image: 'influxdb:2'": "InfluxDB in Deployment shop", "image: 'grafana/grafana:11.0.0'": "Deployment shop", "image: 'neo4j:5'": "Neo4j in Deployment shop", "image: 'ours:1'": "Deployment shop"} {
		unjudged := baseOf(t, memberOf("1", "image: 'redis:7'")+strings.Replace(shop, "IMAGE", image, 1)).inventory().AtLeast(inventory.Open)
		require.Equal(t, says, unjudged.Summary())
		c := &Card{Results: []Result{{Drill: "start", Verdict: Yes}}, Inventory: unjudged}
		c.judge()
		require.Equal(t, says != "", strings.HasSuffix(c.Verdict, "; not judged: "+says), c.Verdict)
		c.Advice = []Advice{{Rule: "x", Severity: rules.Must}}
		c.judge()
		require.NotContains(t, c.Verdict, "not judged")
	}
}

// A Job that moves files and names the database may copy it.
func TestTransfers(t *testing.T) {
	const job = "---\napiVersion: batch/v1\nkind: CronJob\nmetadata: {name: sync}\nspec: {schedule: '0 1 * * *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, MAIN}]}}}}}\n"
	for main, says := range map[string]string{
		"image: 'rclone/rclone:1.68', args: [sync, 'db:files', 'far:files']":             "CronJob sync may back up the data with rclone.",
		"image: 'minio/mc:1', command: [sh, -c, 'mc mirror http://db:9000/files far/x']": "CronJob sync may back up the data with mc.",
		"image: 'amazon/aws-cli:2', args: [s3, sync, 's3://db', 's3://far']":             "CronJob sync may back up the data with aws",
		"image: 'rclone/rclone:1.68', args: [sync, 'other:files', 'far:files']":          "nothing in these files restores the data",
		"image: 'curl:8', args: ['http://db:9000']":                                      "nothing in these files restores the data",
	} {
		require.Contains(t, baseOf(t, memberOf("1", "image: 'example.com/store:1'")+strings.Replace(job, "MAIN", main, 1)).copies()[0].Says, says, main)
	}
}

// A claim that stands in the manifests can be as small as one that a set creates.
func TestClaimTooSmall(t *testing.T) {
	for size, small := range map[string]bool{"1Gi": true, "5Gi": false} {
		claim := strings.NewReplacer("MODE", "ReadWriteOnce", "storage: 1Gi", "storage: "+size).Replace(claimOfAll)
		found := found(t, placed("1", "image: 'postgres:17'", "/var/lib/postgresql/data", sharedClaim)+claim, "disk-too-small")
		require.Equal(t, small, found != nil)
		if small {
			require.Equal(t, []string{"PersistentVolumeClaim all", "spec.resources"}, []string{found.Object, found.Path})
			require.Contains(t, found.What, "PostgreSQL may use up to 1Gi for the write-ahead log")
		}
	}
}
