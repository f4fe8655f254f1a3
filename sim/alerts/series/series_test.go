package series

import (
	"testing"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/tsdb/chunkenc"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const s = time.Second

var start = time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)

func one(value float64, pairs ...string) func(Emit) {
	return func(emit Emit) { emit("x", value, pairs...) }
}

func TestASeriesEndsWithTheScrapeThatLacksIt(t *testing.T) {
	db := New(start)
	db.Scrape("a", -30*s, one(1, "pod", "p"))
	db.Scrape("b", -20*s, one(5, "pod", "q"))
	db.Scrape("a", 0, nil)
	db.Scrape("a", 30*s, nil)
	db.Scrape("a", 60*s, one(2, "pod", "p"))
	points := db.All()[0].Points()
	require.Len(t, points, 3)
	assert.Equal(t, Point{At: -30 * s, Value: 1}, points[0])
	assert.True(t, points[1].Stale && points[1].At == 0)
	assert.Equal(t, Point{At: 60 * s, Value: 2}, points[2])
	assert.Equal(t, []Point{{At: -20 * s, Value: 5}}, db.All()[1].Points())
}

func TestLabelsAreASet(t *testing.T) {
	db := New(start)
	db.Scrape("a", 0, one(1, "pod", "p", "node", "", "job", "j"))
	db.Scrape("a", s, one(1, "job", "j", "pod", "p", "pod", "other"))
	require.Len(t, db.All(), 1)
	assert.Equal(t, `{__name__="x", job="j", pod="p"}`, db.All()[0].Labels.String())
	assert.Len(t, db.All()[0].Points(), 2)
}

func TestRepeatIsLikeScraping(t *testing.T) {
	repeated, scraped := New(start), New(start)
	for _, db := range []*DB{repeated, scraped} {
		db.Scrape("a", -time.Hour-7*s, one(1))
		db.Scrape("a", -time.Hour, one(1))
	}
	repeated.Repeat("a", 30*s, 29*s)
	repeated.Repeat("a", 30*s, 60*s)
	for at := -time.Hour + 30*s; at <= 60*s; at += 30 * s {
		scraped.Scrape("a", at, one(1))
	}
	assert.Equal(t, scraped.All()[0].Points(), repeated.All()[0].Points())
	assert.Len(t, repeated.All()[0].runs, 2)
}

func TestALayerIsSortedIntoWhatIsBelow(t *testing.T) {
	db := New(start)
	db.Scrape("c", 0, one(1, "pod", "c"))
	db.Scrape("a", 0, one(1, "pod", "a"))
	layer := db.Layer()
	layer.Scrape("b", 0, one(1, "pod", "b"))
	pods := ""
	for _, found := range layer.Match(labels.MustNewMatcher(labels.MatchEqual, model.MetricNameLabel, "x")) {
		pods += found.Labels.Get("pod")
	}
	assert.Equal(t, "abc", pods)
	assert.Len(t, db.All(), 2)
}

func TestIteratorSeeksForwardOnly(t *testing.T) {
	db := New(start)
	db.Scrape("a", -60*s, one(1))
	db.Repeat("a", 30*s, 60*s)
	db.Scrape("a", 70*s, one(2))
	unix := func(at time.Duration) int64 { return db.Time(at).UnixMilli() }
	q, err := db.Querier(unix(-time.Hour), unix(time.Hour))
	require.NoError(t, err)
	set := q.Select(t.Context(), true, nil)
	require.True(t, set.Next())
	it := set.At().Iterator(nil)
	for _, step := range [][2]time.Duration{{-90 * s, -60 * s}, {-31 * s, -30 * s}, {-60 * s, -30 * s}, {30 * s, 30 * s}, {61 * s, 70 * s}} {
		require.Equal(t, chunkenc.ValFloat, it.Seek(unix(step[0])))
		assert.Equal(t, unix(step[1]), it.AtT())
	}
	assert.Equal(t, chunkenc.ValNone, it.Next())
}
