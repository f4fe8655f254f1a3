package serve

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/words"
)

// Client calls /sim/… of a server.
type Client struct {
	URL  string       // of the server, without a path: "http://127.0.0.1:6443"
	HTTP *http.Client // nil: a client that uses no proxy
}

// Refusal is the error of a call that the server understood and refused.
type Refusal struct {
	Code    int // of HTTP
	Message string
}

func (r *Refusal) Error() string { return words.Printable(r.Message) }

// Status returns the state of the world.
func (c Client) Status(ctx context.Context) (s Status, err error) {
	err = c.call(ctx, http.MethodGet, "status", nil, &s)
	return s, err
}

// Time changes how time passes, and returns the state afterwards. After a step that is the state at its end.
func (c Client) Time(ctx context.Context, t Time) (s Status, err error) {
	err = c.call(ctx, http.MethodPost, "time", t, &s)
	return s, err
}

// Do carries out a line, as Server.Do does.
func (c Client) Do(ctx context.Context, line Line) (r Reply, err error) {
	err = c.call(ctx, http.MethodPost, "do", line, &r)
	return r, err
}

// Stop asks the server to end the session.
func (c Client) Stop(ctx context.Context) error {
	return c.call(ctx, http.MethodPost, "stop", struct{}{}, &Status{})
}

// Moments calls f for each moment of the story so far. With follow it goes on until the session or ctx ends.
func (c Client) Moments(ctx context.Context, follow bool, f func(Moment)) error {
	body, err := c.open(ctx, http.MethodGet, fmt.Sprintf("moments?follow=%t", follow), nil)
	if err != nil {
		return err
	}
	defer body.Close()
	for lines := json.NewDecoder(body); ; {
		var m Moment
		if err := lines.Decode(&m); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		f(m)
	}
}

func (c Client) call(ctx context.Context, method, path string, in, out any) error {
	body, err := c.open(ctx, method, path, in)
	if err != nil {
		return err
	}
	defer body.Close()
	if err := json.NewDecoder(body).Decode(out); err != nil {
		return fmt.Errorf("%s is not a server of sim serve: %w", c.URL, err)
	}
	return nil
}

var direct = &http.Client{
	Transport:     &http.Transport{},
	CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
}

// open sends a request, and returns the body of a successful response.
func (c Client) open(ctx context.Context, method, path string, in any) (io.ReadCloser, error) {
	var sent bytes.Buffer
	if in != nil {
		if err := json.NewEncoder(&sent).Encode(in); err != nil {
			return nil, err
		}
	}
	req, err := http.NewRequestWithContext(ctx, method, strings.TrimSuffix(c.URL, "/")+controlPrefix+path, &sent)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", jsonType)
	resp, err := cmp.Or(c.HTTP, direct).Do(req)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode == http.StatusOK {
		return resp.Body, nil
	}
	defer resp.Body.Close()
	var status metav1.Status
	if json.NewDecoder(io.LimitReader(resp.Body, 1<<20)).Decode(&status) != nil || status.Message == "" {
		return nil, fmt.Errorf("%s is not a server of sim serve: it answers %s", c.URL, resp.Status)
	}
	return nil, &Refusal{Code: resp.StatusCode, Message: status.Message}
}
