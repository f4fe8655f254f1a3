package release_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
	"statefulsim/sim/internal/database/release"
)

// The simulated servers refuse the steps that sim check --against warns of.
func TestStopsAreThoseOfTheProfiles(t *testing.T) {
	for name, id := range map[string]string{"mysql": "mysql", "mongo": "mongodb"} {
		stops := release.Between(name, release.Series{}, release.Series{100})
		require.Equal(t, fmt.Sprint(profile.Builtin().Get(id).Upgrades.Stops), fmt.Sprint(stops))
	}
}

func TestStarts(t *testing.T) {
	for _, c := range []struct {
		files, server string
		way           string // what helps; "" if the server starts
	}{
		{"postgres:14.5", "postgres:14.9-alpine", ""},
		{"bitnami/postgresql:14.5.0", "bitnami/postgresql:15.4.0-debian-11-r3", "dump the databases with 14"},
		{"postgres:15", "postgres:14", "for PostgreSQL 14, dump the databases with 15"},
		{"postgres:9.5", "postgres:9.6", "dump the databases with 9.5"},
		{"timescale/timescaledb:2.13.0-pg15", "timescale/timescaledb:2.14.2-pg16", "dump the databases with 15"},
		{"ghcr.io/zalando/spilo-15:3.0-p1", "ghcr.io/zalando/spilo-16:3.3-p1", ""},
		{"postgres:16", "postgres", ""},
		{"mysql:8.0.36", "mysql:8.4", ""},
		{"mysql:8.4", "mysql:8.0.36", "for MySQL 8.0, dump the databases with 8.4"},
		{"mysql:5.7", "mysql:8.4", "first update to 8.0"},
		{"mysql:8.0", "mysql:9.1", "first update to 8.4"},
		{"mysql:8.0", "mariadb:11", ""},
		{"mongo:5.0.14", "mongo:6", ""},
		{"mongo:6", "mongo:5.0", ""},
		{"mongo:4.4", "bitnami/mongodb:6.0.4", "first change to 5.0"},
		{"mongo:7", "mongo:5", "first change to 6.0"},
		{"redis:6", "redis:7", ""},
	} {
		bad := release.Of(c.server).Starts(release.Of(c.files))
		if c.way == "" {
			require.Nil(t, bad, "%s on the files of %s", c.server, c.files)
			continue
		}
		require.NotNil(t, bad, "%s on the files of %s", c.server, c.files)
		require.Contains(t, bad.Way, c.way)
	}
}

func TestMongoDBGoesBackOnlyToWhereItCameFrom(t *testing.T) {
	seven, eight := release.Of("mongo:7"), release.Of("mongo:8.0")
	require.Contains(t, seven.Starts(eight.Writes(release.Release{})).Says, "featureCompatibilityVersion value 8.0")
	updated := eight.Writes(seven.Writes(release.Release{}))
	require.Nil(t, seven.Starts(eight.Writes(updated)))
}
