package patroni

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/lang"
	read "statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/workload"
)

// settings is Patroni's configuration (patroni/patroni: docs/dynamic_configuration.rst).
type settings struct {
	outside                     bool   // the lock is not in the API server
	storeName                   string // that of the first server of such a store, if the manifest has it
	ttl, loopWait, retryTimeout time.Duration
	maximumLag                  int64
	failsafe                    bool
	synchronous, strict         bool
	rewinds                     bool // use_pg_rewind
	removesDiverged             bool // remove_data_directory_on_diverged_timelines
	byName                      bool // the others connect to its DNS name
	lenient                     bool // /readiness asks only that Postgres runs
}

// Patroni checks replication in /readiness since 4.1.0 (docs/releases.rst). It is assumed that a tag begins with Patroni's version.
var before41 = lazy.Regexp(`(?:spilo|patroni)[^:/]*:v?(?:[1-3]\.|4\.0)`)

// stores are those for the lock besides the API server. Each has a section, or variables with its name (docs/ENVIRONMENT.rst).
var stores = []string{"etcd", "etcd3", "consul", "zookeeper", "exhibitor"}

// firstName finds the host at the beginning of a list of servers, unless that is an address.
var firstName = lazy.Regexp(`^['"\[ ]*(?:\w+://)?([a-z][a-z0-9.-]*)`)

// dynamic returns the names of a setting that a new cluster takes from the section bootstrap.dcs.
func dynamic(name string) []string { return []string{name, "bootstrap.dcs." + name} }

// readSettings takes each setting from its option, or else from the manifest, or else from the image.
func readSettings(self *workload.Self, config *workload.Settings) settings {
	o, spilo := lang.Settings[lang.PatroniSettings](&self.Options), strings.Contains(self.Image(), "spilo")
	has := func(section string) bool {
		return slices.ContainsFunc(config.Ways[0].Under(section), func(e read.Entry) bool { return e.Value != "" })
	}
	on := func(option string, usual bool, name string) bool {
		return option == "true" || option == "" && config.On(usual, dynamic(name)...)
	}
	seconds := func(usual int, name string) time.Duration {
		return time.Duration(config.Number(usual, dynamic(name)...)) * time.Second
	}
	lag := 1 << 20
	if spilo { // zalando/spilo: postgres-appliance/scripts/configure_spilo.py
		lag = 32 << 20
	}
	s := settings{
		outside:      o.DCS != lang.PatroniInKubernetes && (o.DCS != "" || slices.ContainsFunc(stores, has)),
		ttl:          cmp.Or(o.TTL, seconds(30, "ttl")),
		loopWait:     cmp.Or(o.LoopWait, seconds(10, "loop_wait")),
		retryTimeout: cmp.Or(o.RetryTimeout, seconds(10, "retry_timeout")),
		maximumLag:   cmp.Or(o.MaximumLag, int64(config.Number(lag, dynamic("maximum_lag_on_failover")...))),
		failsafe:     on(o.Failsafe, false, "failsafe_mode"),
		synchronous:  on(o.Synchronous, config.Text(dynamic("synchronous_mode")...) == "quorum", "synchronous_mode"),
		// Patroni's default is off, but Spilo and Patroni's own image for Kubernetes turn it on. It is assumed that other images do, too.
		rewinds:         on(o.Rewind, spilo || !has("bootstrap.dcs"), "postgresql.use_pg_rewind"),
		removesDiverged: on("", false, "postgresql.remove_data_directory_on_diverged_timelines"),
		byName:          strings.HasPrefix(config.Text("postgresql.connect_address"), self.Pod.Name+"."+self.Service),
		lenient:         before41.MatchString(self.Image()),
	}
	s.strict = s.synchronous && on(o.Strict, false, "synchronous_mode_strict")
	for _, store := range stores {
		if found := firstName.FindStringSubmatch(config.Text(store+".host", store+".hosts")); s.outside && found != nil {
			s.storeName = found[1]
		}
	}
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
