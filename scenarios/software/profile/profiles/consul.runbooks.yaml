runbooks:
  peers-json:
    does: go on with {{the.member.name}} and the other servers that are left, by a file peers.json
    source: https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage
    look:
    - say: Check that the lost servers cannot come back with their data, and take a snapshot of the volume of each that is left.
      saves: true
    - say: Find the ID of each server that is left, in the file node-id of its data directory.
    steps:
    - say: Stop Consul in those pods, but keep the pods, since new ones get other IP addresses.
    - say: Write the same raft/peers.json into each data directory, with the ID, the IP address and the server port of each of them.
      destroys: true
    - say: Start Consul again. It reads the file, and deletes it.
    undo:
    - say: Give the lost servers empty volumes, so that they join as new ones.
      destroys: true
