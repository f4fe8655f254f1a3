# The settings of a profile that sim check asks for by name.

facts:
  about: The settings that sim check asks each profile for. All are optional; port and dataDir are enough for a full card.
  port: The port for clients.
  dataDir: The directory with the data; empty if it is not known for the image.
  inMemory: The option with which all data is in memory.
  peers: The addresses through which members find each other.
  advertises: The addresses that a member gives the others for itself.
  proxies: Patterns of the images that lead clients to its primary.
  primary: The host that replicas copy.
  keeper: The address of another software in which the members register.
  cluster: The name of the database. Sets with different names are different databases.
  admits: More members would join. By default that is so if it has peers.
  founders: How many members must see each other before they found a cluster.
  formed: The manifests do what the mode has in once.
  neverForms: Why a new cluster may never form.
  declaredMembers: How many members it is configured for.
  votes: How many a member has.
  arbiter: Its members only vote.
  detection: How long members take to miss one that falls silent.
  modelOptions: Options for the mode's model, in the words of --runs.
  assumes: What the card takes for granted.
  monitorProfile, monitor, asksRole: The profile of the servers that replace its primary, the host at which a starting pod asks them, and whether it does.
  failoverBy, findsPrimaryBy: What could promote a replica, and what leads clients to the primary.
  primaryLabel, primaryLabelNote: The label of the primary's pod, as KEY=VALUE, and a remark on it.
  replicaTakesWrites, emptiesReplicas: A replica accepts writes; replicas delete their data if the primary comes back empty.
  copiesWith, standbysRefused, surelyRefused, slot: The program with which a standby copies its primary, why that refuses it, whether that is sure, and the replication slot.
  founds, foundsEachTime, foundsBy, forcesBootstrap: A member begins a new cluster; it does at each start; by which setting; even without the newest data.
  looksUpItself, oneNamespace, standsAlone, seedsAreMembers: A member resolves its own name; all are in one namespace; it looks for nobody; a seed must be a member's own address.
  peerAddresses, peerCluster: Those of its peers that are IP addresses, and the name of their database.
  clientsDiscover: The option with which clients learn all members from one.
  addMember, moreMembers, moreCopies, heedNewMembers, twoMembers: For advice on replicas, how a member is added, what is in the way, how data gets more copies, what to heed, and what is wrong with two.
  roles, elects, holds, refusesClients: In a database in parts, the roles of a set, and whether its members vote, keep parts, or take no requests.
  copies, copiesFrom, copiesChosen, modelReadsCopies: How many members keep each part, why, whether the manifests choose that, and whether the model reads it itself.
  oneCopy, betterCopies: What gives the data one copy, with the fix, and the copies after that.
  copiesNeeded, minInSync: How many copies a write needs, by default a majority, and the setting for that.
  needsAllParts, dataInMemory: It serves only with all its parts; they must fit into memory.
  knowsZones, zoneSetting: It keeps copies in different zones, and the setting for that.
  joinedByService: Sets behind one Service are one database.
  findsAgain, handsOver, handOverHook: Members find each other at new addresses; a primary hands over when it stops; a hook for that.
  readyTooEarly, readyOnlyUnsealed: A pod is Ready before its copies are complete; only once someone has unsealed it.
  syncsEachWrite, unsyncedAfter: It syncs each write; or else the troubles that lose the last ones.
  withoutVolume: What comes of having no volume.
  backupNeedsFiles: The manifests back it up in a way that its model does not simulate.
  listen, tls: The addresses at which it takes connections, and whether it may refuse a client without TLS. No probe is offered that would fail for that.
  controllers, controllerPorts: The addresses at which brokers look for their controllers, and the ports at which these listen.
  appendOnly, logless: It writes a log beside its snapshots; it has its newest data in memory alone.
  sharesStore: Its parts share their data in an object store.
  refusesOlder: The files on which a new major version does not start.
  onlyPrimaryWrites, prefersLeader: The other members refuse writes; the manifests may say which one is to lead.
  lockOutside: The lease of its primary is in another store than the API server.
  imageArgs, imageUser, imageVolumes: The image's own arguments, to which a fix may add flags; its user; the directories that it declares as volumes.
  logDir: The directory with the write-ahead log, if that may be on another volume.
  dataVariable: The variable that moves the data, and a name for its directory, as NAME=DIRECTORY.
  wantsEmpty, ownsDataDir: The program that creates a database only in an empty directory, and only in one that it owns.
  privateFile, deniedWrites: A file that only its owner may read; what the server does if it cannot write to its volume.
  cache, mayBeCache, losesLittle, irreplaceable: Why it is a cache; how to make it one; the little that it loses without a disk; nothing can rebuild its data.
  lostAlone, syncedBy, startsAs: Why a single server loses its last writes; the settings that prevent that; the state in which it waits for a person.
  uploads: It puts its data into an object store.
  dump, backupWith, restoreNote, resynced: A script that prints all data; another way to save it; what to heed when loading it; when an empty member has it again.
  ownSettings: The settings that each member needs for itself, and that all have alike.
  withoutTwin: What is missing while the only replica is down, if replicas each do the whole job.
  emptyKeeper: What a member does if its keeper has lost its data.
  waitsAfterStop, heedParallel: For whom a member waits after all have stopped; what to heed before all start at once.
  mapsFiles: It needs a high vm.max_map_count.
  withdrawn: Its images that moved from Docker Hub to quay.io.
  monitorCalled: The word for those servers.
  repairsAtStart: A command in its start script that changes the cluster, and that its model does not play.
  needsPerson: The command that someone runs in each restarted pod.
  haltsWhenFull: Why it does not resume once its full disk has room.
  restartResumes: A restart ends that.
  sinceSnapshot: What it loses if it writes only snapshots.
  needsLogAfterStop: It needs its log even after a clean stop.
  needsMajority: What comes of too few of its listed members.
  joinsInTurn: New members must join one after the other.
