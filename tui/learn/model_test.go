package learn

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lessons"
	"statefulsim/sim/ui/workshop"
	"statefulsim/tui"
)

// record returns what the progress file says about the lesson.
func (s *fakeTerminal) record() workshop.Record {
	s.t.Helper()
	p, err := workshop.ReadProgress(filepath.Join(s.o.Dir, workshop.ProgressFile))
	require.NoError(s.t, err)
	return *p.Lesson(theLesson)
}

// The question is there before the run has ended, and can be answered. The film begins when the run ends.
func TestQuestionDoesNotWaitForTheRun(t *testing.T) {
	s := opened(t, Options{Lesson: loaded()}, 90, 28)
	s.sees("How long after the deletion")
	s.press("2")
	s.sees("The simulation runs")
	require.NoDirExists(t, s.o.Dir, "there is nothing to keep yet")
	s.runs()
	require.Equal(t, workshop.Record{Answer: "2", Right: true}, s.record())
	s.waits(100)
	s.sees("db-0 runs on the node big")
}

// Time moves to each pause and stops there. Its caption is not shown before.
func TestFilm(t *testing.T) {
	s := taught(t, Options{}, 90, 28)
	s.press("1")
	s.waits(10)
	require.NotContains(t, s.screen(), "db-0 runs on the node big")
	s.press("space")
	at := s.lesson.film.at
	s.waits(10)
	require.Equal(t, at, s.lesson.film.at, "it stands still")
	s.press("space")
	s.waits(200)
	s.sees("db-0 runs on the node big")
	s.press("enter", "enter")
	s.sees("Nobody has told Kubernetes")
	s.press("left")
	s.sees("db-0 runs on the node big")
	s.press("l")
	s.sees("db-0 跑在节点 big 上")
}

// A learner who comes back goes on where they were.
func TestGoesOnWhereItWasLeft(t *testing.T) {
	s := taught(t, Options{}, 90, 28)
	again := func() {
		p, err := workshop.ReadProgress(filepath.Join(s.o.Dir, workshop.ProgressFile))
		require.NoError(t, err)
		s = taught(t, Options{Dir: s.o.Dir, Progress: p}, 90, 28)
	}
	s.press("1", "enter")
	again()
	require.Equal(t, watching, s.lesson.stage)
	s.predicts("enter")
	again()
	s.sees("You said: A few seconds")
	s.press("enter", "h")
	again()
	s.sees("Hint 1 of 2")
	s.press("s", "n")
	require.False(t, s.record().Peeked)
	s.press("s", "y")
	again()
	require.Equal(t, solving, s.lesson.stage)
	require.Equal(t, workshop.Record{Answer: "1", Seen: true, Hints: 1, Peeked: true}, s.record())
}

// The file is checked when it has been saved from elsewhere, and a solved lesson counts.
func TestChecksWhatWasSaved(t *testing.T) {
	s := taught(t, Options{}, 90, 28)
	s.predicts("1")
	s.press("enter")
	s.waits(2)
	require.Nil(t, s.lesson.task.check)
	s.press("enter")
	require.Equal(t, solving, s.lesson.stage, "the debrief would say how it is solved")
	s.writes(solve)
	s.waits(1)
	s.sees("Checking: run 1 of 5")
	s.press("esc")
	require.NotContains(t, s.screen(), "Checking", "the check was cancelled")
	s.press("c")
	s.judges()
	s.sees("Solved. Everything held in 5 runs.")
	r := s.record()
	require.Equal(t, 1, r.Checks)
	require.Equal(t, s.o.Now(), r.Solved.UTC())
	s.press("enter")
	s.sees("Use the taint only if")
	s.press("esc")
	s.sees("▸ ✓")
}

// The learner's file stays as it is when they come back, in whatever language.
func TestFileIsWrittenOnce(t *testing.T) {
	s := taught(t, Options{}, 90, 28)
	s.predicts("1")
	s.press("enter")
	s.writes(func(string) string { return "mine" })
	s.press("left", "l", "enter")
	kept, err := os.ReadFile(s.lesson.task.file)
	require.NoError(t, err)
	require.Equal(t, "mine", string(kept))
}

// A progress file that breaks during the lesson is reported and stays, and the lesson goes on.
func TestBrokenProgressIsReported(t *testing.T) {
	s := taught(t, Options{}, 90, 28)
	file := filepath.Join(s.o.Dir, workshop.ProgressFile)
	require.NoError(t, os.MkdirAll(s.o.Dir, 0o755))
	require.NoError(t, os.WriteFile(file, []byte("shopping: [milk]"), 0o644))
	s.press("1")
	s.sees("Your progress is not kept")
	s.predicts("enter")
	s.sees("You said")
	kept, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "shopping: [milk]", string(kept))
}

// The answer can be a number.
func TestNumber(t *testing.T) {
	text, err := os.ReadFile(lessonFile)
	require.NoError(t, err)
	before, rest, _ := strings.Cut(string(text), "  answers:\n")
	_, after, _ := strings.Cut(rest, "  watch:\n")
	file := filepath.Join(t.TempDir(), "mine.yaml")
	number := "  number: {is: client.shop.maxOutageSeconds, unit: {en: seconds, zh: 秒}}\n  watch:\n"
	require.NoError(t, os.WriteFile(file, []byte(before+number+after), 0o644))
	lesson, err := lessons.Load(file)
	require.NoError(t, err)
	showing, err := workshop.Show(t.Context(), lesson, 1)
	require.NoError(t, err)

	s := opened(t, Options{Lesson: lesson}, 90, 28)
	s.send(shownMsg{s.lesson, showing, tui.NewPicture(showing.Rec, s.look), nil})
	s.press("enter")
	s.sees("Type a number.")
	s.press("4", "5", "x", "0", "0", "backspace")
	s.sees("450▏ seconds")
	s.predicts("enter")
	s.sees("You said 450 seconds, and it was 440 seconds: near enough")
}

// A lesson that cannot run says why, and the learner can leave it.
func TestRunThatFails(t *testing.T) {
	s := opened(t, Options{Lesson: loaded()}, 90, 28)
	s.send(shownMsg{of: s.lesson, err: os.ErrPermission})
	s.press("1")
	s.sees("This does not work: permission denied")
	s.press("enter", "esc")
	s.sees("Losing a node")
	s.press("q")
	require.True(t, s.gone)
}

func TestOpensALessonOfTheCourse(t *testing.T) {
	s := opened(t, Options{}, 60, 14)
	s.press("home", "down", "up", "enter")
	require.NotNil(t, s.lesson)
	s.send(tea.WindowSizeMsg{Width: 8, Height: 3})
	s.whole()
	s.press("ctrl+c")
	require.True(t, s.gone)
	require.Error(t, s.lesson.ctx.Err(), "its runs are cancelled")
}
