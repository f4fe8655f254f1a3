name: Oracle Database
recognise:
  images: [oracle-free, oracle-xe, database/free, database/express, database/enterprise]
  variables: [ORACLE_PWD]
config:
- {flags: long}
settings:
  port: {type: port, default: 1521, is: "1521"}
  dataDir: {default: /opt/oracle/oradata, is: "''", source: "oracle/docker-images: OracleDatabase/SingleInstance/README.md"}
traits: {syncs: true}
modes:
- {name: separate, shape: separate}
needs: {stop: [{seconds: 60, least: 30}]}
