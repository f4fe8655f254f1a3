package web_test

import (
	"fmt"
	"os"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/browser"
	"statefulsim/sim/ui/web"
	"statefulsim/sim/ui/web/wasm"
)

func TestFrontPage(t *testing.T) {
	tab, address := visit(t, "index.html")
	p := player{t, tab}
	p.prefers("no-preference")
	p.Do(chromedp.EmulateViewport(1280, 800))
	p.Until("app.result")
	require.Equal(t, "3 Raft peers", p.text("#what-runs"))
	p.is(`byId("picture").offsetWidth * byId("picture").offsetHeight > 0.4 * innerWidth * innerHeight && !byId("seed").checkVisibility()`)

	p.click("#databases button:nth-child(3)")
	p.Until(`app.result?.spec.variant === "patroni"`)
	require.Equal(t, "PostgreSQL with Patroni, 3 members", p.text("#what-runs"))
	require.Contains(t, p.text(".headline"), p.text("#databases [aria-pressed=true] b"))
	p.click("#databases button")
	p.click("#front-options")
	p.is(`document.activeElement.id === "seed" && byId("origin").textContent.includes(app.result.summary.hash.slice(0, 12))`)

	p.click("#way-break")
	p.click("#menu .entry")
	p.Until("play.canUndo")
	p.is(`!byId("front").checkVisibility() && byId("futures").checkVisibility()`)
	hash := p.text("#hash")
	p.click("#share-link")
	p.Until(`byId("share-address")`)
	link := browser.JS[string](tab, `byId("share-address").value`)
	require.Contains(t, link, address+"s/primary-crash.html#s=")

	p.Do(chromedp.Navigate(link))
	p.Until(`typeof app === "object" && app.result`)
	require.Equal(t, hash, p.text("#hash"))
	p.is(`stage.playing && play.now.at === app.spec.commands[0].at - second`)
	p.QuietBut(address)
}

func TestSwitchingTheDatabaseKeepsThePictureInSight(t *testing.T) {
	tab, _ := visit(t, "index.html")
	p := player{t, tab}
	p.Do(chromedp.EmulateViewport(1280, 800))
	p.Until("app.result")
	p.is(`(byId("databases").lastChild.click(), !app.result && byId("picture").checkVisibility() && byId("report").inert && byId("work").checkVisibility())`)
	p.Until(`app.result`)
	p.Does(`stage.jump(page.run.worst)`)
	p.is(`!byId("report").inert && document.querySelector("#picture .matrix").getBoundingClientRect().bottom < document.querySelector("#stage .caption").getBoundingClientRect().top`)

	p.onPhone()
	p.Does(`app.status("A status of several lines. ".repeat(9))`)
	p.Until(says("mostlyOffline") + " || " + says("offline"))
	p.is(`!byId("state").querySelector(".simulator-notice") && document.querySelector("#front > p").checkVisibility()`)
	p.Until(`document.querySelector("#stage .caption").getBoundingClientRect().bottom <= byId("state").getBoundingClientRect().top + 1`)
}

// One script gives the command and presses the button, so the command cannot have finished in between.
func TestWhatIsTakenAwayHasTheCommandThatStillRuns(t *testing.T) {
	tab, _ := visit(t, "index.html")
	p := player{t, tab}
	p.Until("app.result")
	p.Does("app.download = (name, text) => { window.saved = text }")
	press := func(button string) {
		p.Does(`play.first(); play.act({line: "kill mysql-1", at: 90e6}, {text: "Running…"}); byId("` + button + `").click()`)
	}

	press("save")
	p.Until("window.saved")
	p.is(`app.spec.commands?.length === 1`)
	require.Contains(t, browser.JS[string](tab, "saved"), "mysql-1")

	press("share-link")
	p.Until(`byId("share-address")`)
	require.Equal(t, "kill mysql-1", browser.Await[string](tab, `app.link.read(new URL(byId("share-address").value).hash).then(({spec}) => spec.commands?.[0].line ?? "")`))
}

// The files are as the site of that commit wrote them.
func TestOldLinksAndSessionsOpen(t *testing.T) {
	old := func(name string) string {
		text, err := os.ReadFile("testdata/44cf88a7/" + name)
		require.NoError(t, err)
		return string(text)
	}
	tab, _ := visit(t, "index.html"+old("library.link"))
	p := player{t, tab}
	p.Until(`app.result?.spec.main === "search-etcd.yaml"`)
	p.is(`app.result.summary.seed === "7" && app.at === 30.5e6`)

	const killedTwice = `app.result?.summary.failovers === 2`
	p.Does(fmt.Sprintf("location.hash = %q", old("commands.link")))
	p.Until(killedTwice + ` && app.at === 91e6`)

	p.Does(fmt.Sprintf("location.hash = %q", old("files.link")))
	p.Until(`byId("link-run") && !app.result`)
	p.click("#link-run")
	p.Until(`app.result?.spec.main === "mine.yaml"`)

	p.Does(fmt.Sprintf("app.receive(() => app.link.parse(%q))", old("primary-crash.sim.json")))
	p.Until(killedTwice)
	p.Does(fmt.Sprintf(`app.open({main: "session.yaml", files: {"session.yaml": %q}})`, old("primary-crash-session.yaml")))
	p.Until(killedTwice + ` && app.result.spec.main === "session.yaml"`)

	for _, more := range []string{`set: ["for=1s"]`, `longer: 2 * hour`, `commands: Array(11).fill({at: 0, line: "kill mysql-0"})`} {
		p.is(`!app.link.isTame({main: "primary-crash.yaml", ` + more + `})`)
	}
}

func TestPublishedSiteKnowsItsAddresses(t *testing.T) {
	site, err := web.New(&wasm.Simulator{}, web.Address{Site: "https://example.com/site", Repository: "https://example.com/sim"})
	require.NoError(t, err)
	require.NoError(t, site.AddManual())
	files := site.Files()
	for name, content := range files {
		assert.NotContains(t, string(content), "URL-OF-", name)
	}
	assert.Contains(t, string(files["docs/install.html"]), "git clone https://example.com/sim")
	assert.Contains(t, string(files["s/primary-crash.html"]), `"og:title" content="The primary crashes, and a replica takes over (3 Raft peers)"`)
	assert.Contains(t, string(files[web.Index]), `"og:image" content="https://example.com/site/preview.png"`)
	assert.NotEmpty(t, files["preview.png"])
	assert.NotContains(t, string(files["sw.js"]), "preview.png", "a first visit does not download the previews")
}
