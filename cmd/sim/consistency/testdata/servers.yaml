# Healthy servers with passwords and peers to take away, written like the examples of a profile. The first must pass.
servers:
- name: a single PostgreSQL
  image: postgres:17.5
  env: {POSTGRES_PASSWORD: sample, PGDATA: /var/lib/postgresql/data/main}
  volumes: [/var/lib/postgresql/data]
  container: {readinessProbe: {exec: {command: [pg_isready, -U, postgres]}}}
- name: MySQL with a probe that logs in
  image: mysql:8.4
  env: {MYSQL_ROOT_PASSWORD: sample}
  container:
    readinessProbe: {exec: {command: [sh, -c, 'mysql -h 127.0.0.1 -uroot -p"$MYSQL_ROOT_PASSWORD" -e "SELECT 1"']}}
- name: MariaDB with a probe that logs in
  image: mariadb:11.4
  env: {MARIADB_ROOT_PASSWORD: sample}
  container:
    readinessProbe:
      exec: {command: [sh, -c, 'mariadb -h 127.0.0.1 -uroot --password=$MARIADB_ROOT_PASSWORD -e "select 1"']}
- name: Redis with a probe that logs in
  image: redis:7.4
  env: {REDIS_PASSWORD: sample}
  args: [--appendonly, "yes", --requirepass, $(REDIS_PASSWORD)]
  container:
    readinessProbe: {exec: {command: [sh, -c, 'redis-cli -a "$REDIS_PASSWORD" ping | grep -q PONG']}}
- name: three Consul servers
  image: hashicorp/consul:1.20
  replicas: 3
  args: [agent, -server, -bootstrap-expect=3, -client=0.0.0.0, -data-dir=/consul/data,
    -retry-join=db-0.db, -retry-join=db-1.db, -retry-join=db-2.db]
