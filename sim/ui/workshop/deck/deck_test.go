package deck

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/ui/workshop/oncall"
	"statefulsim/sim/ui/workshop/plan"
	"statefulsim/sim/view/story"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

// written returns a default workshop and its page.
func written(t *testing.T, language string, length int) (*Deck, string) {
	agenda, err := Plan(nil, length)
	require.NoError(t, err)
	d := &Deck{Language: language, Start: 9*60 + 30}
	require.NoError(t, d.AddWorkshop(t.Context(), agenda, func(int, int) {}))
	var page strings.Builder
	require.NoError(t, d.Write(&page))
	return d, page.String()
}

func TestThePlanAddsUp(t *testing.T) {
	for _, length := range []int{45, 46, 60, 90, 100, 101, 120, 180, 200, 201, 240, 359, 360, Longest} {
		a, err := Plan(nil, length)
		require.NoError(t, err, length)
		now, rested := 0, 0
		for _, row := range a.rows {
			require.Equal(t, now, row.From, length)
			if now += row.Minutes; row.Item < 0 {
				rested = now
				continue
			}
			assert.GreaterOrEqual(t, row.Minutes, a.items[row.Item].need().Least, length)
			assert.LessOrEqual(t, now-rested, 110, "%d: too long without a break", length)
		}
		assert.Equal(t, length, now)
		assert.Equal(t, onCall, a.items[len(a.items)-2].kind, length)
		assert.Equal(t, length >= 360, slices.ContainsFunc(a.rows, func(r plan.Row) bool { return r.Item == plan.Lunch }))
		assert.Equal(t, length <= 60, slices.ContainsFunc(a.items, func(it item) bool { return it.kind == demonstration }))
	}
}

func TestAShortWorkshopKeepsATaskThatFits(t *testing.T) {
	for length, want := range map[int][]string{45: nil, 49: nil, 50: {core[2]}, 51: {core[0]}, 60: core[:2]} {
		a, err := Plan(nil, length)
		require.NoError(t, err)
		var inClass []string
		for _, it := range a.items {
			if it.kind == handsOn {
				inClass = append(inClass, it.lesson.Name)
			}
		}
		assert.Equal(t, want, inClass, length)
	}
}

func TestARefusalNamesALengthThatWorks(t *testing.T) {
	taught, err := defaultLessons(90)
	require.NoError(t, err)
	for _, length := range []int{1, 44, Longest} {
		var refused *LengthError
		_, err := Plan(taught, length)
		require.ErrorAs(t, err, &refused)
		_, err = Plan(taught, refused.Nearest)
		assert.NoError(t, err)
	}
	_, err = Plan(slices.Repeat(taught, 30), Longest)
	assert.ErrorContains(t, err, "name fewer lessons")
}

func TestTheDefaultWorkshop(t *testing.T) {
	d, page := written(t, "zh", 90)
	page, _, _ = strings.Cut(page, "<script")
	assert.NotRegexp(t, `%!|\{client|\{pod\[`, page)
	assert.Contains(t, page, "sim learn canary --lang zh --check task-4.yaml")

	now, subjects := 0, map[story.Subject]bool{}
	for i, s := range d.slides {
		assert.NotEmpty(t, s.Notes, i)
		assert.Equal(t, now, s.From, i)
		now += s.Minutes
		if s.Timed {
			assert.GreaterOrEqual(t, s.Minutes, 5, "slide %d leaves no time for its task", i)
		}
		if s.Clip != nil {
			assert.LessOrEqual(t, s.Clip.From, s.Clip.Until, i)
			subjects[d.scenes[s.Clip.Scene].Film.Subject] = true
		}
	}
	assert.Equal(t, 90, now)
	assert.Equal(t, map[story.Subject]bool{story.Ordering: true, story.Writes: true, story.Update: true, story.Election: true}, subjects)

	incident, err := oncall.Pick(incidents[0])
	require.NoError(t, err)
	projected := regexp.MustCompile(`(?s)<aside.*?</aside>`).ReplaceAllString(page, "")
	before, after, _ := strings.Cut(projected, "sim learn --on-call 1 --lang zh")
	assert.NotContains(t, before, incident.Title.In("zh"))
	assert.Contains(t, after, incident.Title.In("zh"))
}

func TestBothLanguages(t *testing.T) {
	var all []lang.Text
	for _, text := range texts().Phrases {
		all = append(all, text)
	}
	for _, name := range core {
		require.Contains(t, texts().Topics, name)
		topic := texts().Topics[name]
		all = append(all, topic.Name, topic.Watch, topic.Takeaway)
	}
	for _, s := range texts().Introduction {
		all = append(append(all, s.Title, s.Caption, s.Note, s.Code), slices.Concat(s.Table...)...)
	}
	verbs := regexp.MustCompile(`%\w`)
	for _, text := range all {
		assert.Empty(t, text.Lacks(), text)
		assert.LessOrEqual(t, len(text), 2, "a comma outside quotes: %v", text)
		assert.Equal(t, verbs.FindAllString(text["en"], -1), verbs.FindAllString(text["zh"], -1), text)
	}
}

func TestEachOnCallRoundPlays(t *testing.T) {
	d := &Deck{Language: "en"}
	for i, number := range incidents {
		slides, err := d.onCall(t.Context(), i+1)
		require.NoError(t, err)
		assert.Equal(t, fmt.Sprintf("sim learn --on-call %d --lang en", number), slides[0].Code)
		repair := slides[len(slides)-1].Clip
		assert.Less(t, repair.From, repair.Until)
	}
}
