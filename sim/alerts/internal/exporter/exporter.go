// Package exporter says what the exporters of databases report, as far as a simulated database has the facts.
//
// An exporter is a program of its own, or is built into a server. Its samples come from the server's process and from its state as a member,
// never from the pod's Ready condition.
package exporter

import (
	"slices"
	"strings"

	"statefulsim/scenarios/software/settings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/imageref"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/internal/cluster"
)

// Emit receives one sample. The labels are pairs of name and value.
type Emit = func(name string, value float64, labels ...string)

// Exporter is a source of a database's metrics.
type Exporter struct {
	Name    string // as in a sentence: "mysqld_exporter", "etcd's metrics endpoint"
	Port    int32  // where it listens by default
	BuiltIn bool   // the server itself serves the metrics

	images   string // how its images end, with - for _; separated by spaces, as are the next two
	prefixes string // of all its metrics, fed or not
	servers  string // how the ids of the profiles or the kinds begin that it watches
	families []family
}

// family is a group of metrics that need the same facts.
type family struct {
	names   string            // separated by spaces
	needs   func(*Setup) bool // nil: every setup has them
	assumes string            // a sentence; "" if the values are exact
	emit    func(*Server, Emit)
	always  bool // it is reported also while the server does not answer
}

// Setup is an exporter with its database, as the manifests have them.
type Setup struct {
	*Exporter
	Runs  lang.Process     // what the database's pods run
	Image string           // of the server
	Flags *settings.Config // the exporter's own
}

// has reports whether the exporter has one of some flags, and they are not turned off.
func (s *Setup) has(flags ...string) bool {
	return s.Flags != nil && s.Flags.All(flags...) != nil && s.Flags.Get(flags...).Value != "false"
}

// all has the exporters in the order in which they are tried.
var all = []*Exporter{mysqld, postgres, cloudNativePG, patroni, etcd, redis, mongodb, zookeeperExporter, zookeeper, cassandra,
	kafka, kafkaJMX, elasticsearch, openSearch, cockroach, rabbitmq, nats}

// In returns the exporter that a container runs as a program of its own, or nil.
func In(c *corev1.Container) *Exporter {
	image := strings.ReplaceAll(strings.ToLower(imageref.Parse(c.Image).Repository), "_", "-")
	return find(func(e *Exporter) bool {
		return anyOf(e.images, func(end string) bool { return strings.HasSuffix(image, end) })
	})
}

// Of returns the exporter that is built into the server of a container, or nil.
func Of(server *corev1.Container, runs lang.Process) *Exporter {
	if runs.Preset == "cloudnative-pg" || strings.Contains(server.Image, "cloudnative-pg/") {
		return cloudNativePG
	}
	return find(func(e *Exporter) bool { return e.BuiltIn && e.Watches(server, runs) })
}

// Watches reports whether a container runs a server that the exporter is made for.
func (e *Exporter) Watches(server *corev1.Container, runs lang.Process) bool {
	name := runs.Preset + runs.Kind
	if id := cluster.SoftwareIn(server); id != "" && runs.Kind != lang.Patroni {
		name = id
	}
	if strings.HasSuffix(name, "patroni") && e == patroni || name == lang.Patroni && e == postgres {
		return true
	}
	return name != "kafka-connect" && anyOf(e.servers, func(begin string) bool { return strings.HasPrefix(name, begin) })
}

// Owners returns the exporters to which a metric belongs by its name, whether or not it can be fed.
func Owners(metric string) (owners []*Exporter) {
	for _, e := range all {
		if anyOf(e.prefixes, func(prefix string) bool { return strings.HasPrefix(metric, prefix) }) {
			owners = append(owners, e)
		}
	}
	return owners
}

// Knows reports whether the exporter can feed a metric in some setup.
func (e *Exporter) Knows(metric string) bool {
	return slices.ContainsFunc(e.families, func(f family) bool { return slices.Contains(strings.Fields(f.names), metric) })
}

// Feeds returns the metrics that the setup has, and the assumptions behind them.
func (s *Setup) Feeds() (metrics, assumptions []string) {
	for _, f := range s.families {
		if f.needs == nil || f.needs(s) {
			metrics = append(metrics, strings.Fields(f.names)...)
			if f.assumes != "" {
				assumptions = append(assumptions, f.assumes)
			}
		}
	}
	return metrics, assumptions
}

// Ticks reports whether a metric changes with the clock alone.
func Ticks(metric string) bool { return strings.Contains(metric, "uptime") }

// Scrape emits what the exporter says about a server.
func (s *Setup) Scrape(server *Server, emit Emit) {
	for _, f := range s.families {
		if (f.always || server.Answers) && (f.needs == nil || f.needs(s)) {
			f.emit(server, emit)
		}
	}
}

func find(is func(*Exporter) bool) *Exporter {
	if at := slices.IndexFunc(all, is); at >= 0 {
		return all[at]
	}
	return nil
}

func anyOf(words string, is func(string) bool) bool {
	return slices.ContainsFunc(strings.Fields(words), is)
}

// modelled is the need for one of some kinds of process, or presets.
func modelled(names ...string) func(*Setup) bool {
	return func(s *Setup) bool {
		return slices.Contains(names, s.Runs.Kind) || slices.Contains(names, s.Runs.Preset)
	}
}

func leads(s *Setup) bool { return s.Runs.Leads() }

// up is the family of a metric such as mysql_up.
func up(name string) family {
	return family{names: name, always: true, emit: func(s *Server, emit Emit) { emit(name, truth(s.Answers)) }}
}

// uptime is the family of a metric that has the age of the process in seconds.
func uptime(name string) family {
	return family{names: name, emit: func(s *Server, emit Emit) { emit(name, float64(int64(s.Now.Sub(s.Started).Seconds()))) }}
}

// startTime is the family of a metric that has the start of the process in Unix seconds.
func startTime(name string) family {
	return family{names: name, emit: func(s *Server, emit Emit) { emit(name, float64(s.Started.Unix())) }}
}

func truth(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

func count[T any](all []T, is func(*T) bool) (n float64) {
	for i := range all {
		n += truth(is(&all[i]))
	}
	return n
}
