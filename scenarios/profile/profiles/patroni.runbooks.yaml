settings:
  # Without a file patronictl reads the container's variables, and the file that the image has prepared for it.
  patronictl: {is: "'patronictl' + (size(operands) > 0 ? ' -c ' + operands[0] : '')"}
  memberName: {is: "get('name').contains(podName) ? get('name') : podName"}
runbooks:
  failover:
    does: fail over to {{the.member.name}}
    ran: Patroni 4.1
    when: &runs the.member.runs
    without: &stopped a container that is down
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
        $4 ~ /Leader/ {leads = 1} $2 == name {own = at} at > most {most = at} END {exit leads || own < most}'
    steps:
    - say: Fail over to {{the.member.name}} with patronictl.
      run: ctl failover "$SCOPE" --candidate "$NAME" --force && ctl list
  reinit:
    does: replace the data of {{the.member.name}} with a copy of the leader's
    ran: Patroni 4.1
    when: *runs
    without: *stopped
    source: https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-reinit
    look:
    - *list
    - say: Check that another member is the leader, and that {{the.member.name}} does not stream from it.
      run: >-
        ctl list -f tsv | awk -F'\t' -v name="$NAME" '$2 != name && $4 == "Leader" && $5 == "running" {leads = 1}
        $2 == name && $5 == "streaming" {streams = 1} END {exit !leads || streams}'
    - say: Save the writes that only {{the.member.name}} has, with pg_dump or a snapshot of its volume.
    steps:
    - say: Reinitialize {{the.member.name}} with patronictl. It deletes its data directory, and takes a base backup.
      run: ctl reinit "$SCOPE" "$NAME" --force --wait
  start-empty:
    does: remove the cluster from Patroni's store, so that it initializes an empty database
    ran: Patroni 4.1
    when: *runs
    without: *stopped
    source: https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-remove
    look:
    - say: If you have a base backup, restore that into the volume of one member instead. Look for data on volumes without a pod, too.
    - *list
    - say: Check that PostgreSQL runs in no member.
      run: ctl list -f tsv | awk -F'\t' 'NR > 1 && $5 != "stopped" {runs = 1} END {exit runs}'
    - say: Save the dynamic configuration. The new cluster gets that of bootstrap.dcs.
      run: ctl show-config "$SCOPE"
    steps:
    - say: Remove the cluster with patronictl. It asks for the name of the cluster, and for the words "Yes I am aware".
      run: printf '%s\n' "$SCOPE" 'Yes I am aware' | {{the.member.pipe}} {{patronictl}} remove "$SCOPE"
    undo:
    - say: Make your changes to the dynamic configuration again, and load your dump before clients write.
  replace-volume:
    does: give {{the.member.name}} an empty volume, so that it copies the leader's data
    source: https://patroni.readthedocs.io/en/latest/replica_bootstrap.html
    look:
    - say: >-
        Find out which database you need. If the leader has initialized an empty one, {{the.member.name}} has your data: then keep its volume, stop all
        members, remove the cluster from Patroni's store, empty the leader's volume instead, and start {{the.member.name}} first.
    - say: Take a snapshot of the volume of {{the.member.name}}.
    steps:
    - say: Delete the claims of {{the.member.name}}, and then its pod.
