package serve

import (
	"context"
	"io"
	"net/http"
	"strings"
	"time"

	"golang.org/x/net/http/httpguts"
	"golang.org/x/net/websocket"
	"k8s.io/apimachinery/pkg/runtime"
)

// wantsSocket reports whether a request asks for a WebSocket, and can get one. Others get a chunked stream, to which clients fall back.
func (c *call) wantsSocket() bool {
	_, hasConnection := c.w.(http.Hijacker)
	return hasConnection && strings.EqualFold(c.r.Header.Get("Upgrade"), "websocket") && httpguts.HeaderValuesContainsToken(c.r.Header["Connection"], "upgrade")
}

// overSocket turns the call into a WebSocket, and runs a watch on it. That sends a message for each event: text for JSON, and bytes without the
// length before them for protobuf. Source: k8s.io/apiserver pkg/endpoints/handlers/watch.go:HandleWS.
func (c *call) overSocket(s *seats, contentType string, watch func(send func(frame []byte) bool)) error {
	if err := c.sit(s); err != nil {
		return err
	}
	c.begun = true
	// It has no check of the origin, since guard has made a stricter one.
	websocket.Server{Handler: func(socket *websocket.Conn) {
		ctx, gone := context.WithCancel(c.r.Context())
		c.r = c.r.WithContext(ctx)
		go func() {
			defer gone()
			_, _ = io.Copy(io.Discard, socket) // reading answers pings, and notices the end
		}()
		watch(func(frame []byte) bool {
			const lengthSize = 4
			_ = socket.SetWriteDeadline(time.Now().Add(c.patience)) // if it is closed, sending fails too
			defer func() { _ = socket.SetWriteDeadline(time.Time{}) }()
			if contentType == runtime.ContentTypeJSON {
				return websocket.Message.Send(socket, string(frame)) == nil
			}
			return websocket.Message.Send(socket, frame[lengthSize:]) == nil
		})
		_ = socket.SetWriteDeadline(time.Now().Add(c.patience))
		_ = socket.Close() // nobody is left to tell
	}}.ServeHTTP(c.w, c.r)
	return nil
}
