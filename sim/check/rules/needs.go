package rules

import (
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
)

// needed are servers without which a program serves nobody, and where it is configured to look for them, in small letters.
var needed = map[string]struct {
	what string
	at   *lazy.Pattern
}{
	"Kafka":               {"ZooKeeper", connectsTo},
	"Solr":                {"ZooKeeper", toldAs(`\bzk_host`)},
	"Kafka Connect":       {"Kafka", toldAs(`\bbootstrap[._]servers|connect_bootstrap_servers`)},
	"Schema Registry":     {"Kafka", toldAs(`kafkastore[._]bootstrap[._]servers`)},
	"Pulsar's broker":     {"the metadata store", inPulsar},
	"Pulsar's BookKeeper": {"the metadata store", inPulsar},
	"BookKeeper":          {"the metadata store", inPulsar},
}

var inPulsar = toldAs(`metadatastoreurl|metadataserviceuri|(?:zookeeper|zk)servers`)

// toldAs finds a setting with an address.
func toldAs(names string) *lazy.Pattern {
	return lazy.Regexp(`(?:` + names + `)["']?\s*[:=]\s*["']?([a-z0-9][^\s"']*)`)
}

// NeedsElsewhere is a server that the manifests do not have and without which a set serves nobody, with the address at which it is looked for; "" if there is none.
func (m *Manifests) NeedsElsewhere(s *Set) string {
	program := ProgramOf(MainContainer(s))
	if program == nil || needed[program.Name].at == nil {
		return ""
	}
	needs := needed[program.Name]
	found := needs.at.FindStringSubmatch((&subject{s, m}).serverTold())
	if found == nil || strings.ContainsAny(found[1], "${") {
		return ""
	}
	for _, o := range m.Objects {
		if service, is := o.Object.(*corev1.Service); is && regexp.MustCompile(`(?:^|[^a-z0-9-])`+regexp.QuoteMeta(service.Name)+`(?:[^a-z0-9-]|$)`).MatchString(found[1]) {
			return ""
		}
	}
	return needs.what + " (" + found[1] + ")"
}
