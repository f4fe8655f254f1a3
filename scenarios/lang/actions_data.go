package lang

import (
	"reflect"
	"time"
)

// Actions on data and on its copies.
type (
	// DropTable deletes data of a database by mistake.
	DropTable struct {
		Target Target `key:"target" is:"pods" doc:"the primary of a replicated database"`
		Table  string `key:"table" default:"-" doc:"the table: a key that clients write, such as k3; by default all"`
	}
	// Admin is a command of the database that a person runs on a member.
	Admin struct {
		Target  Target `key:"target" is:"pods" doc:"the member"`
		Command string `key:"command" doc:"the command, such as nodetool decommission"`
	}
	// ObjectStore makes the object store outside the cluster fail.
	ObjectStore struct {
		Fault  string        `key:"fault" one:"away denied full slow" doc:"what is wrong with it"`
		Bucket string        `key:"bucket" default:"-" doc:"the bucket; by default all"`
		By     time.Duration `key:"by" default:"30s" doc:"for slow: how much longer each request takes"`
	}
)

// String returns "dropTable: the primary of mysql".
func (a DropTable) String() string { return printed(a) }

// String returns "admin: {target: db-3, command: nodetool decommission}".
func (a Admin) String() string { return printed(a) }

// String returns "objectStore: away".
func (a ObjectStore) String() string { return printed(a) }

// dataKinds describes these actions for the table of all actions.
var dataKinds = []ActionKind{
	{
		Key: "dropTable", Type: reflect.TypeFor[DropTable](), Example: "the primary of mysql",
		Models: "Somebody deletes a table, or all tables, in the wrong terminal. The replicas repeat it, so only a backup still has the data. Clients get errors until the table is there again, but not from databases that create it themselves, such as MongoDB.",
		Not:    "Databases that run raft, and single rows.",
	}, {
		Key: "admin", Type: reflect.TypeFor[Admin](), Example: "{target: mysql-0, command: galera_new_cluster}",
		Models: "A person runs a command of the database on a member, as with kubectl exec. The step is over when the command is. If the member's process is not running, " +
			"the command applies to its next start, as an edit of its files would. Each kind of database has commands of its own.",
		Not: "The output of the command, and commands that are not listed for the kind.",
	}, {
		Key: "objectStore", Type: reflect.TypeFor[ObjectStore](), Lasts: true, Example: "{fault: denied, bucket: backups}",
		Models: "The object store that holds backups does not answer, refuses requests because the credentials have expired, takes no more files, " +
			"or takes longer for each request. It is outside the cluster, so its files survive whatever happens there.",
		Not: "Files that are damaged or deleted in the store.",
	},
}
