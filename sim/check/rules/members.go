package rules

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
	"statefulsim/sim/check/software"
)

// configures finds scripts that say who the members of a replica set of MongoDB are.
var configures = []string{"rs.initiate", "replsetinitiate", "rs.reconfig"}

// member is one of a replica set of MongoDB, as its configuration names it.
type member struct {
	ordinal int
	domain  string // behind the name of its pod, with the dot before it; "" is none
}

// members are those that a replica set of MongoDB is given by scripts of its pods or of others; nil if that is not known.
func (m *Manifests) members(s *Set) (all []member, text string) {
	program, kind := m.Recognised(s)
	if program == nil || program.Name != software.MongoDB || !kind.Votes {
		return nil, ""
	}
	for _, o := range m.Objects {
		if said := strings.ToLower(saidIn(written(o.Object))); o.Object.GetNamespace() == s.Namespace && software.Mentions(said, configures) && strings.Contains(said, s.Name) {
			text += said + "\n"
		}
	}
	if said := m.said(s); text == "" && software.Mentions(said, configures) {
		text = said
	}
	host := regexp.MustCompile(`(?:^|[^a-z0-9.-])` + regexp.QuoteMeta(s.Name) + `-([0-9]+)((?:\.[a-z0-9-]+)*):[0-9]+`)
	for _, found := range host.FindAllStringSubmatch(text, -1) {
		if n, err := strconv.Atoi(found[1]); err == nil {
			all = append(all, member{n, found[2]})
		}
	}
	return all, text
}

// lookedUp is a name of a member that it has to look up in DNS before it is Ready itself; "" if there is none. A member that does not find itself in the configuration
// takes no part (mongodb/mongo: src/mongo/db/repl/isself.cpp), and in the pod itself only the full name of a pod and its first part are known
// (pkg/kubelet/kubelet_pods.go:managedHostsFileContent).
func (m *Manifests) lookedUp(s *Set) string {
	service := (&subject{s, m}).governing()
	if s.Replicas < 2 || service == nil || service.Spec.ClusterIP != corev1.ClusterIPNone || service.Spec.PublishNotReadyAddresses {
		return ""
	}
	all, _ := m.members(s)
	for _, is := range all {
		if is.domain != "" && !strings.Contains(is.domain, ".svc.") {
			return fmt.Sprintf("%s-%d%s", s.Name, is.ordinal, is.domain)
		}
	}
	return ""
}

// typed reports whether someone types the names of the members of a replica set of MongoDB: most write POD.SERVICE, which each member then looks up when it starts.
func (s *subject) typed() bool {
	program, _ := s.Manifests.Recognised(s.Set)
	return program != nil && program.Name == software.MongoDB && s.Manifests.once(s.Set) != ""
}

// forced is the sidecar that makes one member of MongoDB the primary by force (cvallance/mongo-k8s-sidecar: src/lib/worker.js). MongoDB has the list of its members on its disks
// (MongoDB manual, "The local Database": local.system.replset).
func (m *Manifests) forced(s *Set) *software.Fault {
	if _, kind := m.Recognised(s); !kind.Forced() || s.Replicas < 2 {
		return nil
	}
	return &software.Fault{Effect: software.Splits, Mild: true, Says: "when there is no primary, one pod's sidecar force-removes the members that it cannot reach",
		Why:   "After a full outage it may continue without the newest data; the others then drop the writes that only they have.",
		Write: "remove the sidecar once all members are in the replica set; MongoDB remembers them"}
}

// outgrown is that sidecar beside a MongoDB that no longer takes the commands of its driver (cravall/mongo-k8s-sidecar#132; MongoDB manual, "Legacy Opcodes": gone since 5.1). Its
// source has a newer driver since, so an image may have one, too.
func (m *Manifests) outgrown(s *Set) *software.Fault {
	if _, kind := m.Recognised(s); !kind.Forced() || !software.Since(MainContainer(s).Image, "5.1") ||
		!slices.ContainsFunc(s.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return strings.Contains(c.Image, "cvallance/mongo-k8s-sidecar") }) {
		return nil
	}
	return &software.Fault{Effect: software.Exits, Mild: true, Says: "MongoDB 5.1 and newer reject the old driver in cvallance/mongo-k8s-sidecar",
		Why:   "If the sidecar logs \"Unsupported OP_QUERY command\", it cannot initiate the replica set or add members: a new set has no primary and takes no writes.",
		Write: "remove the sidecar and run rs.initiate() and rs.add() yourself"}
}

// Outgrown says why a new replica set may never get a primary; "" if nothing is known against that.
func (m *Manifests) Outgrown(s *Set) string {
	if f := m.outgrown(s); f != nil {
		return f.Says
	}
	return ""
}

// nameless is a member that is named as only its own pod knows it; "" if there is none.
func (m *Manifests) nameless(s *Set) string {
	all, _ := m.members(s)
	for _, is := range all {
		if name := fmt.Sprintf("%s-%d", s.Name, is.ordinal); is.domain == "" && is.ordinal > 0 && !m.findsAlone(s, name) {
			return name
		}
	}
	return ""
}

// bare is likewise another member that a server of any kind is told by its name and port alone, as in zk-1:2888.
func (s *subject) bare() string {
	for _, found := range regexp.MustCompile(`(?:^|[^a-z0-9.-])(`+regexp.QuoteMeta(s.Name)+`-[0-9]+):[0-9]+`).FindAllStringSubmatch(s.serverTold(), -1) {
		if s.number(found[1]) > 0 && !s.Manifests.findsAlone(s.Set, found[1]) {
			return found[1]
		}
	}
	return ""
}

// findsAlone reports whether the pods of a set may find another one by its name alone. DNS knows it only with the Service behind it
// (https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-hostname-and-subdomain-fields), unless there is a Service of that name, or something tells the pods where else to look.
func (m *Manifests) findsAlone(s *Set, pod string) bool {
	spec := &s.Spec.Template.Spec
	return spec.DNSConfig != nil && len(spec.DNSConfig.Searches) > 0 || len(spec.HostAliases) > 0 || spec.HostNetwork || m.service(s.Namespace, pod) != nil ||
		software.Mentions(m.said(s), []string{"/etc/resolv.conf", "/etc/hosts"})
}

// admits reports whether scripts add more members to a replica set of MongoDB than the first, or a container does.
func (m *Manifests) admits(s *Set) bool {
	all, text := m.members(s)
	for _, is := range all {
		if is.ordinal > 0 {
			return true
		}
	}
	program := ProgramOf(MainContainer(s))
	for i := range s.Spec.Template.Spec.Containers {
		if manages(&s.Spec.Template.Spec.Containers[i], program) {
			return true
		}
	}
	return software.Mentions(text, []string{"rs.add(", "rs.reconfig"})
}

// keyFile finds the file with the secret that the members of MongoDB share.
var keyFile = lazy.Regexp(`--keyfile["']?[\s=]+["']?(/[^\s"']+)`)

// unreadable is what keeps MongoDB from its key file: a volume of a Secret belongs to root, and the image runs the server as another user (docker-library/mongo:
// docker-entrypoint.sh). A file that others may read is refused (mongodb/mongo: src/mongo/db/auth/security_file.cpp), so an fsGroup does not fix it.
func (m *Manifests) unreadable(s *Set) *software.Fault {
	c := MainContainer(s)
	program := ProgramOf(c)
	if program == nil || program.Name != software.MongoDB || !runsScript(c) {
		return nil
	}
	at := keyFile.FindStringSubmatch(strings.ToLower(strings.Join(c.Args, " ")))
	if at == nil {
		return nil
	}
	for _, mount := range c.VolumeMounts {
		file, in := strings.CutPrefix(at[1], strings.ToLower(strings.TrimSuffix(mount.MountPath, "/"))+"/")
		v := (&subject{s, m}).volume(&mount)
		if !in || v.Secret == nil && v.ConfigMap == nil && v.Projected == nil {
			continue
		}
		return &software.Fault{Effect: software.Exits, Says: fmt.Sprintf("mongod runs as the user mongodb, which cannot read %s: root owns the file, and mongod rejects a key that others can read", at[1]),
			Pod: copiedKey(c, mount.Name, file, mount.MountPath, "", "")}
	}
	return nil
}

// keyless is what keeps members of a replica set from their start: with a user, the image's script adds --auth, and mongod then ends with "security.keyFile is required when authorization is enabled with replica sets"
// (https://github.com/docker-library/mongo/issues/504).
func (m *Manifests) keyless(s *Set) *software.Fault {
	c, sub := MainContainer(s), &subject{s, m}
	program := ProgramOf(c)
	if program == nil || program.Name != software.MongoDB || !createsRoot(c) || sub.toldElsewhere() || sub.preparesSilently() {
		return nil
	}
	if told := sub.serverTold(); !strings.Contains(told, "--replset") || software.Mentions(told, []string{"keyfile", "clusterauthmode", "--noauth", "transitiontoauth"}) {
		return nil
	}
	const volume, file, home = "mongo-key", "key", "/etc/mongo-key"
	args := append(slices.Clone(c.Args), "--keyFile", home+"/"+file)
	return &software.Fault{Effect: software.Exits, Says: "the image's script turns authorization on for MONGO_INITDB_ROOT_USERNAME, so mongod exits unless all members of the replica set share a key (--keyFile)",
		Pod: copiedKey(c, volume, file, home, "\n    args: "+listOf(args),
			"\n  - {name: "+volume+", secret: {secretName: "+volume+"}}\n---\napiVersion: v1\nkind: Secret\nmetadata: "+sub.named(volume)+"\nstringData: {"+file+": KEY}    # generate with openssl rand -hex 32")}
}

// copiedKey are the fields of a pod that gives mongod a key of its own, from a volume that belongs to root: at is where it finds it.
func copiedKey(c *corev1.Container, volume, file, at, args, volumes string) string {
	return fmt.Sprintf(`initContainers:
  - name: copy-key
    image: %s
    command: [sh, -c, "cp /key/%s /copy/ && chown mongodb /copy/%s && chmod 400 /copy/%s"]
    securityContext: {runAsUser: 0, runAsNonRoot: false}
    volumeMounts: [{name: %s, mountPath: /key}, {name: key-copy, mountPath: /copy}]
%s%s
volumes:
  - {name: key-copy, emptyDir: {}}%s`, c.Image, file, file, file, volume, mountedIn(c, "key-copy", at), args, volumes)
}

// unusualPort is what keeps clients from a member of a sharded cluster: it listens at another port than they are told.
func (m *Manifests) unusualPort(s *Set) *software.Fault {
	c := MainContainer(s)
	role, port := ofShard(c, startedWith([]corev1.Container{*c}))
	if role == "" || len(c.Ports) == 0 || strings.Contains(m.said(s), fmt.Sprint(port)) || slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.ContainerPort == port }) {
		return nil
	}
	return &software.Fault{Effect: software.Refuses, Mild: true, Says: fmt.Sprintf("with %s and no --port, mongod listens on %d, but its container declares port %d", role, port, c.Ports[0].ContainerPort),
		Write: fmt.Sprintf("%d in its ports, its Service and whatever connects to it", port), Why: "Connections to the port in the manifests are refused."}
}

// ofShard is the port at which a member of a sharded cluster listens, unless it is told one, with the option that says so (MongoDB manual, mongod, --shardsvr and --configsvr); "" if it is none, or is told.
func ofShard(c *corev1.Container, told string) (role string, port int32) {
	program := ProgramOf(c)
	if program == nil || program.Name != software.MongoDB || portIn(told, program.Port) != 0 {
		return "", 0
	}
	switch {
	case strings.Contains(told, "--shardsvr"):
		return "--shardsvr", 27018
	case strings.Contains(told, "--configsvr"):
		return "--configsvr", 27019
	}
	return "", 0
}
