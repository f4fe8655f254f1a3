package simtest

import (
	"bytes"
	"io"
	"net"
	"os"
	"syscall"
	"time"
)

// conn is one end of a TCP connection in memory. Unlike with net.Pipe a write never waits: libraries write while they hold a mutex, and that
// would keep virtual time from passing. The lock of the stage guards it.
type conn struct {
	stage *stage
	pod   *Pod // nil for a connection to the API server
	peer  *conn
	addr  net.Addr

	news           chan struct{} // closed and replaced when a read has to look again
	unread         bytes.Buffer
	readBy, sendBy time.Time
	closed, broken bool
}

// shut closes this end. The caller has the lock.
func (c *conn) shut() {
	c.closed = true
	delete(c.stage.conns, c)
	c.tell()
	c.peer.tell()
}

// reset breaks the connection, even if its pod is silent. The caller has the lock.
func (c *conn) reset() {
	c.broken = true
	c.peer.shut()
}

func (c *conn) tell() {
	close(c.news)
	c.news = make(chan struct{})
}

func isPast(deadline time.Time) bool { return !deadline.IsZero() && !time.Now().Before(deadline) }

func (c *conn) failure(op string, err error) error {
	return &net.OpError{Op: op, Net: "tcp", Source: c.addr, Addr: c.peer.addr, Err: err}
}

func (c *conn) Read(p []byte) (int, error) {
	c.stage.mu.Lock()
	defer c.stage.mu.Unlock()
	for {
		switch {
		case c.closed:
			return 0, c.failure("read", net.ErrClosed)
		case isPast(c.readBy):
			return 0, c.failure("read", os.ErrDeadlineExceeded)
		case c.broken:
			return 0, c.failure("read", os.NewSyscallError("read", syscall.ECONNRESET))
		case c.pod.silent():
		case c.unread.Len() > 0 || len(p) == 0:
			return c.unread.Read(p)
		case c.peer.closed:
			return 0, io.EOF
		}
		c.await()
	}
}

// await gives up the lock until something may have changed.
func (c *conn) await() {
	var late <-chan time.Time
	if !c.readBy.IsZero() {
		late = time.After(time.Until(c.readBy))
	}
	news, changed := c.news, c.stage.changed
	c.stage.mu.Unlock()
	defer c.stage.mu.Lock()
	select {
	case <-news:
	case <-changed:
	case <-late:
	}
}

func (c *conn) Write(p []byte) (int, error) {
	c.stage.mu.Lock()
	defer c.stage.mu.Unlock()
	switch {
	case c.closed:
		return 0, c.failure("write", net.ErrClosed)
	case isPast(c.sendBy):
		return 0, c.failure("write", os.ErrDeadlineExceeded)
	case c.broken, c.peer.closed && !c.pod.silent():
		return 0, c.failure("write", os.NewSyscallError("write", syscall.EPIPE))
	}
	c.peer.tell()
	return c.peer.unread.Write(p)
}

func (c *conn) Close() error { return c.change(c.shut) }

func (c *conn) LocalAddr() net.Addr  { return c.addr }
func (c *conn) RemoteAddr() net.Addr { return c.peer.addr }

func (c *conn) SetDeadline(t time.Time) error      { return c.change(func() { c.readBy, c.sendBy = t, t }) }
func (c *conn) SetReadDeadline(t time.Time) error  { return c.change(func() { c.readBy = t }) }
func (c *conn) SetWriteDeadline(t time.Time) error { return c.change(func() { c.sendBy = t }) }

func (c *conn) change(f func()) error {
	c.stage.mu.Lock()
	defer c.stage.mu.Unlock()
	f()
	c.tell()
	return nil
}

// listener is a port in memory. The lock of the stage guards it.
type listener struct {
	stage   *stage
	addr    net.Addr
	waiting chan *conn
	closed  bool
}

// backlog is the default of net.core.somaxconn (Linux, Documentation/networking/ip-sysctl.rst).
const backlog = 4096

func newListener(s *stage, addr net.Addr) *listener {
	return &listener{stage: s, addr: addr, waiting: make(chan *conn, backlog)}
}

// connect returns the dialling end of a new connection, or nil if it is refused. The caller has the lock.
func (l *listener) connect(to *Pod) *conn {
	if l == nil || l.closed || len(l.waiting) == backlog {
		return nil
	}
	s := l.stage
	from := &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 32768 + s.dials%28232} // programs have no pod; RFC 5737 keeps this address free
	near := &conn{stage: s, pod: to, addr: from, news: make(chan struct{})}
	near.peer = &conn{stage: s, pod: to, addr: l.addr, news: make(chan struct{}), peer: near}
	s.conns[near] = true
	l.waiting <- near.peer
	return near
}

// shut closes the listener, and the connections that it has not accepted. The caller has the lock.
func (l *listener) shut() {
	if l.closed {
		return
	}
	l.closed = true
	close(l.waiting)
	for c := range l.waiting {
		c.shut()
	}
}

func (l *listener) Accept() (net.Conn, error) {
	if c := <-l.waiting; c != nil {
		return c, nil
	}
	return nil, &net.OpError{Op: "accept", Net: "tcp", Addr: l.addr, Err: net.ErrClosed}
}

func (l *listener) Close() error {
	l.stage.mu.Lock()
	defer l.stage.mu.Unlock()
	l.shut()
	return nil
}

func (l *listener) Addr() net.Addr { return l.addr }
