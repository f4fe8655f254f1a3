# The alerting rules of sim/internal/propose, by how their names end.

ExporterDown: >
  Prometheus cannot reach the exporter in a pod of the set. Like all these names, it follows that of its object: DbExporterDown for a set
  db.

NotAnswering: >
  The exporter in a pod cannot reach its database.

VolumeFull: >
  A volume of the set has less than 3% free.

NoPodReady: >
  No pod of the set is Ready.

PodNotReady: >
  A pod of a set with several is missing or not Ready.

NodeDown: >
  The kubelet of a pod's node does not answer.

Gone: >
  The set wanted pods in the last hour, and is now scaled to zero or deleted.

  The rule is silent while kube-state-metrics is down. It resolves after about an hour, or when kube-state-metrics is replaced, even if
  the set is still gone.

Overdue: >
  A CronJob has had no success for two of its periods: NightlyOverdue for a CronJob nightly.
