package html

import (
	"fmt"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"statefulsim/sim/view/story"
)

// sameRange checks that all members show the same writes.
func (b *tab) sameRange() {
	ranges := js[[][]int](b, `stage.picture.flow.logs.map((log) => [...log.spot.places.keys()].map((w) => w.n))`)
	require.NotEmpty(b, ranges[0])
	require.Equal(b, [][]int{ranges[0], ranges[0], ranges[0]}, ranges)
}

// drawsAsModelled checks that the page has the entries of the model that the terminal draws.
func (b *tab) drawsAsModelled(e *story.Electorate) {
	drawn := js[[][]string](b, `all("#picture .entries:not(.indexes)").map((log) =>
		all("i", log).map((cell) => cell.classList[0] + cell.textContent))`)
	for i, m := range e.Members {
		var want []string
		for index, last := e.Window(len(drawn[i])); index <= last; index++ {
			cell := "entry-missing"
			if stage := m.Stage(index); stage != story.EntryMissing {
				cell = fmt.Sprint("entry-", []string{1: "stored", "committed", "applied"}[stage], m.TermAt(index))
			}
			want = append(want, cell)
		}
		require.Equal(b, want, drawn[i], m.Pod)
	}
}

func TestLogsInBrowser(t *testing.T) {
	browser := browse(t)
	t.Run("a split vote", func(t *testing.T) {
		rec := playedAll("split-vote", "together")[0]
		b, s := open(t, browser, write(t, pageWith(rec))), story.Of(rec)
		for at := 79500 * time.Millisecond; at < 83500*time.Millisecond; at += 130 * time.Millisecond {
			b.Does(fmt.Sprintf(`stage.jump(%d)`, us(at)))
			b.drawsAsModelled(s.ElectorateAt("mysql", at))
		}
		b.Does(`stage.jump(80.5e6)`)
		require.Regexp(t, `timeout 1 s; no heartbeat for 0\.\d\d s`, b.text("#picture"))
		b.Does(`stage.jump(81.05e6)`)
		require.Contains(t, b.text("#picture"), "1 of 3 votes (mysql-2); quorum 2")
		require.Equal(t, 2, js[int](b, `all("#picture .as-candidate .entry-stored").length`))
		b.Does(`document.documentElement.lang = "zh"; stage.draw()`)
		require.Contains(t, b.text("#picture"), "任期 3 没有领导者")

		b.Does(`stage.picture.pick("writes")`)
		require.Zero(t, b.shapes(".gap"), "the survivors have every acknowledged write")
		require.Contains(t, b.text("#picture > .keys"), "acknowledged by mysql-1")
		require.NotContains(t, b.text("#picture > .keys"), "lost")
		b.Quiet()
	})
	t.Run("a broker that is behind", func(t *testing.T) {
		b := open(t, browser, write(t, pageWith(playedAll("kafka-update-outruns-replicas", "bug")[0])))
		b.Does(`stage.jump(235e6)`)
		b.sameRange()
		require.Contains(t, b.text("#stage-caption"), "have a leader again")
		b.Quiet()
	})
	t.Run("a client behind the wall", func(t *testing.T) {
		b := open(t, browser, write(t, pageWith(playedAll("isolated-primary-keeps-writing", "bug")[0])))
		b.Do(chromedp.EmulateViewport(1366, 680))
		b.Does(`stage.jump(125e6)`)
		b.settled()
		require.Equal(t, []bool{true, false}, js[[]bool](b, `stage.picture.flow.sites.flatMap(({ walls, boxes }) =>
			["beside", "elsewhere"].map((name) => within(walls[0].boxes[0], boxes.get("client " + name))))`))
		require.Equal(t, "mysql-0", js[string](b, `all("#picture .link[data-client=beside]")[0].dataset.to`))
		require.Less(t, js[float64](b, `all("#picture > .keys")[0].getBoundingClientRect().bottom -
			all("#stage .caption")[0].getBoundingClientRect().top`), 1.0, "the caption leaves the legend free")
		b.Quiet()
	})
}
