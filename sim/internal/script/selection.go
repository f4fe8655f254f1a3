package script

import (
	"path"
	"slices"
	"strings"

	"statefulsim/controller/words"
)

// valued are the options of each tool that take the next word as their value. Short ones are letters; long ones can also have it behind "=". Those that need no
// value have it only there, and are not listed, such as --set-gtid-purged and --password of MySQL's tools (mysql: client/mysqldump.cc, OPT_ARG).
var valued = map[string]struct {
	short string
	long  []string
}{
	"mysqldump": {"hPuSrwT", []string{"host", "port", "user", "socket", "result-file", "where", "ignore-table", "tab", "max-allowed-packet", "default-character-set", "protocol"}},
	"pg_dump": {"defFhjnNpStTUZE", []string{"dbname", "file", "format", "host", "jobs", "schema", "exclude-schema", "port", "table", "exclude-table", "exclude-table-data", "username",
		"compress", "role", "encoding", "lock-wait-timeout", "superuser", "section", "extension"}},
	"pg_restore": {"dfFhIjLnNpPStTU", []string{"dbname", "file", "format", "host", "index", "jobs", "use-list", "schema", "exclude-schema", "port", "function", "superuser", "table", "trigger",
		"username", "role", "section", "filter"}},
	"mongodump": {"hupdcqo", []string{"host", "port", "username", "password", "db", "collection", "query", "out", "uri", "authenticationDatabase", "authenticationMechanism",
		"excludeCollection", "readPreference", "numParallelCollections", "nsFrom", "nsTo", "nsInclude", "nsExclude"}},
	"mysql":    {"hPuSDe", []string{"host", "port", "user", "socket", "database", "execute", "default-character-set", "max-allowed-packet", "protocol", "init-command", "connect-timeout"}},
	"psql":     {"cdfhLopPRTUvF", []string{"command", "dbname", "file", "host", "log-file", "output", "port", "pset", "username", "set", "variable"}},
	"createdb": {"DEhlOpTU", []string{"encoding", "host", "locale", "maintenance-db", "owner", "port", "tablespace", "template", "username"}},
}

// family returns the tool whose options a tool has.
func family(tool string) string {
	switch {
	case isMySQLDump(tool):
		return "mysqldump"
	case tool == "mysql" || tool == "mariadb" || tool == "mysqladmin" || tool == "mariadb-admin":
		return "mysql"
	case tool == "dropdb":
		return "createdb"
	case tool == "psql" || tool == "createdb":
		return tool
	case strings.HasPrefix(tool, "pg_"):
		return "pg_dump"
	case strings.HasPrefix(tool, "mongo"):
		return "mongodump"
	}
	return ""
}

// values returns all values of an option, which can be given several times.
func (c *call) values(names ...string) (all []string) {
	for i, a := range c.args {
		for _, name := range names {
			switch after, is := strings.CutPrefix(a, name); {
			case !is:
			case after == "" && i+1 < len(c.args):
				all = append(all, c.args[i+1])
			case strings.HasPrefix(after, "="):
				all = append(all, after[1:])
			case len(name) == 2 && after != "":
				all = append(all, after)
			}
		}
	}
	return all
}

// named returns the arguments that are neither options nor their values: a database, and the tables of it.
func (c *call) named() (all []string) {
	of, own := valued[c.name]
	if !own {
		of = valued[family(c.name)]
	}
	for i := 0; i < len(c.args); i++ {
		switch a := c.args[i]; {
		case strings.HasPrefix(a, "--"):
			if slices.Contains(of.long, a[2:]) {
				i++
			}
		case len(a) > 1 && a[0] == '-':
			if len(a) == 2 && strings.Contains(of.short, a[1:]) {
				i++
			}
		default:
			all = append(all, a)
		}
	}
	return all
}

// systemDatabases have users and settings, but no data of applications.
var systemDatabases = []string{"mysql", "sys", "information_schema", "performance_schema", "template0", "template1", "admin", "local", "config"}

// chosen is what a dump contains.
type chosen struct {
	databases []string // "": all, or the one that is not named
	tables    []string // nil: all
	without   []string // tables that are left out
	noRows    bool     // only the definitions of tables
	noTables  bool     // only the rows, without the definitions
	part      string   // the option with a condition for rows
}

// choice reads from the options what the dump contains.
func (c *call) choice() (of chosen) {
	switch family(c.name) {
	case "mysqldump":
		of = c.mysqlChoice()
	case "pg_dump":
		of.noRows = c.has("--schema-only", "-s", "--globals-only", "-g", "--roles-only", "--tablespaces-only", "--section=pre-data")
		of.noTables = c.has("--data-only", "-a", "--section=data")
		if c.name == "pg_dump" {
			of.tables, of.without = c.values("-t", "--table"), c.values("-T", "--exclude-table", "--exclude-table-data")
			of.databases = slices.DeleteFunc(append(c.values("-d", "--dbname"), c.named()...), func(name string) bool { return name == "" })
			if name := c.usualDatabase(); len(of.databases) == 0 && name != "" {
				of.databases = []string{name}
			}
		}
	case "mongodump":
		of.tables, of.without = c.values("-c", "--collection"), c.values("--excludeCollection")
		of.databases = c.values("-d", "--db")
		if len(c.values("-q", "--query", "--queryFile")) > 0 {
			of.part = "--query"
		}
	}
	return of
}

func (c *call) mysqlChoice() (of chosen) {
	of.noRows, of.noTables = c.has("--no-data", "-d"), c.has("--no-create-info", "-t")
	of.without = c.values("--ignore-table")
	if len(c.values("-w", "--where")) > 0 {
		of.part = "--where"
	}
	names := c.named()
	switch {
	case c.has("--all-databases", "-A"):
	case c.has("--databases", "-B") && !c.has("--tables"):
		of.databases = names
	case len(names) > 1:
		of.databases, of.tables = names[:1], names[1:]
	default:
		of.databases = names
	}
	return of
}

// isAmong reports whether a table is among those that options name: orders, shop.orders, public.order*.
func isAmong(names []string, table string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		name = strings.Trim(name[strings.LastIndexByte(name, '.')+1:], `"'`)
		is, _ := path.Match(strings.ReplaceAll(name, "%", "*"), table)
		return is
	})
}

// leaveOut removes what the options of a dump leave out. It returns that in words, beginning with a comma, or "".
func (c *call) leaveOut(d *Dump) (says string) {
	of := c.choice()
	d.NoCreate = of.noTables
	main := d.Database
	switch {
	case len(of.databases) > 0 && !slices.ContainsFunc(of.databases, func(name string) bool { return !isSystem(name, main) }):
		d.Rows = nil
		return ", but only the database " + words.And(of.databases) + ", which has no data of applications"
	case of.noRows:
		for key := range d.Rows {
			d.Rows[key] = nil
		}
		return ", without any rows"
	case len(of.tables) > 0:
		says = ", only the tables " + words.And(of.tables)
	case of.part != "":
		says = ", only the rows that " + of.part + " selects; it is not simulated, so the copy has none"
		d.Rows = nil
	}
	if len(of.without) > 0 {
		says += ", without the tables " + words.And(of.without)
	}
	before := len(d.Rows)
	for key := range d.Rows {
		if len(of.tables) > 0 && !isAmong(of.tables, key) || isAmong(of.without, key) {
			delete(d.Rows, key)
		}
	}
	if before > 0 && len(d.Rows) == 0 {
		says += ", and none of those that the simulated clients use"
	}
	return says
}

// isSystem reports whether a database has no data of applications. PostgreSQL's "postgres" has none if the server was given another one.
func isSystem(name, main string) bool {
	return slices.Contains(systemDatabases, name) || name == "postgres" && main != "" && main != "postgres"
}
