# The programs that backup scripts can run.

mysqldump, mariadb-dump: >
  `mysqldump` dumps the data of its start, and blocks writes unless it has `--single-transaction`. Options that select databases and
  tables count.

  Its dump deletes each table before it fills it. To restore into a running server with GTIDs, dump with `--set-gtid-purged=OFF`.

mysqlbinlog: >
  With `--read-from-remote-server --raw --stop-never` it copies the log as it is written. `mysqlbinlog --stop-datetime=… FILES | mysql`
  replays it.

mysql, psql: >
  `mysql` and `psql` restore a dump from a file or a pipe, and run `CREATE DATABASE` and `DROP DATABASE`. Existing tables keep their rows,
  unless the dump deletes them.

  A trial restore into another database changes nothing for the clients. Theirs is the one in variables such as `MYSQL_DATABASE`, or else
  the dumped one; a name like `verify` is another. In a query, `COUNT(` returns the number of tables with data, and `TIMESTAMPDIFF(HOUR,
  MAX(…), NOW())` the age of the newest row.

pg_dump, pg_dumpall: >
  `pg_dump` dumps the data of its start, and refuses a server of a newer major version. Its dump deletes existing tables only with
  `--clean`.

pg_basebackup: >
  `pg_basebackup` makes a full copy, with the data of its end.

pg_restore: >
  `pg_restore` restores an archive, unless that has a newer format. Without `-d` it needs no server. `--list` succeeds even if the end of
  the archive is missing.

createdb, dropdb, mysqladmin: >
  These create and drop a database. PostgreSQL drops one with connected clients only with `dropdb --force` or `WITH (FORCE)`. A restore
  then fails until it is created again, and `createdb` fails if it exists.

mongodump: >
  `mongodump` dumps the data of its start, or with `--oplog`, which needs a replica set, that of its end. `--out DIR` writes
  `DIR/DATABASE/COLLECTION.bson`; one file stands for the collections that it does not name.

mongorestore: >
  `mongorestore` needs the directory of `mongodump --out`, or with `--db` that of the database. Given the wrong one, it restores nothing
  and succeeds.

kubectl-exec: >
  `kubectl exec POD -- …` runs any of these tools in another pod. It needs `-i` to read a file or a pipe.

aws, mc, rclone, gsutil: >
  `aws s3`, `mc`, `rclone` and `gsutil` copy, list and delete objects, with `-` for a stream. The object store has every bucket that a
  script names, and the fault objectStore breaks it. `aws s3 cp -` ends after 78 GiB without `--expected-size`.

tar: >
  `tar` packs, lists and unpacks what scripts have written, with `-z` and the like, `-C`, `--exclude`, `--strip-components` and
  `--remove-files`. `-T`, `--transform`, `-r` and `-g` have no effect.

coreutils, gzip, gunzip, cat, ls, find, xargs, head, tail, rm, mv, cp, date, test: >
  `gzip`, `gunzip`, `cat`, `ls`, `find`, `xargs`, `head`, `tail`, `rm`, `mv`, `cp`, `date` and `test` work on the files of the container.
  A file has the time of its last change, so `ls -t` prefers last night's empty dump to the good one before it.

consul, vault: >
  `consul snapshot save` and `vault operator raft snapshot save` copy the state of a raft cluster. `… snapshot restore` needs a leader,
  and the members stay the same.

  Vault gives a snapshot only through its active pod, so use a Service that selects only that. An empty Vault has other keys, and takes a
  snapshot only with `-force`. People are assumed to initialise and unseal it.

etcdutl, etcdctl: >
  etcd saves from a single endpoint, and restores into a new cluster. Run `etcdutl snapshot restore` for each member before it starts,
  with the options of etcd 3.6. `--initial-cluster` lists all members by their DNS names: `etcd-0=http://etcd-0.etcd:2380,…`. `--data-dir`
  must be etcd's own (its `--data-dir` or `ETCD_DATA_DIR`) and empty, which the top of an ext4 volume is not. Without `--bump-revision`
  and `--mark-compacted`, watchers keep values that are gone (`restored-etcd-and-its-watchers`). Cluster IDs are not simulated, so a
  member of the old cluster is not turned away.

  A client with `watches: true` stands for a controller, and `client.NAME.outdated` counts its wrong values.
