package rules

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
)

// replicaSet finds the name of a replica set of MongoDB in the words with which mongod is started.
var replicaSet = lazy.Regexp(`(?i)--replset["']?[\s=]+["']?([\w.-]+)`)

// neverInitiated finds replica sets of MongoDB that nobody begins: no member takes a write before (MongoDB manual, "Deploy a Replica Set").
func neverInitiated(s *subject) []Spot {
	program, kind := s.Recognised(s.Set)
	if kind.Name == "Redis Cluster" {
		return s.neverCreated(program)
	}
	if program == nil || program.Name != software.MongoDB || s.Manifests.Scripted(s.Set) || s.Manifests.once(s.Set) == "" || s.toldElsewhere() {
		return nil
	}
	all := s.Manifests.Ensemble(s.Set)
	if all[0].StatefulSet != s.StatefulSet {
		return nil // told with the first of them
	}
	found := one(s.container(), "nothing in these files initiates the replica set (rs.initiate())", "")
	if len(all) == 1 {
		found[0].Command = s.initiate(program)
	}
	if strings.Contains(s.serverTold(), "--shardsvr") {
		found[0].heed = "The cluster uses it only after someone also adds it with sh.addShard() on a mongos."
	}
	return found
}

// initiate is the command with which somebody does that; "" if the manifests do not say all that it takes. A config server says that it is one (MongoDB manual, "Deploy a Sharded Cluster").
func (s *subject) initiate(program *software.Program) string {
	c, service := MainContainer(s.Set), s.governing()
	name, port := replicaSet.FindStringSubmatch(strings.Join(append(append([]string{}, c.Command...), c.Args...), " ")), s.clientPort()
	if name == nil || port == 0 || encrypted.MatchString(s.Manifests.said(s.Set)) || service == nil || service.Spec.ClusterIP != corev1.ClusterIPNone {
		return ""
	}
	members := make([]string, s.Replicas)
	for i := range members {
		members[i] = fmt.Sprintf(`{_id: %d, host: "%s"}`, i, s.member(service, i))
	}
	kind := ""
	if strings.Contains(s.serverTold(), "--configsvr") {
		kind = "configsvr: true, "
	}
	script := fmt.Sprintf(`rs.initiate({_id: "%s", %smembers: [%s]})`, name[1], kind, strings.Join(members, ", "))
	shell := "mongosh"
	if ask := program.Alive(c); ask != nil && ask.Exec.Command[0] == "mongo" {
		shell = "mongo"
	}
	if port != program.Port {
		shell += fmt.Sprintf(" --port %d", port)
	}
	command := "kubectl exec " + s.Pod(0) + s.flag() + s.among()
	if createsRoot(c) {
		return command + ` -- sh -c '` + shell + ` -u "$MONGO_INITDB_ROOT_USERNAME" -p "$MONGO_INITDB_ROOT_PASSWORD" --eval "$0"' '` + script + `'`
	}
	return command + " -- " + shell + " --eval '" + script + "'"
}

// member is the address by which the others find a member.
func (s *subject) member(service *corev1.Service, i int) string {
	domain := "." + service.Name
	if space := s.space(); space != "" {
		domain += "." + space + ".svc.cluster.local"
	}
	return fmt.Sprintf("%s%s:%d", s.Pod(i), domain, s.clientPort())
}

// added is how more members get into a replica set of MongoDB that somebody initiates by hand, as a remark; "" if that is not so, or not known.
func (s *subject) added(members int) string {
	program, service := ProgramOf(MainContainer(s.Set)), s.governing()
	if program == nil || program.Name != software.MongoDB || s.Manifests.once(s.Set) == "" || service == nil || service.Spec.ClusterIP != corev1.ClusterIPNone || s.clientPort() == 0 {
		return ""
	}
	var add []string
	for i := s.Replicas; i < members; i++ {
		add = append(add, fmt.Sprintf(`rs.add("%s")`, s.member(service, i)))
	}
	return "    # then, once, in mongosh on the primary: " + strings.Join(add, ", ")
}

// createsRoot reports whether the script of MongoDB's image creates a user, and lets nobody in without one from then on (docker-library/mongo: docker-entrypoint.sh, --auth).
func createsRoot(c *corev1.Container) bool {
	named := map[string]bool{}
	for _, v := range c.Env {
		named[v.Name] = true
	}
	return runsScript(c) && named["MONGO_INITDB_ROOT_USERNAME"] && named["MONGO_INITDB_ROOT_PASSWORD"]
}

// runsScript reports whether mongod is started by the script of its official image.
func runsScript(c *corev1.Container) bool {
	if !software.Official(c.Image) || len(c.Command) > 0 && !strings.HasSuffix(c.Command[0], "docker-entrypoint.sh") {
		return false
	}
	words := append(append([]string{}, c.Command[min(len(c.Command), 1):]...), c.Args...)
	return len(words) == 0 || words[0] == "mongod" || strings.HasPrefix(words[0], "-")
}
