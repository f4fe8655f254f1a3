name: Memcached
recognise:
  images: [memcached]
  commands: [memcached]
images:
- {name: official, match: [library/memcached]}
config:
- {flags: long}
settings:
  port: {keys: [port, p], type: port, default: 11211}
modes:
- {name: cache, shape: cache}
