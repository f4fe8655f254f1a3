package world

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/record"
	"statefulsim/sim/trace"
)

// awaiting has a set whose pods begin with an init container that waits, and a database that starts later.
const awaiting = `manifests:
- {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: None, selector: {app: web}, ports: [{port: 80}]}}
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 5432}]}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: db}
  spec:
    replicas: 0
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1"}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: web}
  spec:
    serviceName: web
    selector: {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        initContainers: [{name: wait, image: "busybox:1", command: [sh, -c, "COMMAND"]}]
        containers: [{name: web, image: "web:1", readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}}]
steps:
`

// awaited runs awaiting with this command. The database starts after a minute.
func awaited(t *testing.T, command string, steps ...string) *record.Recording {
	t.Helper()
	return faulty(t, strings.Replace(awaiting, "COMMAND", command, 1), "200s", append(steps, "{at: 60s, kubectl: scale deployment db --replicas=1}")...)
}

const untilConnected = "until nc -z db 5432; do sleep 2; done"

// served returns when the pod web-0 first became Ready, in seconds, or 0 if it never did.
func served(rec *record.Recording) float64 {
	ready := matching(rec, func(e *trace.Event) bool {
		return e.Name == "web-0" && e.Verb == trace.VerbUpdate && e.Reason == trace.ReasonReady
	})
	if len(ready) == 0 {
		return 0
	}
	return ready[0].At.Seconds()
}

func ends(rec *record.Recording, verb string) int {
	return len(matching(rec, func(e *trace.Event) bool { return e.Name == "web-0/wait" && e.Verb == verb }))
}

// An init container ends when what its command waits for is available. Targets that are not simulated are always available, and so is the
// name of a Service with a clusterIP.
func TestWaits(t *testing.T) {
	for command, want := range map[string]struct{ least, most float64 }{
		untilConnected:                                 {60, 75},
		"until nslookup db; do sleep 2; done":          {1, 20},
		"until nslookup example.com; do sleep 2; done": {1, 20},
		"until nc -z mail 25; do sleep 2; done":        {1, 20},
		"until nc -z db 5433; do sleep 2; done":        {0, 0},
		"until nslookup web; do sleep 2; done":         {0, 0},
		"until nslookup web-0.web; do sleep 2; done":   {0, 0},
	} {
		at := served(awaited(t, command))
		require.GreaterOrEqual(t, at, want.least, command)
		require.LessOrEqual(t, at, want.most, command)
	}
}

// The scenario has priority over the command. A main container can wait too.
func TestSaidWaits(t *testing.T) {
	const later = "{at: 60s, kubectl: scale deployment db --replicas=1}"
	world := strings.Replace(awaiting, "COMMAND", untilConnected, 1)
	require.Less(t, served(faulty(t, "runs: {web: {waits: {wait: []}}}\n"+world, "100s", later)), 20.0)
	require.Greater(t, served(faulty(t, "runs: {web: {waits: {wait: [], web: 'db:5432'}}}\n"+world, "100s", later)), 60.0)
}

// A program that gives up fails, and the kubelet restarts its container with a back-off.
func TestWaitGivesUp(t *testing.T) {
	rec := awaited(t, "wait-for-it -t 10 db:5432")
	require.Greater(t, served(rec), 60.0)
	require.Greater(t, ends(rec, trace.VerbStart), 2)
}

// Container faults also affect a container that waits.
func TestFaultsOfAWait(t *testing.T) {
	rec := awaited(t, untilConnected, "{at: 30s, kill: {target: web-0, container: wait}}")
	require.Equal(t, 2, ends(rec, trace.VerbStart), "the kubelet restarts it")
	require.Greater(t, served(rec), 60.0)

	rec = awaited(t, untilConnected, "{at: 30s, for: 70s, hang: {target: web-0, container: wait}}")
	require.Greater(t, served(rec), 100.0, "it continues with the process")

	rec = awaited(t, untilConnected, `{at: 1ms, for: 80s, failPull: "busybox:*"}`)
	require.Greater(t, served(rec), 80.0)

	rec = awaited(t, untilConnected, "{at: 50s, for: 60s, partition: {from: the node of web-0, to: everything else}}")
	require.Greater(t, served(rec), 110.0, "it cannot connect during the fault")
}

// A shell that is the first process of its container ignores SIGTERM.
func TestWaitIsKilled(t *testing.T) {
	rec := awaited(t, untilConnected, "{at: 20s, kubectl: delete pod web-0 --wait=false}")
	kill := matching(rec, func(e *trace.Event) bool { return e.Name == "web-0/wait" && e.Verb == trace.VerbKill })
	require.Len(t, kill, 1)
	require.InDelta(t, (50 * time.Second).Seconds(), kill[0].At.Seconds(), 1, "its grace period of 30 s")
}

// A wait behind a condition that sim cannot decide does not hold the pod up, and the run says so.
func TestUnknownWaitIsTold(t *testing.T) {
	rec := awaited(t, "am-i-first || "+untilConnected)
	require.InDelta(t, 10, served(rec), 9)
	require.Len(t, matching(rec, func(e *trace.Event) bool {
		skipped, _ := e.Data.(trace.Skipped)
		return strings.HasPrefix(skipped.Why, "waiting for db:5432 is not simulated")
	}), 1)
}

// The reader and the runner both find a script in a projected volume.
func TestWaitInProjectedScript(t *testing.T) {
	world := strings.Replace(awaiting, "COMMAND", "true", 1)
	world = strings.Replace(world, "steps:\n", `- {apiVersion: v1, kind: ConfigMap, metadata: {name: tools}, data: {first: "`+
		untilConnected+`"}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: setup}
  spec:
    template:
      spec:
        restartPolicy: Never
        volumes: [{name: all, projected: {sources: [{configMap: {name: tools, items: [{key: first, path: bin/go}]}}]}}]
        containers: [{name: go, image: "busybox:1", command: [sh, /all/bin/go], volumeMounts: [{name: all, mountPath: /all}]}]
steps:
`, 1)
	rec := faulty(t, world, "100s", "{at: 60s, kubectl: scale deployment db --replicas=1}")
	events := matching(rec, func(e *trace.Event) bool { return strings.HasSuffix(e.Name, "/go") })
	require.Greater(t, events[len(events)-1].At, time.Minute)
	for _, e := range events {
		skipped, _ := e.Data.(trace.Skipped)
		require.Empty(t, skipped.Script)
	}
}
