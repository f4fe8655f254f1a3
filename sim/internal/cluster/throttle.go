package cluster

import "time"

// The client of a controller makes at most 20 calls a second, after a burst of 30: the defaults of kube-controller-manager's --kube-api-qps and
// --kube-api-burst (pkg/controller/apis/config/v1alpha1/defaults.go). Nothing else slows down a StatefulSet whose pods their node refuses: its
// controller replaces a failed pod at once (pkg/controller/statefulset/stateful_set_control.go:processReplica).
const (
	callPause = time.Second / 20
	callBurst = 30 * callPause
)

// throttle is the token bucket of a client (client-go util/flowcontrol/throttle.go). Only writes count, since controllers read from their
// caches. Those of one reconciliation are made together, and the next one waits for them.
type throttle struct {
	full time.Duration // when the bucket is full again
	turn time.Duration // when the next key that has to wait may try
}

// next returns when a reconciliation may begin: now, or later if there is no token.
func (t *throttle) next(now time.Duration) time.Duration {
	free := t.full - callBurst + callPause
	if free <= now {
		return now
	}
	at := max(free, t.turn)
	t.turn = at + callPause
	return at
}

// made takes the tokens for calls that were made.
func (t *throttle) made(now time.Duration, calls int64) {
	if calls > 0 {
		t.full = max(t.full, now) + time.Duration(calls)*callPause
	}
}
