package tui

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/describe"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// database returns the story of three members of a kind.
func database(t *testing.T, kind, steps string) *story.Story {
	s, err := scenarios.Parse("db.yaml", []byte(`for: 100s
manifests:
- {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: db}, ports: [{port: 80}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    replicas: 3
    serviceName: db
    podManagementPolicy: Parallel
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "db:1", volumeMounts: [{name: data, mountPath: /data}]}]}}
    volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
runs: {db: `+kind+`}
steps: [`+steps+`]`), nil)
	require.NoError(t, err)
	return story.Of(simulate(t, s))
}

func shown(draw painter, v *view) string {
	return strings.Join(strings.Fields(ansi.Strip(strings.Join(draw(v, 100, 30).lines, " "))), " ")
}

// The pane, the inspector and describe show a member of any kind by its own role, and the pane shows one that is down.
func TestEveryKindHasItsPane(t *testing.T) {
	for _, kind := range lang.ProcessKinds {
		if !story.Reports(lang.DefaultProcess(kind.Name)) {
			continue
		}
		t.Run(kind.Name, func(t *testing.T) {
			s := database(t, kind.Name, "{at: 90s, crashLoop: db-2}")
			first := inspect.Thing{Kind: "pod", Name: "db-0"}
			v := seenAt(s, 99*time.Second, first)
			role := v.scene.Groups[0].Peers[0].Role
			require.NotEmpty(t, role)
			copies, begins := "", role
			if kind.Divides { // the grid comes first, and may cut a long role
				copies, begins = `[◆●◐✗· ]+(leads \d+, keeps \d+|\d+ cop(y|ies) away) `, strings.Fields(role)[0]
			}
			require.Regexp(t, "db-0 "+copies+regexp.QuoteMeta(begins), shown(drawRaft, v))
			require.Regexp(t, "✗ db-2 "+copies+"down", shown(drawRaft, v))
			require.Contains(t, shown(drawRaft, v), " of 3 members serve")
			require.Contains(t, shown(drawInspector, v), role)
			require.Contains(t, strings.Join(describe.Object(s.Rec, v.at, first), "\n"), ":  "+role)
		})
	}
}

// A member's trouble is in the pane, and its remedy in the menu and the completions.
func TestTroubleOfMember(t *testing.T) {
	s := database(t, "etcd", "{at: 60s, kubectl: scale sts db --replicas=1}")
	require.Regexp(t, `db-\d leads in term \d+; 3 of 3 members serve, 2 must answer`, shown(drawRaft, seenAt(s, 50*time.Second, inspect.Thing{})))
	require.Regexp(t, `^db-\d leads in term \d+$`, seenAt(s, 50*time.Second, inspect.Thing{}).span(inspect.Thing{Kind: string(story.LeaderLane), Name: "db"}).Text)

	v := seenAt(s, 90*time.Second, inspect.Thing{})
	for _, text := range []string{"no leader in term", "does not serve: etcdserver: no leader", "does not hear from db-1, db-2"} {
		require.Contains(t, shown(drawRaft, v), text)
	}
	const line = "admin db-0 etcd --force-new-cluster"
	require.Contains(t, command.Menu(inspect.Thing{Kind: "pod", Name: "db-0"}, v.scene, s.Rec.Scenario), command.Choice{Title: "run what its database advises", Line: line})
	require.Contains(t, command.Complete("admin db-0 e", v.scene, s.Rec.Scenario), line)
	typed, err := command.Parse(`admin db-0 "SET a='b'"`, v.scene, s.Rec.Scenario)
	require.NoError(t, err)
	require.Equal(t, "SET a='b'", typed.Do.(scenarios.Admin).Command)
}
