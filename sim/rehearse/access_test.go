package rehearse

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/why"
)

// access is a drill with one Job that copies a database at 2 min, and restores it after the disaster if that has worked.
type access struct {
	server, env  string // the image of the database and its variables; by default postgres:16
	image        string // of the Job; by default the same
	dump         string
	own, pod     string // more fields of the Job's container, and of its pod
	more         string // more manifests
	passes       bool
	says, advice string // in the report, and in the cures
}

func (a access) play(t *testing.T) *sim.Recording {
	t.Helper()
	server := cmp.Or(a.server, "postgres:16")
	load := map[string]string{"po": "psql -h db shop < /b/x", "my": "mysql -h db < /b/x", "ma": "mariadb -h db < /b/x", "mo": "mongorestore --host db --drop --archive=/b/x"}[server[:2]]
	job := func(name, image, script, own, pod string) string {
		return fmt.Sprintf(`[{apiVersion: batch/v1, kind: Job, metadata: {name: %s}, spec: {backoffLimit: 0, template: {metadata: {labels: {job: %[1]s}}, spec: {restartPolicy: Never,
    volumes: [{name: b, persistentVolumeClaim: {claimName: b}}, {name: m, emptyDir: {medium: Memory}}], containers: [{name: c, image: %q, command: [bash, -ec, %q],
    volumeMounts: [{name: b, mountPath: /b}, {name: b, mountPath: /ro, readOnly: true}, {name: m, mountPath: /m}], %s}], %s}}}}]`, name, image, script, own, pod)
	}
	s, err := scenarios.Parse("access.yaml", []byte(`
for: 12m
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{name: a, port: 3306}, {name: b, port: 5432}, {name: c, port: 27017}]}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: b}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    serviceName: db
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "`+server+`", env: [`+a.env+`], volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]
`+a.more+`
files:
  dump.yaml: `+job("dump", cmp.Or(a.image, server), cmp.Or(a.dump, "pg_dump -h db shop > /b/x"), a.own, a.pod)+`
  load.yaml: `+job("load", "tools:1", load, "envFrom: [{secretRef: {name: login, optional: true}}]", "")+`
runs: {db: replicated}
clients: [{name: app, writes: db, from: 1m, rate: 0.2}]
steps: [{at: 2m, kubectl: create -f dump.yaml}]
drill:
  disaster: {at: 6m, dropTable: the primary of db}
  runbook: {notice: 1s, decide: 1s, copy: "kubectl create -f load.yaml\nkubectl wait job/load --for=condition=complete --timeout=3m", verify: 1s}
`), nil)
	require.NoError(t, err)
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return rec
}

func checkAccess(t *testing.T, cases map[string]access) {
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			rec := c.play(t)
			r := Judge(rec)
			var text strings.Builder
			require.NoError(t, r.Text(&text))
			require.Equal(t, c.passes, r.Passed, text.String())
			require.Contains(t, text.String(), c.says)
			var cures []string
			for _, f := range why.At(rec, rec.Virtual) {
				cures = append(cures, why.Lines(f.Cure)...)
			}
			require.Contains(t, strings.Join(cures, "\n"), c.advice)
		})
	}
}

func TestNetworkPolicies(t *testing.T) {
	policy := func(spec string) string {
		return "- {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {" + spec + "}}"
	}
	const db, dump = "podSelector: {matchLabels: {app: db}}, ", "podSelector: {matchLabels: {job: dump}}, "
	checkAccess(t, map[string]access{
		"other pods":        {more: policy("podSelector: {matchLabels: {app: web}}"), passes: true},
		"only the operator": {more: policy("podSelector: {}, ingress: [{ports: [{port: 8000}]}]"), says: "by the NetworkPolicy p, db-0 takes no connection from this pod on port 5432", advice: "add a rule"},
		"a label":           {more: policy(db + "ingress: [{from: [{podSelector: {matchLabels: {role: client}}}]}]"), says: "lacks the labels role=client", advice: "the labels role=client"},
		"its namespace":     {more: policy(db + "ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}}], ports: [{port: 5000, endPort: 6000}]}]"), passes: true},
		"another namespace": {more: policy(db + "ingress: [{from: [{namespaceSelector: {matchLabels: {a: b}}, podSelector: {}}]}]"), says: "takes no connection"},
		"another port":      {more: policy(db + "ingress: [{ports: [{port: 9187}]}]"), says: "on port 5432"},
		"no DNS":            {more: policy(dump + "egress: [{to: [{podSelector: {}}]}]"), says: "may not ask DNS"},
		"only DNS":          {more: policy(dump + "egress: [{ports: [{port: 53, protocol: UDP}]}]"), says: "may not connect to port 5432 of db-0"},
		"addresses":         {more: policy(db + "ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8}}]}]"), says: "FAIL  undecided"},
		"a plugin's":        {more: "- {apiVersion: cilium.io/v2, kind: CiliumNetworkPolicy, metadata: {name: p}, spec: {endpointSelector: {matchLabels: {app: db}}}}", says: "FAIL  undecided"},
		"no way out": {more: policy(dump + "egress: [{to: [{podSelector: {}}]}, {ports: [{port: 53, protocol: UDP}]}]"), dump: "pg_dump -h db shop > /b/x; aws s3 cp /b/x s3://a/x",
			says: "Whether it reaches the object store is not simulated"},
	})
}

func TestLogins(t *testing.T) {
	const (
		pg    = "{name: POSTGRES_USER, value: shop}, {name: POSTGRES_PASSWORD, value: right}"
		mysql = "{name: MYSQL_ROOT_PASSWORD, value: right}"
		mongo = "{name: MONGO_INITDB_ROOT_USERNAME, value: root}, {name: MONGO_INITDB_ROOT_PASSWORD, value: right}"
		dump  = "pg_dump -h db -U shop shop > /b/x"
	)
	checkAccess(t, map[string]access{
		"right":                 {env: pg, dump: "PGPASSWORD=right " + dump, passes: true},
		"in a URI":              {env: pg, dump: "pg_dump postgres://shop:right@db/shop > /b/x", passes: true},
		"as keywords":           {env: pg, dump: "pg_dump 'host=db user=shop password=right dbname=shop' > /b/x", passes: true},
		"collected options":     {server: "mysql:8.4", env: mysql, dump: "O='-h db -uroot -pright'; mysqldump $O -A > /b/x", passes: true},
		"IFS restored":          {env: pg, dump: "O='-h db -U shop'; was=$IFS; IFS=,; IFS=$was; PGPASSWORD=right pg_dump $O shop > /b/x", passes: true},
		"in a file":             {env: pg, dump: "echo '*:*:*:*:right' > /tmp/p; PGPASSFILE=/tmp/p " + dump, passes: true, says: "pg_dump is assumed to have the right user and password"},
		"trust":                 {env: pg + ", {name: POSTGRES_HOST_AUTH_METHOD, value: trust}", dump: dump, passes: true},
		"the server's variable": {env: pg, dump: dump, own: "env: [{name: POSTGRES_PASSWORD, value: right}]", says: "no password supplied", advice: "user and password"},
		"wrong":                 {env: pg, dump: "export PGPASSWORD=wrong; " + dump, says: `password authentication failed for user "shop"`},
		"right, unmasked":       {env: pg, dump: "f() { PGPASSWORD=$1 " + dump + "; }; f right", passes: true},
		"wrong, unmasked":       {env: pg, dump: "f() { PGPASSWORD=$1 " + dump + "; }; f old", says: "authentication failed"},
		"no user postgres":      {env: pg, dump: "PGPASSWORD=right pg_dump -h db -U postgres shop > /b/x", says: "its image creates only shop"},
		"another user":          {env: pg, dump: "PGPASSWORD=x pg_dump -h db -U backup shop > /b/x", passes: true, says: "the user backup is assumed to exist"},
		"MySQL":                 {server: "mysql:8.4", env: mysql, dump: "mysqldump -h db -pright -A > /b/x", passes: true},
		"root without one":      {server: "mysql:8.4", env: "{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: '1'}, {name: MYSQL_USER, value: shop}, {name: MYSQL_PASSWORD, value: right}", dump: "mysqldump -h db -A > /b/x", passes: true},
		"from the input":        {server: "mongo:7", env: mongo, dump: "echo right | mongodump --host db -u root --archive=/b/x", passes: true},
		"a database in the URI": {server: "mongo:7", env: mongo, dump: "mongodump --uri=mongodb://root:right@db/shop --archive=/b/x", says: "AuthenticationFailed"},
		"a blank":               {server: "mysql:8.4", env: mysql, dump: "mysqldump -h db -A -p right > /b/x", says: "(using password: NO)"},
		"an unset variable":     {server: "mysql:8.4", env: mysql, dump: "mysqldump -h db -A -p$MYSQL_ROOT_PASSWORD > /b/x", says: "(using password: NO)"},
		"not in admin":          {server: "mongo:7", env: mongo, dump: "mongodump --host db -u root -p right --db shop --archive=/b/x", says: "AuthenticationFailed", advice: "--authenticationDatabase=admin"},
		"another database":      {env: pg, dump: "PGPASSWORD=right pg_dump -h db -U shop shpo > /b/x", says: `database "shpo" does not exist`},
		"another port":          {dump: "pg_dump -h db -p 5433 shop > /b/x", says: "refused"},
		"no host":               {dump: "pg_dump shop > /b/x", says: "refused"},
	})
}

func TestRightsAndImages(t *testing.T) {
	const user = "securityContext: {runAsUser: 999}"
	checkAccess(t, map[string]access{
		"a read-only root":  {own: "securityContext: {readOnlyRootFilesystem: true}", dump: "pg_dump -h db shop -f /tmp/x; mv /tmp/x /b/x", says: "read-only file system", advice: "mount a writable volume"},
		"… and a claim":     {own: "securityContext: {readOnlyRootFilesystem: true}", passes: true},
		"a read-only mount": {dump: "pg_dump -h db shop > /ro/x", says: "the volume b is mounted read-only"},
		"a new disk":        {pod: user, says: "a new disk belongs to root", advice: "fsGroup"},
		"… with a group":    {pod: "securityContext: {runAsUser: 999, fsGroup: 999}", passes: true},
		"root's directory": {pod: user + `, initContainers: [{name: i, image: "postgres:16", securityContext: {runAsUser: 0}, volumeMounts: [{name: b, mountPath: /b}],
    command: [sh, -c, "mkdir /b/d; pg_dump -h db shop > /b/d/x"]}]`, dump: "find /b/d -type f -delete", says: "user 0 has made the directory /b/d, and this container runs as user 999"},
		"no tool":         {image: "debian:12", says: "pg_dump: command not found", advice: "use an image"},
		"installed":       {image: "debian:12", dump: "apt-get install -y postgresql-client; pg_dump -h db shop > /b/x", passes: true},
		"renamed":         {server: "mariadb:11.4", dump: "mysqldump -h db -A > /b/x", says: "there it is mariadb-dump", advice: "mariadb-dump instead of mysqldump"},
		"no AWS client":   {dump: "pg_dump -h db shop > /b/x; aws s3 cp /b/x s3://a/x", passes: true, says: "this holds only if the assumed"},
		"a log to stdout": {dump: "pg_basebackup -h db -D - -Ft > /b/x", says: "cannot stream write-ahead logs", advice: "-X fetch"},
		"memory":          {own: "resources: {limits: {memory: 128Mi}}", dump: "pg_dump -h db shop > /m/x; mv /m/x /b/x", says: "OOMKilled", advice: "without that medium"},
	})
}
