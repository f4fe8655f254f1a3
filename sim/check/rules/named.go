package rules

import (
	"fmt"
	"strconv"
	"strings"

	"statefulsim/controller/identity"
)

// abroad finds a pod of etcd that the members are configured to find in another namespace than its set is in. It never joins them: each member has to find its own address in the list
// (etcd-io/etcd: server/config/config.go, advertiseMatchesCluster). Other databases may have members in several namespaces.
func (m *Manifests) abroad(s *Set) (why string, found []Spot) {
	if program, _ := m.Recognised(s); program == nil || program.Name != "etcd" {
		return "", nil
	}
	own, wrong := s.Manifest.ExplicitNamespace(), map[int]string{}
	for _, name := range podName.FindAllStringSubmatch(m.settings(s), -1) {
		ordinal, err := strconv.Atoi(name[2])
		namespace, domain, _ := strings.Cut(strings.TrimPrefix(name[4], "."), ".")
		if err != nil || name[1] != s.Name || name[3] != s.Spec.ServiceName || !strings.HasPrefix(domain+".", "svc.") {
			continue
		}
		if own == "" {
			own = namespace // all pods of a set are in one
		}
		if namespace != own {
			wrong[ordinal] = name[0]
		}
	}
	for ordinal := range identity.Replicas(s.StatefulSet) {
		name := wrong[ordinal]
		if name == "" {
			continue
		}
		_, rest, _ := strings.Cut(name, "."+s.Spec.ServiceName+".")
		_, domain, _ := strings.Cut(rest, ".")
		right := fmt.Sprintf("%s.%s.%s.%s", s.Pod(ordinal), s.Spec.ServiceName, own, domain)
		why = fmt.Sprintf("the pods look for %s, but that pod is %s, so it never becomes a member", name, right)
		return why, []Spot{(&subject{s, m}).told(why, name, right)}
	}
	return "", nil
}

// told is what to write so that a variable of the server has another text in it.
func (s *subject) told(what, wrong, right string) Spot {
	found := Spot{Path: s.container(), Into: s.container(), What: what, Unknown: "where the names are set"}
	for _, v := range MainContainer(s.Set).Env {
		if strings.Contains(v.Value, wrong) {
			found.Unknown, found.YAML = "", "env:\n  - name: "+v.Name+"\n    value: "+yamlWord(strings.ReplaceAll(v.Value, wrong, right))
		}
	}
	return found
}
