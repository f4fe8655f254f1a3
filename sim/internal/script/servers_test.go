package script

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
)

// The server of a command can be in an option, a URI or a variable. Without one it is in the container's own pod.
func TestServers(t *testing.T) {
	vars := func(name string) (string, bool) {
		value, is := map[string]string{"PGHOST": "pg", "URL": "postgres://me:secret@pg-rw.db:6432/shop?sslmode=disable"}[name]
		return value, is
	}
	for text, want := range map[string]string{
		`mysqldump -h mysql -u root -psecret --all-databases`: "mysql:3306",
		`mysqldump --host=mysql-0.mysql --port=3307 shop`:     "mysql-0.mysql:3307",
		`mysqldump -hmysql -P3308 shop`:                       "mysql:3308",
		`mysqldump shop`:                                      "10.0.0.9:3306",
		`mysqldump -h 127.0.0.1 shop`:                         "10.0.0.9:3306",
		`pg_dump -Fc shop`:                                    "pg:5432",
		`PGHOST=other pg_dump -U me shop`:                     "other:5432",
		`pg_dump -d shop -U me`:                               "pg:5432",
		`pg_dump $URL`:                                        "pg-rw.db:6432",
		`pg_dump -d "host=third port=5433 dbname=shop"`:       "third:5432",
		`mongodump --uri="mongodb://u:p@mongo-0.mongo:27018,mongo-1/db" --gzip`: "mongo-0.mongo:27018",
		`mongodump --host rs0/mongo-0.mongo,mongo-1.mongo`:                      "mongo-0.mongo:27017",
	} {
		p := &Program{Plain: workload.Plain{Host: &host{}}, env: Environment{Vars: vars, File: func(string) (string, bool) { return "", false }}}
		c := callOf(p, text)
		of := map[string]client{"mysqldump": mysqlClient, "pg_dump": postgresClient, "mongodump": mongoClient}[c.name]
		found := c.server(of)
		require.Equal(t, want, fmt.Sprintf("%s:%d", found.host, found.port), text)
	}
}
