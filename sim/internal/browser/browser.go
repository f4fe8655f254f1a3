// Package browser opens pages in Chromium, for tests.
package browser

import (
	"context"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/simtest/heavy"
)

// T is what a test needs of *testing.T.
type T interface {
	require.TestingT
	Helper()
	Context() context.Context
	TempDir() string
	Cleanup(func())
	Fatal(...any)
	Skip(...any)
}

// Start starts a browser, which several tests can share. Such tests are heavy, and fail without a browser.
func Start(t T, more ...chromedp.ExecAllocatorOption) context.Context {
	heavy.Test(t)
	program := ""
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			program = path
			break
		}
	}
	if program == "" {
		t.Fatal("there is no chromium or google-chrome in PATH; install one")
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(program), chromedp.UserDataDir(t.TempDir()), chromedp.NoSandbox,
		chromedp.DisableGPU, chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true))
	ctx, stop := chromedp.NewExecAllocator(t.Context(), append(options, more...)...)
	t.Cleanup(stop)
	ctx, closed := chromedp.NewContext(ctx)
	t.Cleanup(closed)
	require.NoError(t, chromedp.Do(ctx))
	return ctx
}

// Tab is a page in a browser.
type Tab struct {
	Ctx    context.Context
	t      T
	mu     sync.Mutex
	said   []string // console messages and exceptions
	asked  []string // network requests
	logged []string // the warnings and errors of the browser itself
}

// Open opens an empty tab.
func Open(t T, browser context.Context) *Tab {
	b := &Tab{t: t}
	ctx, stop := chromedp.NewContext(browser, chromedp.WithListener(b.listen))
	t.Cleanup(stop)
	ctx, cancel := context.WithTimeout(ctx, 3*time.Minute) // a busy machine needs time
	t.Cleanup(cancel)
	b.Ctx = ctx
	b.Do() // starts it
	_, err := chromedp.Call(ctx, network.Enable, network.EnableParams{})
	require.NoError(t, err)
	return b
}

func (b *Tab) listen(event any) {
	b.mu.Lock()
	defer b.mu.Unlock()
	switch e := event.(type) {
	case *runtime.EventConsoleAPICalled:
		b.said = append(b.said, string(e.Type))
	case *runtime.EventExceptionThrown:
		text := e.ExceptionDetails.Text
		if thrown := e.ExceptionDetails.Exception; thrown != nil { // a script from a disk does not reveal it
			text += " " + string(thrown.Description)
		}
		b.said = append(b.said, text)
	case *log.EventEntryAdded:
		if e.Entry.Level == "warning" || e.Entry.Level == "error" {
			b.logged = append(b.logged, e.Entry.Text+" "+e.Entry.URL)
		}
	case *network.EventRequestWillBeSent:
		if !strings.HasPrefix(e.Request.URL, "file:") && !strings.HasPrefix(e.Request.URL, "data:") && e.Request.URL != "about:blank" {
			b.asked = append(b.asked, e.Request.URL)
		}
	}
}

// QuietBut is Quiet for a page that is served: it may request what is under an address. The browser's own complaints count too, such as those
// about the Content-Security-Policy.
func (b *Tab) QuietBut(address string) {
	b.t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	require.Empty(b.t, b.said)
	require.Empty(b.t, b.logged)
	require.Empty(b.t, slices.DeleteFunc(slices.Clone(b.asked), func(url string) bool { return strings.HasPrefix(url, address) || strings.HasPrefix(url, "blob:") }))
}

// Quiet checks that the pages reported no errors and made no network requests.
func (b *Tab) Quiet() {
	b.mu.Lock()
	defer b.mu.Unlock()
	require.Empty(b.t, b.said)
	require.Empty(b.t, b.asked)
}

// Do does something in the page.
func (b *Tab) Do(actions ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	require.NoError(b.t, chromedp.Do(b.Ctx, actions...))
}

// Does runs a script in the page.
func (b *Tab) Does(script string) {
	b.t.Helper()
	b.Do(chromedp.Evaluate[chromedp.Void](script))
}

// JS evaluates an expression in the page.
func JS[V any](b *Tab, expression string) V {
	b.t.Helper()
	value, err := chromedp.Run(b.Ctx, chromedp.Evaluate[V](expression))
	require.NoError(b.t, err)
	return value
}

// Await evaluates an expression in the page, and waits for it if it is a promise.
func Await[V any](b *Tab, expression string) V {
	b.t.Helper()
	value, err := chromedp.Run(b.Ctx, chromedp.Evaluate[V](expression, chromedp.EvalAwaitPromise))
	require.NoError(b.t, err, expression)
	return value
}

// Until waits until a condition holds in the page. One that throws does not hold yet.
func (b *Tab) Until(condition string) {
	b.t.Helper()
	Await[bool](b, `new Promise(done => { const look = () => { try { if (`+condition+`) return done(true) } catch {} setTimeout(look, 25) }; look() })`)
}
