package web_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// The partition's line gives an ordinary command, and keeps the focus in the new run.
func TestPartitionLineChangesTheRun(t *testing.T) {
	tab, _ := visit(t, "#scenario=rolling-update-partition&at=75")
	p := player{t, tab}
	p.Until(`document.querySelector(".partition-line")`)
	p.waits()
	p.Does(`stage.jump(75 * second); document.querySelector(".partition-line").focus()`)
	p.Do(chromedp.KeyEvent(kb.ArrowLeft), chromedp.KeyEvent(kb.Enter))
	p.Until(`play.shown.spec.commands?.length === 1`)
	p.Does(`stage.jump(76 * second)`)
	p.Until(`document.activeElement.ariaValueNow === "1"`)
}
