lacks:
  keeper-empty:
    real: keeps its replicated tables read-only until SYSTEM RESTORE REPLICA
    source: https://clickhouse.com/docs/sql-reference/statements/system#restore-replica
