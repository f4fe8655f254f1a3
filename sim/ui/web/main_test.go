package web_test

// The set-up that the tests in a browser share. A test is:
//
//	tab, address := visit(t, "index.html")
//	tab.Until("simulator.ready")
//	hash := browser.Await[string](tab, `simulator.worker().call("summary", {spec: {main: "primary-crash"}}).then(s => s.hash)`)
//	tab.QuietBut(address)
//
// One that adds pages makes a site of its own, which is cheap: site := newSite(t); site.Add(…); open(t, serve(t, written(t, site)).URL+"/learn/").
//
// The package builds the simulator once. SIM_WEB_SIMULATOR names one to take instead, as --simulator of sim web does.

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime/debug"
	"sync"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/browser"
	"statefulsim/sim/simtest/heavy"
	"statefulsim/sim/ui/web"
	"statefulsim/sim/ui/web/wasm"
)

var theSimulator = sync.OnceValues(func() (*wasm.Simulator, error) {
	for _, pattern := range []string{"../../../*/*_js.go", "../../../*/*/*_js.go"} {
		_, _ = filepath.Glob(pattern) // "go test" repeats a cached result unless a directory that the test has read changes
	}
	info, _ := debug.ReadBuildInfo()
	return wasm.Search{
		Given: os.Getenv("SIM_WEB_SIMULATOR"), Within: ".", For: wasm.StampOf(info), Level: wasm.Quick, Progress: func(string) {}, Note: func(string) {},
	}.Find(context.Background())
})

// newSite returns the site with the real simulator, and marks the test as heavy.
func newSite(t *testing.T) *web.Site {
	t.Helper()
	heavy.Test(t)
	simulator, err := theSimulator()
	require.NoError(t, err)
	site, err := web.New(simulator, web.Address{})
	require.NoError(t, err)
	return site
}

// written writes a site, and returns its directory.
func written(t *testing.T, site *web.Site) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, site.Write(dir))
	return dir
}

// serve serves a directory as a plain host does: it compresses nothing and sets no special headers.
func serve(t *testing.T, dir string) *httptest.Server {
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	t.Cleanup(server.Close)
	return server
}

// open opens an address in a browser with a fresh profile.
func open(t *testing.T, address string) *browser.Tab {
	t.Helper()
	tab := browser.Open(t, browser.Start(t))
	tab.Do(chromedp.Navigate(address))
	return tab
}

// visit serves the site and opens one of its pages. It also returns the address of the site, which ends in a slash.
func visit(t *testing.T, page string) (*browser.Tab, string) {
	t.Helper()
	address := serve(t, written(t, newSite(t))).URL + "/"
	return open(t, address+page), address
}
