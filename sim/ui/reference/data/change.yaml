# What sim check --against reports as worse, besides drills and advice.

immutable-field: >
  The API server refuses the change, such as a larger `volumeClaimTemplates`. The report says how to make it.

service-unserved: >
  A Service no longer leads to a pod that takes its writes or reads.

backup-gone: >
  A set loses its only backup.

set-removed: >
  A set with data is removed, renamed or scaled to 0.

rollout-loses-data: >
  Pods are replaced whose data is on no lasting volume in the old version, or the new ones look for it elsewhere.

version-step: >
  An image changes by a step that the `upgrades` of its profile rule out. Only tags with a version count.

more-zones: >
  The pods need more than three zones, and more than before. With `--zones`, the drills decide instead.
