package web_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim"
	"statefulsim/sim/internal/browser"
)

// player is a visitor of the page.
type player struct {
	*testing.T
	*browser.Tab
}

func (p player) is(condition string) {
	p.Helper()
	require.True(p, browser.JS[bool](p.Tab, "Boolean("+condition+")"), condition)
}

func (p player) text(selector string) string {
	p.Helper()
	return browser.JS[string](p.Tab, fmt.Sprintf("document.querySelector(%q).textContent", selector))
}

// click clicks with the mouse, so that it misses what is covered. It waits until the element stands still, since the page scrolls smoothly.
func (p player) click(selector string) {
	p.Helper()
	at := browser.Await[[2]float64](p.Tab, fmt.Sprintf(`(async () => {
		for (let was, frames = 0; ; await new Promise(requestAnimationFrame)) {
			const e = document.querySelector(%q);
			e.scrollIntoView({block: "center"});
			const box = e.getBoundingClientRect(), at = [box.left + box.width / 2, box.top + box.height / 2];
			frames = String(at) === was ? frames + 1 : 0;
			was = String(at);
			if (frames === 5) return at;
		}
	})()`, selector))
	p.Do(chromedp.MouseClickXY(at[0], at[1]))
}

func (p player) waits() { p.Helper(); p.Until(`byId("work").hidden`) }

func TestPlay(t *testing.T) {
	files, arrives := http.FileServer(http.Dir(written(t, newSite(t)))), make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".bin") {
			<-arrives
		}
		files.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	release := sync.OnceFunc(func() { close(arrives) })
	defer release()

	p := player{t, browser.Open(t, browser.Start(t))}
	p.onPhone()
	p.Do(chromedp.Navigate(server.URL))
	p.standsStill()

	p.prefers("no-preference")
	p.Do(chromedp.EmulateViewport(1280, 800), chromedp.Navigate(server.URL))
	p.Until("app.result")
	first := p.text("#hash")
	p.firstKill(release)
	killed := p.text("#hash")
	require.NotEqual(t, first, killed)
	p.futures(first, killed)
	p.saves(killed)

	p.onPhone()
	p.byKeyboard(killed)
	p.seeds()
	p.click("#language")
	require.Contains(p, p.text("#futures"), "恢复时间")
	p.is(`document.documentElement.scrollWidth <= 390`)
	p.QuietBut(server.URL)
}

func (p player) prefers(motion string) {
	_, err := chromedp.Call(p.Ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-reduced-motion", Value: motion}}})
	require.NoError(p, err)
}

func (p player) onPhone() {
	p.prefers("reduce")
	p.Do(chromedp.EmulateViewport(390, 700, chromedp.EmulateMobile, chromedp.EmulateTouch))
}

// The page plays, and takes the first choice, before the simulator is there.
func (p player) firstKill(release func()) {
	p.is(`stage.at > page.run.worst && (stage.playing || stage.at > 89e6) && !simulator.ready && byId("invitation").checkVisibility()`)
	p.Does("stage.jump(90e6); stage.play()")
	p.Does("stage.advance = () => {}") // so that a slow machine does not click after the clients have stopped
	p.click("#picture .invited")
	p.is(`!stage.playing && !byId("menu").hidden`)
	require.Equal(p, "kill its process", p.text("#menu .entry"))
	p.Does("window.was = [chart.long, stage.at]; app.on(`result`, () => queueMicrotask(() => { window.then ??= [chart.long, stage.at, Boolean(stage.playing)] }))")
	p.click("#menu .entry")
	require.Contains(p, p.text("#menu #work"), "Waiting for the simulator")
	release()
	p.waits()
	p.is(`then[0] === was[0] && Math.abs(then[1] - was[1]) < 1e4 && then[2]`) // the same zoom and instant, and it plays
	p.is(`byId("menu").hidden && byId("invitation").hidden && document.activeElement.dataset.name === "mysql-2"`)
	require.Contains(p, p.text("#status"), "in 2 outages")
	p.Does("stage.stop()")
}

func (p player) futures(first, killed string) {
	require.Contains(p, p.text("#futures .commands"), "kill the primary of mysql")
	require.Regexp(p, `^Failovers12Slowest recovery2.9 s\d.\d sDowntime2.9 s\d.\d sWrites lostnonenone$`, p.text("#futures tbody"))
	require.Contains(p, p.text("#moments li:has(.fresh)"), "The primary mysql-2 crashes.")
	p.click("#futures thead button")
	require.Equal(p, first, p.text("#hash"))
	p.click("#futures > .linked")
	p.waits()
	require.Contains(p, p.text("#compared"), "The first difference in the story")

	p.Do(chromedp.KeyEvent("z", chromedp.KeyModifiers(kb.ModifierCtrl)))
	require.Equal(p, first, p.text("#hash"))
	p.is(`byId("futures").hidden && !page.data.compared && document.activeElement !== document.body`)
	p.click("#redo")
	require.Equal(p, killed, p.text("#hash"))
}

func (p player) saves(hash string) {
	p.Does("app.download = (name, text) => { window.saved = [name, text] }")
	p.click("#save")
	p.Until("window.saved")
	saved := browser.JS[[2]string](p.Tab, "saved")
	require.Equal(p, "sim run "+saved[0]+" --seed 1", p.text("#repeat .command code"))
	file := filepath.Join(p.TempDir(), saved[0])
	require.NoError(p, os.WriteFile(file, []byte(saved[1]), 0o600))
	s, err := scenarios.Single(scenarios.Load(file, scenarios.Choice{}))
	require.NoError(p, err)
	rec, err := sim.Run(p.Context(), s, sim.Options{Seed: 1})
	require.NoError(p, err)
	require.Equal(p, hash, rec.Hash)
}

// Two seeds of each future are enough to see that they fill in, and that Stop stops.
func (p player) seeds() {
	p.click("#seeds-start")
	p.Until(`all(".seeds > p").length === 4`)
	p.click("#seeds-start")
	require.Equal(p, "20 seeds", p.text("#seeds-start"))
	require.Regexp(p, `Rule, in all \d+: No write is lost.* Failovers: 1\.Luck: The longest outage is .*Rule, in all \d+: .*Failovers: 2\.`, p.text("#seeds"))
	p.is(`/^Seed 1: The longest outage is \d\.\d s\. /.test(document.querySelector(".seeds:nth-child(2) button").title)`)
	p.click(".seeds:nth-child(2) button:nth-child(2)")
	p.waits()
	p.is(`byId("seed").value === "2" && play.now.before.spec.seed === "2" && app.result.summary.failovers === 2`)
}

func (p player) standsStill() {
	p.Until("app.result")
	p.is(`!stage.playing && byId("stage-caption").textContent.includes("succeed again") && document.documentElement.scrollWidth <= 390`)
	p.is(`document.querySelector("#picture .invited").getBoundingClientRect().bottom < byId("state").getBoundingClientRect().top`)
	p.is(`all("#ways > *, #compare button, .controls button, #picture .invited").every((e) => e.getBoundingClientRect().height >= 44)`)
}

// Keys alone make the same kill. It is at the same instant, so the worker still has its recording.
func (p player) byKeyboard(killed string) {
	p.Do(chromedp.Focus(chromedp.CSS("#undo")), chromedp.KeyEvent(kb.Enter))
	p.Does("stage.jump(was[1])")
	for tabs := 0; !browser.JS[bool](p.Tab, `document.activeElement.matches("#picture .leads")`); tabs++ {
		require.Less(p, tabs, 20, "Tab does not reach the primary")
		p.Do(chromedp.KeyEvent(kb.Tab))
	}
	p.Do(chromedp.KeyEvent(kb.ArrowRight), chromedp.KeyEvent(kb.Enter))
	p.Until(`document.querySelector("#menu .asks")`)
	p.Do(chromedp.KeyEvent(kb.ArrowUp), chromedp.KeyEvent("kil"+kb.Enter))
	p.waits()
	require.Contains(p, p.text("#menu-problem"), `did you mean "kill"?`)
	p.Do(chromedp.KeyEvent(kb.Escape))
	p.is(`document.activeElement.dataset.name === "mysql-0" && !play.canUndo`)

	p.Do(chromedp.KeyEvent(kb.ArrowLeft), chromedp.KeyEvent(kb.Enter), chromedp.KeyEvent(kb.Enter))
	p.waits()
	require.Equal(p, killed, p.text("#hash"))
	p.is(`!stage.playing && document.activeElement.dataset.name === "mysql-2"`)
}

func TestPlayHasChineseForItsPhrases(t *testing.T) {
	phrases, err := os.ReadFile("parts/phrases.js")
	require.NoError(t, err)
	scripts, err := filepath.Glob("parts/play*.js")
	require.NoError(t, err)
	spoken := regexp.MustCompile(`(?:app\.sa(?:y|id)\(|\{ text: )"([^"]+)"|data-say>([^<]+)<`)
	for _, name := range append(scripts, "parts/app.js", "parts/front.js", "parts/index.html") {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		for _, found := range spoken.FindAllStringSubmatch(string(text), -1) {
			assert.True(t, strings.Contains(string(phrases), `"`+found[1]+found[2]+`": "`), "%s: %s", name, found[0])
		}
	}
}
