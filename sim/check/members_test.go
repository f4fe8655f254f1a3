package check

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// The names by which a replica set of MongoDB is initiated decide whether its members find each other, and themselves.
func TestMembersOfAReplicaSet(t *testing.T) {
	const job = `
---
apiVersion: batch/v1
kind: Job
metadata: {name: first}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: first, image: "mongo:7", command: [SHELL, --eval, "rs.initiate({members: [{host: 'db-0NAME:27017'}, {host: 'db-1NAME:27017'}]})"]}]}}}
`
	for _, c := range []struct{ shell, name, says string }{
		{"mongosh", ".db.default.svc.cluster.local", ""},
		{"mongosh", ".db", "peers-not-ready"},
		{"mongosh", "", "peers-unknown"},
		{"mongo", ".db.default.svc.cluster.local", "probe-program"},
	} {
		manifest := strings.Replace(asking, "CONTAINER", `image: "mongo:7", args: [--replSet, rs], readinessProbe: {tcpSocket: {port: 27017}}`, 1) + strings.NewReplacer("SHELL", c.shell, "NAME", c.name).Replace(job)
		for _, rule := range []string{"peers-not-ready", "peers-unknown", "probe-program"} {
			is := false
			for _, a := range advised(t, manifest, "") {
				is = is || a.Rule == rule
			}
			require.Equal(t, rule == c.says, is, "%+v: %s", c, rule)
		}
	}
}

// The image of MongoDB runs the server as a user who may not read a key that lies in a Secret.
func TestKeyOfRoot(t *testing.T) {
	const key = "\n      volumes: [{name: key, secret: {secretName: key, defaultMode: 0400}}]\n  volumeClaimTemplates:"
	for start, says := range map[string]string{"args: [--keyFile, /key/file]": "does-not-start", "command: [mongod, --keyFile, /key/file]": "", "args: [--keyFile, /data/db/file]": ""} {
		manifest := strings.Replace(asking, "CONTAINER", `image: "mongo:7", volumeMounts: [{name: key, mountPath: /key}, {name: data, mountPath: /data/db}], `+start, 1)
		manifest = strings.Replace(manifest, "\n  volumeClaimTemplates:", key, 1) + "---\n{apiVersion: v1, kind: Secret, metadata: {name: key}}\n"
		found := ""
		for _, a := range advised(t, manifest, "") {
			if a.Rule == "does-not-start" {
				found = a.Rule
				require.Contains(t, a.YAML, "cp /key/file /copy/")
			}
		}
		require.Equal(t, says, found, start)
	}
}

// Members of Elasticsearch before version 7 that are not told how many have to agree may each elect themselves: Parallel is no advice then.
func TestOldElasticsearch(t *testing.T) {
	manifest := strings.Replace(asking, "CONTAINER", `image: "docker.elastic.co/elasticsearch/elasticsearch-oss:6.7.2", env: [{name: discovery.zen.ping.unicast.hosts, value: db}]`, 1)
	var ids []string
	for _, a := range advised(t, manifest, "") {
		ids = append(ids, a.Rule)
		if a.Rule == "begins-twice" {
			require.Contains(t, a.YAML, `{name: discovery.zen.minimum_master_nodes, value: "2"}`)
		}
	}
	require.Contains(t, ids, "begins-twice")
	require.NotContains(t, ids, "ordered-ready")
	base, err := newBaseScenario(fstest.MapFS{"m.yaml": {Data: []byte(manifest)}}, "check", []string{"m.yaml"}, usual(Options{}))
	require.NoError(t, err)
	require.Contains(t, strings.Join(base.assumed, "\n"), "each may elect itself")
}

// Who types the names of the members mostly types those of the Service: a member that is kept out of it until it is Ready does not find itself.
func TestNamesThatAreTyped(t *testing.T) {
	const mongo, asked = `image: "mongo:7", args: [--replSet, rs]`, `, readinessProbe: {tcpSocket: {port: 27017}}`
	a := adviceOn(t, "no-readiness", mongo)
	require.Contains(t, a.What, "also needs publishNotReadyAddresses in the Service db")
	require.Contains(t, a.YAML, "publishNotReadyAddresses: true")
	require.Contains(t, adviceOn(t, "peers-not-ready", mongo+asked).What, "a member that rs.initiate() names as db-0.db looks itself up there")
	require.Empty(t, adviceOn(t, "peers-not-ready", `image: "mongo:7"`+asked).Rule)
	one := found(t, strings.NewReplacer("replicas: 3", "replicas: 1", "CONTAINER", mongo+asked).Replace(asking), "peers-not-ready")
	require.NotNil(t, one, "a set of one member has nobody else who takes it in again")
}

// Nobody writes to a replica set that nobody has initiated: the card begins with that, and with the command.
func TestNobodyInitiates(t *testing.T) {
	const user = ", env: [{name: MONGO_INITDB_ROOT_USERNAME, value: a}, {name: MONGO_INITDB_ROOT_PASSWORD, value: b}]"
	const members = `members: [{_id: 0, host: "db-0.db:27017"}, {_id: 1, host: "db-1.db:27017"}, {_id: 2, host: "db-2.db:27017"}]})'`
	for container, command := range map[string]string{
		`image: "mongo:7", command: [mongod, --replSet, myShop, --bind_ip_all]`: `kubectl exec db-0 -c db -- mongosh --eval 'rs.initiate({_id: "myShop", ` + members,
		`image: "mongo:4.4", args: ["--replSet=rs"]`:                            `kubectl exec db-0 -c db -- mongo --eval 'rs.initiate({_id: "rs", ` + members,
		`image: "mongo:7", args: [--replSet, rs, --keyFile, /key]` + user:       `kubectl exec db-0 -c db -- sh -c 'mongosh -u "$MONGO_INITDB_ROOT_USERNAME" -p "$MONGO_INITDB_ROOT_PASSWORD" --eval "$0"' 'rs.initiate({_id: "rs", ` + members,
		`image: "mongo:7", command: [mongod, --configsvr, --replSet, rs]`:       `kubectl exec db-0 -c db -- mongosh --port 27019 --eval 'rs.initiate({_id: "rs", configsvr: true, ` + strings.ReplaceAll(members, "27017", "27019"),
	} {
		require.Equal(t, command, adviceOn(t, "never-initiated", container).Command, container)
	}
	require.Empty(t, adviceOn(t, "never-initiated", `image: "mongo:7"`).Rule)
	require.Empty(t, adviceOn(t, "never-initiated", `image: "mongo:7", args: [--replSet, rs], lifecycle: {postStart: {exec: {command: [mongosh, --eval, "rs.initiate()"]}}}`).Rule)
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(memberOf("3", `image: "mongo:7", args: [--replSet, rs, --dbpath, /data]`))}}, "m.yaml", Options{Drills: []string{"kill"}})
	require.Equal(t, "never-initiated", c.Advice[0].Rule)
	require.Contains(t, string(text(t, c, 1000)), "Run this once when all pods are up, unless someone already has:\n      kubectl exec db-0")
}

// Who initiates a replica set by hand adds its new members likewise.
func TestMembersThatAreAdded(t *testing.T) {
	const mongo = `image: "mongo:7", ports: [{containerPort: 27017}], args: [--replSet, rs, --dbpath, /data]`
	require.Equal(t, `replicas: 3    # then, once, in mongosh on the primary: rs.add("db-1.db:27017"), rs.add("db-2.db:27017")`, found(t, memberOf("1", mongo), "one-replica").YAML)
	require.Equal(t, `replicas: 3    # then, once, in mongosh on the primary: rs.add("db-2.db:27017")`, found(t, memberOf("2", mongo), "even-replicas").YAML)
	require.Nil(t, found(t, memberOf("1", strings.Replace(mongo, "--replSet, rs, ", "", 1)), "one-replica"))
}

// With a user the image's script turns authorization on, and members of a replica set then need a key for each other.
func TestUserWithoutAKey(t *testing.T) {
	const user = ", env: [{name: MONGO_INITDB_ROOT_USERNAME, value: a}, {name: MONGO_INITDB_ROOT_PASSWORD, value: b}]"
	for container, is := range map[string]bool{
		`image: "mongo:7", args: [--replSet, rs]` + user:                                               true,
		`image: "mongo:7", args: [mongod, --replSet, rs]` + user:                                       true,
		`image: "mongo:7", args: [--replSet, rs]`:                                                      false,
		`image: "mongo:7"` + user:                                                                      false,
		`image: "mongo:7", command: [mongod, --replSet, rs, --bind_ip_all]` + user:                     false,
		`image: "mongo:7", args: [--replSet, rs, --keyFile, /data/db/key]` + user:                      false,
		`image: "example.com/mongo:7", args: [--replSet, rs]` + user:                                   false,
		`image: "mongo:7", args: [--replSet, rs], env: [{name: MONGO_INITDB_ROOT_USERNAME, value: a}]`: false,
	} {
		a := adviceOn(t, "does-not-start", container)
		require.Equal(t, is, a.Rule != "", container)
		if is {
			require.Contains(t, a.YAML, "rs, --keyFile, /etc/mongo-key/key]")
			require.Contains(t, a.YAML, "kind: Secret\nmetadata: {name: mongo-key}\nstringData: {key: KEY}")
		}
	}
	c := card(t, fstest.MapFS{"m.yaml": {Data: []byte(memberOf("3", `image: "mongo:7", args: [--replSet, rs, --dbpath, /data]`+user))}}, "m.yaml", Options{Drills: []string{"kill"}})
	at := slices.IndexFunc(c.Advice, func(a Advice) bool { return a.Rule == "does-not-start" })
	require.GreaterOrEqual(t, at, 0)
	require.True(t, c.Advice[at].Proved, "the set starts with it: "+c.Advice[at].Proof)
}

// A member of a sharded cluster listens at a port of its own unless it is told one.
func TestPortOfAShard(t *testing.T) {
	const shard = `image: "mongo:7", ports: [{containerPort: PORT}], command: [mongod, --shardsvr, --replSet, rs`
	told, is := strings.Replace(shard, "PORT", "27017", 1), adviceOn(t, "refuses-clients", strings.Replace(shard, "PORT", "27017", 1)+"]")
	require.Contains(t, is.What, "with --shardsvr and no --port, mongod listens on 27018, but its container declares port 27017")
	require.Contains(t, adviceOn(t, "no-readiness", told+"]").YAML, `[mongosh, --port, "27018", `)
	require.Empty(t, adviceOn(t, "refuses-clients", told+`, --port, "27017"]`).Rule)
	require.Contains(t, adviceOn(t, "no-readiness", told+`, --port, "27017"]`).YAML, "mongosh")
	require.Empty(t, adviceOn(t, "refuses-clients", strings.Replace(shard, "PORT", "27018", 1)+"]").Rule)
}
