package patroni

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/workload"
)

// settings is Patroni's configuration (patroni/patroni: docs/dynamic_configuration.rst).
type settings struct {
	outside                     bool // the lock is not in the API server
	ttl, loopWait, retryTimeout time.Duration
	maximumLag                  int64
	failsafe                    bool
	synchronous, strict         bool
	rewinds                     bool // use_pg_rewind
	removesDiverged             bool // remove_data_directory_on_diverged_timelines
	lenient                     bool // /readiness asks only that Postgres runs
}

var (
	// Many other names end in ttl.
	ttlTold = lazy.Regexp(`(?im)(?:^|[\s{,"']|patroni_|dcs_)ttl["']?\s*[:=]\s*["']?(\d+)`)
	dcsTold = lazy.Regexp(`\bdcs["']?:`)
	// Patroni checks replication in /readiness since 4.1.0 (docs/releases.rst). It is assumed that a tag begins with Patroni's version.
	before41 = lazy.Regexp(`(?:spilo|patroni)[^:/]*:v?(?:[1-3]\.|4\.0)`)
)

// readSettings takes each setting from its option, or else from the manifest, or else from the image.
func readSettings(self *workload.Self, told workload.Configuration) settings {
	o, spilo := lang.Settings[lang.PatroniSettings](&self.Options), strings.Contains(self.Image(), "spilo")
	on := func(option string, usual bool, name string) bool {
		return option == "true" || option == "" && told.On(usual, name)
	}
	seconds := func(name string) time.Duration { return time.Duration(told.Number(10, name)) * time.Second }
	lag, ttl := 1<<20, 30
	if spilo { // zalando/spilo: postgres-appliance/scripts/configure_spilo.py
		lag = 32 << 20
	}
	if found := ttlTold.FindStringSubmatch(string(told)); found != nil && len(found[1]) < 9 {
		ttl, _ = strconv.Atoi(found[1])
	}
	s := settings{
		outside: o.Outside(string(told)),
		ttl:     cmp.Or(o.TTL, time.Duration(ttl)*time.Second), loopWait: cmp.Or(o.LoopWait, seconds("loop_wait")), retryTimeout: cmp.Or(o.RetryTimeout, seconds("retry_timeout")),
		maximumLag:  cmp.Or(o.MaximumLag, int64(told.Number(lag, "maximum_lag_on_failover"))),
		failsafe:    on(o.Failsafe, false, "failsafe_mode"),
		synchronous: on(o.Synchronous, told.Setting("synchronous_mode") == "quorum", "synchronous_mode"),
		// Patroni's default is off, but Spilo and Patroni's own image for Kubernetes turn it on. It is assumed that other images do, too.
		rewinds:         on(o.Rewind, spilo || !dcsTold.MatchString(string(told)), "use_pg_rewind"),
		removesDiverged: told.On(false, "remove_data_directory_on_diverged_timelines"),
		lenient:         before41.MatchString(self.Image()),
	}
	s.strict = s.synchronous && on(o.Strict, false, "synchronous_mode_strict")
	s.adjust()
	return s
}

// adjust enforces loop_wait + 2 × retry_timeout ≤ ttl, so that a primary steps down before its lock expires (patroni/config.py,
// _validate_and_adjust_timeouts).
func (s *settings) adjust() {
	s.ttl = max(s.ttl, 20*time.Second)
	s.retryTimeout = min(max(s.retryTimeout, 3*time.Second), ((s.ttl - time.Second) / 2).Truncate(time.Second))
	s.loopWait = min(max(s.loopWait, time.Second), s.ttl-2*s.retryTimeout)
}
