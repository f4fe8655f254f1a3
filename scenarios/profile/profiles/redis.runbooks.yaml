settings:
  login: {is: "holder('requirepass')"}
  reached: # the container and its client; -e, since 6.2, makes an error fail the line
    is: >-
      '-c ' + container.name + ' -- ' + (login == '' ? '' : "sh -c 'REDISCLI_AUTH=\"$" + login + "\" exec \"$@\"' - ") +
      (imageName.contains('valkey') ? 'valkey-cli' : 'redis-cli') + ' -e -p ' + string(port)
  plain:
    type: bool
    is: >-
      image == 'official' && !imageName.contains('keydb') && !tls && !before('6.2') && (!isSet('requirepass') || login != '') &&
      !isSet('aclfile', 'user', 'rename-command')
  sentinelReached: {is: "linked('redis-sentinel', 'reached')[?0].orValue('')"}
runbooks:
  follow-primary:
    does: make {{the.member.name}} a replica of the primary that the Sentinels name
    ran: Redis 8.8 and Valkey 9.1
    when: plain && sentinelReached != '' && the.member.runs && the.sentinel.runs
    without: TLS, ACL users, unofficial images, versions before 6.2, passwords outside variables, Sentinels in other pods or stopped pods
    source: https://redis.io/docs/latest/commands/replicaof/
    look:
    - &cli
      say: Use the client in the server's container.
      run: 'CHECKED=; cli() { {{the.member.kubectl}} exec "$1" {{reached}} "${@:2}"; }'
    - &sentinel
      say: Use the client in the Sentinel's container.
      run: 'sentinel() { {{the.sentinel.kubectl}} exec "$1" {{sentinelReached}} "${@:2}"; }'
    - say: Ask a Sentinel for the address of the primary, and check that it is another server and answers as a primary.
      run: >-
        PRIMARY=$(sentinel {{the.sentinel.name}} sentinel get-master-addr-by-name {{given.group}} | sed -n 1p) &&
        [ "${PRIMARY%%.*}" != {{the.member.name}} ] && [ "$PRIMARY" != "{{the.member.ip}}" ] &&
        cli {{the.member.name}} -h "$PRIMARY" info replication | grep role:master && CHECKED=yes
    steps:
    - say: Point {{the.member.name}} at that address with REPLICAOF. The primary's keys replace its own, and the Sentinels then find it.
      run: '[ "$CHECKED" ] && cli {{the.member.name}} replicaof "$PRIMARY" {{port}}'
  force-failover:
    does: have the Sentinel of {{the.sentinel.name}} promote a replica without a vote
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#sentinel-commands
    look:
    - say: Make sure that the old primary is off, and not just cut off with some clients. What it still takes will be lost.
    - say: Check that this Sentinel takes the primary for down.
    steps:
    - say: Send it SENTINEL FAILOVER. It chooses the replica by priority, and then by offset.
    - say: Check that it names the new primary. It can answer OK and then give up (no-good-slave in its log).
  monitor-again:
    does: make {{the.member.name}} the primary, and have all Sentinels monitor its present address
    ran: Redis 8.8 and Valkey 9.1
    when: plain && sentinelReached != '' && given.byName == 'false' && (all.member + all.replica + all.sentinel).all(p, p.runs)
    without: TLS, ACL users, unofficial images, versions before 6.2, passwords outside variables, host names, Sentinels in other pods or stopped pods
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/#reconfiguring-sentinel-at-runtime
    look:
    - *cli
    - *sentinel
    - say: >-
        Check that no server has a higher offset or more keys than {{the.member.name}}, since all will copy it. If one has, swap the two names
        in all steps.
      run: >-
        PRIMARY=; for p in {{(all.replica + all.member).map(p, p.name).join(' ')}}; do cli $p info |
        awk -F'[:=,\r]' -v p=$p '/^master_repl_offset/ {o=$2} /^db[0-9]/ {k+=$3} END {print p, "offset", o, "keys", k+0}'; done |
        awk '{print} NF<5 {bad=1} $3>o {o=$3} $5>k {k=$5} END {exit (bad || $3<o || $5<k)}' && PRIMARY={{the.member.ip}}
    - say: Keep the password (auth-pass) and the timers from a Sentinel's config file. SENTINEL REMOVE deletes them.
      run: >-
        [ "$PRIMARY" ] && sentinel {{the.sentinel.name}} sentinel master {{given.group}} >/dev/null &&
        FILE=$(sentinel {{the.sentinel.name}} info server | tr -d '\r' | sed -n 's/^config_file://p') &&
        KEPT=$({{the.sentinel.kubectl}} exec {{the.sentinel.name}} -c {{linked('redis-sentinel', 'containerName')[0]}} -- sed -nE
        's/^sentinel (auth-pass|auth-user|down-after-milliseconds|failover-timeout|parallel-syncs|[a-z]+-reboot-down-after-period)
        {{given.group}} /sentinel set {{given.group}} \1 /p' "$FILE") && CHECKED=yes
    steps:
    - say: Have every Sentinel forget the primary with SENTINEL REMOVE. One that keeps the old address spreads it again, also one that is down now.
      each: sentinel
      run: '[ "$CHECKED" ] && sentinel {{it.name}} sentinel remove {{given.group}}'
    - say: Make {{the.member.name}} a primary with REPLICAOF NO ONE.
      run: '[ "$CHECKED" ] && cli {{the.member.name}} replicaof no one'
    - say: Point the other servers at its present address with REPLICAOF.
      each: replica
      run: '[ "$CHECKED" ] && cli {{it.name}} replicaof "$PRIMARY" {{port}}'
    - say: Give every Sentinel that address with SENTINEL MONITOR.
      each: sentinel
      run: '[ "$CHECKED" ] && sentinel {{it.name}} sentinel monitor {{given.group}} "$PRIMARY" {{port}} {{given.quorum}}'
    undo:
    - say: Set the password and the timers again on every Sentinel with SENTINEL SET. Without the password it takes the primary for down.
      each: sentinel
      run: '[ "$CHECKED" ] && printf ''%s\n'' "$KEPT" | {{it.kubectl}} exec -i {{it.name}} {{sentinelReached}}'
    - say: Drop your copy of the password.
      run: unset KEPT
  meet:
    does: tell {{the.member.name}} the present addresses of the other members
    source: https://redis.io/docs/latest/commands/cluster-meet/
    steps:
    - say: Send {{the.member.name}} a CLUSTER MEET with the IP address of each other pod. Gossip tells the others.
    - say: >-
        Check master_link_status on each replica. One of Redis can go on calling the old address of its primary, although the cluster serves.
        Restart such pods one at a time.
  add-replica:
    does: add {{the.member.name}} to the cluster as a new replica
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/#add-a-new-node-as-a-replica
    look:
    - say: Check that the members agree, and that all slots have a primary. If not, fix that first.
    steps:
    - say: Add {{the.member.name}} with the client's add-node. It then replicates the primary that has the fewest replicas.
    undo:
    - say: If CLUSTER NODES still lists the pod's old node ID as failed, send CLUSTER FORGET with that ID to all members within a minute.
  create-cluster:
    does: create a new, empty cluster
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/#create-a-redis-cluster
    look:
    - say: Make sure that no old volume with the data can be brought back.
    steps:
    - say: Create the cluster from the IP addresses of all pods. The client refuses if any has keys or knows other nodes.
  promote-replica:
    does: have {{the.member.name}} take the slots of its failed primary
    source: https://redis.io/docs/latest/commands/cluster-failover/
    look:
    - say: Make sure that the old primary is gone for good, and that no other replica of it has a higher offset in INFO replication.
    steps:
    - say: Send {{the.member.name}} CLUSTER FAILOVER with the option {{given.how}}. It serves the slots with the data that it has.
    - say: Check with ROLE that it is a primary. The answer OK only means that it will try.
  cover-slots:
    does: give the slots that have no copy left to the other primaries, without their keys
    source: https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/
    look:
    - say: Make sure that each primary that CLUSTER NODES shows as failed is gone for good. One that is only down loses its slots and keys too.
    steps:
    - say: Run the client's cluster fix against {{the.member.name}}, with its option for unreachable primaries, and confirm its question.
