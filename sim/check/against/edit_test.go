package against

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/check"
)

func TestRespellingChangesNothing(t *testing.T) {
	after := server + "---\n# a comment\n" + changed(t, database, "500m", `"0.5"`, "  serviceName: db\n  replicas: 3\n", "  replicas: 3 # three\n  revisionHistoryLimit: 10\n  serviceName: 'db'\n",
		"{name: A, value: a}, {name: PASSWORD, value: hunter2}", "{name: PASSWORD, value: hunter2}, {value: a, name: A}", "metadata: {name: db}", "metadata: {name: db, namespace: default}")
	c := comparison(t, database+server, after, check.Options{})
	require.Empty(t, c.edits)
	require.Empty(t, c.groups)
	require.Equal(t, "SAME  The objects in the manifests have not changed.", run(t, c).Verdict)
}

func TestEditsInWords(t *testing.T) {
	for want, pair := range map[string][2]string{
		"terminationGracePeriodSeconds 60 → 30, formerly at deploy/db.yaml:12":          {"      terminationGracePeriodSeconds: 60\n", ""},
		"readinessProbe.timeoutSeconds 1 → 5, deploy/db.yaml:19":                        {"periodSeconds: 2", "periodSeconds: 2, timeoutSeconds: 5"},
		"env[A].value a → b, deploy/db.yaml:16":                                         {"value: a", "value: b"},
		"env[A] removed, formerly at deploy/db.yaml:16":                                 {"{name: A, value: a}, ", ""},
		"env[PASSWORD].value changed, deploy/db.yaml:16":                                {"hunter2", "hunter3"},
		"stringData.user changed in Secret login, deploy/db.yaml:31":                    {"alice", "bob"},
		"data.conf sync=1 → sync=0 in ConfigMap settings, deploy/db.yaml:39":            {"sync=1", "sync=0"},
		"containers[proxy] added, deploy/db.yaml:14":                                    {"      containers:\n", "      containers:\n        - {name: proxy, image: proxy}\n"},
		"template.metadata.labels.example.com/team a added, deploy/db.yaml:10":          {"metadata: {labels: {app: db}}", "metadata: {labels: {app: db, example.com/team: a}}"},
		"ports[0].port 5432 → 5433 in Service db-rw, deploy/db.yaml:27":                 {"primary}, ports: [{port: 5432", "primary}, ports: [{port: 5433"},
		"resources.requests.memory 1Gi added, deploy/db.yaml:18":                        {"cpu: 500m", "cpu: 500m, memory: 1Gi"},
		"Secret login removed, formerly at deploy/db.yaml:31":                           {"{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {user: alice}}\n---\n", ""},
		"volumeClaimTemplates[data].spec.storageClassName ssd added, deploy/db.yaml:23": {"spec: {accessModes", "spec: {storageClassName: ssd, accessModes"},
	} {
		c := comparison(t, database, changed(t, database, pair[0], pair[1]), check.Options{})
		require.Len(t, c.edits, 1, want)
		cause := c.cause(c.edits[0], []string{"db"})
		require.Equal(t, want, cause.Says+", "+cause.Place.String())
		files, err := c.after.without(c.edits)
		require.NoError(t, err)
		back, err := read(files, c.options)
		require.NoError(t, err)
		require.Empty(t, edits(c.before, back), "undoing %s gives the old version", want)
	}
}

func TestWhatAChangeTouches(t *testing.T) {
	const (
		app = "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: app}, spec: {replicas: 4, selector: {matchLabels: {app: app}}, " +
			"template: {metadata: {labels: {app: app}}, spec: {containers: [{name: app, image: 'app:1', env: [{name: HOST, value: db-rw}]}]}}}}\n"
		budget = "---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: app}, spec: {minAvailable: 1, selector: {matchLabels: {app: app}}}}\n"
		quota  = "---\n{apiVersion: v1, kind: ResourceQuota, metadata: {name: all}, spec: {hard: {pods: '50'}}}\n"
		class  = "---\n{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: ssd}, provisioner: disk.csi.statefulsim, allowVolumeExpansion: false}\n"
		dump   = "---\n{apiVersion: batch/v1, kind: CronJob, metadata: {name: dump}, spec: {schedule: 0 2 * * *, jobTemplate: {spec: {template: " +
			"{spec: {restartPolicy: Never, containers: [{name: dump, image: 'postgres:17', command: [pg_dump, -h, db-rw]}]}}}}}}\n"
		alert = "---\n{apiVersion: example.com/v1, kind: Alert, metadata: {name: db}, spec: {after: 5m}}\n"
	)
	both := database + server
	needy := database + changed(t, server, "{name: web, image", "{name: web, args: [--db=db-0.db], image")
	shy := database + changed(t, server, "    spec:\n", "    spec:\n      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "+
		"[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: db}}}]}}\n")
	for name, c := range map[string]struct{ text, was, is, want string }{
		"its Service":                  {both, "primary}, ports: [{port: 5432", "primary}, ports: [{port: 5433", "db"},
		"its budget":                   {both, "maxUnavailable: 1", "maxUnavailable: 2", "db"},
		"its ConfigMap":                {both, "sync=1", "sync=0", "db"},
		"its Secret":                   {both, "alice", "bob", "db"},
		"its class":                    {changed(t, both, "spec: {accessModes", "spec: {storageClassName: ssd, accessModes") + class, "Expansion: false", "Expansion: true", "db"},
		"another class":                {both + class, "Expansion: false", "Expansion: true", ""},
		"its backup":                   {both + dump, "0 2 *", "0 3 *", "db"},
		"another set":                  {both, "replicas: 2", "replicas: 3", "web"},
		"a set that it needs":          {needy, "17.2", "17.3", "db web"},
		"a set that needs it":          {needy, "web:1", "web:2", "web"},
		"a set that it keeps off":      {shy, "replicas: 3", "replicas: 4", "db web"},
		"a set in its quota":           {both + quota, "replicas: 2", "replicas: 3", "db web"},
		"an image in its quota":        {both + quota, "web:1", "web:2", "web"},
		"its quota":                    {both + quota, "'50'", "'40'", "db web"},
		"an application":               {both + app, "replicas: 4", "replicas: 1", ""},
		"pods that hold a drain":       {both + app + budget, "replicas: 4", "replicas: 1", "db web"},
		"their image":                  {both + app + budget, "app:1", "app:2", ""},
		"a label of the set":           {both, "metadata: {name: db}", "metadata: {name: db, labels: {chart: db-2}}", ""},
		"a kind that is not simulated": {both + alert, "5m}", "1m}", ""},
	} {
		is := comparison(t, c.text, changed(t, c.text, c.was, c.is), check.Options{})
		var touched []string
		for _, g := range is.groups {
			touched = append(touched, g.sets...)
		}
		require.Equal(t, c.want, strings.Join(touched, " "), name)
	}
}
