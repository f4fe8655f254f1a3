package workshop_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/ui/workshop"
)

// judged checks the file of a task after replacing pairs of old and new text in it.
func judged(t *testing.T, name string, changes ...string) *workshop.Judgement {
	lesson, err := lessons.Load(name)
	require.NoError(t, err)
	file := strings.NewReplacer(changes...).Replace(lesson.Lesson.Task.Starter)
	solution, err := parser.Attempt(lesson, "mine.yaml", []byte(file), fstest.MapFS{})
	require.NoError(t, err)
	j, err := workshop.Judge(t.Context(), &lesson.Lesson.Task, solution, func(workshop.Stage) {})
	require.NoError(t, err)
	return j
}

func pointNamed(t *testing.T, j *workshop.Judgement, name string) workshop.Point {
	for _, p := range j.Points() {
		if p.Name.In("en") == name {
			return p
		}
	}
	require.FailNow(t, "the goal is not listed", name)
	return workshop.Point{}
}

func TestAMisplacedDiskDoesNotHideLostOrders(t *testing.T) {
	j := judged(t, "data-dies-with-the-container",
		"{name: sockets, mountPath: /var/run/postgresql}", "{name: data, mountPath: /var/lib/postgresql}",
		"      replicas: 1\n", `      replicas: 1
      volumeClaimTemplates:
        - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`)
	assert.False(t, pointNamed(t, j, workshop.OnDisk.In("en")).Holds)
	assert.Equal(t, "?", pointNamed(t, j, "the database runs").Sign())
	lost := pointNamed(t, j, "no order is lost")
	assert.False(t, lost.Holds)
	assert.Equal(t, "shop lost 430 of its acknowledged writes.", lost.Why)
	assert.Equal(t, "shop 丢了 430 次已确认的写入。", lost.Reason.In("zh"))
}

func TestGoalsTestWhatTheyAreNamed(t *testing.T) {
	assert.False(t, pointNamed(t, judged(t, "a-fourth-peer"), "no member is superfluous").Holds)
	// Without a probe a hanging process is Ready.
	unprobed := judged(t, "who-restarts-it", "readinessProbe:", "startupProbe:")
	assert.False(t, pointNamed(t, unprobed, "the hanging process is restarted").Holds)
}

func TestShortTimeoutsNeedNoLease(t *testing.T) {
	j := judged(t, "two-candidates", "Timeout: 5s", "Timeout: 100ms")
	assert.False(t, j.Solved)
	require.NotNil(t, j.Usual)
	assert.Contains(t, j.Usual.Reply.In("zh"), "心跳总是迟到")
}

// For each unsolved file of the course, a tick agrees with the story of the run, and no reason shows a condition.
func TestTicksAgreeWithTheStory(t *testing.T) {
	limit := regexp.MustCompile(`\.(maxOutageSeconds|lost) (?:<|<=|==) ([\d.]+)`)
	for i, name := range lessons.Names() {
		if !heavy.Sample(i) {
			continue
		}
		lesson, err := lessons.Load(name)
		require.NoError(t, err)
		runs := []*scenarios.Scenario{lesson.Lesson.Task.Trap}
		for _, wrong := range lesson.Lesson.Task.Wrong {
			runs = append(runs, wrong.Run)
		}
		for _, run := range runs {
			showing, err := workshop.Show(t.Context(), run, 1)
			require.NoError(t, err)
			j, damage := &workshop.Judgement{Verdict: workshop.VerdictOf(showing.Rec), Solution: run}, showing.Damage()
			told := map[string]float64{"maxOutageSeconds": damage.Outage.Seconds(), "lost": float64(damage.Lost)}
			for _, goal := range run.Expect {
				p := pointNamed(t, j, goal.Name)
				assert.Equal(t, p.Holds, p.Why == "", "%s: %s", name, goal.Name)
				assert.NotRegexp(t, `[a-z]\.[a-z]|&&|==|\[|%!`, p.Why+" "+p.Reason.In("zh"), name)
				if found := limit.FindStringSubmatch(goal.That.Text); found != nil && p.Holds && len(run.Clients) == 1 {
					most, _ := strconv.ParseFloat(found[2], 64)
					assert.LessOrEqual(t, told[found[1]], most, "%s: ✓ %s", name, goal.Name)
				}
			}
		}
	}
}

func TestLearnersWithOneLoginAreToldApart(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, file := range []string{"desk-1.yaml", "desk-2/sim-learn/progress.yaml", "a/mine.yaml", "b/mine.yaml"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte("name: student\nlessons: {}\n"), 0o644))
	}
	class, wrong := workshop.HandedIn([]string{"."})
	require.Empty(t, wrong)
	var names []string
	for _, p := range class {
		names = append(names, filepath.ToSlash(p.Name))
	}
	assert.Equal(t, []string{"a/mine.yaml (student)", "b/mine.yaml (student)", "desk-1 (student)", "desk-2 (student)"}, names)
}

func TestLength(t *testing.T) {
	for d, want := range map[time.Duration]string{
		0: "0 秒", 400 * time.Millisecond: "0.4 秒", 5400 * time.Millisecond: "5.4 秒", 9990 * time.Millisecond: "10 秒",
		61 * time.Second: "1 分 1 秒", 9 * time.Minute: "9 分钟", 330 * time.Minute: "5 小时 30 分",
	} {
		assert.Equal(t, want, workshop.Length(d).In("zh"))
	}
}
