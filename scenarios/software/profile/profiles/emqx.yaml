name: EMQX
recognise:
  images: [emqx, emqx-enterprise]
  commands: [emqx]
  variables: [EMQX_NODE__*]
images:
- {name: official, match: [library/emqx, emqx/emqx, emqx/emqx-enterprise]}
config:
- aliases: {EMQX_NODE__DATA_DIR: node.data_dir}
  source: "EMQX documentation, configuration files"
- {flags: long}
settings:
  port: {type: port, default: 1883, is: "1883"}
  dataDir:
    keys: [node.data_dir]
    default: /opt/emqx/data
    is: "image == 'official' ? '/opt/emqx/data' : ''"
    source: "emqx/emqx: deploy/docker/Dockerfile"
modes:
- {name: sessions, shape: independent, what: "share their subscriptions"}
