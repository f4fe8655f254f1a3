package serve

import (
	"net/http"
	"strconv"
	"time"

	utilnet "k8s.io/apimachinery/pkg/util/net"

	"statefulsim/controller/api"
)

const textType = "text/plain; charset=utf-8"

// call is one request and its response.
type call struct {
	w        http.ResponseWriter
	r        *http.Request
	patience time.Duration // with a client that sends or reads slowly
	format   api.Format
	who      *identity // nil for the administrator
	seat     *seats    // the one that it holds; may be nil
	begun    bool      // the response has
}

// sit gives up the seat that the call has, and takes another.
func (c *call) sit(s *seats) error {
	c.leave()
	err := s.take()
	if err == nil {
		c.seat = s
	}
	return err
}

func (c *call) leave() {
	if c.seat != nil {
		c.seat.leave()
		c.seat = nil
	}
}

func (c *call) fail(err error) { c.answer(api.Failure(err), time.Time{}) }

// answer sends an answer of the API. now counts for the ages in a table.
func (c *call) answer(a api.Answer, now time.Time) {
	code, body := c.format.Render(a, now)
	c.warn(a.Warnings)
	if a.RetryAfter > 0 {
		c.w.Header().Set("Retry-After", strconv.Itoa(a.RetryAfter))
	}
	c.send(code, c.format.ContentType(), body)
}

func (c *call) warn(warnings []string) {
	const persistent = 299 // the code of warnings in Kubernetes
	for _, text := range warnings {
		if header, err := utilnet.NewWarningHeader(persistent, "-", text); err == nil {
			c.w.Header().Add("Warning", header)
		}
	}
}

// send sends a whole response.
func (c *call) send(code int, contentType string, body []byte) {
	const buffered = 2048 // by net/http, so that writing cannot block
	c.begun = true
	c.w.Header()["Content-Type"], c.w.Header()["Content-Length"] = []string{contentType}, []string{strconv.Itoa(len(body))}
	if len(body) > buffered {
		defer c.hurry()()
	}
	c.w.WriteHeader(code)
	_, _ = c.w.Write(body) // nobody is left to tell
}

// hurry limits how long the client may take to read, until end is called.
func (c *call) hurry() (end func()) {
	control := http.NewResponseController(c.w)
	_ = control.SetWriteDeadline(time.Now().Add(c.patience)) // a writer without deadlines never blocks
	return func() { _ = control.SetWriteDeadline(time.Time{}) }
}

// stream begins a response that lasts.
func (c *call) stream(s *seats, contentType string) error {
	if err := c.sit(s); err != nil {
		return err
	}
	c.begun = true
	c.w.Header().Set("Content-Type", contentType)
	c.w.WriteHeader(http.StatusOK)
	return nil
}

// flush sends a part of a stream. It reports false if the client has gone, or does not read.
func (c *call) flush(part []byte) bool {
	defer c.hurry()()
	_, err := c.w.Write(part)
	return err == nil && http.NewResponseController(c.w).Flush() == nil
}
