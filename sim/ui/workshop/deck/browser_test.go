package deck

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/browser"
)

// faultySlides lists the slides that are cut off, wrap their code, or show their notes.
const faultySlides = `slides.flatMap((slide, i) => {
	go(i);
	const isCutOff = all(".content, .screen", slide).some((e) => e.scrollHeight > e.clientHeight + 1);
	const breaksCode = all(".content > pre", slide).some((e) => {
		const rows = e.clientHeight / parseFloat(getComputedStyle(e).lineHeight) - 1; // the padding is about one row
		const wraps = Math.round(rows) > e.textContent.trimEnd().split("\n").length;
		return wraps || e.scrollWidth > e.parentNode.clientWidth;
	});
	return isCutOff || breaksCode || slide.querySelector(".speaker-notes").checkVisibility() ? [i + 1] : [];
})`

func TestInABrowser(t *testing.T) {
	// The flag lets the test look into the speaker's window.
	tab := browser.Open(t, browser.Start(t, chromedp.Flag("allow-file-access-from-files", true)))
	_, page := written(t, "en", 90)
	file := filepath.Join(t.TempDir(), "workshop.html")
	require.NoError(t, os.WriteFile(file, []byte(page), 0o600))
	tab.Do(chromedp.Navigate("file://" + file))
	press := func(window, key string) {
		tab.Does(window + `.dispatchEvent(new KeyboardEvent("keydown", {key: "` + key + `"}))`)
	}

	for _, size := range [][2]int64{{1280, 720}, {1366, 768}, {1920, 1080}} {
		tab.Do(chromedp.EmulateViewport(size[0], size[1]))
		assert.Empty(t, browser.JS[[]int](tab, faultySlides), size)
	}

	tab.Does(`go(slides.findIndex((slide) => slide.textContent.includes("its database is empty")) - 1)`)
	press("window", "ArrowRight")
	tab.Until(`!state.plays && /300 \w+ writes lost/.test(byId("picture").innerText)`)

	tab.Does(`dispatchEvent(new Event("beforeprint"))`)
	assert.True(t, browser.JS[bool](tab, `all(".screen").every((e) => e.lastChild.matches(".picture") && e.checkVisibility())`))
	assert.False(t, browser.JS[bool](tab, `all(".speaker-notes").some((e) => e.checkVisibility())`))
	tab.Does(`dispatchEvent(new Event("afterprint"))`)

	tab.Does(`go(slides.findIndex((slide) => slide.querySelector(".countdown")))`)
	for _, key := range []string{"t", "ArrowLeft", "ArrowRight"} {
		press("window", key)
	}
	assert.Regexp(t, `^\d+:\d\d$`, browser.JS[string](tab, `document.querySelector(".now .countdown").textContent`))

	press("window", "s")
	tab.Until(`partner.document.querySelector(".now .speaker-notes").checkVisibility()`)
	press("partner", "Home")
	tab.Until(`location.hash === "#1"`)
	press("window", " ")
	tab.Until(`partner.location.hash === "#2"`)
	tab.Quiet()
}
