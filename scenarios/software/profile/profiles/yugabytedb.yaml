name: YugabyteDB
recognise:
  images: [yugabyte]
  commands: [yb-master, yb-tserver]
config:
- {flags: long}
settings:
  dataDir: {keys: [fs_data_dirs], default: /mnt/disk0, is: "''"}
  peers: {keys: [master_addresses, tserver_master_addrs], type: list}
modes:
- {name: ranges, shape: ranges}
