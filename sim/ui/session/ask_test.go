package session

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/trace"
	"statefulsim/sim/ui/command"
	"statefulsim/sim/view/inspect"
	"statefulsim/sim/view/story"
)

// crashWith runs primary-crash with further steps.
func crashWith(t *testing.T, steps ...string) *story.Story {
	s, err := scenarios.Single(scenarios.Load("primary-crash", scenarios.Choice{}))
	require.NoError(t, err)
	for _, text := range steps {
		more, err := scenarios.ParseStep(s, text)
		require.NoError(t, err)
		s.Steps = append(s.Steps, more...)
	}
	rec, err := sim.Run(t.Context(), s, sim.Options{Seed: 1})
	require.NoError(t, err)
	return story.Of(rec)
}

// asked returns the answer to a line, or what is wrong with it.
func asked(t *testing.T, s *story.Story, at time.Duration, line string) string {
	r, is, err := command.ParseRequest(line, inspect.Thing{}, s.At(at), s.Rec.Scenario)
	assert.True(t, is, line)
	if err != nil {
		return err.Error()
	}
	assert.NoError(t, command.Check(line), line)
	return strings.Join(Answer(s.Rec, at, &r), "\n")
}

func TestLinesThatOnlyReadAreAnswered(t *testing.T) {
	s := crashWith(t, "{at: 100s, for: 5s, stop: kube-apiserver}")
	const at, all = 70 * time.Second, "get pods,sts,ep,pvc,nodes -o yaml"
	before := asked(t, s, at, all)
	for line, want := range map[string]string{
		"get pods":                                         `^NAME +READY.*\nmysql-0 +1/1 +Running`,
		"pods":                                             `IP +NODE +ROLE\nmysql-0 .* node-b +primary\n`,
		"k -n default get sts -o name":                     `^statefulset.apps/mysql$`,
		"kubectl get po -l role=primary -o name":           `^pod/mysql-0$`,
		"get pods -A -w --show-labels for 5s":              `default +mysql-0 .*role=primary`,
		"get pods --sort-by=spec.nodeName -oname":          `^pod/mysql-2\npod/mysql-0`,
		"get pods -o jsonpath='{.items[*].spec.nodeName}'": `^node-b node-c node-a$`,
		"get all":                                `service/mysql-primary`,
		"get mysql-0 -o json":                    `"kind": "Pod"`,
		"get pod nobody":                         `NotFound`,
		"get endpoints mysql-primary":            `mysql-primary +[0-9.]+:3306\S* +70s`,
		"get events":                             `^LAST SEEN +TYPE +REASON +OBJECT +MESSAGE\n`,
		"events":                                 `Normal +Scheduled +pod/mysql-2`,
		"events --for=sts/mysql --types=Normal":  `^LAST.*(\n.*statefulset/mysql.*)+$`,
		"events mysql-0":                         `^Events:`,
		"describe pods -l role=replica":          `(?s)^Name: +mysql-1.*Name: +mysql-2`,
		"describe pv":                            `Claim Ref`,
		"describe ep mysql":                      `Subsets`,
		"describe pod mysql-9":                   `no pod is named`,
		"logs sts/mysql --tail 1":                `^#.*mysql-0.*\n\n.*$`,
		"logs -l role=replica":                   `(?s)^#[^,]*mysql-1.*#[^,]*mysql-2`,
		"logs mysql-0 --tail=few":                `not a number`,
		"rollout status mysql":                   `complete`,
		"rollout history sts/mysql":              `REVISION`,
		"wait pod/mysql-0 --for=condition=Ready": `condition met`,
		"wait pod/mysql-0 --for=delete":          `Still waiting`,
		"api-resources":                          `statefulsets +sts`,
		"config get-contexts":                    `CURRENT`,
		"delete pod mysql-0 --dry-run=server":    `deleted.*\(server dry run\)`,
		"drain node-a --dry-run=client":          `cordoned \(dry run\)`,
		"scale mysql 7 --dry-run -o yaml":        `replicas: 7`,
		"scale mysql 7 --dry-run=maybe":          `use client, server or none`,
		"apply -f a.yaml --dry-run":              `files cannot be read here`,
	} {
		assert.Regexp(t, want, asked(t, s, at, line), line)
	}
	require.Contains(t, asked(t, s, at, "logs -p mysql-0"), "not found")
	require.Regexp(t, `\n +76\.7.*$`, asked(t, s, 99*time.Second, "logs -p mysql-0"), "it ends with the crash")
	require.Equal(t, before, asked(t, s, at, all))
	require.Equal(t, "pod/mysql-2", asked(t, s, 99*time.Second, "get pods -l role=primary -o name"))
	require.Contains(t, asked(t, s, 101*time.Second, "get pods"), "refused")
}

func TestStepsListEndpointsAndEvents(t *testing.T) {
	s := crashWith(t, "{name: once, at: 70s, kubectl: 'get endpoints,events'}",
		"{name: watch, at: 70s, for: 30s, kubectl: get ep mysql-primary -w --no-headers}")
	printed := map[string][]string{}
	for _, e := range s.Rec.Events {
		if e.Verb == trace.VerbPrint {
			printed[e.Name] = append(printed[e.Name], e.Detail)
		}
	}
	require.Equal(t, asked(t, s, 70*time.Second, "get endpoints,events"), strings.Join(printed["once"], "\n"))
	watched := printed["watch"]
	require.NotEqual(t, strings.Fields(watched[0])[1], strings.Fields(watched[len(watched)-1])[1], "the primary's address")
	require.Less(t, len(watched), 6, "only changes are printed")
}

func TestReadOnlyLinesAreStepsOnlyInLinksOrBeforeACommand(t *testing.T) {
	s := crashWith(t)
	steps := func(text string, stored bool) int {
		m, err := New(s.Rec.Scenario).Read(s.World(), Line{Text: text, At: 70 * time.Second, Stored: stored})
		require.NoError(t, err)
		return len(m.Commands)
	}
	require.Zero(t, steps("rollout status mysql", false))
	require.Equal(t, 1, steps("get pods", true))
	require.Equal(t, 3, steps("scale mysql 4 && rollout status mysql && scale mysql 3", false))
}

func TestRefusalsSayWhatToTypeInstead(t *testing.T) {
	s := crashWith(t)
	for line, want := range map[string]string{
		"set resources sts mysql --limits=memory=1Gi": "edit KIND NAME or patch",
		"set selector svc mysql a=b":                  "edit KIND NAME or patch",
		`patch sts mysql -p {"spec":{"replicas":5}}`:  "single quotes",
		"get pods|grep mysql":                         "| does not work: type the command alone",
		"get pods > file":                             "> does not work: type the command alone",
		"logs mysql-0 >file":                          "> does not work: type the command alone",
	} {
		_, err := New(s.Rec.Scenario).Read(s.World(), Line{Text: line, At: 70 * time.Second})
		assert.ErrorContains(t, err, want, line)
	}
}

func TestHealOffersOnlyWhatIsUnderWay(t *testing.T) {
	s := crashWith(t, "{name: once, at: 65s, kubectl: cordon node-a}",
		"{name: watch, at: 65s, for: 5s, kubectl: get pods -w}")
	offered := func(at time.Duration) []string { return command.Complete("heal ", s.At(at), s.Rec.Scenario) }
	require.Equal(t, []string{"heal all"}, offered(64*time.Second))
	require.Equal(t, []string{"heal all", "heal watch"}, offered(66*time.Second))
	require.Equal(t, []string{"heal all"}, offered(71*time.Second))
}

func TestLogsAreThoseOfTheCurrentPod(t *testing.T) {
	s := crashWith(t, "{at: 65s, kubectl: delete pod mysql-2}")
	require.Equal(t, 1, strings.Count(asked(t, s, s.Rec.Virtual, "logs mysql-2"), "starts container"))
}
