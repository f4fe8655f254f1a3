package cluster

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/imageref"
	"statefulsim/controller/store"
	"statefulsim/scenarios/software/login"
	"statefulsim/scenarios/software/settings"
	"statefulsim/sim/internal/database/release"
	"statefulsim/sim/internal/script"
)

// accounts returns the users with passwords that the manifests give the server at an address.
func (c *Cluster) accounts(ip string) (of script.Accounts) {
	s := c.SandboxAt(ip)
	if s == nil || s.Processes[s.Main] == nil {
		return of
	}
	return s.withFirstUsers(s.toldAccounts())
}

// toldAccounts returns the users that the variables of a pod's server name.
func (s *Sandbox) toldAccounts() (of script.Accounts) {
	spec := s.spec(s.Main)
	vars := s.surroundings().Variables(spec)
	config := s.configured(s.Main)
	variable := func(name string) (value string, isSet bool) { // a value that is set and empty is not in the manifests
		value, known := vars(name)
		declares := func(v corev1.EnvVar) bool { return v.Name == name || v.Name == name+"_FILE" }
		return value, value != "" || !known && slices.ContainsFunc(spec.Env, declares)
	}
	of.Protocol = login.OfServer(config.Software)
	if empty, _ := vars("ALLOW_EMPTY_PASSWORD"); empty == "yes" || empty == "true" { // Bitnami's image then needs no user
		of.Nobody = len(spec.EnvFrom) == 0 && !initializes(spec) && !slices.ContainsFunc(spec.Env, func(v corev1.EnvVar) bool {
			return strings.HasPrefix(v.Name, "MONGO") && strings.Contains(v.Name, "PASSWORD")
		})
	}
	if slices.ContainsFunc(config.Ways, of.Protocol.MayTrust) {
		return of
	}
	for _, account := range of.Protocol.Accounts(variable) {
		of.Users = append(of.Users, account.User)
	}
	of.Alone = imageref.Parse(spec.Image).Name == "postgres" && !initializes(spec)
	return of
}

// initializes reports whether scripts of its own may give a new server more databases and users.
func initializes(server *corev1.Container) bool {
	return slices.ContainsFunc(server.VolumeMounts, func(m corev1.VolumeMount) bool { return strings.HasPrefix(m.MountPath, "/docker-entrypoint-initdb.d") })
}

// usualPorts are those on which servers listen unless they are told otherwise.
var usualPorts = map[string]int32{"postgres": 5432, "mysql": 3306, "mariadb": 3306, "mongo": 27017}

// deafAt reports whether a database, alone in its pod, does not listen on a port: it is not the usual one, and neither its manifests nor its Services name it.
func (s *Sandbox) deafAt(port int32) bool {
	spec, server := s.spec(s.Main), s.Processes[s.Main]
	usual := usualPorts[release.Of(spec.Image).Name]
	if usual == 0 || port == usual || server == nil || len(s.Pod.Spec.Containers) > 1 {
		return false
	}
	config := s.configured(s.Main)
	set := cmp.Or(config.Text("port", "net.port"), config.Variable("PGPORT", "MYSQL_TCP_PORT"))
	if set == strconv.Itoa(int(port)) || !settings.Known(set) || config.Ways[0].Gaps != nil {
		return false
	}
	for service := range store.In[*corev1.Service](s.Machine.Cluster.Store.View(), s.Pod.Namespace) {
		if slices.ContainsFunc(service.Spec.Ports, func(p corev1.ServicePort) bool { return p.Port == port || p.TargetPort.IntVal == port }) {
			return false
		}
	}
	return !slices.ContainsFunc(spec.Ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == port })
}
