package lang

// SingleSettings are the settings of a server without peers.
type SingleSettings struct {
	Persistence string // "" is SyncAlways, or for Redis what the manifest says
}

// What a server puts on its disk, and when.
const (
	SyncAlways      = "always"      // it syncs its log before it answers
	SyncEverySecond = "everySecond" // it writes its log before it answers, and syncs it once a second
	SyncLazily      = "lazily"      // … and leaves the sync to the kernel
	SnapshotsOnly   = "snapshots"   // it has no log
	NoPersistence   = "none"
)

// RedisPreset is the single server that reads its persistence from the configuration of Redis.
const RedisPreset = "redis"

var singleKind = ProcessKind{
	Name: "single", Stores: true,
	Options:  own(persistenceOption(func(s *SingleSettings) *string { return &s.Persistence })),
	Defaults: change(func(s *SingleSettings) { s.Persistence = SyncAlways }),
	Presets:  []Preset{{Name: RedisPreset, Software: "Redis", Set: change(func(s *SingleSettings) { s.Persistence = "" })}},
	// It does not promise fresh reads, since each pod of a set is a database of its own.
	Promises: func(p *Process, _, _ string) Promise {
		return Promise{Durable: Settings[SingleSettings](p).Persistence == SyncAlways}
	},
}

func persistenceOption[T any](field func(*T) *string) Option[T] {
	return optional("persistence", "what reaches the disk: a log that is synced before each answer (always), once a second (everySecond) or by the kernel (lazily); "+
		"only snapshots; or none. By default Redis does what the manifest says, and any other server syncs always.",
		oneWord(SyncAlways, SyncEverySecond, SyncLazily, SnapshotsOnly, NoPersistence), field)
}
