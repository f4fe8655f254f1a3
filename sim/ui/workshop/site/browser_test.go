package site

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/browser"
)

// tab is a page in a browser.
type tab struct {
	*testing.T
	*browser.Tab
	dir string // of the site
}

// browse starts a browser.
func browse(t *testing.T) context.Context { return browser.Start(t, chromedp.Flag("lang", "en-GB")) }

// visit shows a page of a site in a new tab.
func visit(t *testing.T, in context.Context, pages []Page, address string) *tab {
	b := &tab{t, browser.Open(t, in), t.TempDir()}
	for _, p := range pages {
		require.NoError(t, os.WriteFile(filepath.Join(b.dir, p.Name), p.Content, 0o600))
	}
	b.wide(1000, 900)
	b.open(address)
	return b
}

func (b *tab) open(address string) {
	b.Helper()
	b.Do(chromedp.Navigate("about:blank"), chromedp.Navigate("file://"+b.dir+"/"+address), chromedp.WaitReady(chromedp.CSS("html.live")))
}

// js evaluates an expression in the page.
func js[V any](b *tab, expression string) V { b.Helper(); return browser.JS[V](b.Tab, expression) }

// until waits until an expression is true.
func (b *tab) until(expression string) {
	b.Helper()
	_, err := chromedp.Run(b.Ctx, chromedp.Poll[bool](expression))
	require.NoError(b, err)
}

// text returns the visible text of an element.
func (b *tab) text(selector string) string {
	b.Helper()
	return js[string](b, `document.querySelector("`+selector+`").innerText`)
}

func (b *tab) wide(width, height int64) {
	b.Helper()
	b.Do(chromedp.EmulateViewport(width, height))
}

// prefer sets the colour scheme, and what is asked of motion.
func (b *tab) prefer(scheme, motion string) {
	_, err := chromedp.Call(b.Ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-color-scheme", Value: scheme}, {Name: "prefers-reduced-motion", Value: motion}}})
	require.NoError(b, err)
}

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
