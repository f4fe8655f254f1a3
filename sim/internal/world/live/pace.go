//go:build !slim

package live

import "time"

// Allow implements engine.Pace.
func (s *session) Allow(now, until time.Duration) (allowed, wakes time.Duration) {
	if s.holder != nil {
		return s.allowInside(now, until)
	}
	told := s.show(now, until)
	s.outside.Breathe(s.loop, told && s.Patience() > 0) // a watch that passes the news on calls Touch
	for waited := false; ; waited = true {
		var wait time.Duration
		allowed, until, wait = s.decide(now, until, told)
		if allowed > now && (wait == 0 || s.last > now || waited) {
			return allowed, until
		}
		s.outside.Wait(s.loop, s.atMost(wait))
	}
}

// show publishes the present instant, and ends the orders that are fulfilled. It reports whether it has woken anybody.
func (s *session) show(now, until time.Duration) (woke bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.now, s.until = now, until
	woke = s.publish()
	return s.deliver(now) || woke
}

// decide asks the throttle, and takes the waiting orders. wait is the real time after which to ask again.
func (s *session) decide(now, until time.Duration, told bool) (allowed, wakes, wait time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.outside.Heed()
	allowed, wait = s.throttle.Allow(now, until, s.outside.Now(), told)
	allowed, s.until = s.take(now, allowed, until)
	s.deliver(now)
	return allowed, s.until, wait
}

// peersWait is the longest wait of a world with raft peers, since the loop does not know when their timers are due.
const peersWait = 50 * time.Millisecond

func (s *session) atMost(wait time.Duration) time.Duration {
	if at, ever := s.loop.Stirred(); ever && s.now < at+time.Minute && s.Speed() > 0 {
		return min(wait, peersWait)
	}
	return wait
}

// allowInside lets the holder's goroutines react to the present instant, and takes their orders.
func (s *session) allowInside(now, until time.Duration) (allowed, wakes time.Duration) {
	woke := s.show(now, until)
	if s.returned == nil {
		s.host()
		woke = true
	}
	for {
		if woke {
			s.loop.Wait()
		}
		if allowed, until, woke = s.takeInside(now, until); woke {
			continue
		}
		if woke = s.stepAside(); !woke {
			return allowed, until
		}
	}
}

// Aside calls f when nothing else in a world of Hold can run, and keeps the world still until it returns. Unlike the
// holder, f may wait for something outside the bubble for any length of real time. Only one goroutine may use Aside.
func (l *Live) Aside(f func()) error {
	o := &order{look: func(*session) { f() }, done: make(chan struct{})}
	l.mu.Lock()
	if l.ending {
		l.mu.Unlock()
		return ErrEnded
	}
	l.aside, l.open[o] = o, true
	l.call()
	l.mu.Unlock()
	return o.wait()
}

// stepAside carries out a call of Aside, and reports whether there was one.
func (s *session) stepAside() bool {
	s.mu.Lock()
	o := s.aside
	s.aside = nil
	delete(s.open, o)
	s.mu.Unlock()
	if o != nil {
		s.loop.Aside(func() { o.look(s) })
		close(o.done)
	}
	return o != nil
}

func (s *session) takeInside(now, until time.Duration) (allowed, wakes time.Duration, woke bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.ending = s.ending || s.ctx.Err() != nil
	sortOrders(s.orders)
	allowed, until = s.take(now, until, until)
	return allowed, until, s.deliver(now)
}

// host starts the holder.
func (s *session) host() {
	s.done, s.returned = make(chan struct{}), make(chan error, 1)
	s.loop.Host(func() { s.holder(s.Live) }, func(err error) {
		s.returned <- err
		s.stop()
	})
}
