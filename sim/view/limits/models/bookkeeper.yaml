lacks:
  one-empty: &cookie
    real: does not start if its cookie on the disk and that in the metadata store differ, or one of them is missing
    source: https://github.com/apache/bookkeeper/issues/3306
  all-empty: *cookie
  keeper-empty: *cookie
