# The limits that language.go does not take from the code.

recording: >
  Of the part of a long run that is not kept completely, sim always keeps faults, failovers, verdicts and their causes, what clients wrote
  and read, and the databases' content. Successful messages, renewals and requests stay only if they led to something else, and other
  details unless there are very many. The state that Prometheus scrapes is kept at least every 30 s, or less often beyond a day. That of a
  cluster with more than 1,000 pods is kept at each step, and every few seconds.

template: >
  A template of a label or an annotation may be 64 KiB long, call other templates 100 levels deep, and take 100,000 steps. A value is a
  step, and so is each 64 bytes of it; a `query` is 200 steps. What its expansions take beyond 2,000 steps each may add up to 5,000,000.
  Past that, its text is `<template not simulated>`, a warning names the file and the line, and the alert is judged without it.

conditions: >
  A condition has at most 10,000 characters, 60 levels of nesting, and two nested loops (`all`, `exists`, `filter`, `map`).

  `sim` evaluates a condition when a field that it reads has changed. If both loops are `all`, or both `exists`, it evaluates only the
  pairs with a changed element, so 1,000 pods take seconds. Any other two loops go through all pairs each time.

script:
  about: >
    How much a script may do. Past one of these limits a script ends as not simulated, and the report names the file and the line. Its
    container ends with 0, or stays up if it is a server. Its backup counts neither as made nor as failed, and a rehearsal is undecided.
    It is not run again until it changes.

    A simulated dump counts with the few bytes that stand for it, not with the size of its data. Scripts that are only read, such as those
    of probes, hooks and init containers, are read for about 30,000 commands; the rest has no effect.
  steps: >
    At most 500,000. A command is a step, and so is each KiB that it handles; files, searching and sorting cost more. Each second of
    `sleep`, or between two Jobs, gives 200 back, so a loop with pauses runs for ever. The Jobs of a CronJob share their steps.
  calls: >
    At most 1,000 levels of functions, `eval`, `source` and scripts, and 5,000 shells at a time.
  text: >
    At most 1 MiB, and 1,000 levels of syntax.
  words: >
    A value, or the words of a command, may have 4 MiB. The braces of one word may give 16,384 words.
  memory: >
    At most 64 MiB for all variables and pipes of a container, and for each file.
  leftovers: >
    At most 256 MiB of files, uploads and messages. A file or a directory counts 4 KiB more.

serve:
  about: >
    The limits of a served cluster. A Go program can change them with `serve.Limits`.
  body: >
    The body of a request may have 3 MiB, or 64 KiB for Events and `/sim/`. More gets 413.
  headers: >
    Its path and headers may have 64 KiB. More gets 431.
  streams: >
    At most 1,000 watches, followed logs and stories at once. More get 429 with `Retry-After`.
  requests: >
    At most 600 other requests at once, and 64 more to `/sim/`. More get 429.
  write-rate: >
    At most 10,000 writes a second. More get 429.
  objects: >
    At most 100,000 objects in a cluster; new ones then get 507. A workload with more than 100,000 replicas gets 403.
  session: >
    The recorded writes may have 128 MiB, or 1 GiB with `--no-save`. Then all but deletions get 507.
  slow-client: >
    A connection is closed if its client does not send or read for 30 s.
  history: >
    A cluster keeps 10,000 Events, and a pod 1,000 lines of its log. The oldest are dropped.
  long-session: >
    To save memory, idle raft leaders repeat their commit index only once a second, old routine events are forgotten, and simulated
    clients halve their rate after every 16,384 operations. A session ends after ten virtual years.

page: >
  A page of `--report` takes 36 runs; `sim` refuses more before it runs any. Above 10 MB, later runs leave out their messages and single
  requests. Long runs lack their older messages.

  The picture of a large cluster prefers primaries and trouble, and counts the rest. Above 16 nodes it shows 9, with 2 pods each.
  Otherwise it shows 8 pods on a node, and beyond 8 Services only those that clients use. Above 3,000 changes (fewer in a large cluster)
  it skips some between moments. In the grid of parts, a column shows the worst of several above 120 parts, and only their health is left
  above 16 members.

browser: >
  In the browser, a check uses all cores but one (both of two), one worker per GB of memory, and at most 8 workers, or 2 on a phone or
  tablet. A worker that crashes or grows above 512 MB is replaced. After a minute on one request, the page asks whether to stop.

  The stored simulator takes about ten times its download, and the browser may drop it when the disk is full. From a disk or over plain
  HTTP, each page unpacks it again.
