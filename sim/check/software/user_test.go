package software

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestUser(t *testing.T) {
	for image, id := range map[string]int64{
		"prom/prometheus:v2.30.1": 65534, "quay.io/prometheus/alertmanager:v0.27.0": 65534, "prom/alertmanager:v0.15.3": 0,
		"docker.elastic.co/elasticsearch/elasticsearch:8.1.0": 1000, "elasticsearch:7.17.0": 1000, "elasticsearch:5": 0, "docker.io/library/solr:9": 8983,
		"confluentinc/cp-kafka:5.5.1": 0, "confluentinc/cp-kafka:7.4.0": 1000, "confluentinc/cp-kafka": 1000,
		"docker.io/bitnami/redis:7.2": 1001, "registry.example.com:5000/bitnamilegacy/redis": 1001,
		"postgres:17": 0, "mcr.microsoft.com/mssql/server:2017-latest": 0, "mcr.microsoft.com/mssql/server:2022-latest": 10001, "example.com/solr:9": 0,
	} {
		require.Equal(t, id, User(image), image)
	}
}

func TestMoved(t *testing.T) {
	for image, moved := range map[string]string{
		"bitnami/redis:7.2": "docker.io/bitnamilegacy/redis:7.2", "docker.io/bitnami/postgresql:16.3.0-debian-12-r1": "docker.io/bitnamilegacy/postgresql:16.3.0-debian-12-r1",
		"bitnami/redis": "", "bitnami/minideb:stretch": "", "bitnami/redis:latest": "", "bitnamilegacy/redis:7.2": "", "registry.example.com/bitnami/redis:7.2": "", "redis:7.2": "",
	} {
		require.Equal(t, moved, Moved(image), image)
	}
}
