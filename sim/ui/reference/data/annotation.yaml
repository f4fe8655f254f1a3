# The annotations that sim reads.

operator.sim/replicas: >
  A number of pods. The operator scales the set, after moving a primary that would go. It denies `kubectl scale` where it might decide
  otherwise.

operator.sim/storage: >
  A size such as 20Gi. The operator grows each pod's first claim and recreates the set without its pods. The ConfigMap `SET-recreate`
  holds the set meanwhile. It never shrinks.

operator.sim/primary: >
  A pod. The operator switches over to it, and removes the annotation.

operator.sim/fenced: >
  Pods with commas between them, or `*`. The operator shuts their databases down and keeps the pods, which restarts each container once.
  With replicated, a fenced primary is not replaced; other kinds elect as usual.

operator.sim/paused: >
  With `true` the operator looks away; `changes` and `failover` pause one half. Only the failover of replicated can be paused.

operator.sim/stopped: >
  With `true` the operator removes the pods and keeps the claims, as with 0 replicas.

operator.sim/schedule: >
  When the operator starts Jobs from the CronJob that operator.sim/backup names, such as `@daily`.

operator.sim/backup: >
  The name of your suspended CronJob, from which the operator starts Jobs. Updates wait for them.

operator.sim/delete: >
  The name of the set. It allows the deletion of a protected set.

statefulsim/runs: >
  On a StatefulSet: what runs in its pods, as under the key runs. In a served cluster the first one holds for that name until the session
  ends. The client gets a warning for one that is wrong, comes after the pods, or differs from the first.

statefulsim/NAME: >
  On a StatefulSet or an operator's resource: the answer to a question of sim check, such as `copies`, `startTime` or `harmless`.

accept.statefulsim/ID, accept.statefulsim: >
  On a StatefulSet, or the object that advice is about: the reason why sim check accepts the drill or the advice with this ID.
