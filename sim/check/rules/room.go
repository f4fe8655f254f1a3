package rules

import (
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
	"statefulsim/sim/trace"
)

// growing is how the volumes of a set get larger.
const growing = "A larger template does not resize existing claims: edit each of them too (kubectl edit pvc), which needs a StorageClass with allowVolumeExpansion."

// diskTooSmall finds volumes that have no more room than the server may take for one thing alone, by its own limit: the disk is full before the server heeds that.
func diskTooSmall(s *subject) []Spot {
	program, _ := s.Recognised(s.Set)
	claim, place := s.dataClaim()
	if program == nil || program.Own == nil || claim == nil || s.toldElsewhere() || s.unlimited(claim) {
		return nil
	}
	most, what, setting := program.Own.Room(s.Manifests.said(s.Set)), program.Own.What, program.Own.Setting
	if by, told := s.takes(); by == "maxmemory" && most > 0 && 2*told > most { // while the log is rewritten, the old one is there as well
		most, what, setting = 2*told, "its log and the rewritten log that replaces it", by
	}
	size := claim.Spec.Resources.Requests.Storage()
	if size.IsZero() || size.Value() > most {
		return nil
	}
	place.What = fmt.Sprintf("the volume %s has %s, but %s may use up to %s for %s (%s)", claim.Name, size, program.Name, resource.NewQuantity(most, resource.BinarySI), what, setting)
	if what == software.StaysFree {
		place.What = fmt.Sprintf("the volume %s has only %s, and %s needs %s to stay free (%s)", claim.Name, size, program.Name, resource.NewQuantity(most, resource.BinarySI), setting)
	}
	found := []Spot{place}
	if why := program.Own.Why; why != "" {
		found[0].Why, found[0].heed = why, growing
	} else if s.Stores() && identity.Replicas(s.StatefulSet) > 1 {
		found[0].Why = "The disk fills up before the server reaches its own limit, then all writes fail. Members with the same data fill up at about the same time."
	}
	return found
}

// KeepsFree reports whether a set's server takes no writes unless its volume gets more room than the claim asks for.
func (m *Manifests) KeepsFree(s *Set) bool {
	program, _ := m.Recognised(s)
	return program != nil && program.Own != nil && program.Own.Why != "" && diskTooSmall(&subject{s, m}) != nil
}

// boundless finds who makes directories that take whatever their file system does (rancher/local-path-provisioner: README.md, "The capacity limit will be ignored for now").
var boundless = lazy.Regexp(`local-path|hostpath|nfs|\befs\b|local-storage|^local(?: |$)|no-provisioner`)

// unlimited reports whether a claim may get more room than it asks for.
func (s *subject) unlimited(claim *corev1.PersistentVolumeClaim) bool {
	return boundless.MatchString(s.madeBy(claim)) || s.getsVolume(claim, func(v *corev1.PersistentVolume) bool {
		return v.Spec.HostPath != nil || v.Spec.Local != nil || v.Spec.NFS != nil
	})
}

// dataClaim is that of the data of a program that is recognised, and its place: a template of the set, or a claim of the manifests; nil if it is not known.
func (s *subject) dataClaim() (claim *corev1.PersistentVolumeClaim, place Spot) {
	if at := s.dataTemplate(); at >= 0 {
		return &s.Spec.VolumeClaimTemplates[at], Spot{Path: fmt.Sprintf("spec.volumeClaimTemplates[%d].spec.resources", at)}
	}
	if mount := s.dataMount(); mount != nil {
		claim = s.claimOf(mount)
	}
	if claim == nil {
		return nil, Spot{}
	}
	return claim, Spot{Path: "spec.resources", Object: "PersistentVolumeClaim " + trace.Name(claim.Namespace, claim.Name), In: s.manifestOf(claim),
		Why: "The disk fills up before the server reaches its own limit, then all writes fail. A Bound claim can grow if its StorageClass has allowVolumeExpansion."}
}

var (
	// unpurged finds settings of ZooKeeper with which it deletes nothing: an interval of 0, and how many snapshots it keeps when it does (apache/zookeeper: zookeeperAdmin.md,
	// autopurge.purgeInterval: "Set to a positive integer (1 and above) to enable the auto purging. Defaults to 0").
	unpurged = lazy.Regexp(`[\w.]*purge[\w.]*interval["']?[\s:=]+["']?0(?:["'\s]|$)|[\w.]*purge[\w.]*retain[\w.]*`)
	// uncompacted finds those of etcd with which it compacts nothing (etcd-io/website: content/en/docs/v3.5/op-guide/configuration.md, auto-compaction-retention: "0 means disable auto compaction").
	uncompacted = lazy.Regexp(`auto[-_]compaction[-_](?:mode["']?[\s:=]+\S+|retention["']?[\s:=]+["']?0[smh]?(?:["'\s]|$))`)
)

// neverPurged finds ZooKeeper that keeps all its snapshots and logs.
func neverPurged(s *subject) []Spot {
	program, _ := s.Recognised(s.Set)
	if program != nil && program.Name == "PostgreSQL" {
		return s.archivedBeside()
	}
	said := s.Manifests.said(s.Set)
	if program != nil && program.Name == "etcd" {
		return s.neverCompacted(said)
	}
	if program == nil || program.Name != "ZooKeeper" || !s.claims() || s.toldElsewhere() {
		return nil
	}
	// kow3ns/kubernetes-zookeeper: docker/scripts/start-zookeeper, create_config
	if strings.Contains(said, "start-zookeeper") && strings.Contains(said, "--purge_interval") && !strings.Contains(said, "zkcleanup") {
		found := one(s.container(), "--purge_interval does nothing: start-zookeeper misspells it as autopurge.purgeInteval, which ZooKeeper ignores", "")
		found[0].Why = "ZooKeeper never deletes old snapshots and logs, so the disk fills up, unless your image has fixed the typo (check its zoo.cfg). Run zkCleanup.sh to delete them manually."
		return found
	}
	if software.Mentions(unpurged.ReplaceAllString(said, ""), []string{"purge", "zkcleanup"}) {
		return nil
	}
	found := within(s.container(), MainContainer(s.Set).Name+" never deletes old snapshots and logs", "env:\n  - {name: ZOO_AUTOPURGE_PURGEINTERVAL, value: \"24\"}    # hours")
	if strings.Contains(MainContainer(s.Set).Image, "cp-zookeeper") { // confluentinc/kafka-images: zookeeper/include/etc/confluent/docker/zookeeper.properties.template
		found[0].YAML = "env:\n  - {name: ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL, value: \"24\"}    # hours"
	} else if strings.Contains(MainContainer(s.Set).Image, "bitnami") && !strings.Contains(said, "zoo.cfg") { // bitnami/containers: bitnami/zookeeper/README.md
		found[0].YAML = "env:\n  - {name: ZOO_AUTOPURGE_INTERVAL, value: \"24\"}    # hours"
	} else if !software.Official(MainContainer(s.Set).Image) || strings.Contains(said, "zoo.cfg") { // whose script writes that file only if it is not there
		found[0].What += ": set autopurge.purgeInterval=24 in its configuration to purge them daily"
		found[0].YAML, found[0].Unknown = "", "where its configuration is"
	}
	return found
}

var (
	// archives finds the directory into which PostgreSQL copies its log, and archiving whether it does (PostgreSQL documentation, "Continuous Archiving": nothing deletes what is there).
	archives  = lazy.Regexp(`archive_command\b[^\n]*\bcp\s+["']?%p["']?\s+["']?(/[^\s"'%]+)/%f`)
	archiving = lazy.Regexp(`archive_mode["']?\s*[=:]?\s*["']?(?:on|always)\b`)
	deleting  = lazy.Regexp(`(?m)^.*(?:pg_archivecleanup|-delete\b|\brm\b).*$`)
)

// archivedBeside finds PostgreSQL that does so on the volume of its data.
func (s *subject) archivedBeside() []Spot {
	said, mount := s.Manifests.said(s.Set), s.dataMount()
	to := archives.FindStringSubmatch(said)
	if to == nil || mount == nil || !archiving.MatchString(said) || slices.ContainsFunc(deleting.FindAllString(said, -1), func(line string) bool {
		return software.Mentions(line, []string{"pg_archivecleanup", path.Base(to[1]), "$"}) // a variable may have that directory
	}) || !strings.HasPrefix(to[1], strings.ToLower(strings.TrimSuffix(mount.MountPath, "/"))+"/") {
		return nil
	}
	found := within(s.container(), fmt.Sprintf("%s archives its log to %s, on its data volume, and nothing here cleans it up (archive_command)", MainContainer(s.Set).Name, to[1]), "")
	found[0].Why = "The disk fills up and PostgreSQL stops when it cannot write. An archive on that disk is also lost with the data."
	return found
}

// dataTemplate is the number of the claim template on which the data of a program lie that is recognised; -1 if that is not known.
func (s *subject) dataTemplate() int {
	if program, _ := s.Recognised(s.Set); program != nil && program.Data == "" && len(s.Spec.VolumeClaimTemplates) == 1 {
		return 0
	}
	mount := s.dataMount()
	return slices.IndexFunc(s.Spec.VolumeClaimTemplates, func(claim corev1.PersistentVolumeClaim) bool { return mount != nil && claim.Name == mount.Name })
}

// templates are the set's claim templates with a change in one of them, as YAML: a patch replaces the list.
func (s *subject) templates(at int, change func(*corev1.PersistentVolumeClaim)) string {
	type template struct {
		Metadata struct {
			Name        string            `json:"name"`
			Labels      map[string]string `json:"labels,omitempty"`
			Annotations map[string]string `json:"annotations,omitempty"`
		} `json:"metadata"`
		Spec corev1.PersistentVolumeClaimSpec `json:"spec"`
	}
	all := make([]template, len(s.Spec.VolumeClaimTemplates))
	for i := range all {
		claim := s.Spec.VolumeClaimTemplates[i].DeepCopy()
		if i == at {
			change(claim)
		}
		all[i].Metadata.Name, all[i].Metadata.Labels, all[i].Metadata.Annotations, all[i].Spec = claim.Name, claim.Labels, claim.Annotations, claim.Spec
	}
	return block(map[string]any{"volumeClaimTemplates": all})
}

// neverCompacted finds etcd whose database only grows: it keeps each revision until someone compacts them, as the API server of Kubernetes does (etcd-io/website: content/en/docs/v3.5/op-guide/maintenance.md,
// "History compaction" and "Space quota"). The old API (v2) keeps no revisions.
func (s *subject) neverCompacted(said string) []Spot {
	if !s.claims() || s.toldElsewhere() || s.toldInSecret() || s.Manifests.Scripted(s.Set) && !strings.Contains(MainContainer(s.Set).Image, "bitnami") || software.Mentions(uncompacted.ReplaceAllString(said, ""), []string{"compact", "config-file", "config_file", "enable-v2", "enable_v2"}) ||
		slices.ContainsFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool {
			template := templateOf(m.Object)
			return template != nil && strings.Contains(string(written(&template.Spec)), "apiserver")
		}) {
		return nil
	}
	found := within(s.container(), "etcd keeps all old revisions unless a client compacts them", "env:\n  - {name: ETCD_AUTO_COMPACTION_RETENTION, value: \"1\"}    # hours")
	if uncompacted.MatchString(said) { // it refuses a setting that it is given both as a flag and as a variable
		found[0].What, found[0].YAML = found[0].What+": set auto-compaction-retention above 0", ""
	}
	found[0].Why = "Its database grows with every write. At 2 GB, the default quota, etcd refuses all further writes."
	return found
}
