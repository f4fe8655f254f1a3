package capture

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/rest"

	"statefulsim/controller/words"
	"statefulsim/scenarios/redact/secret"
)

// The bounds of retries. client-go's own retries cover neither a 5xx without Retry-After nor a truncated body.
const (
	requestTimeout = 2 * time.Minute
	firstPause     = 250 * time.Millisecond // doubles with each retry
	longestPause   = 30 * time.Second
	mostRetries    = 4
	mostInvited    = 10              // retries if the server sends Retry-After, as in kubectl
	retryBudget    = 5 * time.Minute // for all failed requests and pauses together
	outageAfter    = 3               // requests in a row whose retries did not help
)

// largestPage has room for a page of ConfigMaps of 1 MiB each.
const largestPage = 512 << 20

// client sends GET requests to an API server, one at a time.
type client struct {
	http   *http.Client
	server *url.URL
	after  func(time.Duration) <-chan time.Time

	date      time.Time // of the latest response, by the server's clock
	reached   bool      // the server has responded at least once
	exhausted int       // the latest requests in a row that ended with a temporary error
	lost      time.Duration
}

func newClient(config *rest.Config) (c *client, err error) {
	config.UserAgent, config.Timeout = "sim-snapshot", requestTimeout
	c = &client{after: time.After}
	if c.server, _, err = rest.DefaultServerUrlFor(config); err != nil {
		return nil, err
	}
	c.http, err = rest.HTTPClientFor(config)
	return c, err
}

// get returns the JSON at a path. It retries temporary errors.
func (c *client) get(ctx context.Context, path string, query url.Values) ([]byte, error) {
	at := c.server.JoinPath(path)
	at.RawQuery = query.Encode()
	for retries := 0; ; retries++ {
		began := time.Now()
		body, err := c.getOnce(ctx, at.String())
		if statusOf(err).code == http.StatusUnauthorized && retries == 0 {
			continue // a credential plugin renews its token after a 401
		}
		if err == nil || !c.isTemporary(err) {
			c.exhausted = 0
			return body, err
		}
		pause, most := firstPause<<retries, mostRetries
		if asked := statusOf(err).retryAfter; asked > 0 {
			pause, most = min(asked, longestPause), mostInvited
		}
		if c.lost += time.Since(began); retries >= most || c.lost > retryBudget || c.inOutage() {
			c.exhausted++
			return nil, err
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-c.after(pause):
			c.lost += pause
		}
	}
}

// inOutage reports whether the whole server seems to fail, so that retries would only add to its load.
func (c *client) inOutage() bool { return c.exhausted >= outageAfter }

func (c *client) isTemporary(err error) bool {
	if code := statusOf(err).code; code != 0 {
		return code == http.StatusTooManyRequests || code == http.StatusRequestTimeout || code >= 500
	}
	if _, tooLarge := errors.AsType[*http.MaxBytesError](err); tooLarge {
		return false
	}
	// Before the first response, the usual cause is a wrong address, certificate or login.
	network, isNetwork := errors.AsType[*net.OpError](err)
	wasReset := isNetwork && (network.Op == "read" || network.Op == "write")
	return c.reached || wasReset || utilnet.IsProbableEOF(err)
}

func (c *client) getOnce(ctx context.Context, at string) ([]byte, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, at, nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Accept", "application/json")
	response, err := c.http.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	c.reached = true
	c.date, _ = http.ParseTime(response.Header.Get("Date")) // without one, the objects tell the time
	body, err := io.ReadAll(http.MaxBytesReader(nil, response.Body, largestPage))
	switch {
	case response.StatusCode != http.StatusOK:
		return nil, newStatusError(response, body)
	case err != nil:
		return nil, fmt.Errorf("the response is cut off: %w", err)
	case !json.Valid(body):
		return nil, errors.New("the response is cut off, or is not JSON")
	}
	return body, nil
}

// statusError is a response other than 200 OK.
type statusError struct {
	code       int
	message    string
	retryAfter time.Duration
	resume     string // replaces an expired continue token; may be ""
}

func newStatusError(response *http.Response, body []byte) statusError {
	var status metav1.Status
	if json.Unmarshal(body, &status) != nil || status.Message == "" {
		status.Message = string(body) // a proxy answers in its own format
	}
	seconds, _ := strconv.ParseInt(response.Header.Get("Retry-After"), 10, 32) // 0 if there is none
	return statusError{response.StatusCode, status.Message, time.Duration(seconds) * time.Second, status.Continue}
}

func (e statusError) Error() string {
	return strings.TrimSuffix(fmt.Sprintf("%d %s: %s", e.code, http.StatusText(e.code), e.message), ": ")
}

// statusOf returns the response behind an error. Its code is 0 if there was none.
func statusOf(err error) statusError {
	status, _ := errors.AsType[statusError](err)
	return status
}

// printable is an error from a server or a kubeconfig, as one short line without credentials.
type printable struct{ error }

func (p printable) Error() string {
	line := strings.Join(strings.Fields(secret.MaskURLs(p.error.Error())), " ")
	return words.Printable(fmt.Sprintf("%.600s", line))
}

func (p printable) Unwrap() error { return p.error }
