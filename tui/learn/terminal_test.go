package learn

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lang/parser"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/ui/workshop"
	"statefulsim/tui"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

// theLesson is the lesson of most tests, and the only one of their course. It has a file of its own, because those of the course may change.
const theLesson = "disk-of-a-dead-node"

var lessonFile = filepath.Join(here, "testdata", theLesson+".yaml")

var (
	loaded = sync.OnceValue(func() *scenarios.Scenario {
		s, err := lessons.Load(lessonFile)
		if err != nil {
			panic(err)
		}
		return s
	})
	ran = sync.OnceValue(func() *workshop.Showing {
		showing, err := workshop.Show(context.Background(), loaded(), 1)
		if err != nil {
			panic(err)
		}
		return showing
	})
)

// fakeTerminal runs the program without a terminal. Runs are not made: the test sends their results. Ticks and looks at the file are kept.
type fakeTerminal struct {
	*model
	t     testing.TB
	later []func(time.Time) tea.Msg
	gone  bool // the program has ended
}

// opened shows the lesson, or the course, on a screen of the given size. The learner's directory is empty.
func opened(t testing.TB, o Options, width, height int) *fakeTerminal {
	if o.Dir == "" {
		o.Dir = filepath.Join(t.TempDir(), "sim-learn")
	}
	if o.Language == "" {
		o.Language = "en"
	}
	o.Learner, o.Now = "Ada", func() time.Time { return time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC) }
	o.Read, o.Edit = readAttempt, func(string) *exec.Cmd { return nil }
	o.Watch = func(string, int) *exec.Cmd { return exec.Command("true") }
	s := &fakeTerminal{t: t, model: newModel(context.Background(), o)}
	s.course = newCourse([]lessons.Chapter{{Name: "nodes", Title: lang.Text{"en": "Losing a node", "zh": "失去一个节点"}, Lessons: []string{theLesson}}})
	s.guard = func(func() tea.Msg) tea.Cmd { return nil }
	s.after = func(_ time.Duration, then func(time.Time) tea.Msg) tea.Cmd {
		s.later = append(s.later, then)
		return nil
	}
	s.send(tea.WindowSizeMsg{Width: width, Height: height})
	s.do(s.Init())
	return s
}

// taught shows the lesson after its run has ended.
func taught(t testing.TB, o Options, width, height int) *fakeTerminal {
	o.Lesson = loaded()
	s := opened(t, o, width, height)
	s.runs()
	return s
}

// runs ends the run of the lesson.
func (s *fakeTerminal) runs() {
	s.send(shownMsg{s.lesson, ran(), tui.NewPicture(ran().Rec, s.look), nil})
}

func readAttempt(lesson *scenarios.Scenario, file string) (*scenarios.Scenario, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	return parser.Attempt(lesson, filepath.Base(file), data, os.DirFS(filepath.Dir(file)))
}

func (s *fakeTerminal) send(msg tea.Msg) {
	switch msg := msg.(type) {
	case tea.BatchMsg:
		for _, cmd := range msg {
			s.do(cmd)
		}
		return
	case tea.QuitMsg:
		s.gone = true
		return
	}
	_, cmd := s.Update(msg)
	s.do(cmd)
}

func (s *fakeTerminal) do(cmd tea.Cmd) {
	if cmd != nil {
		s.send(cmd())
	}
}

// waits lets time pass until nothing moves, or the given number of ticks.
func (s *fakeTerminal) waits(ticks int) {
	now := time.Unix(0, 0)
	for range ticks {
		later := s.later
		s.later = nil
		now = now.Add(time.Second / framesPerSecond)
		for _, then := range later {
			s.send(then(now))
		}
	}
}

var namedKeys = map[string]tea.KeyPressMsg{
	"enter": {Code: tea.KeyEnter}, "esc": {Code: tea.KeyEscape}, "tab": {Code: tea.KeyTab}, "space": {Code: tea.KeySpace, Text: " "}, "up": {Code: tea.KeyUp},
	"down": {Code: tea.KeyDown}, "left": {Code: tea.KeyLeft}, "right": {Code: tea.KeyRight}, "home": {Code: tea.KeyHome}, "end": {Code: tea.KeyEnd},
	"pgup": {Code: tea.KeyPgUp}, "pgdown": {Code: tea.KeyPgDown}, "backspace": {Code: tea.KeyBackspace}, "ctrl+c": {Code: 'c', Mod: tea.ModCtrl},
}

// press presses keys, by their names.
func (s *fakeTerminal) press(keys ...string) {
	for _, k := range keys {
		msg, named := namedKeys[k]
		if !named {
			msg = tea.KeyPressMsg{Code: []rune(k)[0], Text: k}
		}
		s.send(msg)
	}
}

// writes changes the learner's file.
func (s *fakeTerminal) writes(change func(string) string) {
	s.t.Helper()
	before, err := os.ReadFile(s.lesson.task.file)
	require.NoError(s.t, err)
	require.NoError(s.t, os.WriteFile(s.lesson.task.file, []byte(change(string(before))), 0o644))
}

// judges ends the check under way, as the real one would.
func (s *fakeTerminal) judges() {
	s.t.Helper()
	c := s.lesson.task.check
	require.NotNil(s.t, c, "nothing is being checked")
	s.send(checkedMsg{c, c.judge(context.Background(), loaded(), readAttempt, s.lesson.task.file)})
}

// screen returns the screen without colours.
func (s *fakeTerminal) screen() string { return ansi.Strip(s.View().Content) }

func (s *fakeTerminal) sees(text string) {
	s.t.Helper()
	require.Contains(s.t, s.screen(), text)
}

// whole checks that the screen has the right size.
func (s *fakeTerminal) whole() {
	lines := strings.Split(s.View().Content, "\n")
	require.LessOrEqual(s.t, len(lines), max(s.height, 1))
	for _, line := range lines {
		require.LessOrEqual(s.t, ansi.StringWidth(line), s.width, line)
	}
}
