package site

import (
	"embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/engine/enginetest"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

// example is a lesson whose texts the tests name. It is a copy, so that the texts of the course can change.
const example = "disk-of-a-dead-node"

// course returns the pages for lessons.
func course(t *testing.T, all ...*scenarios.Scenario) []Page {
	s := Site{Seed: 1, Chapters: []Chapter{{Title: lang.Text{"en": "Losing a node", "zh": "失去一个节点"}}}}
	for _, run := range all {
		s.Chapters[0].Lessons = append(s.Chapters[0].Lessons, Lesson{Name: run.Name, Command: "sim learn " + run.Name, Run: run})
	}
	index, err := s.Contents()
	require.NoError(t, err)
	pages := []Page{*index}
	for i := range s.Len() {
		page, err := s.Lesson(t.Context(), i)
		require.NoError(t, err)
		pages = append(pages, *page)
	}
	return pages
}

func exampleLesson(t *testing.T) *scenarios.Scenario {
	s, err := lessons.Load("testdata/" + example + ".yaml")
	require.NoError(t, err)
	return s
}

// TestPhrases finds phrases that lack a language, or that nothing uses, and scripts that use phrases that do not exist.
func TestPhrases(t *testing.T) {
	entries, err := parts.ReadDir("parts")
	require.NoError(t, err)
	var all strings.Builder
	for _, e := range entries {
		all.WriteString(read(e.Name()))
	}
	for name, text := range phrases {
		assert.Empty(t, text.Lacks(), name)
		assert.NotEmpty(t, text, name)
	}
	for _, used := range regexp.MustCompile(`(?:(?:phrase|label) |say\()"([^"]+)"`).FindAllStringSubmatch(all.String(), -1) {
		assert.Contains(t, phrases, used[1])
	}
}

func TestSameBytes(t *testing.T) {
	s := exampleLesson(t)
	assert.Equal(t, course(t, s), course(t, s))
}

func TestInBrowser(t *testing.T) {
	browser := browse(t)
	t.Run("a lesson", func(t *testing.T) {
		b := visit(t, browser, course(t, exampleLesson(t)), Index)
		b.prefer("light", "reduce")
		b.learns()
		b.presents()
		b.plays()
		b.narrow()
		b.Quiet()
	})
	t.Run("picture, caption and buttons are in the window together", func(t *testing.T) {
		tall, err := lessons.Load("acknowledged-and-lost")
		require.NoError(t, err)
		b := visit(t, browser, course(t, tall), tall.Name+".html")
		b.prefer("light", "reduce")
		for _, window := range [][2]int64{{1280, 800}, {390, 700}} {
			b.wide(window[0], window[1])
			b.open(tall.Name + ".html")
			b.Does(`enter("watch")`)
			for stop := range js[int](b, `captions.length`) {
				b.Do(chromedp.WaitVisible(chromedp.CSS(".captions .here")))
				require.Empty(t, js[[]string](b, outOfSight), "stop %d in %v", stop+1, window)
				b.Does(`after.click()`)
			}
		}
	})
	t.Run("a number, and hostile texts", func(t *testing.T) {
		b := visit(t, browser, course(t, hostile(t)), "hostile.html")
		b.prefer("dark", "reduce")
		b.predicts()
		require.False(t, js[bool](b, `"owned" in window`))
		b.Quiet()
	})
}

// outOfSight finds what is not wholly in the window, or for the picture, not above the caption.
const outOfSight = `["#picture", ".captions .here", "#after"].filter((selector) => {
	const box = (s) => document.querySelector(s).getBoundingClientRect();
	return box(selector).top < 0 || box(selector).bottom > (selector === "#picture" ? box(".told").top : innerHeight);
})`

// nasty is a text that breaks out of wherever it is not escaped.
const nasty = "</script><script>window.owned=1</script>\"'`<img src=x onerror=owned=1>\u202e"

// hostile returns a lesson with a number to predict, whose texts are all nasty.
func hostile(t *testing.T) *scenarios.Scenario {
	text := strings.NewReplacer("NASTY", strings.ReplaceAll(nasty, "'", "''")).Replace(`for: 20s
manifests:
  - {apiVersion: v1, kind: Service, metadata: {name: db}, spec: {clusterIP: None, selector: {app: db}, ports: [{port: 80}]}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec: {serviceName: db, replicas: 1, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: "i:1"}]}}}
lesson:
  title: 'NASTY'
  story: 'NASTY'
  question: 'NASTY'
  number: {is: set.db.readyReplicas, unit: {en: pods, zh: 个 Pod}}
  watch: [{at: 10s, says: 'NASTY'}]
  rule: 'NASTY'
  debrief: 'NASTY'
  discuss: ['NASTY']
  task:
    asks: 'NASTY'
    change: [manifests]
    hints: ['NASTY']
    expect: [{name: 'NASTY', finally: set.db.readyReplicas == 2}]
    solution: {manifests: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2}}]}
    wrong: [{says: 'NASTY', reply: 'NASTY', change: {manifests: [{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 3}}]}}]
`)
	s, err := scenarios.Parse("hostile.yaml", []byte(text), embed.FS{})
	require.NoError(t, err)
	return s
}

// predicts answers with a number.
func (b *tab) predicts() {
	require.Contains(b, b.text("h1"), "</script><script>")
	b.Do(chromedp.SendKeys(chromedp.CSS("form input"), "many"), chromedp.Click(chromedp.CSS("form button")))
	require.Contains(b, b.text("form"), "Type a number")
	b.Does(`document.querySelector("form input").value = ""`)
	b.Do(chromedp.SendKeys(chromedp.CSS("form input"), "1"), chromedp.Click(chromedp.CSS("form button")), chromedp.WaitVisible(chromedp.CSS(".captions .here")))
	b.Do(chromedp.Click(chromedp.CSS("#after")), chromedp.WaitVisible(chromedp.CSS("#compare")))
	require.Contains(b, b.text("#compare"), "You predicted it.")
	b.Do(chromedp.Click(chromedp.CSS("#compare .go")), chromedp.WaitVisible(chromedp.CSS("#task")))
	b.Do(chromedp.Click(chromedp.CSS(".tries [data-solves] .try")), chromedp.WaitVisible(chromedp.CSS(".tries [data-solves] .result")))
	b.Do(chromedp.KeyEvent("p"), chromedp.WaitVisible(chromedp.CSS("#slides")))
}

// learns takes the lesson as a learner does.
func (b *tab) learns() {
	b.picture("index")
	b.Do(chromedp.Click(chromedp.CSS("#next")), chromedp.WaitVisible(chromedp.CSS(".choices")))
	require.NotContains(b, b.text("body"), "six minutes before", "nothing gives the answer away")
	require.NotContains(b, b.text("body"), "one node at a time", "nothing gives the rule away")
	b.picture("1-predict")
	b.Do(chromedp.Click(chromedp.CSS(".choices li:first-child button")), chromedp.WaitVisible(chromedp.CSS(".captions .here")))
	require.Contains(b, b.text(".captions .here"), "db-0 runs on the node big")
	require.Contains(b, b.text("#picture"), "db-0")
	b.picture("2-watch")
	for _, caption := range []string{"The node is dead", "deleted by force", "the disk has moved"} {
		b.Do(chromedp.Click(chromedp.CSS("#after")), chromedp.WaitVisible(chromedp.CSS(".captions .here")))
		require.Contains(b, b.text(".captions .here"), caption)
	}
	b.picture("2-watched")
	b.Do(chromedp.Click(chromedp.CSS("#after")), chromedp.WaitVisible(chromedp.CSS("#compare")))
	compared := b.text("#compare")
	require.Contains(b, compared, "A few seconds your answer")
	require.Contains(b, compared, "Its disk does not.")
	require.Contains(b, compared, "About six minutes")
	require.NotContains(b, compared, "Until somebody")
	require.Contains(b, compared, "7 min")
	b.picture("3-compare")
	b.Do(chromedp.Click(chromedp.CSS("#compare .go")), chromedp.WaitVisible(chromedp.CSS("#task")))
	b.solves()
}

func (b *tab) solves() {
	b.picture("4-task")
	require.NotContains(b, b.text("#task"), "A taint on a node")
	b.Do(chromedp.Click(chromedp.CSS("#hint")))
	require.Contains(b, b.text("#task"), "A taint on a node")
	require.NotContains(b, b.text("#task"), "with the value nodeshutdown")
	b.Do(chromedp.Click(chromedp.CSS(".tries li:not([data-solves]) .try")), chromedp.WaitVisible(chromedp.CSS(".tries .result")))
	require.Contains(b, b.text(".tries li:not([data-solves]) .result"), "does not solve it")
	require.False(b, js[bool](b, `state.solved`))
	b.Do(chromedp.Click(chromedp.CSS(".tries [data-solves] .try")), chromedp.WaitVisible(chromedp.CSS(".tries [data-solves] .result")))
	require.Contains(b, b.text(".tries [data-solves] .result"), "This solves it")
	require.True(b, js[bool](b, `state.solved`))
	b.picture("4-solved")
	require.Contains(b, b.text(".tries [data-solves] .checks"), "the database runs")
	b.Do(chromedp.Click(chromedp.CSS("header [data-to=zh]")))
	require.Contains(b, b.text(".tries [data-solves] .checks"), "数据库在运行")
	b.Do(chromedp.Click(chromedp.CSS("header [data-to=en]")))
	require.Contains(b, js[string](b, `decodeURIComponent(byId("download").href)`), "kind: StatefulSet")
	b.Do(chromedp.Click(chromedp.CSS("#task > .steps .go")), chromedp.WaitVisible(chromedp.CSS("#debrief")))
	b.picture("5-debrief")
	b.Do(chromedp.Click(chromedp.CSS("header [data-to=zh]")))
	require.Contains(b, b.text("#debrief"), "只有在机器确实断电时才能打这个污点")
	require.NotContains(b, b.text("#debrief"), "Use the taint only")
	b.Do(chromedp.Click(chromedp.CSS("header a")), chromedp.WaitVisible(chromedp.CSS(".lessons .done")))
	require.Contains(b, b.text("body"), "已解决")
	b.picture("index-zh")
	b.Do(chromedp.Click(chromedp.CSS("header [data-to=en]")))
}

// presents shows the lesson as a presenter does: replies and the right answer come when the presenter goes on, and the place survives a reload.
func (b *tab) presents() {
	b.wide(1920, 1080)
	b.open(example + ".html")
	b.Do(chromedp.KeyEvent("p"), chromedp.WaitVisible(chromedp.CSS("#slides")))
	var seen []string
	for i := range js[int](b, `places.length`) {
		require.Equal(b, fmt.Sprintf("#slide-%d", i+1), js[string](b, `location.hash`))
		require.Empty(b, js[[]string](b, small), "texts that are too small for the last row")
		require.True(b, js[bool](b, `places[place].slide.scrollHeight <= places[place].slide.clientHeight + 1`), "slide %d does not fit", i+1)
		seen = append(seen, b.text("#slides > .now"))
		b.picture(fmt.Sprintf("slide-%02d", i+1))
		b.Do(chromedp.KeyEvent(kb.PageDown))
	}
	answered, replied := slices.IndexFunc(seen, func(s string) bool { return strings.Contains(s, "A few seconds") }), -1
	for i, text := range seen {
		if strings.Contains(text, "Its disk does not.") && replied < 0 {
			replied = i
		}
	}
	require.Greater(b, replied, answered+4, "the reply comes after the run")
	b.Do(chromedp.KeyEvent(kb.PageUp))
	at := js[string](b, `location.hash`)
	require.Equal(b, fmt.Sprintf("#slide-%d", len(seen)-1), at)
	b.Do(chromedp.Reload(), chromedp.WaitVisible(chromedp.CSS("#slides")))
	require.Equal(b, at, js[string](b, `location.hash`))
	b.Do(chromedp.KeyEvent(kb.Escape))
	require.True(b, js[bool](b, `byId("slides").hidden`))
}

// small finds the visible texts of a slide that are smaller than 18 points on a printed slide, which is a thirtieth of its height.
const small = `all("#slides > .now *").filter((e) => e.checkVisibility({visibilityProperty: true}) && [...e.childNodes].some((n) => n.nodeType === 3 && n.data.trim()) &&
	parseFloat(getComputedStyle(e).fontSize) < innerHeight / 30).map((e) => e.textContent)`

// plays watches the run as it moves.
func (b *tab) plays() {
	b.wide(1000, 900)
	b.prefer("light", "no-preference")
	b.open(example + ".html")
	b.Do(chromedp.Click(chromedp.CSS(".choices li:nth-child(2) button")))
	b.until(`theatre.at > 50e6 && theatre.at < 55e6 && all("#picture .flies:not(.crown)").some((path) => path.getAttribute("d"))`)
	b.Do(chromedp.WaitVisible(chromedp.CSS(".captions .here")))
	b.Do(chromedp.Click(chromedp.CSS("#after")))
	b.until(`theatre.frame > 0`)
	b.Do(chromedp.Click(chromedp.CSS("#after")), chromedp.WaitVisible(chromedp.CSS(".captions .here")))
	require.Contains(b, b.text(".captions .here"), "The node is dead")
	require.Equal(b, "1:00", b.text(".served time"))
}

// narrow checks each part of the lesson on a phone.
func (b *tab) narrow() {
	b.prefer("light", "reduce")
	b.Do(chromedp.EmulateViewport(360, 740, chromedp.EmulateMobile))
	for _, part := range []string{"predict", "watch", "compare", "task", "debrief"} {
		b.Does(`enter("` + part + `")`)
		b.Do(chromedp.WaitVisible(chromedp.CSS("#" + part)))
		require.LessOrEqual(b, js[int](b, `document.documentElement.scrollWidth`), 360, part)
		b.picture("narrow-" + part)
	}
}
