name: Nexus
recognise:
  images: [nexus3, nexus]
images:
- {name: official, match: [sonatype/nexus3]}
config:
- {flags: long}
settings:
  imageUser: {type: int, is: "image == 'official' ? 200 : 0", source: "sonatype/docker-nexus3: README.md"}
  port: {type: port, default: 8081, is: "8081"}
  dataDir: {default: /nexus-data, is: "image == 'official' ? '/nexus-data' : ''", source: "sonatype/docker-nexus3: Dockerfile"}
traits: {application: true}
modes:
- {name: separate, shape: separate}
probes:
  slow: true
  offers: [{when: "!hasVariable('NEXUS_CONTEXT')", path: /}]
needs:
  java: [INSTALL4J_ADD_VM_PARAMS]
  stop: [{seconds: 120, why: The maintainers of Nexus allow 120 s to shut its databases down. The kubelet kills it sooner., source: "sonatype/docker-nexus3: README.md"}]
