package html

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	cdp "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"statefulsim/controller/words"
	alerts "statefulsim/sim/alerts/verdict"
	"statefulsim/sim/internal/browser"
	"statefulsim/sim/view/report"
)

// tab is a page in a browser.
type tab struct {
	*testing.T
	*browser.Tab
}

// browse starts a browser, which several tests share.
func browse(t *testing.T) context.Context { return browser.Start(t, chromedp.WindowSize(1280, 900)) }

// open shows a page in a new tab.
func open(t *testing.T, in context.Context, page []byte) *tab {
	file := filepath.Join(t.TempDir(), "page.html")
	require.NoError(t, os.WriteFile(file, page, 0o600))
	b := &tab{t, browser.Open(t, in)}
	b.Do(chromedp.EmulateViewport(1280, 900), chromedp.Navigate("file://"+file))
	return b
}

// emulate sets the medium and the preferred colour scheme.
func (b *tab) emulate(media, scheme string) {
	_, err := chromedp.Call(b.Ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: media,
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: scheme}}})
	require.NoError(b, err)
}

// js evaluates an expression in a page.
func js[V any](b *tab, expression string) V { b.Helper(); return browser.JS[V](b.Tab, expression) }

// does runs a script in the page.
func does(text string) chromedp.Action[chromedp.Void] { return chromedp.Evaluate[chromedp.Void](text) }

// picture saves a screenshot, if SIM_PICTURES names a directory for them.
func (b *tab) picture(name string) {
	dir := os.Getenv("SIM_PICTURES")
	if dir == "" {
		return
	}
	png, err := chromedp.Run(b.Ctx, chromedp.CaptureScreenshot())
	require.NoError(b, err)
	require.NoError(b, os.WriteFile(filepath.Join(dir, name+".png"), png, 0o600))
}

// shapes counts the shapes of one look that are drawn over the picture.
func (b *tab) shapes(look string) int {
	return js[int](b, `all("#picture .flow `+look+`").reduce((n, path) => n + path.getAttribute("d").split("M").length - 1, 0)`)
}

// losses checks a primary that is cut off, goes on confirming writes, and loses them.
func (b *tab) losses(lost int) {
	b.Does(`stage.jump(100e6)`)
	b.sameRange()
	require.Contains(b, b.text("#picture [data-name=mysql-1]"), "only older writes", "a copy that lags does not look empty")
	require.Positive(b, b.shapes(".pause"))
	b.Does(`stage.jump(130e6)`)
	require.Equal(b, []int{1, 1, 1, 0}, []int{b.shapes(".wall.bricks"), b.shapes(".crown.by-0"), b.shapes(".crown.by-1"), b.shapes(".lost")})
	require.Positive(b, b.shapes(".gap"))
	require.Positive(b, b.shapes(".flies:not(.crown, .pause)"))
	require.Empty(b, b.text("#picture .tray"))
	b.Does(`stage.jump(page.length); window.falling = all("#picture .falls").length`)
	require.Positive(b, js[int](b, `falling`))
	require.Contains(b, b.text("#picture .tray"), fmt.Sprint(lost, " acknowledged writes lost"))
	b.picture("losses")

	_, err := chromedp.Call(b.Ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: "reduce"}}})
	require.NoError(b, err)
	b.Does(`for (const path of all("#picture .falls")) path.remove(); stage.jump(130e6)`)
	require.Zero(b, b.shapes(".flies:not(.crown, .pause)")+b.shapes(".lost"), "going back undoes a loss")
	b.Does(`stage.jump(page.length)`)
	require.Zero(b, b.shapes(".falls"))
	require.Positive(b, b.shapes(".lost"))
}

func TestInBrowser(t *testing.T) {
	browser := browse(t)
	t.Run("lost writes", func(t *testing.T) {
		rec := playedAll("isolated-primary-keeps-writing", "bug")[0]
		b := open(t, browser, write(t, pageWith(rec)))
		b.losses(len(rec.Lost))
		b.Quiet()
	})
	t.Run("one run", func(t *testing.T) {
		p := pageWith(crash())
		b := open(t, browser, write(t, p))
		for _, check := range []func(){
			b.firstScreen, func() { b.steps(p.runs[0]) }, b.truths, b.plays, b.steady, b.labelled, b.causes, b.zoomed, b.filtered, b.coloured, b.shared, b.printed, b.times, b.Quiet,
		} {
			check()
		}
	})
	t.Run("variants, and new data", func(t *testing.T) {
		recs := playedAll("force-delete-split-brain", "bug", "cure")
		b := open(t, browser, write(t, &Page{}))
		b.Does(`sim.show(` + string(marshalled(pageWith(recs...))) + `)`)
		b.firstScreen()
		b.switched(pageWith(recs[1], crash(), recs[0]))
		b.Quiet()
	})
	t.Run("two runs", func(t *testing.T) {
		recs := playedAll("force-delete-split-brain", "bug", "cure")
		b := open(t, browser, write(t, ComparisonOf(recs[0], recs[1], report.Compare(recs[0], recs[1], 1, [2]string{"sim run a", "sim run b"}))))
		b.compared()
		b.Quiet()
	})
	t.Run("data in parts", func(t *testing.T) {
		b := open(t, browser, write(t, &Page{}))
		b.parts(3, 3)
		b.parts(1000, 112)
	})
	t.Run("a long story is folded", func(t *testing.T) {
		b := open(t, browser, write(t, pageWith(crash())))
		const listed = `all("#moments li").filter((item) => item.offsetHeight).length`
		moments := js[int](b, listed)
		b.Does(`page.run.moments[0].minor = true; drawStory()`)
		require.Equal(t, moments-1, js[int](b, listed))
		b.Does(`document.querySelector(".show-all").click()`)
		require.Equal(t, moments, js[int](b, listed))
		b.Quiet()
	})
	t.Run("alerts", func(t *testing.T) {
		rec := *crash()
		rec.Alerts = &alerts.Verdict{Rules: 3, NotJudged: []alerts.Rule{{Alert: "Busy", Metrics: []string{"node_load1"}}},
			Failures: []alerts.Failure{{What: "mysql took no writes", Hurts: true}},
			Fired: []alerts.Alert{{Alert: "Early", Counts: true, FiredAt: alerts.At(100 * time.Second)},
				{Alert: "<b>Late", Object: "mysql-0", Counts: true, FiredAt: alerts.At(15 * time.Minute)}}}
		b := open(t, browser, write(t, pageWith(&rec, crash())))
		require.Contains(t, b.text("#told"), "Nobody was told that mysql took no writes. 1 of 3 rules could not be judged.")
		require.Contains(t, b.text("#moments ol"), "Early fires.")
		require.Contains(t, b.text("#later"), "<b>Late fires for mysql-0.")
		require.Contains(t, b.text("#details"), "not judged: needs node_load1")
		b.Does(`choose(1)`)
		require.True(t, js[bool](b, `byId("told").hidden && !byId("later").firstChild`))
		b.Quiet()
	})
	t.Run("hostile", func(t *testing.T) {
		b := open(t, browser, write(t, pageWith(hostile(), small())))
		require.False(t, js[bool](b, `"owned" in window`))
		require.Contains(t, b.text("#subject"), `</script><script>`)
		require.Zero(t, js[int](b, `all("img, a").length`))
		b.Quiet()
	})
}

func (b *tab) text(selector string) string {
	return js[string](b, `document.querySelector("`+selector+`").innerText`)
}

// settled waits until the browser has delivered the events of a change of layout.
func (b *tab) settled() {
	b.Does(`window.settled = false; requestAnimationFrame(() => requestAnimationFrame(() => { settled = true; }))`)
	_, err := chromedp.Run(b.Ctx, chromedp.Poll[bool](`settled`))
	require.NoError(b, err)
}

// firstScreen checks what a reader sees without scrolling, on a phone and on a desktop.
func (b *tab) firstScreen() {
	for _, size := range [][2]int64{{360, 740}, {1280, 720}} {
		b.Do(chromedp.EmulateViewport(size[0], size[1]))
		b.picture(fmt.Sprint("first-screen-", size[0]))
		require.Empty(b, js[[]string](b, `["h1", "#outcome .figures", "#stage-play", "#picture .thing", "#stage-coming"].filter((selector) => {
			const box = document.querySelector(selector).getBoundingClientRect();
			return !box.height || box.bottom > innerHeight || box.right > innerWidth;
		})`), size)
		require.LessOrEqual(b, js[int64](b, `document.documentElement.scrollWidth`), size[0])
	}
	require.True(b, js[bool](b, `byId("moments").getBoundingClientRect().top < innerHeight / 2`))
}

// steps checks that the page starts before the fault, and that Next and Back visit the moments.
func (b *tab) steps(r *run) {
	require.Contains(b, b.text("h1"), r.Outcome.Headline)
	require.Equal(b, r.Start, js[micros](b, `stage.at`))
	require.Less(b, r.Start, us(crash().Failovers[0].At))
	var instants []micros
	for _, m := range r.Moments {
		if m.At <= r.Start {
			continue
		}
		if !slices.Contains(instants, m.At) {
			require.Contains(b, b.text("#stage-coming"), m.Text)
			b.Does(`byId("stage-next").click()`)
			instants = append(instants, m.At)
		}
		require.Contains(b, b.text("#stage-caption"), m.Text)
	}
	require.Contains(b, b.text("#picture .leads"), "mysql-2")
	b.Do(chromedp.Focus(chromedp.CSS("#picture")), chromedp.KeyEvent(kb.ArrowLeft))
	require.Equal(b, instants[len(instants)-2], js[micros](b, `stage.at`))
}

func (b *tab) truths() {
	b.Does(`stage.jump(77e6)`)
	require.Contains(b, b.text("#picture .leads"), "mysql-0\nprocess dead, Kubernetes has not noticed")
	require.Equal(b, []int{0, 1}, []int{b.shapes(".crown"), b.shapes(".stopped")})
	b.Does(`stage.jump(78.3e6)`)
	require.Contains(b, b.text("#picture"), "mysql-primary: no pod")
	require.Contains(b, b.text("#picture"), "writer: writes fail")
	require.Equal(b, "#t=78.3", js[string](b, `location.hash`))
	require.Positive(b, b.shapes(".vote"))
	b.picture("stage")
	b.Does(`stage.jump(78.4e6)`)
	require.Contains(b, b.text("#picture"), "mysql-2\nnew primary, still labelled replica")
	b.Does(`stage.jump(80e6)`)
	require.Contains(b, b.text("#picture"), "ex-primary")
	require.Equal(b, 1, b.shapes(".crown"))
	require.Zero(b, js[int](b, `{ let votes = 0; for (let at = 85e6; at <= page.length; at += 1e6) { stage.jump(at); votes += all("#picture .flow text").length } votes }`), "long after the election")
	b.Does(`stage.jump(1e6)`)
	require.NotContains(b, b.text("#picture"), "no pod")
}

// plays feeds the playback with frames of its own, so that it does not depend on the clock.
func (b *tab) plays() {
	shown := js[map[string]int](b, `(() => {
		const shown = {};
		for (stage.go(page.run.start); stage.at < page.run.length; stage.advance(100)) {
			const text = momentsAt(page.run, stage.at).map((m) => m.text).join("");
			if (stage.at > page.run.start && text && page.run.moments.at(-1).at > stage.at && momentsAt(page.run, stage.at)[0].at > page.run.start) shown[text] = (shown[text] ?? 0) + 100;
		}
		return shown;
	})()`)
	require.NotEmpty(b, shown)
	for text, ms := range shown {
		require.Greater(b, ms, 40*len([]rune(text)), "time to read %q", text)
	}
	b.Does(`byId("stage-play").click()`)
	_, err := chromedp.Run(b.Ctx, chromedp.Poll[bool](`stage.at > page.run.start && stage.at < page.run.length`))
	require.NoError(b, err, "at the end, Play starts again")
	b.Does(`byId("stage-play").click()`)
}

// steady checks that layout changes neither the instant nor the part of the run that the chart shows.
func (b *tab) steady() {
	const state = `JSON.stringify([stage.at, byId("stage-clock").innerText, byId("range").innerText, all("#lanes .span:not(.away)").length, byId("picture").innerText])`
	b.Does(`chart.look(76e6, 3e6); stage.jump(78e6)`)
	before := js[string](b, state)
	for _, change := range []func(){
		func() {
			_, err := chromedp.Call(b.Ctx, cdp.CaptureScreenshot, cdp.CaptureScreenshotParams{CaptureBeyondViewport: new(true)})
			require.NoError(b, err)
		},
		func() { b.Do(chromedp.EmulateViewport(1, 1)) },
		func() { b.Does(`scrollTo(0, 900); frame.scrollTo(500, 100)`) },
	} {
		change()
		b.settled()
		b.Do(chromedp.EmulateViewport(1280, 720))
		b.settled()
		require.Equal(b, before, js[string](b, state))
	}
}

// labelled checks that no label is ever cut off. Labels without room must be hidden.
func (b *tab) labelled() {
	const labels = `all("#lanes .span:not(.tight, .away) > text").filter((text) => text.getComputedTextLength() > 0)`
	const cut = labels + `.filter((text) => text.getComputedTextLength() + 6 > text.parentNode.querySelector("rect").getBoundingClientRect().width).length`
	for _, period := range []string{"0, page.length", "0, page.length / 4", "70e6, 1e6"} {
		b.Does(`chart.look(` + period + `)`)
		require.Greater(b, js[int](b, labels+".length"), 1)
		require.Zero(b, js[int](b, cut))
	}
	require.True(b, js[bool](b, labels+`.some((text) => text.textContent === "primary" && text.getBoundingClientRect().left >= lanes.getBoundingClientRect().left)`),
		"a span that began earlier has its label in the visible part")
	b.Does(`chart.look(0, page.length)`)
}

func (b *tab) causes() {
	b.Do(does(`all(".lines button").find((e) => e.textContent.includes("serves writes again")).click()`), chromedp.WaitVisible(chromedp.CSS("#why")))
	require.Regexp(b, `(?s)crash begins.*serves writes again`, b.text("#why .chain"))
	b.picture("causes")
	before := js[int](b, `all("#why .chain:not(.effects) li").length`)
	b.Does(`document.querySelector("#why .chain li:nth-child(2) button").click()`)
	require.Less(b, js[int](b, `all("#why .chain:not(.effects) li").length`), before)
	b.Do(chromedp.KeyEvent(kb.Escape))
	require.True(b, js[bool](b, `byId("why").hidden`))

	b.Do(does(`document.querySelector(".k-leader .span").dispatchEvent(new MouseEvent("click", {bubbles: true}))`), chromedp.WaitVisible(chromedp.CSS("#why")))
	b.Do(chromedp.KeyEvent(kb.Escape))
	require.True(b, js[bool](b, `all(".mark").length === page.run.moments.length`))
}

func (b *tab) zoomed() {
	b.Do(chromedp.Focus(chromedp.CSS("#frame")), chromedp.KeyEvent("+"), chromedp.KeyEvent("+"))
	require.Less(b, js[float64](b, `chart.long`), 60e6)
	b.Do(chromedp.KeyEvent("0"))
	require.Equal(b, "0.0 s – 120.0 s", b.text("#range"))
	b.Do(chromedp.KeyEvent(kb.ArrowRight), chromedp.KeyEvent(kb.ArrowRight))
	require.False(b, js[bool](b, `byId("tip").hidden`))
	b.Does(`document.querySelector(".failover h3 button").click()`)
	require.Less(b, js[float64](b, `chart.long`), 5e6)
	b.Does(`byId("chart").scrollIntoView({behavior: "instant"})`)
	b.picture("zoomed")
}

func (b *tab) filtered() {
	b.Do(chromedp.SendKeys(chromedp.CSS("input[type=search]"), "lease"),
		does(`document.querySelector(".events select").value = "2"; document.querySelector(".events select").dispatchEvent(new Event("change"))`),
		chromedp.WaitVisible(chromedp.CSS(".lines .level2")))
	require.Less(b, js[int](b, `all(".lines li").length`), 201)
	require.Contains(b, strings.ToLower(b.text(".lines li")), "lease")
	require.Equal(b, len(crash().Events), js[int](b, `eventsOf(0).events.length`))
}

func (b *tab) coloured() {
	background := `getComputedStyle(document.body).backgroundColor`
	b.emulate("", "light")
	light := js[string](b, background)
	b.emulate("", "dark")
	dark := js[string](b, background)
	require.NotEqual(b, light, dark)
	b.Do(does(`scrollTo(0, 0)`))
	b.picture("dark")
	b.Do(chromedp.Click(chromedp.CSS("#theme")))
	require.Equal(b, light, js[string](b, background), "the switch overrides the system's colour scheme")
	b.emulate("", "light")
}

// shared checks that the image has the colour of the headline at its top, and that of a broken pod further down.
func (b *tab) shared() {
	require.Equal(b, []bool{true, true}, js[[]bool](b, `(() => {
		stage.jump(77e6);
		const canvas = image(), third = Math.floor(canvas.height / 3);
		const has = (top, colour) => canvas.getContext("2d").getImageData(0, top, canvas.width, third).data.some((_, i, d) => i % 4 === 0 && d[i] === colour[0] && d[i + 1] === colour[1] && d[i + 2] === colour[2]);
		const colour = (selector, of) => getComputedStyle(document.querySelector(selector))[of].match(/\d+/g).map(Number);
		return [has(0, colour("h1", "color")), has(Math.floor(1.5 * third), colour("#picture .belied", "backgroundColor"))];
	})()`))
}

func (b *tab) printed() {
	before := b.text("#range")
	pdf, err := chromedp.Run(b.Ctx, chromedp.PrintToPDF(chromedp.PDFPaper(chromedp.PaperA4)))
	require.NoError(b, err)
	require.True(b, bytes.HasPrefix(pdf, []byte("%PDF")))
	if dir := os.Getenv("SIM_PICTURES"); dir != "" {
		require.NoError(b, os.WriteFile(filepath.Join(dir, "paper.pdf"), pdf, 0o600))
	}
	require.Equal(b, before, b.text("#range"))
	b.emulate("print", "dark")
	require.Zero(b, js[int](b, `all(".screen").filter((e) => e.offsetParent).length`))
	require.Regexp(b, `(?s)Before, at 7.*mysql-0\nprimary.*During, at 7.*process dead.*After, at 120.*mysql-2\nprimary`, b.text("#stills"))
	b.emulate("", "light")
}

// times checks that the script writes times as the other views do.
func (b *tab) times() {
	for _, of := range []time.Duration{2 * time.Minute, 10 * time.Minute, 25 * time.Minute, time.Hour, 30 * time.Hour} {
		at := (of * 639 / 1000).Truncate(time.Millisecond) + 19*time.Millisecond
		require.Equal(b, []string{words.Clock(at, of), exact(at)}, js[[]string](b, fmt.Sprintf(`[clock(%d, %d), exact(%[1]d)]`, us(at), us(of))))
	}
}

// switched turns the knob with the keyboard, and then gives the page other data, in which the chosen run is the first.
func (b *tab) switched(other *Page) {
	b.Does(`stage.jump(560e6); document.querySelector("#knobs input").focus()`)
	require.Contains(b, b.text("#picture"), "still running although deleted")
	b.Do(chromedp.KeyEvent(kb.ArrowRight))
	for _, runs := range []int{2, 3} {
		require.Equal(b, micros(560e6), js[micros](b, `stage.at`))
		require.Contains(b, b.text("h1"), other.runs[0].Outcome.Headline)
		require.NotContains(b, b.text("#picture"), "still running although deleted")
		require.Equal(b, runs, js[int](b, `all("#knobs input").length`))
		b.Does(`sim.show(` + string(marshalled(other)) + `)`)
	}
	b.Does(`choose(1)`)
	require.Contains(b, b.text("#stage-coming"), "The run ended at 2:00", "a shorter run stays at its end")
	require.Equal(b, "#t=560&run=2", js[string](b, `location.hash`))
}

func (b *tab) compared() {
	require.Equal(b, 1, js[int](b, `all(".guide.parting").length`))
	require.Equal(b, 2, js[int](b, `all(".k-marks").length`))
	require.Contains(b, b.text("#compared"), "B − A")
	b.picture("compared")
	b.Do(does(`document.querySelector(".beside > div:last-child .here button").click()`), chromedp.WaitVisible(chromedp.CSS("#why")))
}
