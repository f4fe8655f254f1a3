package redact

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/source"
)

func objects(texts ...string) (all []*source.Node) {
	for _, text := range texts {
		all = append(all, parsed(text))
	}
	return all
}

func secretWith(key, value string) string {
	return `{kind: Secret, metadata: {name: s}, stringData: {` + source.JSONString(key) + `: ` + source.JSONString(value) + `}}`
}

const service = `{kind: Service, metadata: {name: orders-db, namespace: shop}}`

func TestWhatStaysOfASecret(t *testing.T) {
	for _, c := range [][3]string{
		{"password", "orders-db", "redacted1"},
		{"password", "abc\n", "redacted1\n"},
		{"x", "my-secret-token", "redacted1"},
		{"x", "correct horse battery", "redacted1 redacted1"},
		{"options", "-h orders-db -ubilling -pTr0ub4dor", "-h orders-db -uredacted1 -predacted2"},
		{"x", "Xy7+k/9Qw==", "redacted1"},
		{"x", "123456789", "redacted1"},
		{"host", "orders-db-0.orders-db.shop.svc.cluster.local:5432", ""},
		{"port", "5432", ""},
		{"POSTGRES_HOST_AUTH_METHOD", "trust", ""},
		{"url", "postgres://billing:p%40ss@orders-db:5432/invoices", "postgres://redacted1:redacted2@orders-db:5432/redacted3"},
		{"bucket", "s3://acme-corp/Nightly2026/dump.sql.gz", "s3://redacted1/redacted2/dump.sql.gz"},
		{"redis.conf", "appendonly yes\nappendfsync always\nmaxmemory 1073741824\nrequirepass yes1\n", "appendonly yes\nappendfsync always\nmaxmemory 1073741824\nrequirepass redacted1\n"},
		{"mongod.conf", "replication:\n  replSetName: SuperSecret\n", "replication:\n  replSetName: redacted1\n"},
		{"nats.conf", `jetstream { store_dir: "/data/jetstream" }`, ""},
	} {
		got := New().Objects(objects(secretWith(c[0], c[1]), service))[0]
		want := c[2]
		if want == "" {
			want = c[1]
		}
		assert.Equal(t, want, got.TextAt("stringData", c[0]))
		again := New().Objects(objects(string(got.AppendJSON(nil)), service))[0]
		assert.Equal(t, want, again.TextAt("stringData", c[0]), "a written file reads the same")
	}
}

func TestIdentityIsKept(t *testing.T) {
	all := New().Objects(objects(
		`{kind: Secret, metadata: {name: s}, data: {root: cG9zdGdyZXM=}, stringData: {taken: redacted1}}`,
		`{kind: Pod, env: [{name: POSTGRES_USER, value: postgres}, {name: P, valueFrom: {secretKeyRef: {key: root}}}, {name: Q, value: postgres},
		  {name: PGPASSWORD, value: other}], args: ["PGPASSWORD=$P psql -U postgres; PGPASSWORD=$Q psql; psql postgres://postgres:postgres@db"]}`))
	require.Equal(t, "cmVkYWN0ZWQy", all[0].TextAt("data", "root"), "redacted2")
	var values []string
	for _, v := range all[1].Get("env").Items() {
		values = append(values, v.TextAt("value"))
	}
	require.Equal(t, []string{"postgres", "", "redacted2", "redacted3"}, values)
	require.Equal(t, "PGPASSWORD=$P psql -U postgres; PGPASSWORD=$Q psql; psql postgres://postgres:redacted2@db", all[1].Get("args").Items()[0].Text)
}

func TestAPasswordIsReplacedWhereverItStands(t *testing.T) {
	all := New().Objects(objects(`{kind: Pod, args: [tool, -x, Tr0ub4dor, "a=Tr0ub4dor", "f -pTr0ub4dor"]}`, secretWith("password", "Tr0ub4dor")))
	require.JSONEq(t, `{"kind": "Pod", "args": ["tool", "-x", "redacted1", "a=redacted1", "f -predacted1"]}`, string(all[0].AppendJSON(nil)))
}

func TestALaterFileMakesANamePublic(t *testing.T) {
	table, first := New(), objects(secretWith("host", "orders-db"))
	require.Equal(t, "redacted1", table.Objects(first)[0].TextAt("stringData", "host"))
	table.Objects(objects(service))
	require.True(t, table.OutOfDate())
	require.Equal(t, "orders-db", table.Objects(first)[0].TextAt("stringData", "host"))
	require.False(t, table.OutOfDate())
}

func TestRestored(t *testing.T) {
	const script = "set -e\nexec redis-server --requirepass \"a\\\"b\""
	table := New()
	got := table.Object(parsed(`{kind: Pod, args: [` + source.JSONString(script) + `]}`)).Get("args").Items()[0].Text
	require.NotContains(t, got, `a\"b`)
	require.Equal(t, script, table.Restored(got))
	require.Equal(t, strings.Replace(script, "-e", "-eu", 1), table.Restored(strings.Replace(got, "-e", "-eu", 1)))
	require.Equal(t, script+" --appendonly yes", table.Restored(got+" --appendonly yes"))
}

func TestAPasswordWithABlankHasOne(t *testing.T) {
	const script = `mysql -pa\ b; mysql -p'a b'; psql postgres://u:a%20b@db; mysql -pc d`
	table := New()
	got := table.Object(parsed(`{kind: Pod, args: [` + source.JSONString(script) + `]}`)).Get("args").Items()[0].Text
	require.Equal(t, `mysql -predacted1\ redacted1; mysql -p'redacted1 redacted1'; psql postgres://u:redacted1%20redacted1@db; mysql -predacted2 d`, got)
	require.Equal(t, script+" e", table.Restored(got+" e"))
}

func FuzzDocument(f *testing.F) {
	f.Add(secretWith("a.conf", "password: x\nb c"), true)
	f.Add(`[{op: add, path: /data/a, value: YQ==}]`, true)
	f.Add(`{kind: Pod, command: [mysql], args: [-pa, 1], env: [{name: PASSWORD, value: 12}], annotations: {a: '{"token":"b"}'}}`, false)
	f.Fuzz(func(t *testing.T, text string, ofSecret bool) {
		table := New()
		if now := table.Document(text, ofSecret); parsed(text) != nil && now != text {
			require.True(t, json.Valid([]byte(now)), now)
			table.Restored(now)
		}
	})
}
