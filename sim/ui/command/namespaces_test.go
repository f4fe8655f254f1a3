package command

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/fork"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

func withNamesakes(t *testing.T) (*story.Scene, *scenarios.Scenario) {
	s := fork.Named(scenario(t, "../../internal/world/testdata/namesakes.yaml"))
	return sceneOf(t, s, 70*time.Second), s
}

func TestNamesWithNamespaces(t *testing.T) {
	scene, s := withNamesakes(t)
	for _, c := range [][2]string{
		{"kill shop/mysql-2", "kill: shop/mysql-2"},
		{"kill default/mysql-2 mysql", "kill: {target: default/mysql-2, container: mysql}"},
		{"kill primary of shop/mysql", "kill: the primary of shop/mysql"},
		{"crash node of blog/mysql-0", "crash: the node of blog/mysql-0"},
		{"cut shop/mysql-0 from blog/mysql-0", "partition: {from: shop/mysql-0, to: blog/mysql-0}"},
		{"timers default/mysql apart", "timers: {set: default/mysql, how: apart}"},
		{"restart shop/mysql", "kubectl: rollout restart statefulset mysql -n shop"},
		{"scale shop/mysql 2", "kubectl: scale statefulset mysql --replicas=2 -n shop"},
		{"set image shop/mysql db:2", `kubectl: "set image statefulset mysql *=db:2 -n shop"`},
		{"delete pod/blog/mysql-1", "kubectl: delete pod/mysql-1 -n blog"},
		{"delete pvc blog/data-mysql-1", "kubectl: delete pvc data-mysql-1 -n blog"},
		{"delete mysql-1 -n blog", "kubectl: delete pod mysql-1 -n blog"},
		{"force-delete default/mysql-1", "kubectl: delete pod mysql-1 --grace-period=0 --force -n default"},
	} {
		d, err := Parse(c[0], scene, s)
		require.NoError(t, err, c[0])
		require.Equal(t, c[1], d.Do.String(), c[0])
	}
	for line, problem := range map[string]string{
		"kill the primary of blog/mysql":       `no StatefulSet with a primary is named "blog/mysql"`,
		"delete pod shop/mysql-9":              `no pod is named "mysql-9"`,
		"kill shpo/mysql-2":                    `did you mean "shop/mysql-2"?`,
		"delete pod shop/mysql-0 -n blog":      "names two namespaces",
		"delete pod shop/mysql-0 blog/mysql-0": "names two namespaces",
	} {
		_, err := Parse(line, scene, s)
		require.ErrorContains(t, err, problem, line)
	}
}

func TestAmbiguousNameIsAQuestion(t *testing.T) {
	scene, s := withNamesakes(t)
	for line, name := range map[string]string{
		"kill mysql-2": "mysql-2", "kill leader of mysql": "mysql", "crash the nodes of mysql": "mysql", "cut shop/mysql-0 and mysql-1": "mysql-1",
		"kill one of shop/mysql-0, mysql-1": "mysql-1", "timers mysql apart": "mysql", "admin mysql-0 status": "mysql-0", "restart mysql": "mysql",
		"kubectl delete pod mysql-0": "mysql-0", "scale mysql 1": "mysql", "delete pvc data-mysql-0": "data-mysql-0", "get service mysql": "mysql",
		"delete pdb mysql": "mysql",
	} {
		_, err := Parse(line, scene, s)
		var question *Ambiguous
		require.ErrorAs(t, err, &question, line)
		require.Equal(t, []string{"blog/" + name, "default/" + name, "shop/" + name}, question.Candidates, line)
	}
	_, _, err := ParseRequest("describe pod mysql-2", inspect.Thing{}, scene, s)
	require.EqualError(t, err, `3 namespaces have a Pod named "mysql-2": which one do you mean? blog/mysql-2, default/mysql-2, shop/mysql-2`)
	for line, name := range map[string]string{"logs mysql-2 -n shop": "shop/mysql-2", "why pod/default/mysql-2": "mysql-2", "events blog/mysql-2": "blog/mysql-2"} {
		r, _, err := ParseRequest(line, inspect.Thing{}, scene, s)
		require.NoError(t, err, line)
		require.Equal(t, inspect.Thing{Kind: "pod", Name: name}, r.About, line)
	}
}

func TestStoredLineKeepsItsMeaning(t *testing.T) {
	scene, s := withNamesakes(t)
	for line, step := range map[string]string{"kill mysql-2": "kill: mysql-2", "delete mysql-2": "kubectl: delete pod mysql-2"} {
		d, err := ParseStored(line, scene, s)
		require.NoError(t, err)
		require.Equal(t, step, d.Do.String())
	}
}

func TestCompletionAndMenusOfNamesakes(t *testing.T) {
	scene, s := withNamesakes(t)
	require.Equal(t, []string{"kill blog/mysql-2", "kill default/mysql-2", "kill shop/mysql-2"}, Suggest("kill mysql-2", scene, s))
	require.Equal(t, []string{"logs blog/mysql-2", "logs default/mysql-2", "logs shop/mysql-2"}, Suggest("logs mysql-2", scene, s))
	require.Equal(t, []string{"kill the primary of default/mysql", "kill the primary of shop/mysql"}, Suggest("kill the primary of m", scene, s))
	require.Contains(t, Suggest("scale shop/mysql ", scene, s), "scale shop/mysql --replicas=4")
	for _, on := range thingsOf(scene, s) {
		for _, c := range Menu(on, scene, s) {
			_, err := Parse(c.Line, scene, s)
			require.NoError(t, err, c.Line)
		}
	}
	require.Contains(t, Menu(inspect.Thing{Kind: "pod", Name: "mysql-1"}, scene, s), Choice{"kill its process", "kill default/mysql-1"})
	require.Contains(t, LinkMenu("mysql-1", "shop/mysql-1", scene, s), Choice{"cut it", "cut default/mysql-1 from shop/mysql-1"})
	set, _ := GroupOf(inspect.Thing{Kind: "pod", Name: "mysql-1"}, scene)
	require.Equal(t, "default/mysql", set)
}

// BenchmarkManyNamesakes completes and parses a line among 50,000 pods.
func BenchmarkManyNamesakes(b *testing.B) {
	scene, s := &story.Scene{}, &scenarios.Scenario{For: time.Minute}
	for i := range 50_000 {
		scene.Unbound = append(scene.Unbound, story.Pod{Namespace: fmt.Sprint("team-", i/10), Name: fmt.Sprint("mysql-", i%10)})
	}
	for b.Loop() {
		require.Len(b, Suggest("kill mysql-2", scene, s), 5000)
		_, err := Parse("kill mysql-2", scene, s)
		require.ErrorContains(b, err, "5000 namespaces")
	}
}
