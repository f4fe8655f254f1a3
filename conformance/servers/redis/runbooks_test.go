package redis

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const deleteAll = "{at: 60s, kubectl: delete pods -l app=db -n shop --wait=false}"

func (w *watched) missesPrimary() bool {
	return strings.Contains(w.askSentinel("db-1", "info"), "status=sdown")
}

func TestSentinelRunbooks(t *testing.T) {
	with(t, func(t *testing.T, edits ...string) {
		w := startWatched(t, edits...)
		recovered := func() bool {
			return w.whole() && every(w.pods, func(pod string) bool { return w.ask(pod, "get", "order") == "17" })
		}
		w.write("db-0", "order", 2)

		w.replace(w.pods...)
		w.Until("they miss the primary", w.missesPrimary)
		require.Empty(t, w.named("db-1"))
		w.follow("monitor-again", deleteAll)
		w.Until("it has recovered from new addresses", recovered)
		require.Contains(t, w.askSentinel("db-2", "sentinel", "master", group), "down-after-milliseconds 4000")

		w.replace("db-0")
		w.Until("the Sentinels fail over", func() bool { return w.named("db-1") != "" && w.named("db-1") == w.named("db-2") })
		require.True(t, w.has("db-0", "role:master"))
		w.follow("follow-primary", "{at: 60s, kubectl: delete pod db-0 -n shop}")
		w.Until("the second primary has become a replica", recovered)
	})
}
