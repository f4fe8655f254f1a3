package ring

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/identity"
	"statefulsim/controller/imageref"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
	"statefulsim/sim/trace"
)

// relative is how a piece of software differs from Cassandra.
type relative struct {
	listed     bool // its members are listed, and have no tokens to take over. They never forget a deletion
	everywhere bool // each member keeps each row, and fetches what it has missed by itself
	anywhere   bool // a write goes to the first members that are up
	erasure    bool // the number of members decides the quorums
	queues     bool // members that join wait for their turn, and only the first seed joins without data
	silence    int  // after so many seconds without a heartbeat a member is down; 0: as the phi accrual failure detector says
}

var relatives = map[string]relative{
	// ScyllaDB's documentation, "Raft Consensus Algorithm", "Seed Nodes"; scylladb/scylladb: db/config.cc, failure_detector_timeout_in_ms.
	lang.Scylla: {queues: true, silence: 20},
	// A writer replaces a bookie that fails (bookkeeper.apache.org/docs/development/protocol), or that is silent for addEntryTimeoutSec.
	lang.BookKeeper: {listed: true, anywhere: true, silence: 5},
	// MinIO's documentation, "Erasure Coding". Its pings miss a server after at most this long: see ping.
	lang.MinIO: {listed: true, everywhere: true, erasure: true, silence: 3 * pingEvery},
	// clickhouse.com/docs/engines/table-engines/mergetree-family/replication. The timeout is an assumption.
	lang.ClickHouse: {listed: true, everywhere: true, silence: 10},
}

// settings are those of the scenario, or else of the manifest, or else the defaults of apache/cassandra: conf/cassandra.yaml.
type settings struct {
	relative
	copies, acks  int
	tokens        int
	parity        int // of MinIO, in drives; -1: as by default
	drives        int // of each of its servers
	seeds         []string
	byAddress     bool // it looks up only the seeds, and only when it starts. That is left out if the seeds are assumed
	haltsWhenFull bool // it outlives a full disk, but serves no more
	batch         bool
	replaces      bool // a member without data replaces the dead one of its pod

	syncPeriod, hintWindow, gcGrace, ringDelay, writeTimeout, readTimeout time.Duration
}

// mostTokens limits num_tokens: more only cost time.
const mostTokens = 32

func (r *Ring) configured() settings {
	o, config := lang.Settings[lang.Ring](&r.Options), r.Host.Settings()
	s := settings{
		relative: relatives[r.Options.Preset], copies: o.Copies, acks: min(cmp.Or(o.Acks, 1), o.Copies),
		tokens:       min(max(config.Number(16, "num_tokens"), 1), mostTokens),
		batch:        slices.Contains([]string{lang.SyncBatch, "group"}, cmp.Or(o.Sync, config.Text("commitlog_sync"))),
		replaces:     config.Has("cassandra.replace_address", "cassandra.replace_address_first_boot", "replace_node_first_boot") || config.Start().Reads(replaceFlags...),
		parity:       workload.Number(strings.TrimPrefix(config.Text("storage_class.standard"), "EC:"), -1),
		drives:       drivesOf(config),
		syncPeriod:   max(duration(config, "commitlog_sync_period", 10*time.Second), time.Millisecond),
		hintWindow:   cmp.Or(o.HintWindow, duration(config, "max_hint_window", 3*time.Hour)),
		gcGrace:      cmp.Or(o.GCGrace, 10*24*time.Hour),
		ringDelay:    cmp.Or(o.RingDelay, duration(config, "cassandra.ring_delay", duration(config, "ring_delay", 30*time.Second))),
		writeTimeout: duration(config, "write_request_timeout", 2*time.Second),
		readTimeout:  duration(config, "read_request_timeout", 5*time.Second),
	}
	var named bool
	s.seeds, named = r.seedsOf(o.Seeds, config)
	s.byAddress = named && !s.listed && !s.queues
	s.haltsWhenFull = !s.listed && cmp.Or(config.Text("commit_failure_policy"), "stop") != "die"
	// Phi is the silence divided by the mean gap between heartbeats, here 1 s, and by ln 10 (apache/cassandra: gms/FailureDetector.java).
	s.silence = cmp.Or(s.silence, int(float64(max(config.Number(8, "phi_convict_threshold"), 5))*math.Ln10))
	if s.listed || o.HintWindow == 0 && !config.On(true, "hinted_handoff_enabled") {
		s.hintWindow = 0
	}
	if s.everywhere {
		s.hintWindow = time.Nanosecond // only for a write that timed out: a member that was down fetches the rest
	}
	if s.listed {
		s.gcGrace = math.MaxInt64
	}
	return s
}

// duration returns a setting with a unit, as since Cassandra 4.1, or in milliseconds, as before.
func duration(config *workload.Settings, name string, usual time.Duration) time.Duration {
	if d, err := time.ParseDuration(config.Text(name)); err == nil && d >= 0 {
		return d
	}
	return time.Duration(config.Number(int(usual.Milliseconds()), name+"_in_ms", name+"_ms", name)) * time.Millisecond
}

// seedsOf returns the seeds. Without any, the usual images name the pod itself (docker-library/cassandra: docker-entrypoint.sh). Where the
// manifest names a Service, or an unknown image finds its seeds by itself, the first pod is assumed.
func (r *Ring) seedsOf(count int, config *workload.Settings) (seeds []string, named bool) {
	home := &r.Database[max(0, slices.IndexFunc(r.Database, func(s workload.Roster) bool { return s.Set == r.Options.Joins }))]
	pod := func(i int) string { return trace.Name(r.Pod.Namespace, home.Set+"-"+strconv.Itoa(home.Start+i)) }
	for i := range count {
		seeds = append(seeds, pod(i))
	}
	if count > 0 {
		return seeds, true
	}
	hosts := config.List("seeds", "seed_provider.parameters.seeds")
	for _, host := range hosts {
		name, _, _ := strings.Cut(host, ".")
		if set, _ := identity.OfName(name); slices.ContainsFunc(r.Database, func(s workload.Roster) bool { return s.Set == set && s.Set != name }) {
			seeds = append(seeds, trace.Name(r.Pod.Namespace, name))
		}
	}
	image := imageref.Parse(r.Image()).Name
	switch {
	case len(seeds) > 0:
		return seeds, true
	case (image == "cassandra" || image == "scylla") && hosts == nil && len(r.Spec().Command) == 0 && len(r.Spec().EnvFrom) == 0:
		return []string{r.ID}, true
	}
	return []string{pod(0)}, false
}

// needs returns how many members must answer a request.
func (r *Ring) needs(level string, writes bool) int {
	members := len(r.now.members)
	switch {
	case r.erasure:
		return r.erasureQuorum(members, writes)
	case r.anywhere && writes:
		return r.acks
	case r.anywhere: // any of the bookies may be the only ones with the entry
		return max(members-r.acks+1, 1)
	case r.everywhere:
		return lang.BlockFor(level, members)
	case r.Bug == bugHalf && strings.HasSuffix(level, "QUORUM"):
		return max(r.copies/2, 1)
	}
	return lang.BlockFor(level, r.copies)
}

// drivesOfPod finds the range of paths in an endpoint such as http://minio-{0...3}.minio/data{1...2}.
var drivesOfPod = lazy.Regexp(`://[^/]+/[^{]*\{(\d+)\.\.\.(\d+)\}`)

// drivesOf returns how many drives each server of MinIO has.
func drivesOf(config *workload.Settings) int {
	drives := 1
	for _, endpoint := range append(config.Each("volumes"), config.Ways[0].Operands...) {
		if found := drivesOfPod.FindStringSubmatch(endpoint); found != nil {
			drives = max(workload.Number(found[2], 0)-workload.Number(found[1], 0)+1, 1)
		}
	}
	return drives
}

// erasureQuorum returns how many of its servers MinIO needs. Parity counts the drives of an erasure set, which has at most 16, as many from
// each server (minio/minio: cmd/endpoint-ellipses.go). A set needs all but its parity, and for a write more than half
// (internal/config/storageclass/storage-class.go, DefaultParityBlocks).
func (s *settings) erasureQuorum(servers int, writes bool) int {
	if servers == 0 {
		return 0
	}
	size := 16
	for servers*s.drives%size != 0 || size%servers != 0 && servers%size != 0 {
		size--
	}
	spare := min(size/2, 4)
	if s.parity >= 0 {
		spare = min(size/2, s.parity)
	}
	if writes && 2*spare == size {
		spare--
	}
	return servers - spare/max(size/servers, 1)
}
