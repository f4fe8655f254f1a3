package serve

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"net"
	"net/http"
	"os"
	"syscall"
	"time"
)

// InProcess is the address to give to a client that uses Transport. No socket is opened, and its name never resolves.
const InProcess = "http://" + inProcessHost

const inProcessHost = "sim.invalid"

// Transport returns a RoundTripper that calls a handler in this process. Responses stream, so watches work. It waits only on channels and timers that
// it makes in the caller's goroutine, so it can be used inside a bubble of testing/synctest.
func Transport(h http.Handler) http.RoundTripper { return transport{h} }

type transport struct{ handler http.Handler }

func (t transport) RoundTrip(req *http.Request) (*http.Response, error) {
	ctx, cancel := context.WithCancel(req.Context())
	in := req.WithContext(ctx)
	in.Host, in.RequestURI = cmp.Or(req.Host, req.URL.Host), req.URL.RequestURI()
	if in.Body == nil {
		in.Body = http.NoBody
	}
	x := &exchange{header: http.Header{}, begun: make(chan struct{}), ctx: ctx, cancel: cancel}
	go x.serve(t.handler, in)
	select {
	case <-x.begun:
	case <-req.Context().Done():
		return nil, req.Context().Err()
	}
	if x.response == nil {
		return nil, cmp.Or[error](req.Context().Err(), &net.OpError{Op: "dial", Net: "tcp", Err: os.NewSyscallError("connect", syscall.ECONNREFUSED)})
	}
	x.response.Request = req
	return x.response, nil
}

// exchange is the http.ResponseWriter of one request. The client gets the response when the handler first flushes, or returns.
type exchange struct {
	ctx    context.Context
	cancel context.CancelFunc

	header   http.Header
	code     int
	pending  bytes.Buffer
	deadline time.Time

	begun    chan struct{}  // closed when response is set
	response *http.Response // nil if the handler broke the connection first
	pipe     *io.PipeWriter // nil until the first flush
}

func (x *exchange) serve(h http.Handler, req *http.Request) {
	defer x.cancel()
	defer req.Body.Close()
	defer func() {
		switch v := recover(); {
		case v == nil:
		case v != http.ErrAbortHandler:
			panic(v)
		case x.pipe == nil:
			close(x.begun)
		default:
			x.pipe.CloseWithError(io.ErrUnexpectedEOF)
		}
	}()
	h.ServeHTTP(x, req)
	if x.pipe == nil {
		x.begin(io.NopCloser(&x.pending), int64(x.pending.Len()))
		return
	}
	x.pipe.CloseWithError(cmp.Or(x.FlushError(), x.ctx.Err()))
}

func (x *exchange) begin(body io.ReadCloser, length int64) {
	code := cmp.Or(x.code, http.StatusOK)
	x.response = &http.Response{StatusCode: code, Status: http.StatusText(code), Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: x.header.Clone(), Body: body, ContentLength: length}
	close(x.begun)
}

func (x *exchange) Header() http.Header         { return x.header }
func (x *exchange) WriteHeader(code int)        { x.code = cmp.Or(x.code, code) }
func (x *exchange) Write(p []byte) (int, error) { return x.pending.Write(p) }

// SetWriteDeadline is called by http.ResponseController.
func (x *exchange) SetWriteDeadline(t time.Time) error {
	x.deadline = t
	return nil
}

// FlushError is called by http.ResponseController. It returns when the client has read what was written.
func (x *exchange) FlushError() error {
	if x.pipe == nil {
		r, w := io.Pipe()
		x.pipe = w
		context.AfterFunc(x.ctx, func() { w.CloseWithError(x.ctx.Err()) })
		x.begin(streamed{r, x.cancel}, -1)
	}
	if x.pending.Len() == 0 {
		return nil
	}
	if !x.deadline.IsZero() {
		defer time.AfterFunc(time.Until(x.deadline), func() { x.pipe.CloseWithError(io.ErrUnexpectedEOF) }).Stop()
	}
	_, err := x.pending.WriteTo(x.pipe)
	return err
}

// streamed is the body of a response that is still being written. Closing it ends the request.
type streamed struct {
	*io.PipeReader
	cancel context.CancelFunc
}

func (s streamed) Close() error {
	s.cancel()
	return s.PipeReader.Close()
}
