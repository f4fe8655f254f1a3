settings:
  memberName: {is: "get('name').contains(podName) ? get('name') : podName"}
runbooks:
  failover:
    does: fail over to {{the.member.name}}
    ran: Patroni 4.1
    untested: {a container that is down: "!the.member.runs"}
    source: https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-failover
    look:
    - &list
      say: List the members with patronictl, and find the name of the cluster. patronictl needs the config that Patroni runs with.
      run: >-
        ctl() { {{the.member.exec}} {{patronictl}} "$@"; } && NAME={{memberName.replace(podName, the.member.name)}} && ctl list &&
        SCOPE=$(ctl list -f tsv | awk -F'\t' -v name="$NAME" '$2 == name {print $1}') && [ -n "$SCOPE" ]
    - say: >-
        Check that no member leads, and that none has a later timeline or LSN than {{the.member.name}}. Before Patroni 4.1 the list has no LSN:
        compare the lag yourself.
      run: >-
        ctl list -f tsv | LC_ALL=C awk -F'\t' -v name="$NAME" 'NR == 1 {for (i = 1; i <= NF; i++) column[$i] = i; next}
        {split(column["Replay LSN"] ? $column["Replay LSN"] : "", lsn, "/"); at = sprintf("%8d %8s %8s", $column["TL"], lsn[1], lsn[2])}
        $4 ~ /Leader/ {leads = 1} $2 == name {own = at} at > most {most = at} END {exit leads || own == "" || own < most}'
      confirm: true
    - say: Take a snapshot of the old leader's volume, if it still exists. It may have writes that {{the.member.name}} lacks.
      saves: true
    steps:
    - say: Fail over to {{the.member.name}} with patronictl.
      run: 'ctl failover "$SCOPE" --candidate "$NAME" --force && ctl list'
      destroys: true
  reinit:
    does: replace the data of {{the.member.name}} with a copy of the leader's
    ran: Patroni 4.1
    untested: {a container that is down: "!the.member.runs", an unknown data directory: "dataDir == ''"}
    source: https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-reinit
    look:
    - *list
    - say: Check that another member is the leader, and that {{the.member.name}} does not stream from it.
      run: >-
        ctl list -f tsv | awk -F'\t' -v name="$NAME" '$2 != name && $4 == "Leader" && $5 == "running" {leads = 1}
        $2 == name && $5 == "streaming" {streams = 1} END {exit !leads || streams}'
    - say: >-
        Save the data directory of {{the.member.name}}: it has the only copy of the writes that the leader lacks. A snapshot of its volume does
        that too.
      run: >-
        FILE={{the.member.name}}.$(date +%Y%m%d%H%M%S).tar &&
        (umask 077 && {{the.member.exec}} tar -chf - -C {{dataDir}} . >"$FILE") && tar -tf "$FILE" ./global/pg_control
      saves: true
    steps:
    - say: Reinitialize {{the.member.name}} with patronictl. It deletes its data directory, and takes a base backup.
      run: 'ctl reinit "$SCOPE" "$NAME" --force --wait'
      destroys: true
  start-empty:
    does: remove the cluster from Patroni's store, so that it initializes an empty database
    ran: Patroni 4.1
    untested: {a container that is down: "!the.member.runs"}
    source: https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-remove
    look:
    - say: If you have a base backup, restore that into the volume of one member instead. Look for data on volumes without a pod, too.
    - *list
    - say: Check that PostgreSQL runs in no member.
      run: ctl list -f tsv | awk -F'\t' 'NR > 1 && $5 != "stopped" {runs = 1} END {exit runs || NR < 2}'
    - say: Save the dynamic configuration. The new cluster gets that of bootstrap.dcs.
      run: ctl show-config "$SCOPE" | grep . | tee "$SCOPE-$(date +%s).yaml"
      saves: true
    steps:
    - say: Remove the cluster with patronictl. It asks for the name of the cluster, and for the words "Yes I am aware".
      run: >-
        printf '%s\n' "$SCOPE" 'Yes I am aware' | {{the.member.pipe}} {{patronictl}} remove "$SCOPE"
      destroys: true
    undo:
    - say: Make your changes to the dynamic configuration again, and load your dump before clients write.
  go-back:
    does: go back to the database of {{the.member.name}}, if that has the data that you need
    source: https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-remove
    look:
    - say: Look into the leader's database. It is a new, empty one if a member without data started first after Patroni's store was lost.
    - say: Take a snapshot of each volume, and save what clients have written to the new database with pg_dump.
      saves: true
    steps:
    - say: If {{the.member.set}} has a persistentVolumeClaimRetentionPolicy, set its whenScaled to Retain. A scale-down could otherwise delete the claims.
    - say: Stop all members, and remove the cluster from Patroni's store.
      destroys: true
    - say: Start only the member that has the latest WAL of the old database, and wait until it leads.
    - say: Start the other members. Those with the new database exit with a system ID mismatch; move their data aside.
  set-aside:
    does: move the data of {{the.member.name}} aside and copy that of {{the.via.name}}, if the leader has the data that you need
    ran: Patroni 4.1
    untested:
      a leader that is down: "!the.via.runs"
      a data directory that is not a folder inside a volume: >-
        !container.?volumeMounts.orValue([]).exists(m, dataDir.startsWith(m.mountPath + '/')) ||
        container.volumeMounts.exists(m, m.mountPath == dataDir)
    source: https://patroni.readthedocs.io/en/latest/pause.html
    look:
    - say: Check that {{the.via.name}} leads, and find the name of the cluster. patronictl needs the config that Patroni runs with.
      run: >-
        ctl() { {{the.via.exec}} {{patronictl}} "$@"; } && ctl list && SCOPE=$(ctl list -f tsv |
        awk -F'\t' -v name={{memberName.replace(podName, the.via.name)}} '$2 == name && $4 == "Leader" {print $1}') && [ -n "$SCOPE" ]
    - say: Check that {{the.member.name}} exits because of its system ID. Its volume needs room for both databases.
      run: >-
        {{the.member.kubectl}} logs {{the.member.name}} -c {{the.member.container}} --tail=50 | grep 'system ID mismatch'
    steps:
    - say: Pause the cluster. Patroni then keeps running in {{the.member.name}}, and does not fail over. Resume it even if a step fails.
      run: 'ctl pause "$SCOPE"'
    - say: Rename the data directory of {{the.member.name}} once its container has started again, which can take 5 minutes.
      run: >-
        retry() { for i in $(seq 70); do "$@" && return; sleep 5; done; false; } &&
        retry {{the.member.exec}} mv {{dataDir}} "{{dataDir}}.$(date +%Y%m%d%H%M%S)"
    undo:
    - say: Resume the cluster. {{the.member.name}} then takes a base backup.
      run: 'ctl resume "$SCOPE"'
    - say: Delete the renamed directory when you are sure that you do not need it.
