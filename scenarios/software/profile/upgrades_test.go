package profile_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"statefulsim/scenarios/software/profile"
)

func TestSteps(t *testing.T) {
	for id, steps := range map[string][][3]string{
		"postgresql": {
			{"postgres:17.4", "postgres:18.1", "pg_upgrade"}, {"postgres:17-alpine", "postgres:16", "Dump and restore the data. "},
			{"postgres:9.5", "postgres:9.6.1", "pg_upgrade"}, {"postgres:17", "example.com:5000/postgres:18@sha256:ab", "pg_upgrade"},
			{"postgres:17.4", "postgres:17.2", ""}, {"postgres:17.4", "postgres:17.4@sha256:ab", ""},
			{"bitnami/postgresql:17.2.0-debian-12-r1", "bitnami/postgresql:17.4.0-debian-12-r9", ""},
			{"postgres:17", "postgres:latest", "? no profile"}, {"postgres:18.1", "postgres:19.0", "? the upgrade paths of PostgreSQL are known up to 18"},
			{"postgres:17-alpine", "postgres:17-bookworm", "? it is another variant"}, {"postgres:17", "bitnami/postgresql:17", "? it is another image"},
		},
		"mysql": {
			{"mysql:5.7", "mysql:8.4", "to 8.0 first"}, {"mysql:8.0.33", "mysql:8.4", ""}, {"mysql:8.4", "mysql:8.0", "Dump"},
			{"mysql:8.0", "mysql:8", "? a tag with one number"}, {"mysql:8.4.2", "mysql:26.7.0", "to 9.7 first"}, {"mysql:9.7", "mysql:26.7", "known up to"},
		},
		"mongodb": {{"mongo:5", "mongo:7", "to 6.0 first"}, {"mongo:6.0", "mongo:7.0", "? the new server starts only if"}},
		"etcd":    {{"etcd:v3.4.1", "etcd:v3.6.0", "to 3.5 first"}, {"etcd:v3.5.1", "etcd:v3.6.0", ""}},
		"elasticsearch": {
			{"elasticsearch:8.17.0", "elasticsearch:8.19.0", ""}, {"elasticsearch:7.10.2", "elasticsearch:8.1.0", "to 7.17 first"},
			{"elasticsearch:8.18.0", "elasticsearch:9.0.1", ""}, {"elasticsearch:8.18.0", "elasticsearch:9.2.0", "to 8.19 first"},
			{"elasticsearch:8.15.0", "elasticsearch:9.2.0", "to 8.19 first"},
		},
		"rabbitmq": {{"rabbitmq:3.13", "rabbitmq:4.1", "feature flags"}, {"rabbitmq:3.8", "rabbitmq:3.10", "to 3.9 first"}},
		"redis":    {{"redis:6.2", "redis:8.0", ""}, {"redis:7.4", "redis:7.2", "? Redis does not promise"}},
		"none":     {{"ours:1.0", "ours:1.0", ""}, {"ours:1.0", "ours:1.1", "? no profile"}},
	} {
		for _, c := range steps {
			s := profile.Builtin().Get(id).Step(c[0], c[1])
			assert.Equal(t, c[2] == "", s == profile.Step{}, "%v: %v", c, s)
			assert.Contains(t, s.How+"? "+s.Unknown, c[2], c)
		}
	}
}

func TestSameVersionIsNoStep(t *testing.T) {
	mysql := profile.Builtin().Get("mysql")
	for _, image := range []string{"mysql:99.1.0", "mysql:8", "mysql:latest"} {
		assert.Zero(t, mysql.Step(image, image), image)
		assert.Zero(t, mysql.Step(image, image+"@sha256:ab"), image)
		assert.Zero(t, mysql.Step(image+"@sha256:ab", image+"@sha256:ab"), image)
	}
	assert.NotZero(t, mysql.Step("mysql:8@sha256:ab", "mysql:8@sha256:cd"))
}
