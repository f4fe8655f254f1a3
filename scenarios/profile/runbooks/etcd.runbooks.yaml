settings:
  login: {is: "nameOf('ETCD_ROOT_PASSWORD', '*ROOT_PASSWORD')"}
runbooks:
  replace-member:
    does: replace {{the.member.name}} with a new member
    ran: etcd 3.7
    when: "!tls"
    without: TLS
    source: https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#replace-a-failed-machine
    look:
    - say: Check that the other members have a quorum, and find the ID of {{the.member.name}}.
      run: ID=$({{the.via.exec}} etcdctl member list | awk -F', ' '$4 ~ "//{{the.member.name}}[.]" {print $1}') && echo "$ID"
    steps:
    - say: Remove the member.
      run: '{{the.via.exec}} etcdctl member remove "$ID"'
    - say: Add it again, with its old peer address.
      run: "{{the.via.exec}} etcdctl member add {{the.member.name}} --peer-urls={{advertises[0].replace(podName, the.member.name)}}"
    - say: Have members without data join the cluster. Members with data ignore this.
      run: >-
        {{the.member.kubectl}} get statefulset {{the.member.set}} -o json | sed 's/--initial-cluster-state=new/--initial-cluster-state=existing/' |
        {{the.member.kubectl}} replace -f -
    - say: Start {{the.member.name}} on an empty volume.
      run: "{{the.member.kubectl}} delete pvc {{the.member.claims}} --wait=false && {{the.member.kubectl}} delete pod {{the.member.name}}"
