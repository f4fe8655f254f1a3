package oncall

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	"statefulsim/sim"
	"statefulsim/sim/record"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/view/narration"
)

func begin(t *testing.T, number int) *Shift {
	t.Helper()
	in, err := Pick(number)
	require.NoError(t, err)
	runner := &sim.Runner{Seed: Seed}
	t.Cleanup(func() { assert.NoError(t, runner.Close()) })
	s, err := in.Begin(t.Context(), runner.Run)
	require.NoError(t, err)
	return s
}

func eachIncident(t *testing.T, test func(*testing.T, *Shift)) {
	for _, in := range All() {
		t.Run(in.ID, func(t *testing.T) { test(t, begin(t, in.Number)) })
	}
}

// someIncidents is eachIncident for slow tests.
func someIncidents(t *testing.T, test func(*testing.T, *Shift)) {
	for i, in := range All() {
		if heavy.Sample(i) {
			t.Run(in.ID, func(t *testing.T) { test(t, begin(t, in.Number)) })
		}
	}
}

// attempt types lines, and waits until the incident is repaired or the time is over.
func attempt(t *testing.T, s *Shift, limit time.Duration, lines ...string) *Shift {
	t.Helper()
	var err error
	for _, line := range lines {
		s, err = s.typeAfter(t.Context(), 5*time.Second, line)
		require.NoError(t, err, line)
	}
	for end := s.Elapsed() + limit; s.Elapsed() < end && !s.Health().Repaired(); {
		s, err = s.Wait(t.Context(), Hold-s.Health().For)
		require.NoError(t, err)
	}
	return s
}

func look(t *testing.T, s *Shift, line string) string {
	t.Helper()
	order, err := s.Read(line, nil)
	require.NoError(t, err, line)
	out := s.Look(order.Question)
	if onDeadNode := s.Incident.Number == 5 && order.Question.Word == "logs"; !onDeadNode {
		require.NoError(t, out.Err, line)
	}
	return strings.Join(out.Text(), "\n")
}

func checkEvidence(t *testing.T, s *Shift) {
	t.Helper()
	for _, e := range s.Incident.Evidence {
		if e.Command == "" {
			assert.ErrorContains(t, s.Client(0).Err, e.Shows)
		} else {
			const endOfWord = `[.,:;")]*(\s|,|$)` // mysql:8.4 is not mysql:8.4.99
			assert.Regexp(t, regexp.QuoteMeta(e.Shows)+endOfWord, look(t, s, e.Command))
		}
	}
}

func TestTheBestFixRepairs(t *testing.T) {
	eachIncident(t, func(t *testing.T, s *Shift) {
		assert.Zero(t, s.Health().For)
		onlyDegraded := s.Incident.Number == 4
		assert.Equal(t, onlyDegraded, s.Score().Downtime < 30*time.Second, "the page is about an outage")
		checkEvidence(t, s)
		best, err := s.Incident.Solve(t.Context(), s.simulate)
		require.NoError(t, err)
		score := best.Score()
		assert.Zero(t, score.Lost)
		assert.Greater(t, score.Took, Reaction)
		assert.Empty(t, best.Recording().Violations)
		for _, typed := range best.Transcript() {
			assert.False(t, typed.Failed, typed)
		}
		figure := narration.Of(best.story).Outcome.Figures[0].Value
		includesPauses := strings.HasSuffix(figure, "on and off")
		if score.Downtime > 0 && !includesPauses {
			assert.Contains(t, figure, words.Span(score.Downtime), "the terminal shows the same downtime")
		}
	})
}

// Ten minutes are beyond the eviction of pods and the longest back-off of a container.
func TestAnIncidentWaitsForASlowLearner(t *testing.T) {
	someIncidents(t, func(t *testing.T, s *Shift) {
		s = attempt(t, s, 10*time.Minute)
		require.False(t, s.Health().Repaired())
		checkEvidence(t, s)
		assert.True(t, attempt(t, s, 5*time.Minute, s.Incident.Fix...).Health().Repaired())
	})
}

func TestNothingGivesTheIncidentAway(t *testing.T) {
	const kinds = "pods,sts,svc,pvc,pv,nodes,netpol,quota,pdb"
	eachIncident(t, func(t *testing.T, s *Shift) {
		seen := s.Incident.Page.In("en")
		for _, line := range []string{"get " + kinds + " -o yaml", "describe " + kinds, "events", "logs -l !none"} {
			out := look(t, s, line)
			assert.Regexp(t, `(shop|kv|mysql|etcd)-0|big:10250`, out, line)
			seen += out
		}
		for _, begun := range []string{"", "h", "heal ", "k heal ", "boot ", "why ", "admin ", "delete "} {
			seen += strings.Join(s.Suggest(begun), "\n") + "\n"
		}
		secrets := []string{
			s.Incident.Scenario, s.Incident.ID, s.Incident.Title.In("en"), "\nheal", "\nwhy", "\ncrash", "\nMember ",
			"by the NetworkPolicy", "PowerLost", "power", "its limit is", "injected", " fault", "scenario", "too few replicas",
		}
		for _, step := range s.session.Base.Steps {
			if strings.ContainsAny(step.Name, "- ") { // single words such as "update" are Kubernetes' too
				secrets = append(secrets, step.Name)
			}
		}
		for _, secret := range secrets {
			assert.False(t, strings.Contains(seen, secret), secret)
		}
		assert.Empty(t, s.Transcript(), "the commands that caused it")
	})
}

func TestOnlyKubectlIsAllowed(t *testing.T) {
	s := begin(t, 5)
	for _, line := range []string{
		"why", "kubectl why", "heal", "heal all", "HEAL x", `"heal" x`, "k -n default heal x", "boot small-1", "for 5m",
		"crash big", "delete machine big", "cordon big && heal x", "--context x heal x", "kubectl", "",
	} {
		_, err := s.Read(line, nil)
		require.Error(t, err, line)
		assert.NotContains(t, err.Error(), "power-lost", line)
	}
	for _, line := range []string{"pods", "k get no", "kubectl -n default get pods", "edit sts mysql", "cordon big"} {
		_, err := s.Read(line, nil)
		assert.NoError(t, err, line)
	}
	assert.Contains(t, look(t, s, "logs mysql-0"), "i/o timeout", "the log is on the dead node")
}

func TestHidingTheSymptomIsNoRepair(t *testing.T) {
	for line, number := range map[string]int{
		"scale sts mysql --replicas=0":      4,
		"scale sts mysql --replicas=2":      4,
		"delete sts mysql":                  4,
		"delete sts mysql --cascade=orphan": 4,
		"delete service mysql-primary":      3,
	} {
		t.Run(line, func(t *testing.T) {
			assert.False(t, attempt(t, begin(t, number), 3*time.Minute, line).Health().Repaired())
		})
	}
}

func TestRestartingEverythingRarelyHelps(t *testing.T) {
	helped := map[int]bool{4: true, 13: true}
	someIncidents(t, func(t *testing.T, s *Shift) {
		s = attempt(t, s, 3*time.Minute, "delete pod --all")
		assert.Equal(t, helped[s.Incident.Number], s.Health().Repaired())
	})
}

// These fixes are slow: a volume is detached after six minutes, and a controller backs off for up to 1,000 seconds.
func TestOtherFixesCount(t *testing.T) {
	for line, number := range map[string]int{
		"delete pod mysql-0 --force --grace-period=0": 5,
		"delete networkpolicy default-deny":           8,
		"delete quota team":                           9,
	} {
		t.Run(line, func(t *testing.T) {
			assert.True(t, attempt(t, begin(t, number), 20*time.Minute, line).Health().Repaired())
		})
	}
}

func TestDeletedDataCountsAsLost(t *testing.T) {
	s := begin(t, 1)
	acknowledged := s.Recording().Clients[0].Acknowledged
	s = attempt(t, s, 3*time.Minute, "delete pvc data-shop-0 --wait=false", "delete pod shop-0")
	d, _, err := s.Debrief(t.Context())
	require.NoError(t, err)
	assert.Equal(t, acknowledged, d.Your.Lost)
	assert.Zero(t, d.Best.Lost)
}

func TestTheClientDoesNotLearnWhy(t *testing.T) {
	assert.Equal(t, record.ErrRefused, begin(t, 3).Client(0).Err)
}

func TestPreviousLogIsTheRunThatEndedLast(t *testing.T) {
	assert.Regexp(t, `(?s)starts container.*has ended$`, look(t, begin(t, 11), "logs kv-0 -p"), "after a single crash")
	s := begin(t, 2)
	require.Contains(t, look(t, s, "get pod kv-0"), "0/1")
	assert.Equal(t, look(t, s, "logs kv-0 --tail=2"), look(t, s, "logs kv-0 -p --tail=2"))
	assert.Contains(t, look(t, s, "logs kv-0 -p"), "no space left on device")
}
