name: Nacos
recognise:
  images: [nacos-server]
  variables: [NACOS_SERVERS]
config:
- {flags: long}
settings:
  port: {type: port, default: 8848, is: "8848"}
  dataDir: {default: /home/nacos/data, is: "''"}
  peers: {type: list, is: "variable('NACOS_SERVERS')"}
  detection: {keys: [election_timeout_ms], type: duration, unit: ms, default: 5s, source: "alibaba/nacos: RaftSysConstants.java"}
modes:
- {name: quorum, shape: quorum}
needs:
  memory:
  - {bytes: "quantity(variable('JVM_XMX'))", by: JVM_XMX}
  - when: imageName == 'nacos/nacos-server' && !has(container.command) && variable('JVM_XMX') == ''
    bytes: quantity('1Gi')
    by: the default of JVM_XMX
    usual: true
    source: "nacos-group/nacos-docker: build/Dockerfile"
