# The parameters of a StorageClass, and the types of disks (volume/speed.go).

maxSize: >
  The size beyond which no volume can be created or grown (OutOfRange), such as 100Gi. The default is 64 TiB, or 16 TiB for `gp2` and
  `io1`.

zoneCapacity: >
  The total size of the class's volumes in one zone, such as 1Ti (ResourceExhausted). Beyond it, the scheduler chooses again.

sizeStep: >
  Disks are rounded up to a multiple of this size, by default 1Gi. A snapshot can be restored only to a claim of the rounded size.

expansion: >
  With `offline`, a volume can grow only while no node has it attached (FailedPrecondition).

nodeExpansion: >
  With `"false"`, a volume that has grown needs no work on its node.

csi.storage.k8s.io/fstype, fstype: >
  With `xfs`, a copy does not mount on the same node as its original, unless `mountOptions` has `nouuid`.

volumeInitializationRate: >
  How fast the blocks of a volume from a snapshot arrive, on a known type of disk; 50 MiB a second are assumed without it.

gp2: >
  `type: gp2` of ebs.csi.aws.com does 3 operations a second for each GiB, at least 100, and 3,000 while its 5.4 million credits last. It
  moves 128 MiB a second up to 170 GiB, and otherwise 250 MiB. The condition claim.throttled tells when the credits are used up.

gp3: >
  `type: gp3` of ebs.csi.aws.com does 3,000 operations and 125 MiB a second, or what `iops`, `iopsPerGB` and `throughput` buy.

io1, io2: >
  `type: io1` and `type: io2` of ebs.csi.aws.com do the operations that `iops` or `iopsPerGB` buy. They move 1,000 and 4,000 MiB a second.

pd-balanced: >
  `type: pd-balanced` of pd.csi.storage.gke.io does 3,000 operations a second plus 6 for each GiB, and 140 MiB plus 0.28 for each GiB.

pd-ssd: >
  `type: pd-ssd` of pd.csi.storage.gke.io does 6,000 operations a second plus 30 for each GiB, and 240 MiB plus 0.48 for each GiB.

PremiumV2_LRS, skuName: >
  `skuName: PremiumV2_LRS` of disk.csi.azure.com does 3,000 operations and 125 MB a second, or what `DiskIOPSReadWrite` and
  `DiskMBpsReadWrite` buy.
