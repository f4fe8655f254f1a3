package report

import (
	"time"

	"statefulsim/scenarios/lang"
	"statefulsim/sim/record"
	"statefulsim/sim/view/requests"
	"statefulsim/sim/view/story"
)

// mostBuckets is the most buckets for the counters of clients in a long run.
const mostBuckets = 3600

// clients writes the number of each client's requests that ended in each second, by result. In a long run with longer buckets it is an
// average rate. Only changes are written.
func (t *tracing) clients(s *story.Story) {
	n := min(int((s.Rec.Virtual+time.Second-1)/time.Second), mostBuckets)
	if n == 0 {
		return
	}
	end := max(s.Rec.Virtual, time.Duration(n)*time.Second)
	bucket := end / time.Duration(n)
	rate := func(count int) float64 { return float64(count) / bucket.Seconds() }
	for _, client := range requests.InBuckets(s.Rec, 0, end, n) {
		var last requests.Bucket
		for i, b := range client.Buckets {
			if i > 0 && b.OK == last.OK && b.Failed == last.Failed && b.Unknown == last.Unknown {
				continue
			}
			last = b
			t.counter(clientProcess, client.Name+" per second", time.Duration(i)*bucket,
				map[string]any{"acknowledged": rate(b.OK), "failed": rate(b.Failed), "unknown": rate(b.Unknown)})
		}
	}
}

// logs writes the length of each member's log and its commit index, whenever one of these changes.
func (t *tracing) logs(rec *record.Recording) {
	last := map[string]record.PeerState{}
	for i := range rec.Frames {
		frame := &rec.Frames[i]
		if i > 0 && frame.SamePeers(&rec.Frames[i-1]) {
			continue
		}
		for _, peer := range frame.Members {
			if peer.Kind == lang.Replicated { // its log has no part that is not committed
				continue
			}
			was, known := last[peer.Pod]
			if known && was.LastIndex == peer.LastIndex && was.Commit == peer.Commit {
				continue
			}
			last[peer.Pod] = peer
			t.counter(leaderProcess, record.InCluster(peer.Pod+" log", frame.Cluster), frame.At, map[string]any{"last index": peer.LastIndex, "commit index": peer.Commit})
		}
	}
}
