package operated

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
)

// Finding is something to change in a resource.
type Finding struct {
	Rule     string // the id of the advice of sim check
	Severity string // "" is that of the rule
	What     string // a clause that names the field
	Why      string // sentences; "" are those of the rule
	Heed     string // what to see to before the change

	In   *source.Node // the object to change
	Path string
	Set  string // whose drills show it

	Into, YAML string // the mapping that takes some fields, and these; or only YAML, for an object. "" if the change is not safe, or takes a decision
	Unknown    string // what only the owner knows, as a clause, if the YAML must not be applied without that
	Supposes   string // an option of the process that stands for a change without YAML
}

// The severities of advice.
const (
	must   = "must"
	should = "should"
	could  = "could"
)

// find adds a finding about a field. A patch cannot change one entry of a list in a custom resource, so there is no YAML for those.
func (m *Members) find(at field, is Finding) {
	if is.In, is.Path, is.Set = at.root, at.path, m.Set.Name; strings.Contains(is.Into, "[") {
		is.Into, is.YAML = "", ""
	}
	is.What = words.Printable(is.What)
	if !slices.ContainsFunc(at.d.Findings, func(f Finding) bool { return f.Rule == is.Rule && f.In == is.In && f.Path == is.Path }) {
		at.d.Findings = append(at.d.Findings, is)
	}
}

// says returns a clause about a field and its value, which is the default if the field is absent.
func (f field) says(value any) string {
	if !f.has() {
		return fmt.Sprintf("%s is not set, which means %v", f.path, value)
	}
	return fmt.Sprintf("%s is %v", f.path, value)
}

// refused notes that the operator does not accept a value.
func (m *Members) refused(at field, what, why string) {
	m.find(at, Finding{Rule: "operator-refuses", What: what, Why: why + " The drills ran as if it were accepted."})
}

// alone notes a database of one member.
func (m *Members) alone(is Finding) {
	is.Rule, is.What = "one-replica", m.count.says(1)+is.What
	m.find(m.count, is)
}

// ephemeral notes members whose data goes with their pods. No YAML is offered: operators do not change the kind of storage in place.
func (m *Members) ephemeral(at field, what, fix string) {
	m.find(at, Finding{Rule: "no-data-volume", What: what + ", so the data of " + m.Set.Name + " is in an emptyDir",
		Why: "A pod loses its data whenever it is replaced: in every update and drain. " + fix})
}

// unrequested notes a server that requests no memory. at is where it would.
func (m *Members) unrequested(at field) {
	if asks := m.server().Resources; asks.Requests.Memory().IsZero() && asks.Limits.Memory().IsZero() {
		m.find(at, Finding{Rule: "no-requests", What: at.path + " requests no memory for the pods of " + m.Set.Name,
			Why: "They are among the first to be evicted when a node runs low on memory. Set requests for memory and CPU from what the database uses."})
	}
}

// unspread notes members that may share a node: as a should, or as a could if they prefer not to. Without YAML, the Heed of is may say what to do, as a clause.
func (m *Members) unspread(at field, is Finding) {
	pod := m.pod()
	var anti corev1.PodAntiAffinity
	if pod.Affinity != nil && pod.Affinity.PodAntiAffinity != nil {
		anti = *pod.Affinity.PodAntiAffinity
	}
	strict := slices.ContainsFunc(pod.TopologySpreadConstraints, func(c corev1.TopologySpreadConstraint) bool { return c.WhenUnsatisfiable == corev1.DoNotSchedule })
	if m.pods() < 2 || strict || anti.RequiredDuringSchedulingIgnoredDuringExecution != nil {
		return
	}
	is.Rule, is.What = "no-spread", cmp.Or(is.What, "nothing in "+at.path+" keeps the pods of "+m.Set.Name+" on different nodes")
	if anti.PreferredDuringSchedulingIgnoredDuringExecution != nil || pod.TopologySpreadConstraints != nil {
		is.Severity, is.What = could, "the pods of "+m.Set.Name+" only prefer to run apart: "+at.path+" does not require it"
	}
	needs := fmt.Sprintf("%d nodes can run these pods and reach their volumes", m.pods())
	if is.YAML != "" && !strings.Contains(is.Into, "[") { // a rule that the nodes cannot meet takes a member away
		is.Unknown = "whether " + needs
	} else {
		is.Heed = cmp.Or(is.Heed, "Add a required podAntiAffinity for "+corev1.LabelHostname) + ", if " + needs + "."
	}
	is.Why = "Pods that share a node are lost together."
	m.find(at, is)
}

// apart returns the finding that adds a required anti-affinity to the field affinity of a mapping.
func apart(in field, of labels) Finding {
	return Finding{Into: in.path, YAML: "affinity:\n  podAntiAffinity:\n    requiredDuringSchedulingIgnoredDuringExecution:\n    - topologyKey: kubernetes.io/hostname\n" +
		"      labelSelector: {matchLabels: " + inLine(of) + "}"}
}

func inLine(of labels) string {
	var pairs []string
	for _, key := range slices.Sorted(maps.Keys(of)) {
		pairs = append(pairs, key+": "+source.Scalar(of[key]))
	}
	return "{" + strings.Join(pairs, ", ") + "}"
}

// voters notes a number of voting members that tolerates no more failures than a smaller one. fix says how to get three.
func voters(all []*Members, are, fix string) {
	switch n := podsOf(all); {
	case n == 2:
		all[0].find(all[0].count, Finding{Rule: "even-replicas", Severity: must, What: all[0].count.path + " gives the cluster 2 " + are,
			Why: "A majority of two is both, so the loss of either can stop the cluster. " + fix})
	case n > 2 && n%2 == 0:
		all[0].find(all[0].count, Finding{Rule: "even-replicas", Severity: could, What: fmt.Sprintf("%s gives the cluster %d %s", all[0].count.path, n, are),
			Why: fmt.Sprintf("They tolerate no more failures than %d do.", n-1)})
	}
}

// judgeBudget notes a budget in the resource that lets no pod go, or so many that the others have no majority.
func (m *Members) judgeBudget(at field, spec policyv1.PodDisruptionBudgetSpec, pods, voters int) {
	switch n := spares(spec, pods); {
	case pods > 0 && n <= 0:
		m.find(at, Finding{Rule: "budget-blocks", What: at.path + " allows no disruption", Why: "kubectl drain never finishes on a node with one of these pods. Let one pod go at a time."})
	case voters >= 3 && n > (voters-1)/2:
		m.find(at, Finding{Rule: "budget-loses-quorum", What: fmt.Sprintf("%s lets %d pods be evicted at once, and %d of the %d that vote must stay", at.path, n, voters/2+1, voters),
			Why: "Two simultaneous drains, as in a cluster upgrade, can stop all writes. Let one pod go at a time."})
	}
}

// unsaved notes a database without a backup.
func (m *Members) unsaved(at field, what, fix string) {
	m.lacksBackup(at, Finding{What: what, Why: fix})
}

// lacksBackup is unsaved for a finding that may have YAML. Its Why is the fix.
func (m *Members) lacksBackup(at field, is Finding) {
	at.d.Backup.Says = "If the volumes are lost, nothing in these files restores the data: " + words.Printable(is.What) + "."
	is.Rule, is.Why = "no-backup", "Replicas copy every mistake, so only a backup brings lost data back. "+is.Why
	m.find(at, is)
}

// saved notes a schedule of backups. since says what becomes of later writes.
func (d *Database) saved(by field, schedule, since string) {
	d.Backup = Backup{Title(by.root), fmt.Sprintf("%s takes a backup on the schedule %s. %s sim has not tried a restore.", d.Operator.Name, words.Quoted(schedule), since)}
}

const laterLost = "Writes since the last backup are lost with the volumes."

// fiveFields reports whether a schedule has no field for seconds, and notes it if it has. in is the mapping with the schedule under key.
func (m *Members) fiveFields(in field, key, effect string) bool {
	at := in.key(key)
	fields := strings.Fields(at.text(""))
	if len(fields) != 6 || strings.Contains(fields[0], "TZ=") {
		return true
	}
	five := strings.Join(fields[1:], " ")
	what := fmt.Sprintf("%s %s has six fields, but %s takes five", at.path, words.Quoted(at.text("")), at.d.Operator.Name)
	m.find(at, Finding{Rule: "schedule-fields", Severity: must, What: what, Why: effect + " Without the field for seconds it is " + words.Quoted(five) + ".",
		Into: in.path, YAML: fmt.Sprintf("%s: %q", key, five)})
	if at.d.Backup.By == "" {
		at.d.Backup.Says = "No backup is taken: " + words.Printable(what) + "."
	}
	return false
}

// asyncWhy is the reason for synchronous replication, and asyncHeed its price.
const (
	asyncWhy  = "The primary acknowledges a write before any replica has it. A failover loses the writes that had not arrived."
	asyncHeed = "With synchronous replication, each commit waits for a replica."
)
