package workshop_test

import (
	"flag"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/ui/workshop"
	"statefulsim/sim/view/narration"
	"statefulsim/sim/view/story"
)

// seeds is how many seeds play each lesson.
var seeds = flag.Int("seeds", 2, "how many seeds play each lesson")

func TestMain(m *testing.M) { enginetest.Main(m) }

// Counted from the last success, the first outage is a second longer, and the second is hidden by the keys that still work.
func TestOutageIsTheStorys(t *testing.T) {
	for name, outage := range map[string]string{"disk-of-a-dead-node": "7 min 19 s", "yellow-turns-red": "32 s"} {
		lesson, err := lessons.Load(name)
		require.NoError(t, err)
		s, err := workshop.Show(t.Context(), lesson, 1)
		require.NoError(t, err)
		assert.Contains(t, narration.Of(story.Of(s.Rec)).Outcome.Headline, " for "+outage)
		assert.Equal(t, outage, words.Span(s.Damage().Outage))
	}
}

// TestLessons plays every lesson of the course as a class would. "sim validate --play" does the same for the lessons of others.
func TestLessons(t *testing.T) {
	for i, name := range lessons.Names() {
		if !heavy.Sample(i) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			s, err := lessons.Load(name)
			require.NoError(t, err)
			assert.NotEmpty(t, s.Links, "it does not say where the problem happened")
			assert.NotEmpty(t, s.Lesson.Sources, "it does not say where the rule is documented")
			assert.Empty(t, s.Lesson.Advice)
			wrong, err := workshop.Rehearse(t.Context(), s, *seeds, nil)
			require.NoError(t, err)
			assert.Empty(t, wrong, "%v", wrong)
		})
	}
}

// TestLanguages finds texts of the course that lack a translation, or whose translation shows other figures.
func TestLanguages(t *testing.T) {
	for _, c := range lessons.Course() {
		assert.Empty(t, c.Title.Lacks(), c.Name)
	}
	for _, name := range lessons.Names() {
		s, err := lessons.Load(name)
		if !assert.NoError(t, err) {
			continue
		}
		for _, text := range workshop.Texts(s.Lesson) {
			assert.Empty(t, text.Lacks(), "%s: %v", name, text)
			assert.NotRegexp(t, `\p{Han} \p{Han}|[，。：；] `, text["zh"], "%s: a line of the file ends there", name)
			for figure := range strings.SplitSeq(text["en"], "{") {
				if expression, _, is := strings.Cut(figure, "}"); is {
					assert.Contains(t, text["zh"], "{"+expression+"}", name)
				}
			}
		}
	}
}

// TestLittleToReadBeforeTheQuestion holds the limit of words before the learner does something.
func TestLittleToReadBeforeTheQuestion(t *testing.T) {
	for _, name := range lessons.Names() {
		if s, err := lessons.Load(name); assert.NoError(t, err) {
			l := s.Lesson
			assert.Less(t, len(strings.Fields(l.Title.In("en")+" "+l.Story.In("en")+" "+l.Question.In("en"))), 80, name)
		}
	}
}
