package rules

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
)

// excuse is a question that fails in a state of the server that no restart ends.
type excuse struct {
	asks  string        // in the command or the path
	also  *lazy.Pattern // so is this; nil is nothing
	state string
	data  bool   // the state is that of the data, which all members share
	told  string // that is so only where the pods are told this; "" is anywhere
	rare  bool   // people bring it about, or it passes
}

// ofShards finds questions for the state of indices: red is that of a cluster in which one part of one index is missing, and yellow that without one copy
// (https://docs.opensearch.org/latest/api-reference/cluster-api/cluster-health/).
var ofShards = []excuse{{asks: "_cluster/health", also: lazy.Regexp(`wait_for_status|wait_for_no_|\b(?:red|yellow|green)\b`), state: "missing a copy of an index", data: true}}

var excuses = map[string][]excuse{
	// https://www.rabbitmq.com/docs/monitoring#health-checks
	"RabbitMQ": {{asks: "check_local_alarms", state: "low on memory or disk"}, {asks: "check_alarms", state: "low on memory or disk, or another node is"}},
	// https://www.mongodb.com/docs/manual/reference/method/rs.status/: it fails with NotYetInitialized.
	software.MongoDB: {{asks: "rs.status()", state: "not yet in a replica set"}},
	// https://docs.couchdb.org/en/stable/api/server/common.html#up, and config/cluster.html, seedlist. Its maintainers' chart asks so, too (apache/couchdb-helm: couchdb/templates/statefulset.yaml).
	"CouchDB":       {{asks: "/_up", told: "seedlist", rare: true, state: "in maintenance mode or missing a configured member"}, {asks: "/_up", rare: true, state: "in maintenance mode"}},
	"Elasticsearch": ofShards,
	"OpenSearch":    ofShards,
}

// excuseOf is the one that a probe of the set's server has; nil if none is known.
func (s *subject) excuseOf(p *corev1.Probe) *excuse {
	program, _ := s.Manifests.Recognised(s.Set)
	asks := ""
	switch {
	case program == nil || p == nil:
		return nil
	case p.Exec != nil:
		asks = strings.Join(p.Exec.Command, " ")
	case p.HTTPGet != nil:
		asks = p.HTTPGet.Path
	}
	for i := range excuses[program.Name] {
		if e := &excuses[program.Name][i]; strings.Contains(asks, e.asks) && (e.also == nil || e.also.MatchString(asks)) && strings.Contains(s.Manifests.said(s.Set), e.told) {
			return e
		}
	}
	return nil
}

// fails is the state in which a probe of the set's server fails although no restart helps; "" if none is known.
func (s *subject) fails(p *corev1.Probe) string {
	if program, _ := s.Manifests.Recognised(s.Set); program != nil && p != nil && program.Name == software.Vault {
		return excused(p, s.Replicas)
	}
	if program, _ := s.Manifests.Recognised(s.Set); program != nil && program.Name == software.Patroni {
		return misrole(p, s.Replicas)
	}
	if e := s.excuseOf(p); e != nil {
		return e.state
	}
	return ""
}

// killsHealthy finds probes that make the kubelet restart a server that only waits: for a person, for its turn, or for room.
func killsHealthy(s *subject) []Spot {
	c := MainContainer(s.Set)
	if c == nil || s.clientPort() == 0 || !s.listens(false) {
		return nil
	}
	found, ask := Spot{Into: s.container(), Severity: Should}, s.alive()
	if ask == nil || s.fails(ask) != "" {
		ask = s.connects() // which is open as long as it runs
	}
	for _, name := range []string{"livenessProbe", "startupProbe"} {
		p := probed(c)[name]
		state := s.fails(p)
		if state == "" {
			continue
		}
		if found.Path == "" {
			found.Path = s.container() + "." + name
			found.What = fmt.Sprintf("the %s of %s fails while it is %s, so the kubelet keeps restarting it after %v", name, c.Name, state, patienceOf(p))
		} else {
			found.YAML += "\n"
		}
		found.YAML += s.probe(name, ask, asLong(p)...)
		found.whole = append(found.whole, name)
		if state == standby || state == leading || s.Manifests.StartsSealed(s.Set) { // which it is for good, or after each restart
			found.Severity = Must
		}
		if s.Manifests.StartsSealed(s.Set) {
			found.Why = "The kubelet restarts a server that is only waiting, which seals it again."
		}
		e := s.excuseOf(p)
		found.Slight = e != nil && e.rare
		if e != nil && e.data {
			found.Severity, found.Why = Must, "The kubelet then restarts a server whose other indices are healthy."
			if s.Replicas > 1 {
				found.Why = "All members report the same state, so the kubelet restarts them all."
			}
		}
	}
	if found.Path == "" {
		return nil
	}
	return []Spot{found}
}

// asksTooMuch finds probes that fail for what is no matter of their own member.
func asksTooMuch(s *subject) []Spot { return append(asksOthers(s), s.readyWithAllData()...) }

// readyWithAllData finds a readinessProbe that fails for the state of any index. The chart of its maintainers asks that only until it has succeeded once
// (elastic/helm-charts: elasticsearch/templates/statefulset.yaml).
func (s *subject) readyWithAllData() []Spot {
	c := MainContainer(s.Set)
	if c == nil || c.ReadinessProbe == nil || c.ReadinessProbe.HTTPGet == nil || !s.anyone() {
		return nil
	}
	if e := s.excuseOf(c.ReadinessProbe); e == nil || !e.data || strings.Contains(c.ReadinessProbe.HTTPGet.Path, "=red") {
		return nil
	}
	found := Spot{Path: s.container() + ".readinessProbe.httpGet.path", Severity: Should, What: "the readinessProbe of " + c.Name + " fails while it is " + ofShards[0].state,
		Why: "Then no pod is Ready, so clients cannot reach even the healthy indices."}
	if s.members() == 1 || s.Divides() { // update-outruns-copies then makes a rollout wait for the copies
		found.YAML, found.Shows = "path: /_cluster/health?local=true", []string{"node-lost"}
	} else { // without the question a rollout would not wait for the copies
		found.Why += " Use a script that checks the status until it has succeeded once, and after that only whether this member answers."
	}
	return []Spot{found}
}
