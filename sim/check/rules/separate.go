package rules

import (
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
)

// separateDatabases finds several members of a program that does not replicate by itself, and that nobody has told to.
func separateDatabases(s *subject) []Spot {
	if found := scaledApart(s); found != nil {
		return found
	}
	program, kind := s.Manifests.Recognised(s.Set)
	if program == nil || kind != software.Alone || s.Stores() || identity.Replicas(s.StatefulSet) < 2 || s.toldElsewhere() || oneClaim(s) != nil {
		return nil
	}
	if program.Name == "Elasticsearch" && s.Manifests.Exits(s.Set) != "" { // what lets it start makes them one
		return nil
	}
	if _, setup := s.Manifests.setUp(s.Set); setup != nil && setup.Store != "" && noDataVolume(s) != nil { // which makes them one
		return nil
	}
	found := one("spec.replicas", fmt.Sprintf("the %d pods of %s are separate databases: nothing in the manifests sets up replication", identity.Replicas(s.StatefulSet), program.Name),
		"replicas: 1    # or set up replication and declare it with --runs "+s.Name+"=replicated")
	if program.Joined != "" { // https://docs.couchdb.org/en/stable/setup/cluster.html
		found[0].What += ", unless someone has joined them with " + program.Joined
		found[0].YAML = "replicas: 1    # or join them with " + program.Joined + " and declare it with --runs " + s.Name + "=raft"
		found[0].Severity = Should // someone may have
	}
	found[0].Unknown = "whether they should replicate"
	if program.Home(MainContainer(s.Set).Image) == "" { // the image is somebody's own
		found[0].Severity = Should
		found[0].What += ", unless the image does"
	}
	if _, setup := s.Manifests.setUp(s.Set); setup != nil && setup.Mistake != "" {
		found[0].What = fmt.Sprintf("the %d pods of %s are separate servers: %s", identity.Replicas(s.StatefulSet), program.Name, setup.Mistake)
		found[0].YAML = "replicas: 1    # or " + setup.Instead
		found[0].Severity = "" // whatever the image: that is how its program begins
	}
	if helper := s.joiner(); helper != "" {
		found[0].What = fmt.Sprintf("the %d pods of %s are separate databases, unless the container %s joins them: sim does not know what its image does", identity.Replicas(s.StatefulSet), program.Name, helper)
		found[0].YAML, found[0].Severity, found[0].heed = "", Should, "If it does, declare that with --runs."
	}
	return found
}

// joinsPods finds images whose names say that they make one database of several pods.
var joinsPods = lazy.Regexp(`slave|replica|sentinel|cluster|assembler|peer|discover`)

// joiner is a container beside the server that runs the command of such an image; "" if there is none.
func (s *subject) joiner() string {
	for _, c := range slices.Concat(s.Spec.Template.Spec.Containers, s.Spec.Template.Spec.InitContainers) {
		if name := path.Base(c.Image); c.Image != MainContainer(s.Set).Image && c.Command == nil && joinsPods.MatchString(name) && !strings.Contains(name, "exporter") {
			return c.Name
		}
	}
	return ""
}

// ToldElsewhere reports whether something that the manifests do not have may say how the set's program runs.
func (m *Manifests) ToldElsewhere(s *Set) bool { return (&subject{s, m}).toldElsewhere() }

// toldElsewhere reports whether the pods read a ConfigMap or a Secret that the manifests do not have: it may say how the program runs.
func (s *subject) toldElsewhere() bool { return s.lacksSettings(nil) }

// lacksSettings is the same without the Secrets whose names have one of some words.
func (s *subject) lacksSettings(except []string) bool {
	lacks := s.prepares()
	for _, v := range s.Spec.Template.Spec.Volumes {
		if !s.uses(v.Name) || s.certifies(&v) {
			continue
		}
		if v.ConfigMap != nil {
			lacks = lacks || s.absent("ConfigMap", v.ConfigMap.Name)
		}
		if v.Secret != nil && !software.Mentions(v.Name+" "+v.Secret.SecretName, except) {
			lacks = lacks || s.absent("Secret", v.Secret.SecretName)
		}
	}
	for _, from := range MainContainer(s.Set).EnvFrom {
		if from.ConfigMapRef != nil {
			lacks = lacks || s.absent("ConfigMap", from.ConfigMapRef.Name)
		}
	}
	return lacks
}

// ofCertificates finds the names of directories, volumes and Secrets that hold certificates and keys.
var ofCertificates = lazy.Regexp(`(?:^|[-_./])(?:tls|ssl|certs?|certificates?|pki|keystores?|truststores?|ca-?(?:bundle|certs?))(?:[-_./]|$)`)

// certifies reports whether a volume has certificates alone: they do not say how a program runs.
func (s *subject) certifies(v *corev1.Volume) bool {
	mounts := 0
	for _, m := range MainContainer(s.Set).VolumeMounts {
		if m.Name == v.Name && !ofCertificates.MatchString(strings.ToLower(m.MountPath)) {
			return false
		}
		if m.Name == v.Name {
			mounts++
		}
	}
	return mounts > 0 && (v.Secret != nil || v.ConfigMap != nil)
}

// prepares reports whether the server reads its settings from a file that an init container may write, in an image of which nothing is known.
func (s *subject) prepares() bool {
	return software.Prepared(&s.Spec.Template.Spec, MainContainer(s.Set), func(name, file string) bool {
		return slices.ContainsFunc(s.Objects, func(m scenarios.Manifest) bool {
			config, is := m.Object.(*corev1.ConfigMap)
			return is && config.Name == name && config.Namespace == s.Namespace && config.Data[file] != "" && !s.absent("ConfigMap", name)
		})
	})
}

// toldInSecret reports whether the server is given all variables of a Secret: they may say how it runs.
func (s *subject) toldInSecret() bool {
	return slices.ContainsFunc(MainContainer(s.Set).EnvFrom, func(from corev1.EnvFromSource) bool { return from.SecretRef != nil })
}
