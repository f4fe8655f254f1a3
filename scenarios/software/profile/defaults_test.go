package profile_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
	"statefulsim/scenarios/software/profile/fact"
	"statefulsim/scenarios/software/settings"
)

type pairs = map[string]string

func factOf(t *testing.T, id string, example profile.Example, key fact.Any) profile.Fact {
	s, err := example.Server(profile.Builtin().Get(id))
	require.NoError(t, err)
	return s.Fact(key)
}

func TestOverridesAreRead(t *testing.T) {
	for id, example := range map[string]profile.Example{
		"cratedb":     {Args: []string{"crate", "-Cpath.data=/srv/a,/srv/b"}},
		"emqx":        {Env: pairs{"EMQX_NODE__DATA_DIR": "/srv/a"}},
		"influxdb":    {Env: pairs{"INFLUXD_ENGINE_PATH": "/srv/a"}},
		"jenkins":     {Env: pairs{"JENKINS_HOME": "/srv/a"}},
		"meilisearch": {Env: pairs{"MEILI_DB_PATH": "/b"}, Command: []string{"meilisearch", "--db-path", "/srv/a"}},
		"questdb":     {Env: pairs{"QDB_CAIRO_ROOT": "/srv/a"}},
		"registry":    {Env: pairs{"REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY": "/srv/a"}},
		"typesense":   {Env: pairs{"TYPESENSE_DATA_DIR": "/srv/a"}},
		"zeebe":       {Env: pairs{"ZEEBE_BROKER_DATA_DIRECTORY": "/srv/a"}},
	} {
		dir := factOf(t, id, example, fact.DataDir)
		assert.Equal(t, []any{"/srv/a", settings.Read}, []any{dir.Value, dir.Ground}, id)
	}
	engine := profile.Example{Env: pairs{"INFLUXD_ENGINE_PATH": "/srv/a"}, Volumes: []string{"/srv"}}
	assert.Equal(t, "/var/lib/influxdb2", factOf(t, "influxdb", engine, fact.DataDir).Value, "the bolt file stays")
	engine.Env["INFLUXD_BOLT_PATH"] = "/srv/influxd.bolt"
	assert.Equal(t, "/srv", factOf(t, "influxdb", engine, fact.DataDir).Value)

	table := profile.Example{Job: `cockroach sql -e "ALTER TABLE scratch CONFIGURE ZONE USING num_replicas = 1;"`}
	assert.Equal(t, "3", factOf(t, "cockroachdb", table, fact.Copies).Value)
	job := profile.Example{Job: `cockroach sql -e "ALTER RANGE default CONFIGURE ZONE USING num_replicas = 1;"`}
	assert.Equal(t, "1", factOf(t, "cockroachdb", job, fact.Copies).Value)
	assert.NotEmpty(t, factOf(t, "cockroachdb", job, fact.OneCopy).Value)
}

func TestNoDefaultIsCertainBesideAnUnknownOverride(t *testing.T) {
	complete := []string{"mariadb", "mongodb", "mongos", "mysql", "postgresql", "redis", "redis-sentinel"}
	ports := map[string]any{"ports": []any{map[string]any{"containerPort": 7777}}}
	for _, p := range profile.Builtin().All() {
		plain := profile.Example{Volumes: []string{"/srv"}, Container: ports}
		assert.False(t, factOf(t, p.ID, plain, fact.DataDir).Contested, p.ID)
		assert.False(t, factOf(t, p.ID, plain, fact.Port).Contested, p.ID)
		if slices.Contains(complete, p.ID) {
			continue
		}
		for _, example := range []profile.Example{
			{Env: pairs{"OPTIONS": "-Dplace=/srv/a -Dat=7777"}},
			{Args: []string{"--place=/srv", "--at=:7777"}},
			{Files: pairs{"/etc/own.xml": "<place>file:///srv/a</place><at>7777</at>"}},
		} {
			example.Volumes, example.Container = plain.Volumes, ports
			if dir := factOf(t, p.ID, example, fact.DataDir); dir.Ground != settings.Read { // the image's own flag
				assert.Empty(t, dir.Value, "%s %v", p.ID, example)
			}
			assert.Equal(t, settings.Unknown, factOf(t, p.ID, example, fact.Port).Ground, "%s %v", p.ID, example)
		}
	}
}

func TestWhatContestsTheDataDirectory(t *testing.T) {
	for _, c := range []struct {
		id, volume string
		example    profile.Example
		contested  bool
	}{
		{"nexus", "/nexus-data", profile.Example{Env: pairs{"OPTIONS": "-Dkaraf.data=/work/nexus"}}, true},
		{"nexus", "/nexus-data", profile.Example{Env: pairs{"OPTIONS": "/nexus-data/a /tmp /a.pem http://a/b"}}, false},
		{"nexus", "/nexus-data", profile.Example{Env: pairs{"NEXUS_CONTEXT": "/nexus"}}, false},
		{"solr", "/var/solr", profile.Example{Env: pairs{"SOLR_DATA_HOME": "/tmp/index"}}, true},
		{"solr", "/var/solr", profile.Example{Env: pairs{"INDEX_ROOT": "/work/a"}}, true},
		{"solr", "/var/solr", profile.Example{Args: []string{"-t", "/work/a"}}, true},
		{"solr", "/var/solr", profile.Example{Env: pairs{"SOLR_LOGS_DIR": "/work/a"}}, false},
		{"solr", "/var/solr", profile.Example{Env: pairs{"SETS": "/work"}, Files: pairs{"/work/a.xml": ""}}, false},
		{"solr", "/srv", profile.Example{Files: pairs{"/etc/notes": "# not in /srv"}}, false},
		{"postgresql", "/srv", profile.Example{Script: "cd /srv; ln -s /srv/a /b; exec postgres"}, false},
		{"cockroachdb", "/cockroach/cockroach-data", profile.Example{Env: pairs{"CERTS": "/work/certs"}}, false},
		{"postgresql", "/srv", profile.Example{Env: pairs{"DATA_DIR": "/srv"}}, false},
		{"redis", "/srv", profile.Example{Script: "cd /srv && exec redis-server"}, true},
		{"mysql", "/srv", profile.Example{Script: "ln -s /srv/a /var/lib/mysql; exec mysqld"}, true},
		{"zookeeper", "/srv", profile.Example{Env: pairs{"ZOO_DATA_LOG_DIR": "/srv"}}, false},
		{"solr", "/srv", profile.Example{Script: "export SOLR_DATA_HOME=/srv; exec solr-foreground"}, true},
	} {
		c.example.Volumes = []string{c.volume}
		assert.Equal(t, c.contested, factOf(t, c.id, c.example, fact.DataDir).Contested, "%s %v", c.id, c.example)
	}
}
