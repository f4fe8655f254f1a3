package why_test

import (
	"strings"
	"testing"

	"statefulsim/sim/why"
	"statefulsim/sim/why/cure"
)

// An init container that waits says for what, and why that does not come.
func TestWaits(t *testing.T) {
	const db = "- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}"
	wait := func(command string) string {
		return `initContainers: [{name: wait, image: "busybox:1", command: [sh, -c, "until ` + command + `; do sleep 2; done"]}]`
	}
	for _, c := range []struct {
		name    string
		setting setting
		want    expected
	}{
		{"its own Service, which names Ready pods alone", setting{publish: "false", pod: wait("nslookup web")},
			expected{"Pod web-0", "Init:0/1", "each waits for the other", "", "", `"publishNotReadyAddresses":true`}},
		{"the next pod", setting{pod: wait("nslookup web-1.web")},
			expected{"Pod web-0", "Init:0/1", "the set creates web-1 only when web-0 is Ready", "", "", "podManagementPolicy: Parallel"}},
		{"its own port", setting{pod: wait("nc -z web 80")},
			expected{"Pod web-0", "Init:0/1", "the set waits for its own pods", "", "", "remove wait from the template"}},
		{"its own port, with files for others", setting{pod: strings.Replace(wait("nc -z web 80"), "name: wait,", "name: wait, volumeMounts: [{name: conf, mountPath: /conf}],", 1) + "\n        volumes: [{name: conf, emptyDir: {}}]"},
			expected{"Pod web-0", "Init:0/1", "the set waits for its own pods", "", "", "make wait skip that wait in the first pod"}},
		{"its own name, which DNS remembers not to know", setting{cluster: "dns: {ttl: 300s, negative: 300s}", process: "{process: plain, waits: {web: [web-0.web]}}"},
			expected{"Pod web-0", "Running, not Ready", "That negative answer is cached for 5 min", "DNS is queried again", "", "denial in the cache block of CoreDNS's Corefile"}},
		{"a Service without pods", setting{more: db, pod: wait("nc -z db 5432")},
			expected{"Pod web-0", "Init:0/1", "selects no pod (app=db)", "", "", "start the workload behind Service db"}},
		{"a server that was scaled to 0", setting{replicas: "1", pod: wait("nc -z db 5432"), more: strings.Replace(db, "{app: db}", "{app: db, role: primary}", 1) + `
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}}}`,
			steps: "{at: 1ms, name: saved, kubectl: scale sts/db --replicas=0}, {at: 30s, kubectl: delete pod web-0}"},
			expected{"Pod web-0", "Init:0/1", "because StatefulSet db is scaled to 0", "", "the step saved", "kubectl scale statefulset db --replicas=2"}},
		{"a port that the Service does not have", setting{more: db, pod: wait("nc -z db 3306")},
			expected{"Pod web-0", "Init:0/1", "has no port 3306, only 5432", "", "", "correct the port"}},
		{"a Service that was deleted", setting{more: db, pod: wait("nc -z db 5432"), steps: "{at: 1ms, name: oops, kubectl: delete service db}"},
			expected{"Pod web-0", "Init:0/1", "There is no Service db in namespace default", "", "the step oops", "kubectl apply -f service-db.yaml"}},
		{"a server that does not get Ready", setting{pod: wait("nc -z db 5432"), more: db + `
- {apiVersion: v1, kind: Pod, metadata: {name: db, labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", resources: {requests: {cpu: "100"}}}]}}`},
			expected{"Pod web-0", "Init:0/1", "No pod behind Service db is Ready", "a pod behind Service db is Ready", "", "find out why db is not serving"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := c.setting.run(t)
			requireFinding(t, why.At(rec, rec.Virtual), c.want)
		})
	}
}

// The name of a pod is in DNS only below one Service, and only if something creates the pod.
func TestNoSuchPodInDNS(t *testing.T) {
	const server = `
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}
- {apiVersion: v1, kind: Service, metadata: {name: others}, spec: {clusterIP: None, selector: {app: others}, ports: [{port: 5432}]}}
- {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 1, serviceName: $name, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", ports: [{containerPort: 5432}]}]}}}}`
	const peers = `
- {apiVersion: v1, kind: Service, metadata: {name: peers}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 5432}]}}`
	for _, c := range []struct {
		name, waits, service, more, rule, cure string
	}{
		{"the set has another serviceName, and no such Service is there", "db-0.db", "release", "", `The subdomain of db-0 is "release", not "db"`,
			"kubectl delete statefulset db --cascade=orphan && kubectl create -f db-new.yaml && kubectl delete pod db-0   # tried: web-0 is Ready"},
		{"the set's names are below another Service", "db-0.db", "peers", peers, `The subdomain of db-0 is "peers", not "db"`,
			`"command":["sh","-c","until nc -z db-0.peers 5432; do sleep 2; done"]}]}}}}' && kubectl delete pod web-0   # tried: web-0 is Ready`},
		{"the Service does not select the pod", "db-0.others", "db", "", "only for the pods that the Service selects (app=others). db-0 is not one of them",
			`until nc -z db-0.db 5432`},
		{"the set has fewer pods", "db-1.db", "db", "", "There is no pod db-1: StatefulSet db has 1 replicas", "kubectl scale statefulset db --replicas=2   # tried: web-0 is Ready"},
		{"nothing creates the pod", "pg-0.db", "db", "", "There is no pod pg-0 and no StatefulSet that would create it", "correct the name in the command of wait"},
	} {
		t.Run(c.name, func(t *testing.T) {
			pod := `initContainers: [{name: wait, image: "busybox:1", command: [sh, -c, "until nc -z ` + c.waits + ` 5432; do sleep 2; done"]}]`
			rec := setting{replicas: "1", pod: pod, more: strings.Replace(server, "$name", c.service, 1) + c.more}.run(t)
			findings := cure.Prove(t.Context(), rec, rec.Virtual, why.At(rec, rec.Virtual))
			requireFinding(t, findings, expected{"Pod web-0", "Init:0/1", c.rule, "", "", c.cure})
		})
	}
}
