package clients

import (
	"fmt"
	"regexp"
	"strings"

	"statefulsim/conformance/served"
)

// settled waits until a set has n pods, all of them ready and up to date.
func (s *session) settled(set string, n int) {
	s.Helper()
	s.kubectl("rollout status sts/"+set, timeout)
	s.kubectl(fmt.Sprintf("wait sts/%s --for=jsonpath={.status.replicas}=%d", set, n), timeout)
	s.has(s.kubectl("get sts "+set), fmt.Sprintf(`^%s +%d/%[2]d `, set, n))
}

// watched waits until the watch has shown that pods of these ordinals were deleted and added, in this order and no others.
func (s *session) watched(want string) {
	s.Helper()
	row := regexp.MustCompile(`(?m)^(ADDED|DELETED) +mysql-(\d) .*\n`)
	var got string
	served.Until(s.T, "the watch shows "+want, func() (string, bool) {
		var seen []string
		for _, found := range row.FindAllStringSubmatch(s.watch.Output()[s.read:], -1) {
			seen = append(seen, map[string]string{"ADDED": "+", "DELETED": "-"}[found[1]]+found[2])
		}
		got = strings.Join(seen, " ")
		return s.watch.Output(), len(got) >= len(want)
	})
	s.equal(got, want)
	s.read = strings.LastIndex(s.watch.Output(), "\n") + 1
}

func (s *session) version() {
	s.has(s.kubectl("version"), `^Server Version: v1\.37\.\d+`)
}

func (s *session) apply() {
	s.has(s.kubectl("apply -f", mysql), `\A(\S+ created\n){7}\z`)
}

func (s *session) rolloutStatus() {
	s.has(s.kubectl("rollout status sts/mysql", timeout), "roll out complete|rolling update complete")
}

// startWatch leaves a watch running. The commands up to drain check what it shows.
func (s *session) startWatch() {
	s.watch = served.Background(s.whole, s.command("kubectl", "get pods -w --output-watch-events"))
	s.watched("+0 +1 +2")
}

func (s *session) getAll() {
	s.has(s.kubectl("get all -o wide"),
		`^(pod/mysql-\d +1/1 +Running +0 +\S+ +[\d.]+ +node-[abc]-[12] .*\n){3}`,
		`^(service/mysql\S* +ClusterIP .* app.kubernetes.io/name=mysql.*\n){3}`,
		`^statefulset.apps/mysql +3/3 +\S+ +mysql +mysql:8.4$`)
}

func (s *session) describe() {
	s.has(s.kubectl("describe pod mysql-0"),
		`^  ContainersReady +True`, `ClaimName: +data-mysql-0`, `Normal +Scheduled .*default-scheduler`, `Normal +Started .*kubelet`)
}

func (s *session) explain() {
	s.has(s.kubectl("explain sts.spec.updateStrategy"),
		`^FIELD: updateStrategy <StatefulSetUpdateStrategy>`, `^DESCRIPTION:\n +\w+`, `rollingUpdate\s+<RollingUpdateStatefulSetStrategy>`)
}

func (s *session) scale() {
	s.has(s.kubectl("scale sts mysql --replicas=4"), "mysql scaled")
	s.settled("mysql", 4)
	s.watched("+3")
}

// setImage stays within 8.4: MySQL would not start on the data of a later series after the undo.
func (s *session) setImage() {
	s.has(s.kubectl("set image sts/mysql mysql=mysql:8.4.7"), "mysql image updated")
	s.rolledTo("mysql:8.4.7")
}

func (s *session) undo() {
	s.has(s.kubectl("rollout undo sts/mysql"), "mysql rolled back")
	s.rolledTo("mysql:8.4")
}

func (s *session) rolledTo(image string) {
	s.Helper()
	s.settled("mysql", 4)
	s.watched("-3 +3 -2 +2 -1 +1 -0 +0")
	s.equal(s.field("pods", ".items[*].spec.containers[0].image"), strings.TrimSpace(strings.Repeat(image+" ", 4)))
}

func (s *session) deletePod() {
	claim := s.field("pvc data-mysql-1", ".metadata.uid")
	s.has(s.kubectl("delete pod mysql-1", timeout), `"mysql-1" deleted`)
	s.watched("-1 +1")
	s.kubectl("wait pod/mysql-1 --for=condition=Ready", timeout)
	s.has(s.field("pod mysql-1", ".spec.volumes[*].persistentVolumeClaim.claimName"), "^data-mysql-1$")
	s.equal(s.field("pvc data-mysql-1", ".metadata.uid"), claim)
}

func (s *session) drain() {
	node := s.field("pod mysql-0", ".spec.nodeName")
	s.kubectl("wait pdb/mysql --for=jsonpath={.status.disruptionsAllowed}=1", timeout)
	s.has(s.kubectl("drain --ignore-daemonsets", node, timeout), "pod/mysql-0 evicted", node+" drained")
	s.has(s.kubectl("get node", node), "Ready,SchedulingDisabled")
	s.watched("-0 +0")
	s.has(s.watch.Output(), `^MODIFIED +mysql-0 +1/1 +Terminating`, `^MODIFIED +mysql-0 +0/1 +ContainerCreating`)
	s.kubectl("uncordon", node) // the other node of the volume's zone may have a pod of the set already
	s.kubectl("wait pod/mysql-0 --for=condition=Ready", timeout)
}

// withRoles waits until the role labels show one primary among n pods, and returns its name.
func (s *session) withRoles(n int) (primary string) {
	s.Helper()
	served.Until(s.T, "every pod has its role", func() (string, bool) {
		pods := s.kubectl("get pods -L role")
		found := regexp.MustCompile(`(?m)^(\S+) .* primary$`).FindAllStringSubmatch(pods, -1)
		if len(found) == 1 {
			primary = found[0][1]
		}
		return pods, len(found) == 1 && strings.Count(pods, " replica\n") == n-1
	})
	return primary
}

func (s *session) logs() {
	s.has(s.kubectl("logs mysql-0"), "(?i)start")
	s.has(s.kubectl("logs", s.withRoles(4)), "Leader")
}

func (s *session) jsonPatch() {
	s.has(s.kubectl(`patch sts mysql --type=json -p [{"op":"replace","path":"/spec/replicas","value":3}]`), "mysql patched")
	s.settled("mysql", 3)
}

func (s *session) patchScale() {
	s.has(s.kubectl(`patch sts mysql --subresource=scale --type=merge -p {"spec":{"replicas":2}}`), "mysql patched")
	s.settled("mysql", 2)
}

func (s *session) edit() {
	edit := s.command("kubectl", "edit sts mysql")
	edit.Env = append(edit.Env, "KUBE_EDITOR=sed -i.old /revisionHistoryLimit/s/10/5/")
	s.has(s.must(edit), "mysql edited")
	s.equal(s.field("sts mysql", ".spec.revisionHistoryLimit"), "5")
}

func (s *session) applyServerSide() {
	s.has(s.refused("apply --server-side --field-manager=other -f", mysql), `conflicts? with "kubectl-patch" with subresource "scale" using apps/v1:\s+(- )?\.spec\.replicas`)
	s.equal(s.field("sts mysql", ".spec.replicas"), "2")
	s.has(s.kubectl("apply --server-side --field-manager=other --force-conflicts -f", mysql), `\A(\S+ serverside-applied\n){7}\z`)
	s.settled("mysql", 3)
}

func (s *session) dryRun() {
	before := s.field("sts mysql", "['metadata.generation', 'spec.replicas']")
	s.has(s.kubectl("apply --dry-run=server -f", s.changed("replicas: 2")), `^statefulset.apps/mysql configured \(server dry run\)`)
	s.equal(s.field("sts mysql", "['metadata.generation', 'spec.replicas']"), before)
}

func (s *session) unknownField() {
	s.has(s.refused("apply -f", s.changed("replicaz: 3")), `unknown field "spec.replicaz"`)
}

func (s *session) pages() {
	want := strings.Replace("pod/mysql-0\npod/mysql-1\npod/mysql-2\n", "pod/"+s.withRoles(3)+"\n", "", 1)
	s.equal(s.kubectl("get pods --chunk-size=1 -l role=replica -o name"), want)
}
