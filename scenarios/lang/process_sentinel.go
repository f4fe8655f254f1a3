package lang

import "time"

// SentinelSettings are the settings of Redis with Sentinel. For a zero value the manifest decides.
type SentinelSettings struct {
	Persistence        string
	MinReplicasToWrite int
	MinReplicasMaxLag  time.Duration

	Quorum                     int
	DownAfter, FailoverTimeout time.Duration

	Start                   string // StartFirst or StartAsk
	RedisFile, SentinelFile string // KeptByContainer, KeptByPod or KeptByVolume
	PreStop                 string // PreStopFailover or PreStopNothing
}

// Whom a server or a Sentinel takes for the primary when it starts without a rewritten file.
const (
	StartFirst = "first" // the first ordinal
	StartAsk   = "ask"   // the one that a Sentinel names; the first ordinal if none answers
)

// How long a rewritten configuration file lasts.
const (
	KeptByContainer = "container"
	KeptByPod       = "pod"
	KeptByVolume    = "volume"
)

// What the preStop hook of the primary's pod does.
const (
	PreStopFailover = "failover"
	PreStopNothing  = "nothing"
)

// Replication is asynchronous, so it promises nothing.
var sentinelKind = ProcessKind{
	Name: "sentinel", Family: Primary, Software: "Redis with Sentinel", Stores: true, Leads: true, Turn: "epoch",
	Source:   "redis/redis: src/sentinel.c",
	Defaults: change(func(*SentinelSettings) {}),
	Options: append(own(
		persistenceOption(func(s *SentinelSettings) *string { return &s.Persistence }),
		optional("minReplicasToWrite", "how many replicas the primary needs to accept writes; by default what the manifest says, or none.", wholeNumber[int](1, maxPeers),
			func(s *SentinelSettings) *int { return &s.MinReplicasToWrite }),
		optional("minReplicasMaxLag", "how long such a replica may be silent; by default what the manifest says, or 10s.", positiveTime,
			func(s *SentinelSettings) *time.Duration { return &s.MinReplicasMaxLag }),
		optional("quorum", "how many Sentinels must agree that the primary is down; by default what the manifest says, or 2.", wholeNumber[int](1, maxPeers),
			func(s *SentinelSettings) *int { return &s.Quorum }),
		optional("downAfter", "how long a server may be silent before a Sentinel takes it for down; by default what the manifest says, or 30s.", positiveTime,
			func(s *SentinelSettings) *time.Duration { return &s.DownAfter }),
		optional("failoverTimeout", "how long a failover may take, and half the time until the next attempt; by default what the manifest says, or 3m.", positiveTime,
			func(s *SentinelSettings) *time.Duration { return &s.FailoverTimeout }),
		optional("start", "whom a start script takes for the primary: the first ordinal (first), or the one that a Sentinel names (ask); by default the manifest decides.",
			oneWord(StartFirst, StartAsk), func(s *SentinelSettings) *string { return &s.Start }),
		optional("redisFile", "what keeps the file in which Redis notes whose replica it is; by default the manifest decides, or else the container.",
			oneWord(KeptByContainer, KeptByPod, KeptByVolume), func(s *SentinelSettings) *string { return &s.RedisFile }),
		optional("sentinelFile", "what keeps the file in which a Sentinel notes what it knows; by default the manifest decides, or else the volume.",
			oneWord(KeptByContainer, KeptByPod, KeptByVolume), func(s *SentinelSettings) *string { return &s.SentinelFile }),
		optional("preStop", "whether a hook pauses writes and forces a failover before the primary stops; by default the manifest decides.",
			oneWord(PreStopFailover, PreStopNothing), func(s *SentinelSettings) *string { return &s.PreStop }),
	),
		optional("addresses", "what Sentinels remember: host names (dns) or IP addresses (ip); ip unless the manifest has them resolve and announce host names.",
			oneWord(AddressesDNS, AddressesIP), func(p *Process) *string { return &p.Addresses }),
		optional("joins", "the StatefulSet of Redis servers that its pods watch; they then run only Sentinels.", nameOf("a StatefulSet"),
			func(p *Process) *string { return &p.Joins }),
	),
}
