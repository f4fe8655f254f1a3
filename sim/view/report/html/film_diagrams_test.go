package html

import (
	"bytes"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"statefulsim/sim"
	"statefulsim/sim/view/narration"
)

func deadBackups() *sim.Recording { return playedAll("backup-silently-dead", "bug")[0] }

func TestBarIsNotGreenWhileBackupsFail(t *testing.T) {
	periods := pageWith(deadBackups()).runs[0].Periods
	toneAt := func(at time.Duration) (tone narration.Tone) {
		for _, p := range periods {
			if p.From <= us(at) && us(at) < p.Until {
				tone = p.Tone
			}
		}
		return tone
	}
	require.Equal(t, narration.Good, toneAt(2*time.Hour))
	require.Equal(t, narration.Warn, toneAt(4*time.Hour))
}

func TestPageDrawsTheSubject(t *testing.T) {
	chromium := browse(t)
	show := func(rec *sim.Recording, seconds string) *tab {
		var page bytes.Buffer
		require.NoError(t, pageWith(rec).Write(&page))
		b := open(t, chromium, page.Bytes())
		b.Does(`stage.jump(` + seconds + ` * second)`)
		return b
	}
	visible := func(b *tab, selector string) string {
		return js[string](b, `all("#picture `+selector+`").filter((e) => e.checkVisibility())
			.map((e) => e.textContent).join(" ")`)
	}

	b := show(playedAll("rolling-update-partition", "")[0], "75")
	require.Equal(t, "mysql-0 mysql-1 mysql-2", visible(b, ".pod-name b"))
	require.Equal(t, "A A B", visible(b, ".pod-revision b"))
	require.Equal(t, "partition 2", visible(b, ".partition-label b"))
	require.Contains(t, visible(b, ".partition-hint"), "sim tui")
	require.Equal(t, `{"set":"mysql","partition":1}`, b.dragPartitionLeft())
	b.Does(`document.documentElement.lang = "zh-Hans"; all(".subjects button")[1].click()`)
	require.Equal(t, "新", visible(b, ".of-ip .fact-badge"))
	require.Equal(t, "不变", visible(b, ".of-pvc .fact-badge"))
	b.Quiet()

	b = show(deadBackups(), "9000")
	require.Equal(t, "✓ ✓", visible(b, ".backup-mark"))
	require.NotContains(t, visible(b, ".keys"), "missed")
	b.Does(`stage.jump(page.length)`)
	require.Equal(t, "✓ ✓ ! ○ ○", visible(b, ".backup-mark"))
	require.Contains(t, visible(b, ".keys"), "missed")
	b.Quiet()
}

// dragPartitionLeft makes the line movable, as the simulator does, drags it past one pod, and returns what it asks for.
func (b *tab) dragPartitionLeft() string {
	b.Does(`byId("picture").dataset.movable = ""; stage.load();
		addEventListener("partition", (e) => { window.askedFor = JSON.stringify(e.detail); })`)
	box := js[struct{ X, Y, Width float64 }](b, `all(".pod-slot")[2].getBoundingClientRect().toJSON()`)
	b.Do(chromedp.MouseEvent("mousePressed", box.X, box.Y, chromedp.ButtonLeft),
		chromedp.MouseEvent("mouseMoved", box.X-box.Width, box.Y, chromedp.ButtonLeft),
		chromedp.MouseEvent("mouseReleased", box.X-box.Width, box.Y, chromedp.ButtonLeft))
	return js[string](b, `window.askedFor`)
}
