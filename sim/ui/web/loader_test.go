package web_test

import (
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/browser"
	"statefulsim/sim/simtest/heavy"
)

// says returns the condition that the page shows a notice.
func says(key string) string { return `document.querySelector('[data-says="` + key + `"]')` }

// press presses a button of a notice. They count from 0.
func press(tab *browser.Tab, key, button string) {
	tab.Until(says(key))
	tab.Does(says(key) + `.querySelectorAll("button")[` + button + `].click()`)
}

// nativeHashRepeats checks that the simulator gives the trace which the native program gave for first.js.
func nativeHashRepeats(t *testing.T, tab *browser.Tab) {
	native := browser.JS[string](tab, "firstRun.run.summary.hash")
	require.Len(t, native, 64)
	require.Equal(t, native, browser.Await[string](tab, `simulator.worker().call("summary", {spec: firstRun.spec}).then(s => s.hash)`))
}

// The host serves the site under a path, compresses nothing, and gives the simulator a wrong type.
func TestOnAHostAndThenOffline(t *testing.T) {
	site := newSite(t)
	site.Add("docs/a.html", []byte(`<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><title>a page</title><script src="../simulator.js" data-wait></script>`))
	files := http.StripPrefix("/a b/sim", http.FileServer(http.Dir(written(t, site))))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".bin") {
			w.Header().Set("Content-Type", "text/plain")
		}
		w.Header().Set("X-Frame-Options", "DENY")
		files.ServeHTTP(w, r)
	}))
	defer server.Close()
	address := server.URL + "/a%20b/sim/"
	tab := open(t, address)
	tab.Until("simulator.offline && (" + says("offline") + " || " + says("mostlyOffline") + ")")
	tab.QuietBut(address)

	server.Close()
	tab.Do(chromedp.Navigate(address + "docs/a.html"))
	require.Equal(t, "a page absent", browser.JS[string](tab, `document.title + " " + simulator.state`))
	require.Equal(t, "DENY", browser.Await[string](tab, `fetch("a.html").then(r => r.headers.get("X-Frame-Options"))`), "the host's protection stays")
	tab.Do(chromedp.Navigate(address + "index.html"))
	nativeHashRepeats(t, tab)
}

func TestFromADisk(t *testing.T) {
	tab := open(t, "file://"+filepath.ToSlash(written(t, newSite(t)))+"/index.html")
	nativeHashRepeats(t, tab)
	tab.QuietBut("file:")
}

// The packages compress for minutes, and apply the limit to the result. This test applies it to what the quick level predicts.
func TestTheSizeOfTheDownload(t *testing.T) {
	const smallestToQuick = 0.81 // a slim simulator of 96 MB gave 11.65 MB and 14.69 MB
	require.Less(t, smallestToQuick*float64(newSite(t).Download()), 12.8e6)
}

func TestWorkers(t *testing.T) {
	heavy.Test(t)
	address := serve(t, written(t, mockSite(t, 'a'))).URL + "/"
	tab := open(t, address+"docs/mock.html")
	outcomes := func(calls string) []any {
		return browser.Await[[]any](tab, `Promise.all(`+calls+`.map(p => p.catch(e => e.stopped ? "stopped" : e.bug ? "bug " + (e.details ?? "").split("\n")[0] : e.what)))`)
	}
	tab.Does("var one = simulator.worker(), other = simulator.worker()")
	require.Equal(t, []any{1.0, "mistake", 3.0, "bug ", 1.0, "bug panic: boom", 1.0, 2.0, 1.0},
		outcomes(`["count", "mistake", "count", "bug", "count", "panic", "count", "grow", "count"].map(name => one.call(name))`), "each fresh worker counts from 1")
	require.Equal(t, []any{"stopped", "stopped"}, outcomes(`[one.call("forever", {}, () => one.stop()), one.call("count")]`))
	require.Equal(t, []any{"1,2 then 3,4,5", "6,7 then 8,9,10"}, outcomes(`[one.call("clock"), one.call("clock")]`), "only a call reuses readings of the clock")

	tab.Does(`var minutes = [], later = setTimeout; setTimeout = (f, ms) => ms === 60000 ? minutes.push(f) * 0 : later(f, ms); var long = one.call("forever").catch(e => e.stopped); 0`)
	tab.Until("minutes.length === 1")
	require.Equal(t, []any{1.0}, outcomes(`[other.call("count")]`))
	tab.Does("minutes[0]()")
	press(tab, "long", "0")
	require.True(t, browser.JS[bool](tab, "one.busy && !"+says("long")))
	tab.Does("minutes.at(-1)()")
	press(tab, "long", "1")
	require.True(t, browser.Await[bool](tab, "long"))
	require.Equal(t, []any{1.0, 2.0}, outcomes(`[one.call("count"), other.call("count")]`))
	tab.QuietBut(address)
}

func TestADownloadThatFails(t *testing.T) {
	heavy.Test(t)
	files := http.FileServer(http.Dir(written(t, mockSite(t, 'a'))))
	var downloads atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasSuffix(r.URL.Path, ".bin") {
			files.ServeHTTP(w, r)
			return
		}
		switch downloads.Add(1) {
		case 1:
			w.Header().Set("Content-Length", "1000") // and then the connection ends
		case 2:
			http.NotFound(w, r)
		case 3:
			w.Write([]byte("<html>Please log in to our Wi-Fi</html>"))
		default:
			files.ServeHTTP(w, r)
		}
	}))
	defer server.Close()
	tab := browser.Open(t, browser.Start(t))
	_, err := chromedp.Call(tab.Ctx, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{
		Source: `Object.defineProperty(navigator, "connection", {value: {saveData: true}}); if (location.search) delete window.DecompressionStream`})
	require.NoError(t, err)
	tab.Do(chromedp.Navigate(server.URL + "/docs/mock.html?old"))
	press(tab, "absent", "0")
	tab.Until(says("old"))

	for _, file := range []string{"/index.html", "/docs/mock.html"} {
		tab.Do(chromedp.Navigate(server.URL + file))
		tab.Until(says("absent"))
	}
	require.Zero(t, downloads.Load(), "the user saves data")
	tab.Does(`var early = simulator.worker().call("count"); 0`)
	for _, reason := range []string{"network", "missing", "damaged"} {
		press(tab, reason, "0")
	}
	require.Equal(t, 1, browser.Await[int](tab, "early"))
}

func TestANewVersionIsOffered(t *testing.T) {
	heavy.Test(t)
	dir := written(t, mockSite(t, 'a'))
	server := serve(t, dir)
	tab := open(t, server.URL+"/docs/mock.html")
	press(tab, "mostlyOffline", "0")
	tab.Until(says("offline"))
	require.NoError(t, mockSite(t, 'b').Write(dir))
	tab.Do(chromedp.Reload())
	tab.Until(says("update") + " && simulator.ready")
	require.Equal(t, "a", browser.JS[string](tab, "simulator.version"))

	server.Close() // the new version has brought its simulator
	_, err := chromedp.RunResponse(tab.Ctx, chromedp.Evaluate[chromedp.Void](says("update")+`.querySelector("button").click()`))
	require.NoError(t, err)
	tab.Until(`simulator.version === "b" && simulator.ready && simulator.offline`)
	require.Equal(t, 1, browser.Await[int](tab, `simulator.worker().call("rare")`), "and the whole one, which the user had")
	require.Len(t, browser.Await[[]string](tab, "caches.keys()"), 2, "the pages of one version, and the simulator")
}
