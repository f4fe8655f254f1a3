package operated

import (
	"fmt"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/words"
)

// cloudNativePG follows cloudnative-pg/cloudnative-pg: api/v1/cluster_types.go, pkg/specs/pods.go and pkg/specs/poddisruptionbudget.go.
var cloudNativePG = Operator{Name: "CloudNativePG", Group: "postgresql.cnpg.io", Kind: "Cluster", Companions: []string{"ScheduledBackup"},
	OwnsPods: true, Upgrades: true, preset: "cloudnative-pg", read: readCloudNativePG}

const cnpgCluster = "cnpg.io/cluster"

func readCloudNativePG(d *Database, spec field) {
	own := labels{cnpgCluster: d.Name, "cnpg.io/podRole": "instance"}
	m := d.members(d.Name, d.Name+"-any", spec.get("instances"), 1, own, server{"postgres", spec.get("imageName").text("ghcr.io/cloudnative-pg/postgresql:18"), "postgres", 5432})
	m.Set.Spec.Ordinals, m.Prefix, d.Deletion = &appsv1.StatefulSetOrdinals{Start: 1}, "pgdata-", "Its claims are deleted with it."
	storage := spec.get("storage")
	m.claim("pgdata", "/var/lib/postgresql/data", storage.get("pvcTemplate"), storage.get("size"), storage.get("storageClass"), "")
	m.tell("PGDATA", "/var/lib/postgresql/data/pgdata")
	cnpgPods(m, spec, own)
	cnpgReplication(d, m, spec)
	cnpgUpdates(d, spec)
	cnpgShutdown(d, spec)
	d.OnLocalDisks = cnpgLocalDisks(m, storage.get("storageClass"))
	d.peers(d.Name+"-any", 5432, own)
	d.service(d.Name+"-rw", 5432, role(own, "primary"))
	d.service(d.Name+"-ro", 5432, role(own, "replica"))
	cnpgBudgets(d, m, spec, own)
	cnpgBackups(d, m, spec)
	m.fence(spec.meta().get("annotations").key("cnpg.io/fencedInstances"))
	hibernation := spec.meta().get("annotations").key("cnpg.io/hibernation")
	m.stop(hibernation, hibernation.text("") == "on")
}

func cnpgPods(m *Members, spec field, own labels) {
	c, probes := m.server(), spec.get("probes")
	m.label(spec.get("inheritedMetadata.labels"))
	spec.get("resources").into(&c.Resources)
	m.unrequested(spec.get("resources"))
	m.grace(spec.get("stopDelay").number(1800))
	c.StartupProbe = probe(http(8000, "/startupz"), timing{0, 10, 5, (spec.get("startDelay").number(3600) + 9) / 10}, probes.get("startup"))
	c.LivenessProbe = probe(http(8000, "/healthz"), timing{0, 10, 5, (spec.get("livenessProbeTimeout").number(30) + 9) / 10}, probes.get("liveness"))
	c.ReadinessProbe = probe(http(8000, "/readyz"), timing{0, 10, 5, 3}, probes.get("readiness"))

	affinity := spec.get("affinity")
	m.place(spec, "topologySpreadConstraints", "priorityClassName")
	m.place(affinity, "nodeSelector", "tolerations")
	affinity.get("nodeAffinity").into(&m.affinity().NodeAffinity)
	affinity.get("additionalPodAffinity").into(&m.affinity().PodAffinity)
	affinity.get("additionalPodAntiAffinity").into(&m.affinity().PodAntiAffinity)
	topology, required := affinity.get("topologyKey").text(corev1.LabelHostname), affinity.get("podAntiAffinityType").text("") == "required"
	fix := Finding{Into: affinity.path, YAML: "podAntiAffinityType: required"}
	if affinity.get("enablePodAntiAffinity").on(true) {
		m.avoid(own, topology, required)
	} else {
		fix.YAML = "enablePodAntiAffinity: true\n" + fix.YAML
	}
	if topology != corev1.LabelHostname { // there may be fewer zones than instances
		fix = Finding{}
	}
	m.unspread(affinity, fix)
}

// cnpgReplication follows docs/src/replication.md, and the checks of internal/webhook/v1/cluster_webhook.go.
func cnpgReplication(d *Database, m *Members, spec field) {
	synchronous, most := spec.get("postgresql.synchronous"), spec.get("maxSyncReplicas")
	number := synchronous.get("number").or(most)
	standbys, outside := number.number(0), len(synchronous.get("standbyNamesPre").texts())+len(synchronous.get("standbyNamesPost").texts())
	required := synchronous.get("dataDurability").text("required") == "required"
	if least := spec.get("minSyncReplicas").number(0); !synchronous.has() {
		if required = least > 0; required && standbys < m.pods() {
			standbys = min(least, standbys) // a write never waits for more when replicas are away
		}
	}
	if synchronous.get("method").text(""); standbys > 0 && standbys >= m.pods()+outside {
		m.refused(number, number.says(standbys)+", and "+m.count.says(m.pods()), "CloudNativePG rejects a cluster with fewer replicas than each write has to wait for.")
	}
	m.Runs, m.Shrinks = fmt.Sprintf("cloudnative-pg,failoverDelay=%ds", spec.get("failoverDelay").number(0)), standbys < m.pods()-1 || standbys == 0
	switch standbys = min(standbys, m.pods()-1); {
	case standbys > 0 && required:
		m.Runs += fmt.Sprintf(",replication=sync,syncReplicas=%d", standbys+1)
		if standbys == m.pods()-1 {
			m.find(number, Finding{Rule: "waits-for-all", What: number.says(number.number(0)) + ", so each write waits for every replica",
				Why: "Writes stop whenever one replica is away: in every update and drain. Add an instance.", Into: spec.path, YAML: fmt.Sprintf("instances: %d", m.pods()+1)})
		}
	case standbys > 0:
		m.Runs += ",replication=semiSync"
		d.assume("a write to %s waits for one replica, and for none once that has not answered for 10 s", d)
	case m.pods() > 2:
		m.find(synchronous, Finding{Rule: "async-replication", What: synchronous.path + " is not set", Why: asyncWhy, Heed: asyncHeed + cnpgSince, Into: "spec.postgresql", YAML: cnpgSynchronous})
	case m.pods() == 2:
		m.find(synchronous, Finding{Rule: "async-replication", What: synchronous.path + " is not set", Why: asyncWhy + " With a third instance, writes go on while one replica is away.",
			Heed: asyncHeed + cnpgSince, Into: spec.path, YAML: cnpgThree})
	}
	if replica := spec.node.Get("replica"); replica.TextAt("enabled") == "true" || replica.Get("primary") != nil {
		d.assume("%s takes writes in the drills, although spec.replica may make it a copy of another cluster", d)
	}
}

const (
	cnpgSynchronous = "synchronous: {method: any, number: 1}"
	cnpgThree       = "instances: 3\npostgresql:\n  " + cnpgSynchronous
	cnpgSince       = " The field synchronous needs CloudNativePG 1.24."
)

// cnpgUpdates follows docs/src/rolling_update.md and instance_manager.md.
func cnpgUpdates(d *Database, spec field) {
	supervised := spec.get("primaryUpdateStrategy").text("") == "supervised"
	if spec.get("primaryUpdateMethod").text("") == "switchover" || supervised {
		d.options = append(d.options, "updates: switchover")
	}
	if supervised {
		d.assume("someone switches the primary of %s over at the end of each update, as spec.primaryUpdateStrategy asks", d)
	}
	if !spec.get("probes.liveness.isolationCheck.enabled").on(true) {
		d.options = append(d.options, "isolation: false")
	}
}

// cnpgBudgets follows docs/src/kubernetes_upgrade.md, and reconcilePodDisruptionBudget in internal/controller/cluster_create.go.
func cnpgBudgets(d *Database, m *Members, spec field, own labels) {
	enabled, one := spec.get("enablePDB"), Finding{Heed: asyncHeed + cnpgSince, Into: spec.path, YAML: cnpgThree}
	if spec.get("postgresql.synchronous").has() || spec.get("maxSyncReplicas").number(0) > 0 { // the operator rejects the two together
		one.Heed, one.YAML = "", "instances: 3"
	}
	window := cnpgWindow(d, spec.get("nodeMaintenanceWindow"))
	if enabled.on(true) && (!window || m.pods() > 1) {
		d.budget(d.Name+"-primary", role(own, "primary"), atLeast(1))
		one.Severity, one.What = must, ", and the operator's budget never lets the primary be evicted"
		one.Why = "kubectl drain never finishes on its node, and no replica can take over. If one instance is enough, set enablePDB: false instead, and accept an outage in each drain."
	}
	switch n := m.pods(); {
	case n == 1:
		m.alone(one)
	case !enabled.on(true):
		m.find(enabled, Finding{Rule: "no-budget", What: enabled.says(false), Into: spec.path, YAML: "enablePDB: true"})
	case n >= 3 && !window:
		d.budget(d.Name, role(own, "replica"), atLeast(n-2))
	}
}

// cnpgWindow reports whether a maintenance window lifts budgets.
func cnpgWindow(d *Database, window field) bool {
	open := window.get("inProgress").on(false)
	if !open {
		return false
	}
	if window.node.TextAt("reusePVC") == "false" { // it stays unread, so that a change to it is named
		d.Warnings = append(d.Warnings, window.get("reusePVC").problem("reusePVC: false is not simulated: an evicted instance keeps its claim here, whereas CloudNativePG clones a new one", ""))
		return false
	}
	return window.get("reusePVC").on(true)
}

// cnpgShutdown notes the smart shutdown, which is not simulated (pkg/management/postgres/instance.go:TryShuttingDownSmartFast).
func cnpgShutdown(d *Database, spec field) {
	seconds, err := strconv.Atoi(spec.node.TextAt("smartShutdownTimeout")) // it stays unread, so that a change to it is named
	if err != nil {
		seconds = 180
	}
	if seconds > 0 && seconds < spec.get("stopDelay").number(1800) {
		d.Lingers = seconds
		d.assume("no session stays open when a pod of %s is deleted; if one does, as in a connection pool, PostgreSQL refuses new connections "+
			"for up to %d s before it stops: lower spec.smartShutdownTimeout to shorten that", d, seconds)
	}
}

// cnpgLocalDisks returns what to say if the volumes are node-local disks (docs/src/kubernetes_upgrade.md, and destroy in kubectl-plugin.md).
func cnpgLocalDisks(m *Members, class field) *Finding {
	is := &Finding{In: class.root, Path: class.path, What: "the only copy of its data is on one node's disk",
		Why:  "While that node is down, the instance cannot run anywhere else. If the disk is lost, so is the data.",
		Heed: "Keep backups elsewhere, or choose a StorageClass with network storage."}
	if m.pods() > 1 {
		is.What = "the volume of each instance is on one node's disk"
		is.Why = "An instance cannot move to another node. If its node is replaced, it stays Pending, and a budget can block the next drain."
		is.Heed = "After each node that you replace, remove its instance with kubectl cnpg destroy, and wait until the operator has cloned a new one. Or choose a StorageClass with network storage."
	}
	return is
}

// cnpgSchedule notes a schedule that was written for cron. The operator's parser, robfig/cron 1, begins with the seconds and does without the day of the
// week. With a number in the third of five fields, the author may have known that.
func cnpgSchedule(m *Members, spec field) {
	at := spec.get("schedule")
	fields := strings.Fields(at.text(""))
	if len(fields) != 5 || fields[2] != "*" {
		return
	}
	effect := "Its second field counts minutes, not hours: backups start every hour or more often."
	if fields[1] == "*" {
		effect = "Its second field counts minutes, not hours: backups start every minute or more often."
	}
	if fields[4] != "*" {
		effect = "Its second field counts minutes, and its last one months, not days of the week."
	}
	m.find(at, Finding{Rule: "schedule-fields", What: at.path + " " + words.Quoted(at.text("")) + " has five fields, but CloudNativePG reads the first as seconds", Why: effect,
		Into: spec.path, YAML: fmt.Sprintf("schedule: %q", "0 "+strings.Join(fields, " "))})
}
