package software

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Who copies a probe does not copy a login that a ping does not need, and asks where only the server answers that clients reach.
func TestAsked(t *testing.T) {
	for is, asks := range map[string]string{
		"mysqladmin ping -h localhost -u root -psecret":                        "mysqladmin ping -h 127.0.0.1",
		"mysqladmin --user=root --password=x --port=3307 ping":                 "mysqladmin ping -h 127.0.0.1 --port=3307",
		"mariadb-admin ping -P 3307 -h 10.0.0.1 --skip-ssl":                    "mariadb-admin ping -h 10.0.0.1 -P 3307 --skip-ssl",
		"sh -c|mysqladmin ping -h localhost -uroot -p\"$MYSQL_ROOT_PASSWORD\"": "mysqladmin ping -h 127.0.0.1",
		"sh -c|mysqladmin ping -h $POD_IP":                                     "sh -c|mysqladmin ping -h $POD_IP",
		"sh -c|mysqladmin ping && test -e /ready":                              "sh -c|mysqladmin ping && test -e /ready",
		"mysqladmin status -u root":                                            "mysqladmin status -u root",
		"pg_isready -U me":                                                     "pg_isready -h 127.0.0.1 -U me",
		"pg_isready -h localhost":                                              "pg_isready -h localhost",
		"sh -c|exec pg_isready -U $POSTGRES_USER":                              "sh -c|exec pg_isready -h 127.0.0.1 -U $POSTGRES_USER",
		"mongosh --quiet -u root -p secret --eval db.adminCommand('ping')":     "mongosh --quiet --eval db.adminCommand('ping')",
		"mongosh -u root -p secret --eval rs.status()":                         "mongosh -u root -p secret --eval rs.status()",
		"redis-cli -a secret ping":                                             "redis-cli -a secret ping",
	} {
		require.Equal(t, split(asks), Asked(split(is)), is)
	}
}

func split(text string) []string {
	first, script, is := strings.Cut(text, "|")
	if is {
		return append(strings.Fields(first), script)
	}
	return strings.Fields(text)
}
