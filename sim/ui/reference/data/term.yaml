# The glossary is also that of docs/concepts.md: after a change, run go test ./sim/ui/reference -args -update.
glossary:
  - name: advice
    means: a change that `sim check` recommends, as a `must`, `should` or `could`. Each piece has an id, such as `data-hidden`.
  - name: card
    means: the report of `sim check`.
    page: check.md
  - name: client
    means: a simulated application that reads or writes through a Service.
  - name: condition
    means: an expression about the state of a run, such as `client.shop.lost == 0`.
    page: conditions.md
  - name: drill
    means: one failure that `sim check` plays against your manifests, such as `drain`.
  - name: expectation
    means: a condition that a scenario demands at some time, always or never.
  - name: failover
    also: [recovery time]
    means: the time from the loss of a primary to the first write that succeeds again.
    see: [{kind: term, name: noticed}, {kind: term, name: elected}, {kind: term, name: label moved}, {kind: term, name: endpoints updated},
      {kind: term, name: first successful write}]
  - name: fault
    also: [heal]
    means: something that a step breaks, such as `kill` or `partition`. To heal a fault is to end it.
    page: faults.md
  - name: fix
    also: [cure]
    means: a command or a change that solves a problem. In JSON and in names of variants it is called `cure`.
  - name: held against
    means: compared with recordings of the real server under the same faults.
    page: recorded.md
  - name: invariant
    means: a guarantee that is checked throughout every run.
  - name: latency
    means: a named distribution for how long something takes, such as pulling an image.
    page: latencies.md
  - name: library
    means: the scenarios that come with `sim`. `sim list` shows them.
  - name: lost write
    also: [acknowledged]
    means: a write that was confirmed (acknowledged) to a client and is missing at the end. A write that failed is not lost.
  - name: member
    also: [primary, leader]
    means: one server of a database. The primary, or leader, takes the writes.
  - name: model
    means: what plays a database in the pods. A scenario chooses it under `runs`.
    page: databases.md
  - name: moment
    also: [story]
    means: an event that matters to the database, told in one sentence. The moments of a run are its story.
  - name: outcome
    means: "what a run did to the database: downtime, lost writes, and whether somebody had to step in."
  - name: part
    means: "a piece of the data with its own leader and copies: a partition, shard, range or queue."
    page: parts.md
  - name: recording
    means: all that a run leaves. Reports and viewers read only this.
  - name: rehearsal
    also: [runbook]
    means: a disaster, the runbook that should recover from it, and goals for time and loss. `sim rehearse` plays it. Its key in a scenario is `drill`.
    page: backups.md
  - name: run
    means: one scenario, or one variant of it, played with one seed.
  - name: scenario
    means: a file that says what runs, what breaks and what is expected.
    page: scenarios.md
  - name: seed
    means: the number that decides all random choices of a run. The default is 1.
  - name: session
    means: what clients did to a served cluster, saved as a scenario.
    page: serve.md
  - name: set
    means: a StatefulSet.
  - name: stand-in
    also: [redacted]
    means: a value such as `redacted1` that replaces a secret.
    page: secrets.md
  - name: step
    means: a fault or a command in a scenario, at a time or when a condition comes true.
  - name: trace
    means: all events of a run, in order. Equal hashes of two traces mean equal runs.
  - name: variant
    also: [matrix]
    means: a named change to a scenario, such as `bug` and `cure`. A matrix makes a run for each combination of values.

# The words of cards and reports. A test finds those that the code has in its tables and constants.
output:
  # Verdicts.
  - name: PASS
    means: >-
      all is as it should be. On a card, every drill passed or is accepted, and nothing must change. In a run, all expectations and
      invariants hold, whatever happened to the database. The exit code is 0.
  - name: OPEN
    means: >-
      nothing failed, but something is unknown. On a card, a drill is not simulated, or a question is
      open. With `--against`, not everything could be compared. The exit code is 0.
    page: check.md
  - name: FAIL
    means: >-
      something is wrong. On a card, a drill failed or some advice is a `must`. In a run, an expectation or an invariant does not hold.
      The exit code is 1.
  - name: UNCHECKED
    means: >-
      something went wrong in the run, but the scenario has no expectations, or none about the writes that were lost. JSON and JUnit say
      `PASS`, and the exit code is 0.
    page: run.md
  - name: REPRODUCED
    means: the scenario shows a problem on purpose, and it came about as expected. The exit code is 0.
    page: run.md
  - name: STOPPED
    means: the run was interrupted before its end, so it is not judged.
  - name: WORSE
    means: with `sim check --against`, the change makes something worse that is not accepted. The exit code is 1.
    page: pull-requests.md
  - name: BETTER
    means: with `sim check --against`, the change makes something better and nothing worse.
    page: pull-requests.md
  - name: SAME
    means: with `sim check --against`, the change makes nothing better or worse.
    page: pull-requests.md
  - name: accepted
    also: [accepted failures, accepted failure]
    means: >-
      a failed drill or a piece of advice that stays on the card, but does not fail the check. You accept one with `--accept` or an
      annotation. Some are accepted by default, such as the outage of a set's only pod. With `--against`, `ACCEPTED` means that all
      that is worse is accepted.
    page: check.md
    see: [{kind: assumption, name: accepted}]

  # How a drill ended.
  - name: SURVIVED
    means: "the column of a card that says how a drill ended: `yes`, `manually`, `data lost`, `no` or `not simulated`. `no 1/3` is one run of three."
    page: check.md
  - name: "yes"
    means: "everything recovered from a drill by itself: all pods are Ready and updated, there is one primary, and all clients are served."
  - name: manually
    also: [manual intervention]
    means: after a drill every Service works and nothing is lost, but something stays stuck until someone intervenes. This passes. JSON calls it `by hand`.
  - name: data lost
    means: >-
      acknowledged writes are missing after a drill, or it replaces all pods of a database whose data does not follow them. This fails.
  - name: "no"
    means: >-
      the drill was not survived. At its end a client is not served, or the database has several primaries or keeps failing requests;
      or a command such as a drain was refused; or an invariant was broken.
  - name: not simulated
    means: the result depends on behaviour that the model lacks. That is neither a pass nor a failure.
    page: model.md
  - name: DOWN FOR
    means: >-
      the column of a card with roughly the longest time in which a client had no successful request. A `?` is not simulated or not
      measured, and `(33%)` is the share of the data that was hit.
    page: check.md
  - name: LOST
    means: the column of a card with the acknowledged writes that a drill lost. A `-` is none, and a `?` is not simulated or not measured.
  - name: lucky placement
    means: >-
      the pods happened to be spread well in this run, but nothing in the manifests keeps them apart. Your cluster may place
      them worse.
  - name: placement decides this
    means: pods that need to be apart shared a node or zone in this run. `sim check` reports the worst placement that it has tried.
  - name: a race decides this
    means: the result depends on which of two things happens first. `sim check` reports the worst order that it has tried.
  - name: nothing was lost this time
    means: the software acknowledges writes before they are safe, so the same failure at another instant can lose some.

  # Advice and fixes.
  - name: severity
    means: >-
      how much advice matters: `must`, `should` or `could`. Each rule has a default, and the card rates the case at hand, by what the
      manifests and the drills show. Advice without which nothing starts is always a `must`. Advice that has to wait is shown as `then`.
    page: check-advice.md
  - name: must
    means: advice without which a routine event loses data or service, as a drill shows or the software's maintainers state. It fails the check.
  - name: should
    means: advice about something that costs time, or needs bad luck to hurt. It does not fail the check.
  - name: could
    means: advice that is worth knowing. The card lists it with `-v`, or if a drill shows that it helps.
  - name: first
    means: >-
      a note to read before the advice below it. It says that a change would lose data, that an operator may undo it, or that no
      advice fixes a failed drill.
  - name: then
    means: advice that depends on the changes above it, or on the sets starting at all. Make those changes and check again.
  - name: tried
    means: sim continued the run with this fix, and reports what came of it.
    see: [{kind: term, name: not tried}]
  - name: not tried
    means: >-
      sim did not run this fix or advice, so it may not help. A card offers only commands that were tried. Where the simulated result
      would not hold for your software or volumes, the comment says what to expect instead.
  - name: Assumed
    means: the section of a card with what sim supposed where the manifests are silent. The verdict rests on it.
    page: check-assumptions.md
  - name: Not checked
    means: the section of a card with what the drills and the advice do not cover.
  - name: simulated as
    also: [single-member database]
    means: >-
      the model that plays your software on a card; `--runs` chooses another. A single-member database is `replicated` with one pod and
      no failover, unless the card names a model. Software with a model of its own falls back to `raft` or `replicated` where that does
      not fit, as when its pods share one volume, the manifests lack the members that elect or those that hold data, or a restore needs
      files that the model lacks. Only Kubernetes is judged then, and the drills are `not simulated`.
    page: databases.md
    see: [{kind: software}]

  # The figures of a run.
  - name: Downtime
    means: how long clients went unserved in a run. Where no client saw an outage, it is taken from the pods.
    page: run.md
  - name: Writes lost
    means: how many acknowledged writes are missing at the end of a run. It is `not measured` if no client writes to a database.
  - name: Intervention
    also: [by hand, not fixed yet]
    means: >-
      whether a run needed a person. It is `by hand` if a command answered a problem, `not fixed yet` if something is still wrong at
      the end, and otherwise `none`.
    see: [{kind: term, name: manually}]

  # The phases of a failover.
  - name: noticed
    means: the first phase of a failover, from the fault until a member or the operator reacts to the loss of the primary.
  - name: elected
    means: the second phase of a failover, until a member is the new primary.
  - name: label moved
    means: the third phase of a failover, until the new primary's pod has the label by which Services select it.
  - name: endpoints updated
    means: the fourth phase of a failover, until the endpoints of the primary's Service list that pod.
  - name: first successful write
    means: the last phase of a failover, until a client's write succeeds. It includes the client's timeouts and the pause between its writes.
