package rules

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// laid are the fields of the server's container with which new volumes hold its data; "" if it is not known where these are. The last volume takes what is left.
func (s *subject) laid(volumes ...string) string {
	program, _ := s.Manifests.Recognised(s.Set)
	c := MainContainer(s.Set)
	if program == nil || !(program.Whole && software.Official(c.Image)) && s.toldElsewhere() || s.unseen() != "" {
		return ""
	}
	places, env := program.Places(c, s.serverTold(), s.Manifests.settings(s.Set))
	if home := s.Manifests.home(s.Set); places == nil && program.Name == "NATS" && strings.HasPrefix(home, "/") && s.spells(home) {
		places = []software.Place{{Path: home}}
	}
	if places == nil {
		return ""
	}
	fields := "volumeMounts:"
	if name, value, is := strings.Cut(env, "="); is {
		fields = "env:\n  - {name: " + name + ", value: " + value + "}\n" + fields
	}
	for i, at := range places {
		fields += "\n  - {name: " + quotedIfNeeded(volumes[min(i, len(volumes)-1)]) + ", mountPath: " + at.Path
		if at.Part != "" {
			fields += ", subPath: " + at.Part
		}
		fields += "}"
	}
	return fields
}

// spells reports whether the manifests have a directory in just these letters: settings are known only in small ones.
func (s *subject) spells(dir string) bool {
	return slices.ContainsFunc(s.Objects, func(m scenarios.Manifest) bool { return strings.Contains(saidIn(written(m.Object)), dir) })
}

// connectsTo finds where brokers of Kafka look for ZooKeeper.
var connectsTo = lazy.Regexp(`zookeeper[._]connect["']?\s*[:=]\s*["']?([a-z0-9][^\s"']*)`)

// everywhere are the sets, and the databases outside them.
func (m *Manifests) everywhere() (all []*Set) {
	for i := range m.Sets {
		all = append(all, &m.Sets[i])
	}
	for _, s := range m.outside() {
		all = append(all, s.Set)
	}
	return all
}

// keeper is the set of ZooKeeper in which the set's brokers of Kafka register; nil if the manifests have none.
func (s *subject) keeper() *Set {
	found := connectsTo.FindStringSubmatch(s.serverTold())
	if program := ProgramOf(MainContainer(s.Set)); program == nil || program.Name != "Kafka" || found == nil {
		return nil
	}
	for _, other := range s.Manifests.everywhere() {
		if program := ProgramOf(MainContainer(other)); program == nil || program.Name != "ZooKeeper" || other.Namespace != s.Namespace {
			continue
		}
		for _, m := range s.Manifests.Objects {
			service, is := m.Object.(*corev1.Service)
			if is && Selects(service, other, "") && names(found[1], service) {
				return other
			}
		}
	}
	return nil
}

// inOrder says in which order Kafka and ZooKeeper need their disks; "" if that is no matter. The broker keeps the ID of its cluster beside its data, and ZooKeeper that is empty makes a new one
// (apache/kafka: core/src/main/scala/kafka/server/KafkaServer.scala, startup; KAFKA-7335).
func (s *subject) inOrder() string {
	const ends = "with InconsistentClusterIdException (since Kafka 2.4), until someone deletes meta.properties from its disk."
	for _, set := range s.Manifests.everywhere() {
		broker := &subject{set, s.Manifests}
		keeper := broker.keeper()
		if keeper == nil || broker.Manifest.Object != s.Manifest.Object && keeper.Manifest.Object != s.Manifest.Object || (&subject{keeper, s.Manifests}).onItsDisk() {
			continue
		}
		if broker.onItsDisk() {
			return fmt.Sprintf("Whenever it starts empty, every broker of %s exits %s", trace.Name(broker.Namespace, broker.Name), ends)
		}
		return fmt.Sprintf("Give ZooKeeper (%s) its disk before Kafka (%s), or both at the same time: if ZooKeeper starts empty, a broker that still has its data exits %s",
			trace.Name(keeper.Namespace, keeper.Name), trace.Name(broker.Namespace, broker.Name), ends)
	}
	return ""
}

// names reports whether a list of addresses has that of a Service.
func names(addresses string, service *corev1.Service) bool {
	return regexp.MustCompile(`(?:^|[.,])` + regexp.QuoteMeta(service.Name) + `(?:[.:,/]|$)`).MatchString(addresses)
}
