package rules

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"

	"statefulsim/controller/identity"
	"statefulsim/controller/lazy"
	"statefulsim/controller/volumebinding/pv"
	"statefulsim/controller/words"
	"statefulsim/scenarios"
	"statefulsim/sim/check/software"
)

func oneReplica(s *subject) []Spot {
	if twin := noTwin(s); twin != nil {
		return twin
	}
	if !s.Stores() || identity.Replicas(s.StatefulSet) != 1 {
		return nil
	}
	// More of what does not replicate would be separate databases, and more followers do not take over.
	program, kind := s.Manifests.Recognised(s.Set)
	if kind == software.Alone || kind == software.Unrelieved || len(s.Manifests.Ensemble(s.Set)) > 1 {
		return nil
	}
	if slices.ContainsFunc(s.Manifests.Sets, func(other Set) bool { return s.Manifests.source(&other) == s.StatefulSet }) {
		return nil // the others are in a set of their own
	}
	spots := one("spec.replicas", "there is one replica", "replicas: 3")
	if program != nil && !kind.Registers && !s.seeded() {
		spots[0].Unknown = "how more members of " + program.Name + " find each other"
	}
	more, several := *s.Set, int32(3)
	more.StatefulSet, more.Replicas = s.DeepCopy(), int(several)
	more.Spec.Replicas = &several
	_, then := s.Manifests.Recognised(&more)
	_, claim, _ := s.bound()
	switch {
	case kind == software.Volumes:
		spots[0].YAML += "    # with -defaultReplication=001 on the master: otherwise each file has one copy and goes down with its server"
	case s.oneIdentity(&more) != "":
		spots[0].YAML, spots[0].Unknown, spots[0].What = "", "", "there is one replica, and "+s.oneIdentity(&more)
	case s.added(int(several)) != "":
		spots[0].YAML, spots[0].Unknown = spots[0].YAML+s.added(int(several)), ""
	case program != nil && (!s.Manifests.joins(s.Set) || then == software.Alone || !slices.Contains([]string{"", s.Manifests.Fails(s.Set)}, s.Manifests.Fails(&more))):
		spots[0].YAML, spots[0].What = "", "there is one replica; more would be separate until you configure peer discovery"
		switch {
		case program.Name == software.Vault && then == software.Alone: // https://openbao.org/docs/configuration/storage/filesystem/
			spots[0].What = "there is one replica; more would be separate until their storage is raft or Consul"
		case s.toldElsewhere(), then != software.Alone && meeting.MatchString(s.serverTold()): // what else each broker needs of its own is not known
			spots[0].What, spots[0].Unknown = "there is one replica", ""
		}
	case program != nil && program.Name == "ZooKeeper" && s.listedAlone():
		spots[0].YAML, spots[0].What = "", "there is one replica; add more to its server list first"
	case s.readySealed():
		spots[0].YAML, spots[0].What = "", "there is one replica; more would count as Ready while still sealed: first remove sealedcode and uninitcode from the readinessProbe"
	case claim != "":
		spots[0].YAML, spots[0].What = "", "there is one replica; more would each need their own claim (volumeClaimTemplates) instead of "+claim
	case program != nil && !kind.Stateless && copiedAsTold[program.Name] != told{}:
		spots[0].YAML += "    # " + copiedAsTold[program.Name].how
		spots[0].Unknown = "which " + copiedAsTold[program.Name].what + " have fewer copies"
	case kind.Queued() && software.Mentions(s.Manifests.said(s.Set), []string{"ha-mode"}) && !software.Since(MainContainer(s.Set).Image, "4"): // a policy may mirror classic queues, too
	case kind.Queued():
		spots[0].YAML += "    # with quorum queues: a classic queue lives on one member and goes down with it"
		spots[0].Unknown = "which queues to redeclare as quorum queues (x-queue-type)"
	}
	if service, outside := s.toAnyone(); service != "" && outside && spots[0].YAML != "" {
		spots[0].YAML, spots[0].Unknown = "", ""
		spots[0].What = "there is one replica; with more, external clients of the Service " + service + " would reach members that refuse writes, so each member needs its own Service"
	} else if service != "" && spots[0].YAML != "" {
		spots[0].heed = "A client that knows only the Service " + service + " may then reach a member that refuses writes, unless its connection string has replicaSet=…"
	}
	if program != nil && program.Name == "ZooKeeper" { // https://github.com/bitnami/charts/issues/32542
		spots[0].heed = "Add one member at a time: two empty members outvote the one with the data."
	}
	return spots
}

// toAnyone is a Service by which clients of MongoDB reach any of its members, of which only the primary writes; "" if there is none. Those in the cluster learn the names of all from the one that they
// reach (MongoDB manual, "Connection Strings", replicaSet and directConnection). outside tells that they may come from where DNS does not know these.
func (s *subject) toAnyone() (name string, outside bool) {
	if program := ProgramOf(MainContainer(s.Set)); program == nil || program.Name != software.MongoDB {
		return "", false
	}
	for _, m := range s.Manifests.Objects {
		service, is := m.Object.(*corev1.Service)
		if !is || !s.toAny(service) {
			continue
		}
		if name = service.Name; fromOutside(service) {
			return name, true
		}
	}
	return name, false
}

// toAny reports whether a Service with an address leads its clients to any pod of the set.
func (s *subject) toAny(service *corev1.Service) bool {
	return service.Spec.ClusterIP != corev1.ClusterIPNone && Selects(service, s.Set, "") && service.Spec.Selector[appsv1.StatefulSetPodNameLabel] == "" && s.Manifests.ForClients(service)
}

// fromOutside reports whether clients of a Service may stand outside the cluster.
func fromOutside(service *corev1.Service) bool {
	return service.Spec.Type == corev1.ServiceTypeLoadBalancer || service.Spec.Type == corev1.ServiceTypeNodePort || len(service.Spec.ExternalIPs) > 0
}

// told is how to have more copies of some data.
type told struct{ what, how string }

// copiedAsTold are programs whose data have as many copies as is said of them, however many members there are
// (https://cassandra.apache.org/doc/latest/cassandra/overview/faq/index.html#can-change-replication-factor, https://docs.nats.io/nats-concepts/jetstream/streams, Replicas).
var copiedAsTold = map[string]told{
	"Cassandra": {"keyspaces", "then ALTER KEYSPACE with replication_factor 3 and run nodetool repair -full: a row with one copy goes down with its member"},
	"ScyllaDB":  {"keyspaces", "with replication_factor 3 for each keyspace: a row with one copy goes down with its member"},
	"NATS":      {"streams", "then nats stream edit --replicas=3: a stream with one copy goes down with its member"},
}

// seeding finds settings with members through which a new one finds all others.
var seeding = lazy.Regexp(`seeds?\b|seed_hosts|\broutes\b`)

// seeded reports whether more members of the set would be told such ones, by the Service that governs it.
func (s *subject) seeded() bool {
	return seeding.MatchString(s.Manifests.said(s.Set)) && s.Manifests.gatheredBy(s.Set, s.Spec.ServiceName)
}

// meeting finds where brokers of Kafka meet each other (apache/kafka: docs/ops.html).
var meeting = lazy.Regexp(`zookeeper[._]connect\b|quorum[._](?:voters|bootstrap[._]servers)\b`)

// listed finds the members that ZooKeeper is told, and scripts that write the list: in place of its own address a member may have 0.0.0.0.
var listed = lazy.Regexp(`\bserver\.(?:([0-9]+)|\$[^=\s]*=[^0])`)

// listedAlone reports whether the only member of ZooKeeper is configured with itself alone. One that does not find its number in the list ends at once (apache/zookeeper: QuorumPeer.java, start).
func (s *subject) listedAlone() bool {
	told := map[string]bool{}
	for _, found := range listed.FindAllStringSubmatch(s.Manifests.said(s.Set), -1) {
		told[found[1]] = true
	}
	return len(told) == 1 && !told[""] || oneServer.MatchString(s.Manifests.said(s.Set))
}

// oneServer finds the list of Confluent's image with a single member (docs.confluent.io: Docker Image Configuration Reference, ZooKeeper).
var oneServer = lazy.Regexp(`(?m)\bzookeeper_servers[=:"'\s]+[^\s"';]+;?["']?$`)

// readySealed reports whether the readinessProbe of a Vault succeeds while this is sealed (https://developer.hashicorp.com/vault/api-docs/system/health).
func (s *subject) readySealed() bool {
	p := MainContainer(s.Set).ReadinessProbe
	return p != nil && p.HTTPGet != nil && strings.Contains(p.HTTPGet.Path, "/sys/health") && sealedReady.MatchString(p.HTTPGet.Path)
}

var sealedReady = lazy.Regexp(`(?:sealed|uninit)code=[23][0-9][0-9]`)

func evenReplicas(s *subject) []Spot {
	n := identity.Replicas(s.StatefulSet)
	if len(s.Manifests.Ensemble(s.Set)) > 1 {
		return s.twoElect() // what counts is how many members there are altogether
	}
	program, kind := s.Manifests.Recognised(s.Set)
	oneDecides := n == 2 && program != nil && !kind.Votes && !s.toldElsewhere() && program.OneDecides(MainContainer(s.Set).Image, s.Manifests.said(s.Set))
	controllers := n == 2 && program != nil && program.Name == "Kafka" && kind != software.Alone && s.opensLate() // which are the brokers themselves
	queues := n == 2 && program != nil && program.Name == "RabbitMQ" && kind != software.Alone
	if !s.Votes() || n%2 != 0 || program != nil && !kind.Votes && !oneDecides && !controllers && !queues {
		return nil
	}
	found := one("spec.replicas", fmt.Sprintf("there are %d replicas", n), fmt.Sprintf("replicas: %d", n+1))
	if program != nil {
		found[0].Unknown = "how one more member of " + program.Name + " joins the others"
		joined := slices.ContainsFunc(s.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return manages(&c, program) })
		if how := s.added(n + 1); how != "" || joined {
			found[0].YAML, found[0].Unknown = found[0].YAML+how, ""
		} else if !s.Manifests.joins(s.Set) {
			found[0].YAML = ""
			found[0].What += "; a new member first has to be configured to join them"
		} else if next := identity.PodName(s.StatefulSet, identity.Start(s.StatefulSet)+n); strings.Contains(s.Manifests.said(s.Set), strings.ToLower(next)) {
			found[0].Unknown = "" // they know it already
		}
	}
	if n == 2 {
		found[0].Severity, found[0].Why = Must, "With two members, both must agree: whenever one is down, even for a restart, nothing can be written."
	}
	if n == 2 && kind.Votes && kind.FirstBegins { // MySQL manual, "Group Membership"; Galera documentation, "Weighted Quorum"
		found[0].Why = "A member that stops cleanly gives up its vote. If one of the two is lost, the other has no majority and nothing can be written."
	}
	if controllers { // apache/kafka: docs/ops.html, "Controllers"
		found[0].Why = "Both are controllers, and a majority of two is two: whenever one is down, even for a restart, no partition gets a new leader and the other cannot restart."
	}
	if queues { // https://www.rabbitmq.com/docs/clustering#node-count
		found[0].Severity, found[0].Why = Should, "One of two nodes is not a majority: while one is down, even for a restart, quorum queues accept no messages."
	}
	if oneDecides {
		found[0].Why = "While one of the two is down, there may be no master, so nothing can be written."
	}
	if counted := fmt.Sprintf("--servers=%d", n); found[0].YAML != "" && software.Mentions(s.Manifests.said(s.Set), []string{counted}) { // kubernetes-retired/contrib statefulsets/zookeeper/start-zookeeper
		found[0].YAML += fmt.Sprintf("    # and --servers=%d in the command", n+1)
	} else if n > 2 && found[0].YAML != "" && !strings.Contains(found[0].YAML, "#") {
		found[0].YAML += fmt.Sprintf("    # or %d, once the others no longer count the last member", n-1)
	}
	return found
}

func onDelete(s *subject) []Spot {
	if s.Spec.UpdateStrategy.Type != appsv1.OnDeleteStatefulSetStrategyType || leavesUpdates(s.Manifest) { // the latter is told with the apiVersion
		return nil
	}
	return one("spec.updateStrategy.type", "the pods are updated only when someone deletes them", "type: RollingUpdate")
}

// oldTemplate finds ordered sets whose pods are made from the old template until a rollout has come to them, even those that are recreated meanwhile: that
// is so without a rollingUpdate (pkg/controller/statefulset/stateful_set_utils.go:newVersionedStatefulSetPod). How many of them there are is told by status.currentReplicas, which no longer counts a
// pod that ends: a single one is made from the new template.
func oldTemplate(s *subject) []Spot {
	strategy := s.Spec.UpdateStrategy
	if identity.Replicas(s.StatefulSet) < 2 || strategy.Type != appsv1.RollingUpdateStatefulSetStrategyType || strategy.RollingUpdate != nil || s.Spec.PodManagementPolicy == appsv1.ParallelPodManagement {
		return nil
	}
	return within("spec.updateStrategy", "the updateStrategy has a type but no rollingUpdate", "rollingUpdate: {partition: 0}")
}

func partitionLeft(s *subject) []Spot {
	r := s.Spec.UpdateStrategy.RollingUpdate
	if r == nil || r.Partition == nil || *r.Partition == 0 {
		return nil
	}
	return one("spec.updateStrategy.rollingUpdate.partition", fmt.Sprintf("ordinals below %d are not updated", *r.Partition), "partition: 0")
}

func claimsDeleted(s *subject) (spots []Spot) {
	policy := s.Spec.PersistentVolumeClaimRetentionPolicy
	if policy == nil || len(s.Spec.VolumeClaimTemplates) == 0 || s.Manifests.KeepsNothing(s.Set) {
		return nil
	}
	if policy.WhenDeleted == appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
		spots = append(spots, Spot{Path: "spec.persistentVolumeClaimRetentionPolicy.whenDeleted", What: "the claims are deleted with the set", YAML: "whenDeleted: Retain", Why: "If someone deletes the set by mistake, its data is deleted."})
	}
	if policy.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
		spots = append(spots, Spot{Path: "spec.persistentVolumeClaimRetentionPolicy.whenScaled", What: "the claims are deleted when the set is scaled down", YAML: "whenScaled: Retain", Why: "If someone scales the set down by mistake, the removed pods' data is deleted."})
	}
	return spots
}

// manifestOf is where an object of the manifests stands.
func (s *subject) manifestOf(object scenarios.Object) scenarios.Manifest {
	return s.Manifests.Objects[slices.IndexFunc(s.Manifests.Objects, func(m scenarios.Manifest) bool { return m.Object == object })]
}

// autoscaled finds sets whose replicas are set by both their manifest and an autoscaler. Taken out of a manifest that was applied before, the line would
// fall back to its default, 1
// (kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/#migrating-deployments-and-statefulsets-to-horizontal-autoscaling).
func autoscaled(s *subject) []Spot {
	if s.Spec.Replicas == nil || !slices.Contains(s.Manifests.Autoscaled, s.Namespace+"/"+s.Name) || scaledApart(s) != nil {
		return nil
	}
	for _, m := range s.Manifests.Objects {
		if hpa, is := m.Object.(*autoscalingv2.HorizontalPodAutoscaler); is && hpa.Namespace == s.Namespace && hpa.Spec.ScaleTargetRef.Kind == "StatefulSet" && hpa.Spec.ScaleTargetRef.Name == s.Name && hpa.Spec.MaxReplicas <= *s.Spec.Replicas {
			return nil // it never makes more pods, so an apply deletes none
		}
	}
	return one("spec.replicas", fmt.Sprintf("the manifest says %s, but a HorizontalPodAutoscaler scales the set", words.Plural(int(*s.Spec.Replicas), "1 replica", fmt.Sprintf("%d replicas", *s.Spec.Replicas))), "replicas: null    # remove the line, but before you apply that: kubectl apply edit-last-applied statefulset/"+s.Name+s.flag())
}

// sharedFiles finds provisioners of file systems in the network, which have no zone, and of disks that each node of a usual cluster reaches: those of Ceph and Longhorn, those of
// DigitalOcean and Linode, which belong to a region, and the directories of minikube.
var sharedFiles = lazy.Regexp(`nfs|\bnas|efs|file|cephfs|glusterfs|smb|\brbd\b|longhorn|dobs\.csi|linodebs|minikube-hostpath`)

func immediateBinding(s *subject) (spots []Spot) {
	for _, template := range s.Spec.VolumeClaimTemplates {
		for _, m := range s.Manifests.Objects {
			class, is := m.Object.(*storagev1.StorageClass)
			if !is || class.Name != pv.ClassOf(&template) {
				continue
			}
			if anywhere := sharedFiles.MatchString(class.Provisioner) || slices.ContainsFunc(class.MountOptions, func(o string) bool { return strings.HasPrefix(o, "vers=") || strings.HasPrefix(o, "nfsvers=") }); anywhere {
				continue
			}
			if mode := class.VolumeBindingMode; mode == nil || *mode == storagev1.VolumeBindingImmediate {
				spots = append(spots, Spot{Path: "volumeBindingMode", What: fmt.Sprintf("the volumes for the claims %s of %s are provisioned before their pods are scheduled", template.Name, s.Name),
					YAML: "volumeBindingMode: WaitForFirstConsumer", Object: "StorageClass " + class.Name, In: m})
			}
		}
	}
	return spots
}
