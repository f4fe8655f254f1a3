package release

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"statefulsim/sim/trace"
)

// Series is a major and a minor version.
type Series [2]int

// Before reports whether a series is older than another.
func (s Series) Before(other Series) bool { return slices.Compare(s[:], other[:]) < 0 }

func (s Series) String() string { return fmt.Sprintf("%d.%d", s[0], s[1]) }

// stops are the series of a database that an upgrade must not skip, oldest first.
var stops = map[string][]Series{
	// Upgrade paths: dev.mysql.com/doc/refman/9.0/en/upgrade-paths.html
	"mysql": {{5, 5}, {5, 6}, {5, 7}, {8, 0}, {8, 4}, {9, 7}},
	// mongodb.com/docs/manual/release-notes/7.0-upgrade-replica-set/ and its predecessors
	"mongo": {{3, 4}, {3, 6}, {4, 0}, {4, 2}, {4, 4}, {5, 0}, {6, 0}, {7, 0}, {8, 0}},
}

// Between returns the stops that are newer than from and older than to.
func Between(database string, from, to Series) []Series {
	return slices.DeleteFunc(slices.Clone(stops[database]), func(s Series) bool { return !from.Before(s) || !s.Before(to) })
}

// Starts returns why a server does not start on files that another release wrote last; nil if it does, or if that is not known.
func (r Release) Starts(files Release) *trace.Incompatible {
	if r.Name != files.Name || r.Major == 0 || files.Major == 0 || r.Older && r.compare(files) == 1 {
		return nil
	}
	switch r.Name {
	case "postgres":
		return r.startsPostgres(files)
	case "mysql":
		return r.startsMySQL(files)
	case "mongo":
		return r.startsMongo(files)
	}
	return nil
}

// startsPostgres compares the major versions, which had two numbers before 10 (postgres src/backend/utils/init/miscinit.c:ValidatePgVersion).
func (r Release) startsPostgres(files Release) *trace.Incompatible {
	if r.Major == files.Major && (r.Major >= 10 || r.Minor == files.Minor) {
		return nil
	}
	old, now := files.of(), r.of()
	return &trace.Incompatible{
		Says:  fmt.Sprintf("database files are incompatible with server: the data directory was initialized by PostgreSQL version %s, which is not compatible with this version %s", old, r),
		Way:   fmt.Sprintf("for PostgreSQL %s, dump the databases with %s and load them into a server with a new volume, or run pg_upgrade: postgresql.org/docs/current/upgrading.html", now, old),
		Files: "PostgreSQL " + old,
	}
}

// startsMySQL refuses files of a newer series (dev.mysql.com/doc/refman/8.4/en/downgrading.html), and an update that skips one.
func (r Release) startsMySQL(files Release) *trace.Incompatible {
	old, now := files.of(), r.of()
	bad := &trace.Incompatible{Files: "MySQL " + old}
	if r.compare(files) < 0 {
		bad.Says = fmt.Sprintf("cannot boot server version %s on data directory built by version %s: downgrade is not supported", now, old)
		bad.Way = fmt.Sprintf("for MySQL %s, dump the databases with %s and load them into a server with a new volume: dev.mysql.com/doc/refman/8.4/en/downgrading.html", now, old)
		return bad
	}
	if next := r.skipped(files); next != nil {
		bad.Says = fmt.Sprintf("invalid server upgrade: cannot upgrade from %s to %s", old, now)
		bad.Way = fmt.Sprintf("for MySQL %s, first update to %s: dev.mysql.com/doc/refman/8.4/en/upgrade-paths.html", now, next)
		return bad
	}
	return nil
}

// Writes returns what files are once this release has started on them; old is zero for new files. MongoDB gives new files its own
// featureCompatibilityVersion. After an update that is assumed to be the one before, so that the update can be undone.
func (r Release) Writes(old Release) Release {
	switch own, was := (Series{r.Major, r.Minor}), (Series{old.Major, old.Minor}); {
	case r.Name != "mongo":
	case old.Name != r.Name:
		r.Floor = own
	case was.Before(own):
		r.Floor = was
	default:
		r.Floor = old.Floor
	}
	return r
}

// startsMongo refuses files whose featureCompatibilityVersion is newer, and to skip a release in either direction. It assumes that somebody sets
// that version before each update.
func (r Release) startsMongo(files Release) *trace.Incompatible {
	if own := (Series{r.Major, r.Minor}); own.Before(files.Floor) && r.skipped(files) == nil {
		return &trace.Incompatible{
			Says:  fmt.Sprintf("invalid featureCompatibilityVersion value %s: MongoDB %s does not start on files of a newer version", files.Floor, own),
			Way:   fmt.Sprintf("for MongoDB %s, first set the featureCompatibilityVersion to that on the newer server: mongodb.com/docs/manual/release-notes", own),
			Files: "MongoDB " + files.of(),
		}
	}
	next := r.skipped(files)
	if next == nil {
		return nil
	}
	old, now := files.of(), r.of()
	return &trace.Incompatible{
		Says:  fmt.Sprintf("invalid featureCompatibilityVersion value %s: MongoDB %s starts only on files of its own version and of the one before", old, now),
		Way:   fmt.Sprintf("for MongoDB %s, first change to %s, and set the featureCompatibilityVersion there: mongodb.com/docs/manual/release-notes", now, next),
		Files: "MongoDB " + old,
	}
}

// skipped returns the release next to that of the files on the way to this one, or nil if there is none in between.
func (r Release) skipped(files Release) *Series {
	own, theirs := Series{r.Major, r.Minor}, Series{files.Major, files.Minor}
	if up := Between(r.Name, theirs, own); len(up) > 0 {
		return &up[0]
	}
	if down := Between(r.Name, own, theirs); len(down) > 0 {
		return &down[len(down)-1]
	}
	return nil
}

// compare returns -1 if this release is older than another, and 1 if it is newer.
func (r Release) compare(other Release) int {
	return cmp.Or(cmp.Compare(r.Major, other.Major), cmp.Compare(r.Minor, other.Minor))
}

// of words the release without the numbers of its corrections.
func (r Release) of() string {
	if r.Name == "postgres" && r.Major >= 10 {
		return strconv.Itoa(r.Major)
	}
	return fmt.Sprintf("%d.%d", r.Major, r.Minor)
}
