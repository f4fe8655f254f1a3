package cluster

import "time"

// The first and the longest delay between client-go's attempts to list, and the time without an attempt that resets the delay
// (tools/cache/reflector.go:NewReflectorWithOptions).
const (
	firstRelist = 800 * time.Millisecond
	lastRelist  = 30 * time.Second
	relistReset = 2 * time.Minute
)

// listBackOff computes how long a kubelet waits before it lists again after its watch broke.
type listBackOff struct {
	next  time.Duration // the next delay, without the random part
	since time.Duration // when the last delay began
}

// wait returns the next delay. Each is twice as long as the previous one, multiplied by a random factor of up to two. fraction is the random
// number.
func (b *listBackOff) wait(now time.Duration, fraction float64) time.Duration {
	if b.next == 0 || now-b.since > relistReset {
		b.next = firstRelist
	}
	wait := b.next + time.Duration(fraction*float64(b.next))
	b.next, b.since = min(2*b.next, lastRelist), now
	return wait
}

// relist makes the kubelet list again after a random delay. So after a long network failure the kubelets catch up at different times, up to a
// minute after the network is back.
func (m *Machine) relist() {
	const parts = 1 << 20
	fraction := float64(m.Cluster.Dice.Choose("relist", m.Place.Node, parts)) / parts
	m.alive(m.lists.wait(m.Cluster.Now(), fraction), m.list)
}
