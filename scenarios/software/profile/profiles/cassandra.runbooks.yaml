settings:
  spareOptions: {is: "!hasVariable('JVM_EXTRA_OPTS') ? 'JVM_EXTRA_OPTS' : !hasVariable('JVM_OPTS') ? 'JVM_OPTS' : ''"}
runbooks:
  replace-node:
    does: start {{the.member.name}} as a replacement for its dead node
    ran: Cassandra 5.0
    untested:
      <<: &plain
        "the image {{container.image}}": image != 'official'
        a login for JMX: image == 'official' && (hasVariable('LOCAL_JMX') || get('com.sun.management.jmxremote.authenticate') == 'true')
      a start script of your own: image == 'official' && !entrypoint
      both JVM_OPTS and JVM_EXTRA_OPTS in use: image == 'official' && spareOptions == ''
    source: https://cassandra.apache.org/doc/latest/cassandra/managing/operating/topo_changes.html#replacing-a-dead-node
    look:
    - say: Find the address of the dead node in nodetool status. It must be the only one that is down (DN), so bring any other member back first.
      run: >-
        DEAD=$({{the.via.exec}} nodetool status | awk '$1 == "UN" {up++} $1 == "DN" {down++; at = $2}
        END {if (up >= {{size(all.others)}} && down == 1) print at}') && echo "${DEAD:?}"
    - say: Keep a copy of the StatefulSet's spec. If a later step fails, put the spec back from the file.
      run: >-
        SPEC=$({{the.member.kubectl}} get statefulset {{the.member.set}} -o jsonpath='{.spec}') && [ "$SPEC" ] &&
        {{the.member.kubectl}} get statefulset {{the.member.set}} -o yaml >{{the.member.set}}-$(date +%s).yaml
    steps:
    - say: Set the update strategy to OnDelete, so that the next change restarts no other pod.
      run: >-
        {{the.member.kubectl}} patch statefulset {{the.member.set}} --type=merge -p '{"spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null} } }'
    - say: >-
        Add -Dcassandra.replace_address_first_boot with that address to the JVM's options, and name only {{the.via.name}} as the seed:
        a seed cannot replace a node. Then delete the pod {{the.member.name}}.
      run: >-
        SEED={{the.via.ip}} && {{the.member.kubectl}} set env statefulset/{{the.member.set}} -c {{the.member.container}}
        {{spareOptions}}=-Dcassandra.replace_address_first_boot="${DEAD:?}" CASSANDRA_SEEDS="${SEED:?}" &&
        {{the.member.kubectl}} delete pod {{the.member.name}}
    - say: Wait until it has streamed its data and no node is down any more. That can take hours. Rows without another copy are lost.
      run: >-
        for i in $(seq 1440); do sleep 15; {{the.via.exec}} nodetool status |
        awk '$1 == "UN" {up++} $1 == "DN" {down++} END {exit !up || down}' && break; done
    undo:
    - say: Put the StatefulSet's spec back. With rolling updates, {{the.member.name}} restarts once more.
      run: >-
        {{the.member.kubectl}} patch statefulset {{the.member.set}} --type=json -p '[{"op": "replace", "path": "/spec", "value": '"${SPEC:?}"'}]'
    - say: If the node was dead for longer than max_hint_window, 3 hours by default, repair {{the.member.name}}.
  repair:
    does: "{{repairMember}}"
    ran: Cassandra 5.0
    untested: *plain
    source: https://cassandra.apache.org/doc/latest/cassandra/managing/operating/repair.html
    look:
    - when: size(all.apart) > 0
      say: >-
        Check that clients have created no keyspace on {{the.member.name}}. If they have, its tables could displace those of the ring:
        export its rows, and replace it as a dead node, on an empty volume.
      run: >-
        EMPTY=$({{the.member.exec}} nodetool tablestats | awk '/^Keyspace/ {all++; own += $NF !~ /^system(_|$)/}
        END {if (all && !own) print "no keyspaces"}') && echo "${EMPTY:?}"
    - when: given.dead != '0'
      say: >-
        Find the host IDs of the lost volumes in nodetool status on {{the.via.name}}. Only these may be down (DN), so bring any other
        member back first.
      run: >-
        DEAD=$({{the.via.exec}} nodetool status | awk '$1 == "UN" {up++} $1 == "DN" {down++; ids = ids " " $(NF-1)}
        END {if (up >= {{given.up}} && down == {{given.dead}}) print ids}') && echo "${DEAD:?}"
    - when: given.dead == '0'
      say: Check that {{the.member.name}} was away for less than gc_grace_seconds, 10 days by default. Otherwise a repair brings deleted rows back.
    steps:
    - each: apart
      say: Have the other members look up the seeds again, with nodetool reloadseeds.
      run: "{{it.exec}} nodetool reloadseeds"
    - when: size(all.apart) > 0
      say: Wait until {{the.member.name}} has met them, and has their tables.
      run: >-
        IP={{the.member.ip}} && for i in $(seq 30); do sleep 10; {{the.via.exec}} nodetool describecluster |
        awk -v ip="${IP:?}" '/^\t+[0-9a-f-]+: \[/ {schemas++; met += ($0 ~ "[[ ]" ip "[],]")} END {exit schemas != 1 || !met}' && break; done
    - when: given.dead != '0'
      say: Remove the dead host IDs with nodetool removenode. A repair fails while they are in the ring.
      run: echo "${DEAD:?}" | xargs -n 1 {{the.via.exec}} nodetool removenode
    - say: Run a full repair on {{the.member.name}}. It fetches the missing rows from the other copies.
      run: "{{the.member.exec}} nodetool repair --full"
    undo:
    - when: size(all.apart) > 0
      say: If you had dropped the default role cassandra, check that the new ring has not brought it back. Name a second seed.
