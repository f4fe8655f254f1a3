package script

import "maps"

// databaseTools are the programs that copy or restore a database. A container that runs none of them has no script here.
var databaseTools = map[string]bool{
	"mysqldump": true, "mariadb-dump": true, "mysqlbinlog": true, "mariadb-binlog": true, "pg_dump": true, "pg_dumpall": true, "pg_restore": true,
	"pg_basebackup": true, "mongodump": true, "mongorestore": true,
}

// storeTools are clients of an object store.
var storeTools = map[string]bool{"aws": true, "mc": true, "gsutil": true, "rclone": true, "gcloud": true, "s3cmd": true, "restic": true}

// clients are programs that run what they read.
var clients = map[string]bool{"mysql": true, "mariadb": true, "psql": true}

// tools are all commands that do something. init fills it, since some of them run others.
var tools map[string]func(*call)

func init() {
	physical := postgresClient
	physical.atEnd, physical.replaces = true, true
	locking := mysqlClient
	locking.locks = true
	tools = map[string]func(*call){
		"mysqldump": copies(locking, "--result-file", "-r"), "mariadb-dump": copies(locking, "--result-file", "-r"),
		"pg_dump": copies(postgresClient, "-f", "--file"), "pg_dumpall": copies(postgresClient, "-f", "--file"),
		"pg_basebackup": copies(physical, "-D", "--pgdata"), "mongodump": copies(mongoClient, "--archive", "-o", "--out"),
		"mysql": query(mysqlClient), "mariadb": query(mysqlClient), "psql": query(postgresClient), "mongosh": query(mongoClient),
		"pg_restore": restores(postgresClient), "mongorestore": restores(mongoClient, "--archive", "--dir"),
		"mysqladmin": mysqlAdmin, "mariadb-admin": mysqlAdmin, "pg_isready": ping(postgresClient), "createdb": createDatabase, "dropdb": dropDatabase,
		"etcdctl": raftSnapshot, "etcdutl": raftSnapshot, "consul": raftSnapshot, "vault": raftSnapshot, "bao": raftSnapshot,
		"mysqlbinlog": binlog, "mariadb-binlog": binlog,

		"cd": changeDirectory, "cat": cat, "zcat": cat, "gzip": gzipped, "gunzip": gzipped, "pigz": gzipped, "ls": listFiles, "find": find, "rm": remove, "cp": copyFile, "mv": copyFile, "rsync": synchronise, "tar": archived,
		"mkdir": makeDirectories, "head": measuringTool, "tail": measuringTool, "wc": measuringTool, "stat": fileStatus, "xargs": each, "date": date,
		"aws": s3, "mc": s3, "gsutil": s3, "rclone": s3, "gcloud": s3, "s3cmd": s3,
		"touch": touch, "tee": tee, "hostname": hostname,
		"restic":  restic,
		"kubectl": kubectl, imageProgram: runImage,
	}
	for name := range unsimulated {
		tools[name] = copiesNothing
	}
	maps.Copy(tools, builtins())
}
