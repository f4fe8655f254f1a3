package check

import (
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/check/rules"
)

// These tests show that sim invents no password, operator or list of peers.

const (
	lockedMySQL    = "image: 'mysql:8.4', env: [{name: MYSQL_ROOT_PASSWORD, value: hunter22}]"
	lockedPostgres = "image: 'postgres:17', env: [{name: POSTGRES_PASSWORD, value: hunter22}]"
	lockedRedis    = "image: 'redis:7.4', env: [{name: PASS, value: hunter22}], args: [--requirepass, $(PASS)]"

	toPrimary = "\n---\n{apiVersion: v1, kind: Service, metadata: {name: writes}, " +
		"spec: {selector: {app: db, role: primary}, ports: [{port: 3306}]}}\n"
	mayLabelPods = "\n---\n{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: labeller}, " +
		"rules: [{apiGroups: [''], resources: [pods], verbs: [patch]}]}\n"
)

func probedBy(server, script string) string {
	return memberOf("1", server+", readinessProbe: {exec: {command: [sh, -c, "+strconv.Quote(script)+"]}}")
}

func TestProbeWithoutPassword(t *testing.T) {
	for _, c := range []struct {
		server, script string
		refused        bool
	}{
		{lockedMySQL, `mysql -e 'SELECT 1'`, true},
		{lockedMySQL, `mysqladmin -uroot status`, true},
		{lockedMySQL, `mysql -Ne 'SELECT 1' | grep -q 1`, true},
		{lockedMySQL, `mysqladmin ping`, false},
		{lockedMySQL, `mysqladmin status 2>&1 | grep -E 'Uptime|Access denied'`, false},
		{lockedMySQL, `mysql -sp"$MYSQL_ROOT_PASSWORD" -e 'SELECT 1'`, false},
		{lockedMySQL + ", securityContext: {runAsUser: 999}", `mysql -e 'SELECT 1'`, false},
		{lockedMySQL, `mysql -e 'SELECT 1' || mysqladmin ping`, false},
		{lockedMySQL, `mysql -p"$MYSQL_ROOT_PASSWORD" -e 'SELECT 1'`, false},
		{lockedMySQL, `MYSQL_PWD=$(cat /run/pw) mysql -e 'SELECT 1'`, false},
		{lockedMySQL, `mysql --defaults-extra-file=/run/login -e 'SELECT 1'`, false},
		{lockedMySQL, `mysql -u monitor -e 'SELECT 1'`, false},
		{"image: 'mysql:8.4', env: [{name: MYSQL_ALLOW_EMPTY_PASSWORD, value: '1'}, {name: MYSQL_USER, value: app}, " +
			"{name: MYSQL_PASSWORD, value: hunter22}]", `mysql -e 'SELECT 1'`, false},
		{lockedPostgres, `psql -U postgres -h db-0.db -c 'SELECT 1'`, true},
		{lockedPostgres, `psql -U postgres -h 127.0.0.1 -c 'SELECT 1'`, false},
		{lockedRedis, `redis-cli ping | grep PONG`, true},
		{lockedRedis, `redis-cli -e ping`, true},
		{lockedRedis, `redis-cli ping`, false},
		{lockedRedis, `if is-locked; then export REDISCLI_AUTH=$PASS; fi; redis-cli -e ping`, false},
		{lockedRedis, `redis-cli ping | grep -E 'PONG|NOAUTH'`, false},
		{lockedRedis, `REDISCLI_AUTH=$PASS redis-cli ping | grep PONG`, false},
	} {
		manifest := probedBy(c.server, c.script)
		base := baseOf(t, manifest)
		if !assert.Equal(t, c.refused, strings.Contains(base.Exits(&base.Sets[0]), "password"), c.script) || !c.refused {
			continue
		}
		tip := tipsOf(t, manifest)[rules.DoesNotStart]
		fixed, err := base.following(&tip)
		require.NoError(t, err, c.script)
		assert.NotContains(t, fixed.Exits(&fixed.Sets[0]), "password", c.script)
	}
}

func TestPasswordFromElsewhere(t *testing.T) {
	const script = "mysql -e 'SELECT 1'"
	inFile := withFile(probedBy(lockedMySQL, script), "/root/.my.cnf", "[client]\npassword = hunter22")
	assert.Nil(t, found(t, inFile, rules.DoesNotStart))

	const hook = `, lifecycle: {postStart: {exec: {command: [sh, -c, 'cat /run/login > /root/.my.cnf']}}}`
	assert.Nil(t, found(t, probedBy(lockedMySQL+hook, script), rules.DoesNotStart))

	trusting := withFile(probedBy(lockedPostgres, "psql -U postgres -h db-0.db"), "/docker-entrypoint-initdb.d/open.sh",
		"echo host all all all trust >> $PGDATA/pg_hba.conf")
	assert.Nil(t, found(t, trusting, rules.DoesNotStart))

	unread := probedBy(lockedMySQL+", envFrom: [{secretRef: {name: away}}]", script)
	assert.Equal(t, rules.Should, found(t, unread, rules.DoesNotStart).Severity, "the report asks")
}

func TestJobWithoutPassword(t *testing.T) {
	for _, c := range []struct {
		server, script string
		refused        bool
	}{
		{lockedMySQL, "mysqldump -h db-0.db -A | gzip > /tmp/all.gz", true},
		{lockedMySQL, "mysqldump -h db -p$UNSET -A", true},
		{lockedMySQL, "mysqldump -h db -phunter22 -A", false},
		{lockedMySQL, "mysqldump -h db.example.com -A", false},
		{lockedPostgres, "PGHOST=db pg_dumpall -U postgres", true},
		{lockedPostgres, "pg_dump postgres://postgres:hunter22@db/shop", false},
		{lockedRedis, "redis-cli -h db --rdb /tmp/dump.rdb", true},
	} {
		image, _, _ := strings.Cut(c.server, ",")
		job := "\n---\n{apiVersion: batch/v1, kind: Job, metadata: {name: save}, spec: {template: {spec: {restartPolicy: " +
			"Never, containers: [{name: save, " + image + ", command: [sh, -c, " + strconv.Quote(c.script) + "]}]}}}}\n"
		assert.Equal(t, c.refused, found(t, memberOf("1", c.server)+job, "job-password") != nil, c.script)
	}
}

func TestSelectorIsNoOperator(t *testing.T) {
	manifest := memberOf("3", lockedMySQL) + toPrimary
	assert.Equal(t, rules.Must, found(t, manifest, "separate-databases").Severity)
	assert.Contains(t, found(t, manifest, "service-selects-nothing").What, "sets the label role")
	assert.False(t, baseOf(t, memberOf("3", lockedMySQL+", args: [--relay-log=relay]")).Sets[0].Stores())

	for _, unknown := range []string{manifest + mayLabelPods, memberOf("3", "image: example.com/own:1") + toPrimary} {
		base := baseOf(t, unknown)
		assert.Nil(t, found(t, unknown, "service-selects-nothing"))
		assert.Contains(t, base.aboutAny(&base.Sets[0], false)[0].Outcomes[2].If, "nothing sets the label")
	}
}

func TestMissingPeers(t *testing.T) {
	const consul = "args: [agent, -server, -bootstrap-expect=3"
	for main, want := range map[string]struct{ fails, asks bool }{
		"image: 'hashicorp/consul:1.20', " + consul + "]":                 {fails: true},
		"image: 'hashicorp/consul:1.20', " + consul + ", -retry-join=db]": {},
		"image: 'example.com/own/consul:1.20', " + consul + "]":           {asks: true},
		"image: 'cockroachdb/cockroach:v24.1.0', args: [start]":           {fails: true},
		"image: 'mongo:8', args: [--replSet, rs0]":                        {asks: true},
	} {
		base := baseOf(t, memberOf("3", main))
		assert.Equal(t, want.fails, base.Strangers(&base.Sets[0]) != "", main)
		assert.Equal(t, want.fails, base.LacksPeers(&base.Sets[0]), main)
		assert.Equal(t, want.asks, base.joinedUnseen(&base.Sets[0]) != "", main)
	}
}

func TestScenarioLearnsOfDefects(t *testing.T) {
	for manifest, want := range map[string]string{
		memberOf("1", "image: 'nats:2.10', args: [--max_payload=1]"): "--max_payload",
		memberOf("3", lockedMySQL) + toPrimary:                       "writes has no endpoints",
	} {
		known, err := Recognise(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, []string{"m.yaml"})
		require.NoError(t, err)
		assert.Contains(t, strings.Join(known.Defects, "\n"), want)
	}
}
