// Package release knows the versions of databases: which one an image has, and on whose files it starts.
package release

import (
	"fmt"
	"strconv"
	"strings"

	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
)

// Release is what an image shows of the database whose server or tools it has.
type Release struct {
	Name  string // postgres, mysql, mariadb or mongo; "" for anything else
	Major int    // 0 if the image does not show it
	Minor int
	Floor Series // of files: the oldest series that starts on them, if that is known
	Older bool   // the image has the servers of older versions, too, and starts the one that the files are of
}

var (
	postgresImage = lazy.Regexp(`postg|pgvector|timescale|spilo`)
	postgresTag   = lazy.Regexp(`(?:^|[^a-z])pg(\d+)`)
	firstNumber   = lazy.Regexp(`(?:^|-)v?(\d+)(?:\.(\d+))?`)
)

// Versions of PostgreSQL that images can have. Other numbers are those of something else in the image.
const oldestPostgres, newestPostgres = 9, 30

// Of reads the name and the version from an image: postgres:16.1, bitnami/postgresql:15, timescale/timescaledb:2.14-pg16.
func Of(image string) (r Release) {
	ref := imageref.Parse(image)
	name, tag := ref.Name, ref.Tag
	numbers := firstNumber.FindStringSubmatch(tag)
	switch {
	case strings.Contains(name, "mariadb"):
		r.Name = "mariadb"
	case strings.HasPrefix(name, "mongo") && !strings.HasPrefix(name, "mongo-express"), name == "percona-server-mongodb":
		r.Name = "mongo"
	case strings.Contains(name, "mysql"), strings.HasPrefix(name, "percona-server"), strings.HasPrefix(name, "percona-xtradb-cluster"):
		r.Name = "mysql"
	case postgresImage.MatchString(name):
		r.Name = "postgres"
		if pg := postgresTag.FindStringSubmatch(tag); pg != nil {
			numbers = append(pg, "")
		} else if strings.HasPrefix(name, "spilo-") {
			numbers = firstNumber.FindStringSubmatch(strings.TrimPrefix(name, "spilo-"))
			r.Older = true // github.com/zalando/spilo: postgres-appliance/scripts/configure_spilo.py
		} else if strings.HasPrefix(name, "timescaledb") {
			numbers = nil
		}
	}
	if numbers == nil || r.Name == "" {
		return r
	}
	r.Major, _ = strconv.Atoi(numbers[1])
	r.Minor, _ = strconv.Atoi(numbers[2])
	if r.Name == "postgres" && (r.Major < oldestPostgres || r.Major > newestPostgres) {
		r.Major, r.Minor = 0, 0
	}
	return r
}

// String returns the version as the server says it: 16 or 8.4.
func (r Release) String() string {
	if r.Minor == 0 {
		return strconv.Itoa(r.Major)
	}
	return fmt.Sprintf("%d.%d", r.Major, r.Minor)
}
