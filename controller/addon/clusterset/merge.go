package clusterset

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// merged is what the exports of one name add up to.
type merged struct {
	namespace, name string
	exports         []Export // the oldest first
	ports           []corev1.ServicePort
	conflict        verdict
}

// verdict is a condition of a ServiceExport.
type verdict struct{ kind, status, reason, message string }

func headless(s *corev1.Service) bool { return s.Spec.ClusterIP == corev1.ClusterIPNone }

func typeOf(s *corev1.Service) string {
	if headless(s) {
		return "Headless"
	}
	return "ClusterSetIP"
}

// merge joins the exports that have the same namespace and name. Where they disagree the oldest wins, and of equally old ones the first cluster by
// name, which is assumed (KEP-1645, "Constraints and Conflict Resolution").
func merge(exports []Export) (all []*merged) {
	slices.SortFunc(exports, func(a, b Export) int {
		return cmp.Or(strings.Compare(a.Service.Namespace, b.Service.Namespace), strings.Compare(a.Service.Name, b.Service.Name), a.Since.Compare(b.Since),
			strings.Compare(a.Cluster, b.Cluster))
	})
	var m *merged
	for _, e := range exports {
		if m == nil || m.namespace != e.Service.Namespace || m.name != e.Service.Name {
			m = &merged{namespace: e.Service.Namespace, name: e.Service.Name, conflict: verdict{"Conflict", "False", "NoConflicts", "All exports of the Service agree."}}
			all = append(all, m)
		}
		m.add(e)
	}
	return all
}

func (m *merged) oldest() *corev1.Service { return m.exports[0].Service }

// add adds an export that is not older than the others. The ports are those of all exports, as far as their names and numbers differ.
func (m *merged) add(e Export) {
	m.exports = append(m.exports, e)
	switch oldest := m.oldest(); {
	case headless(oldest) != headless(e.Service):
		m.disagree("TypeConflict", e, "the type", typeOf(oldest))
	case oldest.Spec.SessionAffinity != e.Service.Spec.SessionAffinity:
		m.disagree("SessionAffinityConflict", e, "sessionAffinity", string(oldest.Spec.SessionAffinity))
	}
	for _, p := range e.Service.Spec.Ports {
		at := slices.IndexFunc(m.ports, func(has corev1.ServicePort) bool {
			return has.Name == p.Name || has.Port == p.Port && has.Protocol == p.Protocol || has.Name == "" || p.Name == "" // only a single port may lack a name
		})
		if at < 0 {
			p.NodePort = 0
			m.ports = append(m.ports, p)
		} else if has := m.ports[at]; has.Name != p.Name || has.Port != p.Port || has.Protocol != p.Protocol {
			m.disagree("PortConflict", e, "a port", strings.TrimSpace(fmt.Sprintf("%s %d/%s", has.Name, has.Port, has.Protocol)))
		}
	}
}

// disagree records the first conflict.
func (m *merged) disagree(reason string, e Export, about, wins string) {
	if m.conflict.status == "False" {
		m.conflict = verdict{"Conflict", "True", reason, fmt.Sprintf("Cluster %s disagrees about %s. The older export wins: %s.", e.Cluster, about, wins)}
	}
}
