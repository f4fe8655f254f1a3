package web_test

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/library"
	"statefulsim/sim/internal/browser"
)

const markup = "<img src=x id=injected>"

func TestEditAndShare(t *testing.T) {
	tab, address := visit(t, "index.html")
	searchAgreesWithSimList(t, tab)
	mistakeIsShownAndFixed(t, tab)

	first := browser.JS[string](tab, "app.result.summary.hash")
	tab.Does(`byId("run").click()`)
	tab.Until("!play.edited")
	tab.Does("stage.jump(81_234_567)")
	hash := browser.JS[string](tab, "app.result.summary.hash")
	assert.NotEqual(t, first, hash)
	assert.Empty(t, browser.JS[string](tab, "location.hash"), "the user's text stays out of the address")
	assert.Empty(t, browser.JS[[]string](tab, "app.files.keptNames()"))

	tab.Does(`byId("share-link").click()`)
	tab.Until(`byId("share-address")`)
	tab.Does(`byId("share-paused").click()`)
	tab.Until(`byId("share-dialog").textContent.includes("seed 1, at")`)
	assert.Contains(t, textOf(tab, "share-dialog"), "Your files have secrets")
	link := browser.JS[string](tab, `byId("share-address").value`)
	assert.True(t, browser.JS[bool](tab, `!byId("injected")`))
	tab.QuietBut(address)

	reader := open(t, link)
	reader.Until(`byId("link-run") && byId("edit-verdict").className === "good"`)
	assert.Contains(t, browser.JS[string](reader, shownText), markup)
	assert.True(t, browser.JS[bool](reader, `!app.result && !page.data && byId("work").hidden`), "a stranger's link is not run")
	badLinksAreRefused(t, reader, link)
	reader.Does(`byId("link-run").click()`)
	reader.Until("app.result")
	assert.Equal(t, hash, browser.JS[string](reader, "app.result.summary.hash"))
	assert.Equal(t, 81_234_567, browser.JS[int](reader, "app.at"))
	assert.True(t, browser.JS[bool](reader, `!byId("injected") && !byId("link-run")`))

	reader.Does(`location.hash = "#scenario=replicated-mysql&seed=3&at=1m2.5s"`)
	reader.Until(`app.result?.spec.main === "replicated-mysql.yaml"`)
	assert.Equal(t, "3 62500000", browser.JS[string](reader, `app.result.summary.seed + " " + app.at`), "a link to the library runs at once")
	anotherTextIsAnotherScenario(t, reader)
	reader.QuietBut(address)
}

func anotherTextIsAnotherScenario(t *testing.T, tab *browser.Tab) {
	const text = `title: Only a Service\nfor: 1s\nmanifests:\n  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}\n`
	browser.Await[bool](tab, `app.files.library().then(() => { app.files.write(app.files.main(), "`+text+`"); return app.run() }).then(Boolean)`)
	assert.Equal(t, "only-a-service.yaml", browser.JS[string](tab, "app.result.spec.main"))
	assert.True(t, browser.JS[bool](tab, `byId("futures").hidden && play.canUndo`))
	assert.Contains(t, textOf(tab, "repeat"), "Press “Save as scenario” first")
}

const (
	inEditor  = `document.querySelector("#edit-texts .editor").shadowRoot`
	shownText = inEditor + `.querySelector(".cm-content").textContent`
)

func textOf(tab *browser.Tab, id string) string {
	return browser.JS[string](tab, `byId("`+id+`").textContent`)
}

func searchAgreesWithSimList(t *testing.T, tab *browser.Tab) {
	found, err := library.Search([]string{"Kafka", "repl"})
	require.NoError(t, err)
	var names []string
	for _, topic := range found.Topics {
		for _, s := range topic.Scenarios {
			names = append(names, s.Name)
		}
	}
	require.NotEmpty(t, names)

	tab.Until("app.result")
	tab.Does(`app.view("library")`)
	tab.Until(`all("#library-found a").length`)
	tab.Do(chromedp.Focus(chromedp.CSS("#library-search")), chromedp.KeyEvent("Kafka repl"))
	assert.ElementsMatch(t, names, browser.JS[[]string](tab, `all("#library-found code").map((code) => code.textContent)`))
	assert.True(t, browser.JS[bool](tab, `!window.codemirror`), "the editor is loaded only when it is needed")
}

func mistakeIsShownAndFixed(t *testing.T, tab *browser.Tab) {
	tab.Does(`app.view("edit")`)
	tab.Until(`app.editor.active`)
	browser.Await[bool](tab, `app.editor.select("primary-crash.yaml").then((field) => {
		field.set(field.text.replace("title: ", "title: 主库 😀 `+markup+` ").replace("after: 3s", "after: 4s") + "# password: in-a-comment\n");
		field.go(2, 8);
		return true;
	})`)
	tab.Do(chromedp.KeyEvent("x"))
	tab.Until(`byId("edit-verdict").className === "bad"`)
	assert.Contains(t, textOf(tab, "edit-problems"), `did you mean "teaches"?`)
	assert.Equal(t, "teachesx", browser.JS[string](tab, inEditor+`.querySelector(".cm-lintRange-error").textContent`))
	assert.Equal(t, []string{"primary-crash.yaml"}, browser.JS[[]string](tab, "app.files.unsaved()"))

	tab.Does(`document.querySelector("#edit-problems .fix").click()`)
	tab.Until(`byId("edit-verdict").className === "good"`)
	assert.Contains(t, browser.JS[string](tab, `app.spec.files["primary-crash.yaml"]`), "\nteaches: failover\n")
}

func badLinksAreRefused(t *testing.T, tab *browser.Tab, good string) {
	packed := func(text string) string {
		var b bytes.Buffer
		w, _ := flate.NewWriter(&b, flate.BestSpeed)
		_, err := w.Write([]byte(text))
		require.NoError(t, err)
		require.NoError(t, w.Close())
		return "#s=" + base64.RawURLEncoding.EncodeToString(b.Bytes())
	}
	for _, c := range []struct{ fragment, says string }{
		{good[strings.Index(good, "#") : len(good)-20], "cut short"},
		{packed(strings.Repeat(" ", 3<<20)), "more than 2 MB"},
		{packed(`{"sim":"1","spec":{"main":"a.yaml","files":{"a.yaml":7}}}`), "damaged"},
		{"#scenario=primary-crash&variant=words+of+the+sender", "damaged"},
		{"#scenario=no-such-one", "does not have"},
	} {
		tab.Does(fmt.Sprintf(`document.querySelector("#notices .is-bad")?.remove(); location.hash = %q`, c.fragment))
		tab.Until(`document.querySelector("#notices [role=alert]")`)
		assert.Contains(t, textOf(tab, "notices"), c.says)
	}
}
